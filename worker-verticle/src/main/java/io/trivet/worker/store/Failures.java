package io.trivet.worker.store;

import io.trivet.worker.store.StoreException.Kind;
import io.vertx.core.VertxException;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgException;
import java.util.Set;
import java.util.concurrent.TimeoutException;

/** What went wrong, in sentences. */
final class Failures {
    /** The classes of errors by which PostgreSQL says that it is going, coming or gone. */
    private static final String CONNECTION = "08";

    private static final String SHUTDOWN = "57P";
    private static final String LOCK_TIMEOUT = "55P03";
    private static final String DISK_FULL = "53100";
    private static final String DISK_ERROR = "58030";
    private static final String FILE_MISSING = "58P01";
    /** Of data, of an index, and files that are missing. */
    private static final Set<String> DAMAGE = Set.of("XX001", "XX002", FILE_MISSING);

    private Failures() {}

    static StoreException from(Throwable cause) {
        if (cause instanceof StoreException failure) {
            return failure;
        }
        if (cause instanceof PgException error) {
            return from(error);
        }
        if (cause instanceof RuntimeException && !(cause instanceof VertxException)) {
            return new StoreException(
                    Kind.STATEMENT_FAILED, "what PostgreSQL answered makes no sense: " + cause, cause);
        }
        return new StoreException(Kind.UNAVAILABLE, "PostgreSQL cannot be reached: " + describe(cause), cause);
    }

    private static StoreException from(PgException error) {
        String state = String.valueOf(error.getSqlState());
        if (state.equals(LOCK_TIMEOUT)) {
            return new StoreException(
                    Kind.UNAVAILABLE, "another session holds a lock in this database and does not end", error);
        }
        if (state.equals(DISK_FULL)) {
            return new StoreException(
                    Kind.STATEMENT_FAILED, "PostgreSQL's disk is full: " + error.getErrorMessage(), error);
        }
        if (DAMAGE.contains(state)) {
            return new StoreException(
                    Kind.DAMAGED, "its database is damaged: " + error.getErrorMessage() + " (" + state + ")", error);
        }
        String message = "PostgreSQL says: " + error.getErrorMessage() + " (" + state + ")";
        if (state.equals(DISK_ERROR)) {
            return new StoreException(Kind.DISK_ERROR, message, error);
        }
        boolean unavailable = state.startsWith(CONNECTION) || state.startsWith(SHUTDOWN);
        return new StoreException(unavailable ? Kind.UNAVAILABLE : Kind.STATEMENT_FAILED, message, error);
    }

    private static String describe(Throwable cause) {
        return cause instanceof TimeoutException ? "it does not answer" : String.valueOf(cause.getMessage());
    }

    static StoreException unreachable(PgConnectOptions server, Throwable cause) {
        StoreException failure = from(cause);
        String why = cause instanceof PgException ? failure.getMessage() : describe(cause);
        String where = server.getHost() + ":" + server.getPort() + "/" + server.getDatabase();
        // It may be a library's, and come back with its package.
        boolean mayComeBack = cause instanceof PgException error && FILE_MISSING.equals(error.getSqlState());
        Kind kind = mayComeBack ? Kind.UNAVAILABLE : failure.kind();
        return new StoreException(kind, "cannot connect to " + where + ": " + why, cause);
    }

    static StoreException timedOut(long seconds) {
        return new StoreException(Kind.UNAVAILABLE, "PostgreSQL has not answered for " + seconds + " s");
    }

    static StoreException closed() {
        return new StoreException(Kind.UNAVAILABLE, "the connection to PostgreSQL was closed");
    }

    static StoreException fenced() {
        return new StoreException(Kind.FENCED, "another connection has taken this lane over");
    }

    static StoreException outOfOrder() {
        return new StoreException(Kind.STATEMENT_FAILED, "PostgreSQL has answered in another order than it was asked");
    }
}
