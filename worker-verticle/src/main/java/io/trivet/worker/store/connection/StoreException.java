package io.trivet.worker.store.connection;

import io.trivet.telemetry.NetworkErrors;
import io.vertx.core.Future;
import io.vertx.core.VertxException;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/** A failure that makes a store unusable. Writes that were in flight have an unknown outcome. */
public final class StoreException extends RuntimeException {
    /** Determines how the worker reacts. */
    public enum Kind {
        /** The connection broke, hung or could not be opened. Reconnect. */
        UNAVAILABLE,
        /** PostgreSQL returned an error or an unexpected result. Reconnect. */
        STATEMENT_FAILED,
        /** Another connection has raised the fence. Reconnect, which reveals whether another process did so. */
        FENCED,
        /** The database was replaced, or taken over by another process. Exit. */
        NOT_OURS,
        /** The database may lack acknowledged commits, after a restore or a failover. Exit. */
        OUTDATED,
        /** A sign of damage that may pass, such as an I/O error. Reconnect, but exit if it keeps happening. */
        DISK_ERROR,
        /** Stored data is permanently unreadable. Exit, so that other workers take over. */
        DAMAGED,
        /** The database has a cluster version that this release does not support. The worker cannot start. */
        OTHER_RELEASE,
        /** The server's version, configuration or schema is unacceptable. The worker cannot start. */
        UNSUPPORTED
    }

    /** PostgreSQL's SQLSTATE codes. The first two are prefixes. */
    private static final String CONNECTION = "08";

    private static final String SHUTDOWN = "57P";
    private static final String LOCK_TIMEOUT = "55P03";
    private static final String DISK_FULL = "53100";
    private static final String DISK_ERROR = "58030";
    private static final String FILE_MISSING = "58P01";
    private static final String CORRUPT_DATA = "XX001";
    private static final String DUPLICATE = "23505";
    /** Corrupt data, a corrupt index, or a missing file. */
    private static final Set<String> DAMAGE = Set.of(CORRUPT_DATA, "XX002", FILE_MISSING);

    /** An internal error, a duplicate in a unique index, or an object that the catalog has lost. */
    private static final Set<String> SIGNS_OF_DAMAGE =
            Set.of("XX000", "21000", DUPLICATE, "42P01", "42703", "42704", "42883");

    /** PostgreSQL reports a quota or a limit on the size of files as an internal error, from these source files. */
    private static final Set<String> FILE_ACCESS =
            Set.of("md.c", "fd.c", "xlog.c", "slru.c", "buffile.c", "dsm_impl.c");

    /** This source file loads libraries such as plpgsql.so, which a package upgrade removes or replaces. */
    private static final String LIBRARY_LOADER = "dfmgr.c";

    /** The classes of errors that pass: connections, conflicts, resources, locks, shutdowns and system calls. */
    private static final Pattern TRANSIENT = Pattern.compile("08|25|40|5.");

    private final Kind kind;

    public StoreException(Kind kind, String message) {
        this(kind, message, null);
    }

    public StoreException(Kind kind, String message, Throwable cause) {
        super(message, cause, false, false);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }

    public static <T> Future<T> failedFuture(Throwable cause) {
        return Future.failedFuture(from(cause));
    }

    /** Whether a statement has met a bad page, a missing TOAST chunk or a second row. Other rows may be intact. */
    public static boolean isCorruptData(Throwable cause) {
        return cause instanceof PgException error
                && (CORRUPT_DATA.equals(error.getSqlState()) || DUPLICATE.equals(error.getSqlState()));
    }

    /** Nobody changes the users or tables of a worker's own PostgreSQL, so any lasting error is a sign of damage. */
    public static StoreException fromOwnServer(Throwable cause) {
        StoreException failure = from(cause);
        boolean suspect = failure.kind == Kind.STATEMENT_FAILED
                && failure.getCause() instanceof PgException error
                && !TRANSIENT.matcher(error.getSqlState()).lookingAt()
                && !isFileAccess(error);
        return suspect ? new StoreException(Kind.DISK_ERROR, failure.getMessage(), failure.getCause()) : failure;
    }

    private static boolean isFileAccess(PgException error) {
        return FILE_ACCESS.contains(String.valueOf(error.getFile()))
                || error.getErrorMessage().startsWith("could not write");
    }

    /** Classifies a failure of the driver or the server. */
    public static StoreException from(Throwable cause) {
        return switch (cause) {
            case StoreException failure -> failure;
            case PgException error -> from(error);
            case RuntimeException _
            when !(cause instanceof VertxException) ->
                new StoreException(Kind.STATEMENT_FAILED, "unexpected response from PostgreSQL: " + cause, cause);
            case null, default ->
                new StoreException(Kind.UNAVAILABLE, "PostgreSQL cannot be reached: " + describe(cause), cause);
        };
    }

    private static StoreException from(PgException error) {
        String state = String.valueOf(error.getSqlState());
        if (state.equals(LOCK_TIMEOUT)) {
            return new StoreException(
                    Kind.UNAVAILABLE, "timed out waiting for a lock that another PostgreSQL session holds", error);
        }
        if (state.equals(DISK_FULL)) {
            return new StoreException(
                    Kind.STATEMENT_FAILED, "PostgreSQL's disk is full: " + error.getErrorMessage(), error);
        }
        if (LIBRARY_LOADER.equals(error.getFile())) {
            return new StoreException(
                    Kind.UNAVAILABLE, "PostgreSQL cannot load a library: " + error.getErrorMessage(), error);
        }
        if (DAMAGE.contains(state)) {
            return new StoreException(
                    Kind.DAMAGED, "the database is damaged: " + error.getErrorMessage() + " (" + state + ")", error);
        }
        String message = "PostgreSQL error: " + error.getErrorMessage() + " (" + state + ")";
        if (state.equals(DISK_ERROR) || SIGNS_OF_DAMAGE.contains(state) && !isFileAccess(error)) {
            return new StoreException(Kind.DISK_ERROR, message, error);
        }
        boolean unavailable = state.startsWith(CONNECTION) || state.startsWith(SHUTDOWN);
        return new StoreException(unavailable ? Kind.UNAVAILABLE : Kind.STATEMENT_FAILED, message, error);
    }

    private static String describe(Throwable cause) {
        return cause instanceof TimeoutException ? "timed out" : NetworkErrors.describe(cause);
    }

    static StoreException unreachable(PgConnectOptions server, Throwable cause, Optional<String> explanation) {
        StoreException failure = from(cause);
        String reason = cause instanceof PgException ? failure.getMessage() : describe(cause);
        String where = server.getHost() + ":" + server.getPort() + "/" + server.getDatabase();
        // A file that is missing at connect time may be a library, which returns when its package is reinstalled.
        boolean mayComeBack = cause instanceof PgException error && FILE_MISSING.equals(error.getSqlState());
        // The proxy of a managed service may refuse a login with an internal error.
        Kind atLogin = failure.kind() == Kind.DISK_ERROR ? Kind.STATEMENT_FAILED : failure.kind();
        Kind kind = mayComeBack ? Kind.UNAVAILABLE : atLogin;
        return new StoreException(kind, "cannot connect to " + where + ": " + explanation.orElse(reason), cause);
    }

    public static StoreException damaged(String reason) {
        return new StoreException(Kind.DAMAGED, "the database is damaged: " + reason);
    }

    public static StoreException timedOut(long seconds) {
        return new StoreException(Kind.UNAVAILABLE, "PostgreSQL has not answered for " + seconds + " s");
    }

    public static StoreException closed() {
        return new StoreException(Kind.UNAVAILABLE, "the connection to PostgreSQL was closed");
    }

    public static StoreException fenced() {
        return new StoreException(Kind.FENCED, "a newer connection to the database has replaced this connection");
    }

    public static StoreException outOfOrder() {
        return new StoreException(Kind.STATEMENT_FAILED, "PostgreSQL answered statements out of order");
    }
}
