package io.trivet.local.cluster;

import io.trivet.certs.AtomicFiles;
import io.trivet.local.tools.UserError;
import io.trivet.postgres.DirectoryCache;
import io.trivet.postgres.FileTrees;
import io.trivet.postgres.OwnPostgres;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The directory of a local cluster. It holds the spec, a lock file and one subdirectory for each process. */
public record ClusterDirectory(Path path) {
    /** The disk space for an empty database, its write-ahead log and the log files. */
    public static final long NEW_WORKER_MEGABYTES = 100;

    public static final long RESTART_MEGABYTES = 20;
    public static final String BUSY_MESSAGE = "Another command is running";
    public static final String CLASS_PATH_FILE = "class-path";

    private static final String SPEC_FILE = "cluster.json";
    private static final String LOCK_FILE = "lock";
    private static final String SETTINGS_FILE = "settings.json";
    private static final Path INSTALLED_DATA_DIR = Path.of("/var/lib/trivet");
    private static final Pattern SHELL_SAFE = Pattern.compile("[\\w/.,:=@%+-]+");

    public static Path defaultPath() {
        if (System.getProperty("user.name").equals("root")) {
            // PostgreSQL runs as another user, who cannot enter root's home directory.
            return Path.of("/var/lib/trivet-local");
        }
        return Optional.ofNullable(System.getenv("XDG_DATA_HOME"))
                .filter(value -> !value.isBlank())
                .map(Path::of)
                .orElse(DirectoryCache.userHome().resolve(".local/share"))
                .resolve("trivet");
    }

    /** Resolves symbolic links, even before the directory exists, because processes are recognized by this path. */
    public static ClusterDirectory at(Path path) {
        return new ClusterDirectory(canonical(path.toAbsolutePath().normalize()));
    }

    private static Path canonical(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException missing) {
            return canonical(path.getParent()).resolve(path.getFileName());
        }
    }

    /** Returns the {@code --data} option that selects this directory, or an empty string for the default directory. */
    String dataOption() {
        return equals(at(defaultPath())) ? "" : dataOption(path);
    }

    public static String dataOption(Path path) {
        return " --data " + quoteForShell(path);
    }

    static String quoteForShell(Path path) {
        String text = path.toString();
        return SHELL_SAFE.matcher(text).matches() ? text : "'" + text.replace("'", "'\\''") + "'";
    }

    public Path resolve(String processName) {
        return path.resolve(processName);
    }

    /** Users delete the directory of a local cluster to start afresh, so it must never hold a real database. */
    public void rejectInstalledNode() {
        if (path.startsWith(canonical(INSTALLED_DATA_DIR)) || Files.isDirectory(OwnPostgres.home(path))) {
            throw new UserError(
                    "The path " + path + " belongs to an installed node, so do not delete it. Nothing was changed."
                            + " Choose another directory with --data.");
        }
    }

    public Optional<ClusterSpec> findSpec() {
        Path file = path.resolve(SPEC_FILE);
        try {
            return Files.exists(file)
                    ? Optional.of(ClusterSpec.fromJson(new JsonObject(Files.readString(file))))
                    : Optional.empty();
        } catch (IOException | DecodeException | NullPointerException | ClassCastException e) {
            rejectInstalledNode();
            throw new UserError("Cannot read " + file + " (" + e + "). Nothing was changed. For a new cluster, delete "
                    + path + ", or choose another directory with --data.");
        }
    }

    public ClusterSpec readSpec() {
        return findSpec()
                .orElseThrow(() -> new UserError("There is no cluster in " + path
                        + ". Start one with 'up', or select another directory with --data."));
    }

    /** Returns the user's settings: those at the top that the node's role has, and those under the node's name. */
    public JsonObject extraSettings(NodeSpec node) {
        Path file = settingsFile();
        try {
            JsonObject all = Files.exists(file) ? new JsonObject(Files.readString(file)) : new JsonObject();
            JsonObject shared = new JsonObject();
            all.stream()
                    .filter(entry -> !(entry.getValue() instanceof JsonObject))
                    .filter(entry -> !node.isOnlyForOtherRole(entry.getKey()))
                    .forEach(entry -> shared.put(entry.getKey(), entry.getValue()));
            return all.getValue(node.name()) instanceof JsonObject own ? shared.mergeIn(own) : shared;
        } catch (IOException | DecodeException e) {
            // The parser's message can quote a token.
            String reason = e instanceof DecodeException ? "check its syntax" : e.getMessage();
            throw new UserError("Cannot read a JSON object from " + file + " (" + reason + ").");
        }
    }

    public Path settingsFile() {
        return path.resolve(SETTINGS_FILE);
    }

    public void writeSpec(ClusterSpec spec) {
        writeAtomically(path.resolve(SPEC_FILE), spec.toJson());
    }

    public static void writeAtomically(Path file, JsonObject json) {
        writeAtomically(file, json.encodePrettily());
    }

    /** Writes a file that only its owner can read. Even a power failure cannot leave it half written. */
    public static void writeAtomically(Path file, String text) {
        try {
            AtomicFiles.replace(file, text + "\n", "rw-------");
        } catch (IOException e) {
            throw new UserError("Cannot write " + file + " (" + e + ").");
        }
    }

    /** Deletes all files of a worker and of its PostgreSQL server. Both must be stopped. */
    public void deleteWorker(NodeSpec worker) {
        Path node = resolve(worker.name());
        Path database = resolve(worker.postgresName());
        try {
            FileTrees.delete(node);
            FileTrees.delete(database);
        } catch (IOException e) {
            throw new UserError("Cannot delete " + node + " and " + database + " (" + e + "). Delete them yourself.");
        }
    }

    /** Creates the directory, or verifies that it is empty or holds a cluster. */
    public void createOrVerify() {
        try {
            boolean isNew = !Files.exists(path);
            Files.createDirectories(path);
            if (isNew) {
                // PostgreSQL may run as another user and must reach its subdirectory.
                Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwxr-xr-x"));
            }
            try (Stream<Path> files = Files.list(path)) {
                if (findSpec().isEmpty()
                        && new LocalSites(this).names().isEmpty()
                        && files.anyMatch(file -> Stream.of(LOCK_FILE, SETTINGS_FILE, CLASS_PATH_FILE)
                                .noneMatch(file::endsWith))) {
                    throw new UserError(path
                            + " is not empty and does not contain a cluster. Choose another directory with --data.");
                }
            }
        } catch (FileAlreadyExistsException e) {
            throw new UserError(e.getFile() + " is not a directory. Choose another path with --data.");
        } catch (IOException e) {
            throw new UserError("Cannot use " + path + " (" + e + "). Choose another directory with --data.");
        }
    }

    /** Runs the action while no other command can change the cluster. Fails if the lock is taken. */
    public void withLock(Runnable action) {
        if (!tryWithLock(action)) {
            throw new UserError(BUSY_MESSAGE + " on the cluster in " + path + ". Try again when it has finished.");
        }
    }

    /** Returns false without running the action if the lock is taken. A command that crashes releases the lock. */
    public boolean tryWithLock(Runnable action) {
        try (FileChannel file =
                FileChannel.open(path.resolve(LOCK_FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            boolean acquired = tryLock(file);
            if (acquired) {
                action.run();
            }
            return acquired;
        } catch (IOException e) {
            throw new UserError("Cannot write to " + path + " (" + e + ").");
        }
    }

    private static boolean tryLock(FileChannel file) throws IOException {
        try {
            return file.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
        }
    }

    public void checkFreeSpace(long megabytes) {
        try {
            long free = Files.getFileStore(path).getUsableSpace() >> 20;
            if (free < megabytes) {
                throw new UserError("Not enough disk space in " + path + ": " + free + " MB free, " + megabytes
                        + " MB needed. Free some space, or choose another directory with --data.");
            }
        } catch (IOException e) {
            throw new UserError("Cannot check the disk space in " + path + " (" + e + ").");
        }
    }
}
