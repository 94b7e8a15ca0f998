package io.trivet.worker;

import io.trivet.membership.ProcessExit;
import io.trivet.transport.cluster.ClusterConnection;
import io.trivet.transport.cluster.JoinFailedException;
import io.trivet.worker.store.StoreException;
import java.util.Optional;
import java.util.UUID;

/** Why a worker's process ends before anybody has stopped it, and whether it is of use to start it again. */
record WorkerExit(ProcessExit process) {
    /** It is unfit, and would be the next time. */
    void fatalError(Throwable cause) {
        process.exit(ProcessExit.NEEDS_OPERATOR, messageOf(cause));
    }

    /** It could not join the cluster: unless something is in its way for good, another start may. */
    void joinFailed(Throwable cause) {
        boolean retryable = cause instanceof JoinFailedException failure && !failure.isPermanent();
        process.exit(
                retryable ? ClusterConnection.REJOIN_FAILED_EXIT_CODE : ProcessExit.NEEDS_OPERATOR, messageOf(cause));
    }

    /** It cannot go on with its database, nor could the next one. */
    void storeFailed(StoreException why) {
        switch (why.kind()) {
            case DAMAGED ->
                process.exit(
                        ProcessExit.NEEDS_OPERATOR,
                        why.getMessage() + ". Replace its disk, and start it with an empty database: but only when all"
                                + " other workers are up and serve every key, for the rest of it can still be read.");
            case NOT_OURS -> databaseTakenOver(messageOf(why));
            default -> fatalError(why);
        }
    }

    /** What is wrong with its database the next start finds out, and says what to do. */
    void databaseTakenOver(String why) {
        process.exit(
                ProcessExit.NEEDS_OPERATOR,
                "its database is its own no more: " + why
                        + ". Before it is started again no other process may use that database.");
    }

    /** Others hold what it held, and the map does not take it back. */
    void removedFromCluster(UUID identity) {
        process.exit(
                ProcessExit.NEEDS_OPERATOR,
                "this worker was removed from the cluster. To have it join as a new one, start it with an empty"
                        + " database or with NEW_IDENTITY=" + identity + ", which deletes what is in this one.");
    }

    static String messageOf(Throwable cause) {
        return Optional.ofNullable(cause.getMessage()).orElseGet(cause::toString);
    }
}
