package io.trivet.server;

import io.trivet.core.Scheduler;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Does the steps of {@code trivet leave} for a node that was told to stop, and repeats them while it is needed. */
record LeaveBeforeStop(Scheduler scheduler, Supplier<Future<Void>> leave, BooleanSupplier lacksQuorum) {
    private static final Logger LOG = LoggerFactory.getLogger(LeaveBeforeStop.class);
    private static final long RETRY_MILLIS = 500;

    /** Never fails, because the node stops either way. */
    Future<Void> run(Duration timeout) {
        return timeout.isZero() ? Future.succeededFuture() : attempt(scheduler.nowMillis() + timeout.toMillis(), true);
    }

    private Future<Void> attempt(long deadline, boolean first) {
        return leave.get().recover(refused -> {
            if (lacksQuorum.getAsBoolean()) {
                return Future.succeededFuture();
            }
            if (scheduler.nowMillis() >= deadline) {
                LOG.warn("STOP_TIMEOUT has passed, so this worker stops although a quorum needs it. No data is lost.");
                return Future.succeededFuture();
            }
            if (first) {
                LOG.info(
                        "A quorum needs this worker. It stops when the other workers are back, or after STOP_TIMEOUT.");
            }
            return scheduler.delay(RETRY_MILLIS).compose(waited -> attempt(deadline, false));
        });
    }
}
