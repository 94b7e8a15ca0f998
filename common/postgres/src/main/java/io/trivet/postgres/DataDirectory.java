package io.trivet.postgres;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The files of one server: its database, settings, log and passwords. */
record DataDirectory(Path home) {
    private static final int LOG_TAIL_BYTES = 16_384;
    private static final String SETTINGS_FILE = "embedded.conf";

    /** Small enough for four servers and five JVMs on a laptop. None of these settings reduces durability. */
    private static final Map<String, String> DEFAULT_SETTINGS = Map.of(
            "listen_addresses", PostgresAccess.HOST,
            "unix_socket_directories", "",
            "shared_buffers", "128MB",
            "max_wal_size", "1GB",
            "min_wal_size", "32MB",
            "max_wal_senders", "0",
            "max_logical_replication_workers", "0",
            "max_parallel_workers", "0",
            "jit", "off");

    Path data() {
        return home.resolve("data");
    }

    Path log() {
        return home.resolve("log");
    }

    Path passwordFile() {
        return home.resolve("password");
    }

    Path superuserPasswordFile() {
        return home.resolve("superuser-password");
    }

    private Path settingsFile() {
        return data().resolve(SETTINGS_FILE);
    }

    /** Creates the database unless it exists. Discards the remains of an interrupted attempt. */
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
            throw new PostgresException(
                    home + " is not empty and does not contain a Trivet database. Choose another directory.");
        }
        Files.setPosixFilePermissions(home, PosixFilePermissions.fromString("rwx------"));
        user.takeOwnership(home);
    }

    /** Returns the binaries that match the database's version, or the preferred ones if no database exists yet. */
    PostgresBinaries binaries(Supplier<PostgresBinaries> preferred) throws IOException {
        Path versionFile = data().resolve("PG_VERSION");
        if (!Files.exists(versionFile)) {
            return preferred.get();
        }
        int version = Integer.parseInt(Files.readString(versionFile).strip());
        return PostgresBinaries.of(version)
                .orElseThrow(() -> new PostgresException("The database in " + home + " was created by PostgreSQL "
                        + version + ", which is not installed. Nothing was changed. Install that version, or set "
                        + PostgresBinaries.HOME_VARIABLE + " to it. To move a worker to another version, see"
                        + " 'trivet refill --help'."));
    }

    private void createDatabase(PostgresBinaries binaries, PostgresOsUser user, boolean durable) throws IOException {
        Path staging = home.resolve("half");
        FileTrees.delete(staging);
        writePassword(passwordFile(), user);
        writePassword(superuserPasswordFile(), user);
        initialize(staging, binaries, user);
        if (durable) {
            sync(staging, binaries, user);
        }
        Files.move(staging, data(), StandardCopyOption.ATOMIC_MOVE);
    }

    private void initialize(Path staging, PostgresBinaries binaries, PostgresOsUser user) throws IOException {
        String failure = "Cannot create a database in " + home;
        user.command(binaries.tool("initdb"), "--no-sync", "-D", staging.toString())
                .with("--username=" + PostgresAccess.SUPERUSER, "--pwfile=" + superuserPasswordFile())
                // Only the owner of the files can reach the Unix socket.
                .with("--auth-host=scram-sha-256", "--auth-local=trust")
                .with("--encoding=UTF8", "--locale=C", "--data-checksums")
                .run(failure);
        String statements = "create user %1$s password '%2$s';%ncreate database %1$s owner %1$s;%n"
                .formatted(PostgresAccess.NAME, Files.readString(passwordFile()));
        user.command(binaries.tool("postgres"), "--single", "-F", "-D", staging.toString(), "postgres")
                .run(failure, new ByteArrayInputStream(statements.getBytes(StandardCharsets.UTF_8)));
        // Included last, so that our settings override the generated ones.
        Files.writeString(
                staging.resolve("postgresql.conf"),
                "include_if_exists '" + SETTINGS_FILE + "'\n",
                StandardOpenOption.APPEND);
    }

    private void sync(Path staging, PostgresBinaries binaries, PostgresOsUser user) {
        SystemCommand command = PostgresBinaries.Platform.current().supportsSyncfs()
                ? user.command("sync", "-f", staging.toString())
                : user.command(binaries.tool("initdb"), "--sync-only", "-D", staging.toString());
        command.run("Cannot sync the new database in " + home + " to disk");
    }

    private static void writePassword(Path file, PostgresOsUser user) throws IOException {
        byte[] random = new byte[16];
        new SecureRandom().nextBytes(random);
        Files.writeString(file, HexFormat.of().formatHex(random));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        user.takeOwnership(file);
    }

    void writeSettings(Map<String, String> overrides, int port, PostgresOsUser user) throws IOException {
        Map<String, String> settings = new TreeMap<>(DEFAULT_SETTINGS);
        if (PostgresBinaries.Platform.current().supportsSyncfs()) {
            settings.put("recovery_init_sync_method", "syncfs");
        }
        settings.putAll(overrides);
        settings.put("port", Integer.toString(port));
        StringBuilder text = new StringBuilder("# Do not edit: Trivet overwrites this file at every start.\n");
        settings.forEach((name, value) -> text.append(
                "%s = '%s'%n".formatted(name, value.replace("\\", "\\\\").replace("'", "''"))));
        // A full disk must not prevent a start, which may free old WAL files. Overwriting needs no new block.
        if (!Files.exists(settingsFile()) || !Files.readString(settingsFile()).contentEquals(text)) {
            try (RandomAccessFile file = new RandomAccessFile(settingsFile().toFile(), "rw")) {
                file.write(text.toString().getBytes(StandardCharsets.UTF_8));
                file.setLength(file.getFilePointer());
            }
        }
        user.takeOwnership(settingsFile());
    }

    Optional<Integer> lastPort() throws IOException {
        if (!Files.exists(settingsFile())) {
            return Optional.empty();
        }
        return Files.readAllLines(settingsFile()).stream()
                .filter(line -> line.startsWith("port = "))
                .map(line -> Integer.valueOf(line.replaceAll("\\D", "")))
                .findFirst();
    }

    Optional<ProcessControl> process() throws IOException {
        return recordedProcess().filter(ProcessControl::isAlive);
    }

    /**
     * Deletes the PID file of a crashed server if it is damaged, or if another process has reused the PID. PostgreSQL
     * would refuse to start. Otherwise the file stays, because PostgreSQL needs it to clean up after the crash.
     */
    void removeStaleLocks() throws IOException {
        Optional<ProcessControl> recorded = recordedProcess();
        if (recorded.isEmpty() || ProcessHandle.of(recorded.get().pid()).isPresent()) {
            Files.deleteIfExists(pidFile());
        }
        Files.deleteIfExists(home.resolve(".s.PGSQL." + PostgresServer.SOCKET_PORT + ".lock"));
    }

    private Optional<ProcessControl> recordedProcess() throws IOException {
        List<String> lines = Files.exists(pidFile()) ? Files.readAllLines(pidFile()) : List.of();
        return lines.stream()
                .findFirst()
                .filter(pid -> pid.matches("\\d{1,9}"))
                .map(pid -> new ProcessControl(Long.parseLong(pid), data().toString()));
    }

    private Path pidFile() {
        return data().resolve("postmaster.pid");
    }

    long logSize() throws IOException {
        return Files.exists(log()) ? Files.size(log()) : 0;
    }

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
            throw new PostgresException(target + " is not empty. Nothing was copied. Choose another directory.");
        }
        // Files.copy would not preserve the owners.
        SystemCommand.of("cp", "-pR", home + "/.", target.toString()).run("Cannot copy " + home + " to " + target);
    }
}
