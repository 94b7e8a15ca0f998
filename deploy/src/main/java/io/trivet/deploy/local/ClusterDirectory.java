package io.trivet.deploy.local;

import io.trivet.deploy.tools.UserError;
import io.trivet.postgres.FileTrees;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The directory of a cluster: all that is to be found again lies in it. */
record ClusterDirectory(Path path) {
    static final long MEGABYTES_AT_FIRST = 100;

    private static final String PLAN = "cluster.json";
    private static final String LOCK = "lock";
    private static final Pattern PLAIN = Pattern.compile("[\\w/.,:=@%+-]+");

    /** Root's own home is closed to the account that PostgreSQL runs as. */
    static Path usual() {
        if (System.getProperty("user.name").equals("root")) {
            return Path.of("/var/lib/trivet");
        }
        return Optional.ofNullable(System.getenv("XDG_DATA_HOME"))
                .filter(set -> !set.isBlank())
                .map(Path::of)
                .orElse(Path.of(System.getProperty("user.home"), ".local", "share"))
                .resolve("trivet");
    }

    /** The same by whatever name, and before it is made: processes are found again by the name of their directory. */
    static ClusterDirectory at(Path path) {
        return new ClusterDirectory(real(path.toAbsolutePath().normalize()));
    }

    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException notThere) {
            return real(path.getParent()).resolve(path.getFileName());
        }
    }

    /** What is typed to mean this one: nothing where it is the usual one. */
    String option() {
        return equals(at(usual())) ? "" : option(path);
    }

    /** In quotes where a shell would take it apart. */
    static String option(Path path) {
        String text = path.toString();
        return " --data " + (PLAIN.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'");
    }

    /** That of a member, or of its PostgreSQL. */
    Path of(String name) {
        return path.resolve(name);
    }

    // ---------------------------------------------------------------- plan

    Optional<ClusterSpec> findSpec() {
        try {
            return Files.exists(path.resolve(PLAN))
                    ? Optional.of(ClusterSpec.fromJson(new JsonObject(Files.readString(path.resolve(PLAN)))))
                    : Optional.empty();
        } catch (IOException | DecodeException | NullPointerException | ClassCastException e) {
            throw new UserError(path.resolve(PLAN) + " cannot be read (" + e + ").");
        }
    }

    ClusterSpec readSpec() {
        return findSpec()
                .orElseThrow(() ->
                        new UserError("There is no cluster in " + path + ". Start one, or say by --data where it is."));
    }

    void keep(ClusterSpec plan) {
        write(path.resolve(PLAN), plan.toJson());
    }

    /** For nobody else's eyes, and whole or not at all. After a power cut, too: it is on the disk before it counts. */
    static void write(Path file, JsonObject json) {
        try {
            Path half = file.resolveSibling(file.getFileName() + ".half");
            Files.writeString(
                    half,
                    json.encodePrettily() + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.TRUNCATE_EXISTING,
                    StandardOpenOption.WRITE,
                    StandardOpenOption.SYNC);
            Files.setPosixFilePermissions(half, PosixFilePermissions.fromString("rw-------"));
            Files.move(half, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UserError(file + " cannot be written (" + e + ").");
        }
    }

    /** All that is of a member, or of its PostgreSQL; it must not run. */
    void delete(String name) {
        try {
            FileTrees.delete(of(name));
        } catch (IOException e) {
            throw new UserError("Not all of " + of(name) + " can be deleted (" + e + ").");
        }
    }

    // ---------------------------------------------------------------- use

    /** Makes the directory, or sees that it is one of ours. */
    void open() {
        try {
            boolean isNew = !Files.exists(path);
            Files.createDirectories(path);
            if (isNew) {
                // PostgreSQL, which does not run as root, has to pass through.
                Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
            }
            try (Stream<Path> content = Files.list(path)) {
                if (findSpec().isEmpty() && content.anyMatch(each -> !each.endsWith(LOCK))) {
                    throw new UserError(path + " holds something, but no cluster. Choose another directory.");
                }
            }
        } catch (FileAlreadyExistsException e) {
            throw new UserError(e.getFile() + " is not a directory.");
        } catch (IOException e) {
            throw new UserError(path + " cannot be used as a directory for data (" + e + ").");
        }
    }

    /** Nobody else changes anything meanwhile. */
    void withLock(Runnable action) {
        if (!tryWithLock(action)) {
            throw new UserError("Another command is at work on the cluster in " + path + ". Wait for its end.");
        }
    }

    /**
     * Whether it was done: not while another command is at work. The file stays: what counts is the lock on it, which
     * ends with us.
     */
    boolean tryWithLock(Runnable action) {
        try (FileChannel file =
                FileChannel.open(path.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            boolean alone = isLocked(file);
            if (alone) {
                action.run();
            }
            return alone;
        } catch (IOException e) {
            throw new UserError("Nothing can be written in " + path + " (" + e + ").");
        }
    }

    private static boolean isLocked(FileChannel file) throws IOException {
        try {
            return Optional.ofNullable(file.tryLock()).isPresent();
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    /** A database, its log of changes and our own logs take that much before anything is stored. */
    void checkFreeSpace(long megabytes) {
        try {
            long free = Files.getFileStore(path).getUsableSpace() >> 20;
            if (free < megabytes) {
                throw new UserError("The disk of " + path + " has " + free + " MB left, and " + megabytes
                        + " MB are needed. Make room, or choose another place with --data.");
            }
        } catch (IOException e) {
            throw new UserError(path + " cannot be used (" + e + ").");
        }
    }
}
