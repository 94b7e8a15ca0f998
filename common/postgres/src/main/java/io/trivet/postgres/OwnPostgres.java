package io.trivet.postgres;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The server in a worker's {@code DATA_DIR}. It has only a Unix socket, belongs to one process, and stops when that
 * process ends. All methods block, and fail with {@link PostgresException}.
 */
public final class OwnPostgres implements AutoCloseable {
    /** This setting of the server is true if the lock on its database cannot expire. */
    public static final String LOCKED_SETTING = "trivet.locked";

    private static final String CLUSTER_ID_FILE = "cluster-id";
    private static final String SET_ASIDE_PREFIX = "postgres-until-";
    private static final long MAX_LOG_BYTES = 1 << 20;

    /** Less than one WAL file. */
    private static final long FULL_BELOW_BYTES = 16 << 20;

    private static final Map<String, String> SETTINGS = Map.of(
            "listen_addresses", "",
            // The path is relative to PostgreSQL's data directory.
            "unix_socket_directories", "..",
            "unix_socket_permissions", "0700",
            // The owner restarts the server, and so learns of every crash.
            "restart_after_crash", "off",
            "log_line_prefix", "",
            "log_checkpoints", "off",
            "log_min_error_statement", "panic");

    /** The shell's input ends when this JVM exits, even after SIGKILL. */
    private static final String STOP_AT_EXIT = "trap '' HUP INT TERM; read -r line; kill -s INT \"$0\"";

    /** A lock on a network file system can expire while its holder is alive. */
    private static final Set<String> LOCAL_FILE_SYSTEMS =
            Set.of("apfs", "btrfs", "ext4", "overlay", "tmpfs", "xfs", "zfs");

    private final DataDirectory files;
    private final Map<Path, FileChannel> locks = new HashMap<>();
    private Optional<Process> exitWatcher = Optional.empty();
    private Optional<Object> lockedInode = Optional.empty();
    private long logOffset;

    private OwnPostgres(Path dataDir) {
        this.files = new DataDirectory(home(dataDir));
    }

    /** The directory of the database and of its socket. The parent may be a mount point, or hold old databases. */
    public static Path home(Path dataDir) {
        return dataDir.toAbsolutePath().resolve("postgres");
    }

    public static Path walDirectory(Path dataDir) {
        return new DataDirectory(home(dataDir)).data().resolve("pg_wal");
    }

    /** Returns the binaries that the next start would use, and changes nothing in the directory. */
    public static PostgresBinaries binaries(Path dataDir) {
        return PostgresException.wrapIo(
                "Cannot read " + dataDir,
                () -> new DataDirectory(home(dataDir)).binaries(PostgresBinaries::preferringSystem));
    }

    /** Takes the directory for this process, and stops a server that an earlier process has left running. */
    public static OwnPostgres lock(Path dataDir) {
        return PostgresException.wrapIo("Cannot use the directory " + dataDir, () -> {
            Files.createDirectories(home(dataDir));
            OwnPostgres postgres = new OwnPostgres(dataDir.toRealPath());
            postgres.lockFile(dataDir.resolve("lock"));
            postgres.lockDatabase();
            postgres.stop();
            return postgres;
        });
    }

    /**
     * An operator may delete the file {@code lock}, but no database works without its control file. Never open that
     * file elsewhere in this process, because closing any descriptor of a file releases the lock
     * (rule check-fence-before-confirming).
     */
    private void lockDatabase() {
        if (Files.exists(controlFile()) && !locks.containsKey(controlFile())) {
            lockFile(controlFile());
            lockedInode = controlFileInode();
        }
    }

    /** Whether the locked database was deleted or replaced. A running server would go on with its open files. */
    public boolean hasLostDatabase() {
        return lockedInode.isPresent() && !lockedInode.equals(controlFileInode());
    }

    private Optional<Object> controlFileInode() {
        return PostgresException.wrapIo(
                "Cannot check " + controlFile(),
                () -> Files.notExists(controlFile())
                        ? Optional.empty()
                        : Optional.ofNullable(Files.getAttribute(controlFile(), "fileKey")));
    }

    private Path controlFile() {
        return files.data().resolve("global/pg_control");
    }

    private void lockFile(Path file) {
        locks.put(file, PostgresException.wrapIo("Cannot lock " + file, () -> {
            FileChannel channel = FileChannel.open(
                    file, StandardOpenOption.CREATE, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
            if (channel.tryLock() == null) {
                channel.close();
                throw new PostgresException(
                        "Another process of Trivet uses " + files.home().getParent() + ". Stop that process first.");
            }
            return channel;
        }));
    }

    private boolean isOnLocalDisk() {
        try {
            return LOCAL_FILE_SYSTEMS.contains(
                    Files.getFileStore(Files.exists(files.data()) ? files.data() : files.home())
                            .type());
        } catch (IOException unknownMountPoint) {
            return false;
        }
    }

    /** Creates the database if there is none, and returns the binaries once the server accepts connections. */
    public PostgresBinaries start(Map<String, String> moreSettings) {
        stop();
        Map<String, String> settings = new HashMap<>(SETTINGS);
        settings.putAll(moreSettings);
        settings.put(LOCKED_SETTING, Boolean.toString(isOnLocalDisk()));
        PostgresServer server = PostgresServer.in(files.home(), settings);
        PostgresBinaries binaries = binaries(files.home().getParent());
        try {
            server.start(PostgresServer.SOCKET_PORT, binaries);
        } catch (PostgresException failure) {
            // On a full disk, PostgreSQL cannot log the reason.
            throw files.home().toFile().getUsableSpace() < FULL_BELOW_BYTES
                    ? new PostgresException("Cannot start PostgreSQL, because the disk of " + files.home()
                            + " is full. Enlarge the disk, or delete files outside DATA_DIR.")
                    : failure;
        }
        lockDatabase();
        exitWatcher = server.process()
                .map(running -> SystemCommand.of("sh", "-c", STOP_AT_EXIT, Long.toString(running.pid()))
                        .start("Cannot watch PostgreSQL"));
        logOffset = server.log().toFile().length();
        return binaries;
    }

    public boolean isRunning() {
        return PostgresServer.in(files.home()).isRunning();
    }

    /** Returns the newest lines that the server has logged since the last call, and keeps its log file small. */
    public List<String> takeLog() {
        return PostgresException.wrapIo("Cannot read " + files.log(), () -> {
            String text = files.readLogFrom(logOffset);
            if (files.logSize() > MAX_LOG_BYTES) {
                Files.writeString(files.log(), "");
            }
            logOffset = files.logSize();
            return text.lines().toList();
        });
    }

    /** Returns the id of the database's cluster without starting the server, if the worker has noted that id. */
    public Optional<String> clusterId() {
        Path file = files.home().resolve(CLUSTER_ID_FILE);
        String text =
                PostgresException.wrapIo("Cannot read " + file, () -> Files.exists(file) ? Files.readString(file) : "");
        return text.lines().findFirst();
    }

    public void noteClusterId(String id) {
        Path file = files.home().resolve(CLUSTER_ID_FILE);
        if (!clusterId().equals(Optional.of(id))) {
            PostgresException.wrapIo("Cannot write " + file, () -> Files.writeString(file, id + "\n"));
        }
    }

    /** Returns the names of the databases that are set aside. */
    public static List<String> oldDatabases(Path dataDir) {
        String[] names = dataDir.toFile().list((parent, name) -> name.startsWith(SET_ASIDE_PREFIX));
        return names == null ? List.of() : List.of(names);
    }

    public long bytesOnDisk() {
        return FileTrees.size(files.home().toFile());
    }

    /** Stops and renames the database, so that the next start creates an empty one. Returns its new path. */
    public Path setAside(String suffix) {
        // Without binaries, the worker could not start again.
        PostgresBinaries.preferringSystem();
        stop();
        String time = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString().replace(":", "");
        Path target = files.home().resolveSibling(SET_ASIDE_PREFIX + time + suffix);
        return PostgresException.wrapIo("Cannot rename " + files.home(), () -> Files.move(files.home(), target));
    }

    private void stop() {
        if (Files.isDirectory(files.home())) {
            PostgresServer.in(files.home()).stop();
        }
        exitWatcher.map(Process::toHandle).ifPresent(ProcessHandle::destroyForcibly);
        exitWatcher = Optional.empty();
    }

    /** Stops the server, and releases the directory. */
    @Override
    public void close() {
        stop();
        locks.forEach((file, lock) -> PostgresException.wrapIo("Cannot release " + file, () -> {
            lock.close();
            return lock;
        }));
    }
}
