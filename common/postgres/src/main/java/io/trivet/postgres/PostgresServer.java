package io.trivet.postgres;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Starts, stops, pauses and copies the PostgreSQL server of one directory. The server listens only on 127.0.0.1. All
 * state is in the directory, so the server can outlive this JVM, and another JVM can control it.
 *
 * <p>All methods block until they are done, and fail with {@link PostgresException}. Stopping, killing or pausing a
 * server that is not running has no effect.
 */
public final class PostgresServer implements AutoCloseable {
    /** The default port of all clients. It is part of a Unix socket's name. */
    static final int SOCKET_PORT = 5432;

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(60);
    /** Crash recovery can take long, and starts from the beginning if it is interrupted. */
    private static final Duration START_TIMEOUT = Duration.ofMinutes(15);

    private static final int MAX_PORT_ATTEMPTS = 5;

    private final DataDirectory directory;
    private final Map<String, String> settings;
    private final boolean temporary;

    private PostgresServer(Path home, Map<String, String> settings, boolean temporary) {
        this.directory = new DataDirectory(home);
        this.settings = Map.copyOf(settings);
        this.temporary = temporary;
    }

    /** Returns the server of this directory without starting it. The database need not exist yet. */
    public static PostgresServer in(Path directory) {
        return in(directory, Map.of());
    }

    /**
     * @param settings entries for postgresql.conf, which apply from the next start
     */
    public static PostgresServer in(Path directory, Map<String, String> settings) {
        return new PostgresServer(canonicalDirectory(directory), settings, false);
    }

    /** Starts a new server in a temporary directory, which {@link #close} deletes. */
    public static PostgresServer temporary() {
        return temporary(Map.of());
    }

    public static PostgresServer temporary(Map<String, String> settings) {
        Path home = PostgresException.wrapIo(
                "Cannot create a temporary directory", () -> Files.createTempDirectory("trivet-postgres"));
        PostgresServer server = new PostgresServer(canonicalDirectory(home), settings, true);
        Runtime.getRuntime().addShutdownHook(new Thread(server::close));
        server.start();
        return server;
    }

    /** Starts the server on its previous port, or on a free port the first time. */
    public void start() {
        start(port().orElse(0));
    }

    /** Creates the database if needed, and waits until the server accepts connections. Port 0 picks a free port. */
    public void start(int port) {
        start(port, accessFiles(() -> directory.binaries(PostgresBinaries::current)));
    }

    void start(int port, PostgresBinaries binaries) {
        process().ifPresent(running -> {
            throw new PostgresException("PostgreSQL is already running in " + home() + " (pid " + running.pid() + ").");
        });
        accessFiles(() -> {
            directory.create(binaries, PostgresOsUser.current(), !temporary && !"off".equals(settings.get("fsync")));
            directory.removeStaleLocks();
            return home();
        });
        if (port == 0) {
            startOnFreePort(binaries);
        } else {
            startOn(port, binaries);
        }
    }

    /** Retries, because another program may take the free port before PostgreSQL binds it. */
    private void startOnFreePort(PostgresBinaries binaries) {
        for (int attempt = 1; ; attempt++) {
            try {
                startOn(freePort(), binaries);
                return;
            } catch (PostgresException e) {
                if (!e.isPortInUse() || attempt == MAX_PORT_ATTEMPTS) {
                    throw e;
                }
            }
        }
    }

    private void startOn(int port, PostgresBinaries binaries) {
        long logOffset = accessFiles(() -> {
            directory.writeSettings(settings, port, PostgresOsUser.current());
            return directory.logSize();
        });
        try {
            // The command gets a longer timeout than pg_ctl, so that pg_ctl can report its own error.
            PostgresOsUser.current()
                    .command(
                            binaries.tool("pg_ctl"),
                            "start",
                            "-D",
                            directory.data().toString())
                    .with("-w", "-t", Long.toString(START_TIMEOUT.toSeconds()), "-l", log().toString())
                    .withTimeout(START_TIMEOUT.plus(STOP_TIMEOUT))
                    .run("Cannot start PostgreSQL in " + home());
        } catch (PostgresException e) {
            // pg_ctl only refers to the server log, so report the log instead.
            String log = accessFiles(() -> directory.readLogFrom(logOffset));
            throw log.isEmpty()
                    ? e
                    : PostgresException.of(
                            "Cannot start PostgreSQL in " + home() + (port == SOCKET_PORT ? "" : " on port " + port),
                            log);
        }
    }

    /** Closes all connections and shuts down cleanly. */
    public void stop() {
        stop("INT");
    }

    /** Stops the server without a checkpoint, so the next start runs crash recovery. */
    public void stopImmediately() {
        stop("QUIT");
    }

    /** Needs no pg_ctl, which a package upgrade may have removed. */
    private void stop(String signal) {
        process().ifPresent(process -> {
            process.unpause();
            process.signal(signal);
            if (!process.awaitExit(STOP_TIMEOUT)) {
                throw new PostgresException(
                        "PostgreSQL in " + home() + " did not stop within " + STOP_TIMEOUT.toSeconds() + " s.");
            }
        });
    }

    /** Sends SIGKILL to all processes of the server. */
    public void kill() {
        process().ifPresent(process -> process.kill(STOP_TIMEOUT));
    }

    /** Sends SIGSTOP to all processes of the server. Queries hang until {@link #unpause}. */
    public void pause() {
        process().ifPresent(ProcessControl::pause);
    }

    public void unpause() {
        process().ifPresent(ProcessControl::unpause);
    }

    /** Stops and deletes a temporary server. Has no effect on other servers. */
    @Override
    public void close() {
        if (temporary) {
            stopImmediately();
            delete();
        }
    }

    public Path home() {
        return directory.home();
    }

    public Path log() {
        return directory.log();
    }

    public boolean isRunning() {
        return process().isPresent();
    }

    /** Returns the postmaster process if the server is running. */
    public Optional<ProcessControl> process() {
        return accessFiles(directory::process);
    }

    /** Returns the port of the most recent start. */
    public Optional<Integer> port() {
        return accessFiles(directory::lastPort);
    }

    /** Logs in as the owner of the database, who has no other privileges. The credentials never change. */
    public PostgresAccess access() {
        return accessAs(PostgresAccess.NAME, directory.passwordFile());
    }

    /** For tests and tools that administer the server. Never give these credentials to a worker. */
    public PostgresAccess superuserAccess() {
        return accessAs(PostgresAccess.SUPERUSER, directory.superuserPasswordFile());
    }

    private PostgresAccess accessAs(String user, Path passwordFile) {
        int port =
                port().orElseThrow(() -> new PostgresException("PostgreSQL has never been started in " + home() + "."));
        String password = accessFiles(() -> Files.readString(passwordFile));
        return new PostgresAccess(PostgresAccess.HOST, port, PostgresAccess.NAME, user, password);
    }

    /** Copies a stopped server into a new or empty directory. Open the copy with {@link #in}. */
    public void copyTo(Path target) {
        checkStopped();
        accessFiles(() -> {
            directory.copyTo(target);
            return target;
        });
    }

    /** Deletes all files of a stopped server. */
    public void delete() {
        checkStopped();
        accessFiles(() -> {
            FileTrees.delete(home());
            return home();
        });
    }

    private void checkStopped() {
        if (isRunning()) {
            throw new PostgresException("PostgreSQL is still running in " + home() + ". Stop it first.");
        }
    }

    private static int freePort() {
        return PostgresException.wrapIo("Cannot find a free port", () -> {
            try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getByName(PostgresAccess.HOST))) {
                return socket.getLocalPort();
            }
        });
    }

    /** Creates the directory and resolves symbolic links, because the server's process is recognized by this path. */
    private static Path canonicalDirectory(Path directory) {
        Path absolute = directory.toAbsolutePath().normalize();
        if (absolute.toString().matches("(?s).*[\"'`$\\\\\n].*")) {
            throw new PostgresException("PostgreSQL's tools cannot handle the path " + absolute
                    + ". Choose one without quotes, dollar signs or backslashes.");
        }
        return PostgresException.wrapIo(
                "Cannot create the directory " + absolute,
                () -> Files.createDirectories(absolute).toRealPath());
    }

    private <T> T accessFiles(PostgresException.IoAction<T> action) {
        return PostgresException.wrapIo("Cannot access the PostgreSQL files in " + home(), action);
    }
}
