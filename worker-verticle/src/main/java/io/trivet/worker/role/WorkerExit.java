package io.trivet.worker.role;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.membership.ProcessExit;
import io.trivet.server.NodeMain;
import io.trivet.worker.store.connection.StoreException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * Exits a worker that cannot continue. The message tells the operator what to do, and the exit code tells a supervisor
 * whether a restart can help.
 */
public record WorkerExit(ProcessExit process) {

    /** A local cluster looks for this text in the log, because the exit code does not tell the reason. */
    public static final String REMOVED_MESSAGE = "this worker was removed from the cluster";

    private static final String REFILL = "run 'trivet refill' with this worker's settings, and start the worker.";

    void fatalError(Throwable cause) {
        process.exit(ProcessExit.NEEDS_OPERATOR, messageOf(cause));
    }

    public void startFailed(Throwable cause) {
        process.exit(NodeMain.EXIT_START_FAILED, messageOf(cause));
    }

    void damaged(String damage, Throwable objection) {
        process.exit(
                ProcessExit.NEEDS_OPERATOR,
                damage + ". The worker has deleted nothing. It does not refill itself: " + messageOf(objection)
                        + ". Check the disk. To get the keys from the other workers, " + REFILL);
    }

    void restartForRefill() {
        process.exit(ProcessExit.RESTART, "the damaged database is set aside. The next start refills this worker.");
    }

    public void databaseVanished(Path dataDir) {
        process.exit(
                ProcessExit.NEEDS_OPERATOR,
                "the database in " + dataDir
                        + " was deleted or replaced while this worker ran. Check that the disk is mounted, and start"
                        + " the worker. If the directory is empty, the other workers then refill it.");
    }

    void storeFailed(StoreException failure) {
        switch (failure.kind()) {
            case OUTDATED -> process.exit(ProcessExit.NEEDS_OPERATOR, explainOutdated(failure.getMessage()));
            case NOT_OURS -> databaseTakenOver(messageOf(failure));
            default -> fatalError(failure);
        }
    }

    static String explainOutdated(String reason) {
        return "this worker cannot safely use its database: " + reason
                + ". No data was deleted. To empty the database and refill it from the other workers, " + REFILL;
    }

    /** Does not suggest erasing the database, which may be in use. The next start diagnoses the exact problem. */
    void databaseTakenOver(String reason) {
        process.exit(
                ProcessExit.NEEDS_OPERATOR,
                "this worker no longer owns its database: " + reason
                        + ". Make sure that no other process uses the database, then restart this worker.");
    }

    /** Returns true if the worker is exiting. */
    boolean exitIfRemoved(ClusterMap map, UUID identity) {
        if (map.worker(identity)
                .filter(self -> self.state() == WorkerInfo.State.REMOVED)
                .isEmpty()) {
            return false;
        }
        process.exit(
                ProcessExit.NEEDS_OPERATOR,
                REMOVED_MESSAGE + ". To empty its database and add it as a new worker, " + REFILL);
        return true;
    }

    public static String messageOf(Throwable cause) {
        return Optional.ofNullable(cause.getMessage()).orElseGet(cause::toString);
    }
}
