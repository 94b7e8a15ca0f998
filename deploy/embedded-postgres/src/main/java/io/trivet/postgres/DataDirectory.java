package io.trivet.postgres;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** All there is of a server on the disk: its data, its log and its password. */
record DataDirectory(Path home) {
    private static final int LOG_TAIL_BYTES = 16_384;

    Path data() {
        return home.resolve("data");
    }

    Path log() {
        return home.resolve("log");
    }

    private Path passwordFile() {
        return home.resolve("password");
    }

    SettingsFile settings() {
        return new SettingsFile(data());
    }

    // ---------------------------------------------------------------- the first start

    /** Makes a database, unless there is one. What was made only by half is made anew. */
    void create(PostgresBinaries binaries, PostgresOsUser user, boolean durable) throws IOException {
        Files.createDirectories(home);
        boolean isNew = !Files.exists(data());
        if (isNew) {
            claim(user);
        }
        user.checkCanEnter(home);
        user.checkCanEnter(binaries.home());
        if (isNew) {
            createDatabase(binaries, user, durable);
        }
    }

    private void claim(PostgresOsUser user) throws IOException {
        if (!FileTrees.isEmpty(home) && !Files.exists(passwordFile())) {
            throw new PostgresException(home + " holds something, but no database of ours. Choose another directory.");
        }
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwx------"));
        user.takeOwnership(home);
    }

    /** Those that can read the database; where there is none, those for a new one. */
    PostgresBinaries binaries() throws IOException {
        Path versionFile = data().resolve("PG_VERSION");
        if (!Files.exists(versionFile)) {
            return PostgresBinaries.current();
        }
        int version = Integer.parseInt(Files.readString(versionFile).strip());
        return PostgresBinaries.of(version)
                .orElseThrow(() -> new PostgresException("The database in " + home + " was made by PostgreSQL "
                        + version
                        + ". This is PostgreSQL " + PostgresBinaries.current().version() + ", which cannot read it; "
                        + PostgresBinaries.HOME_VARIABLE + " can name another."));
    }

    private void createDatabase(PostgresBinaries binaries, PostgresOsUser user, boolean durable) throws IOException {
        Path staging = home.resolve("half");
        FileTrees.delete(staging);
        writePassword(user);
        initialize(staging, binaries, user);
        if (durable) {
            sync(staging, binaries, user);
        }
        Files.move(staging, data(), StandardCopyOption.ATOMIC_MOVE);
    }

    private void initialize(Path staging, PostgresBinaries binaries, PostgresOsUser user) throws IOException {
        String failure = "No database can be made in " + home;
        user.command(binaries.tool("initdb"), "--no-sync", "-D", staging.toString())
                .with("--username=" + PostgresAccess.NAME, "--pwfile=" + passwordFile(), "--auth=scram-sha-256")
                .with("--encoding=UTF8", "--locale=C", "--data-checksums")
                .run(failure);
        byte[] statement = ("create database " + PostgresAccess.NAME + ";\n").getBytes(StandardCharsets.UTF_8);
        user.command(binaries.tool("postgres"), "--single", "-F", "-D", staging.toString(), "postgres")
                .run(failure, new ByteArrayInputStream(statement));
        SettingsFile.include(staging);
    }

    private void sync(Path staging, PostgresBinaries binaries, PostgresOsUser user) {
        SystemCommand command = PostgresBinaries.Platform.current().supportsSyncfs()
                ? user.command("sync", "-f", staging.toString())
                : user.command(binaries.tool("initdb"), "--sync-only", "-D", staging.toString());
        command.run("The new database in " + home + " cannot be brought to the disk");
    }

    private void writePassword(PostgresOsUser user) throws IOException {
        byte[] random = new byte[16];
        new SecureRandom().nextBytes(random);
        Files.writeString(passwordFile(), HexFormat.of().formatHex(random));
        Files.setPosixFilePermissions(passwordFile(), PosixFilePermissions.fromString("rw-------"));
        user.takeOwnership(passwordFile());
    }

    String password() throws IOException {
        return Files.readString(passwordFile());
    }

    // ---------------------------------------------------------------- the process

    /** The server that runs on it. */
    Optional<LocalProcess> process() throws IOException {
        return recordedProcess().filter(LocalProcess::isAlive);
    }

    /**
     * Takes away the note of a server that ended without a goodbye when its number is another process' by now, which
     * PostgreSQL takes for a server. Otherwise the note stays: with it PostgreSQL finds what the server left behind.
     */
    void removePidFileIfPidReused() throws IOException {
        Optional<LocalProcess> recorded = recordedProcess();
        if (recorded.isPresent() && ProcessHandle.of(recorded.get().pid()).isPresent()) {
            Files.delete(pidFile());
        }
    }

    private Optional<LocalProcess> recordedProcess() throws IOException {
        List<String> lines = Files.exists(pidFile()) ? Files.readAllLines(pidFile()) : List.of();
        return lines.stream().findFirst().map(pid -> new LocalProcess(Long.parseLong(pid.strip()), data().toString()));
    }

    private Path pidFile() {
        return data().resolve("postmaster.pid");
    }

    // ---------------------------------------------------------------- log and copies

    long logSize() throws IOException {
        return Files.exists(log()) ? Files.size(log()) : 0;
    }

    /** What has been logged since there was so much of it. */
    String readLogFrom(long offset) throws IOException {
        if (logSize() <= offset) {
            return "";
        }
        try (RandomAccessFile file = new RandomAccessFile(log().toFile(), "r")) {
            file.seek(Math.max(offset, file.length() - LOG_TAIL_BYTES));
            byte[] bytes = new byte[(int) (file.length() - file.getFilePointer())];
            file.readFully(bytes);
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }

    void copyTo(Path target) throws IOException {
        Files.createDirectories(target);
        if (!FileTrees.isEmpty(target)) {
            throw new PostgresException(target + " is not empty; nothing has been copied there.");
        }
        // Java's own copy does not keep the owners. The dot stands for what is in it.
        SystemCommand.of("cp", "-pR", home + "/.", target.toString())
                .run("The PostgreSQL in " + home + " cannot be copied to " + target);
    }
}
