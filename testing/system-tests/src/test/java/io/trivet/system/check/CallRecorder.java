package io.trivet.system.check;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.fixture.Waits;
import io.trivet.simulation.history.CallHistory;
import io.trivet.simulation.history.CallResult;
import io.trivet.simulation.history.CheckerLimits;
import io.trivet.simulation.history.HistoryViolation;
import io.trivet.simulation.history.Linearizability;
import io.trivet.simulation.history.RecordedCall;
import io.trivet.system.support.ProgressLog;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Records client calls for the simulation's linearizability checker. This class is thread-safe.
 *
 * <p>The clock is read just before the request and just after the response. A wider interval would hide violations, and
 * a narrower one would report false ones.
 */
public final class CallRecorder {
    private static final CheckerLimits LIMITS = CheckerLimits.DEFAULT.withUnit(TimeUnit.NANOSECONDS);

    private final CallHistory calls = new CallHistory();
    private final LongSupplier clock;
    private final long origin;

    public CallRecorder() {
        this(System::nanoTime);
    }

    /**
     * @param clock a monotonic clock in nanoseconds
     */
    public CallRecorder(LongSupplier clock) {
        this.clock = clock;
        this.origin = clock.getAsLong();
    }

    private long now() {
        return clock.getAsLong() - origin;
    }

    /** A call in flight. Its outcome counts as unknown until it ends. */
    public final class PendingCall {
        private final int number;

        private PendingCall(int number) {
            this.number = number;
        }

        public void end(CallResult result) {
            calls.finish(number, result, now());
        }
    }

    /** Call this before sending the request. */
    public PendingCall begin(String key, OperationId id, Operation.Action action, Precondition condition) {
        return new PendingCall(calls.begin(Bytes.utf8(key), id, action, condition, now()));
    }

    public void save(Path file) throws IOException {
        calls.save(file);
    }

    /**
     * Fails unless the history of every key is linearizable. Returns a summary for the log.
     *
     * @param limit the time after which an unfinished check fails
     */
    public String assertLinearizable(Duration limit) {
        long startNanos = System.nanoTime();
        List<RecordedCall> all = calls.calls();
        Waits.await("checking the history", limit, check(all)).ifPresent(found -> {
            throw new GuaranteeViolation("%s", found);
        });
        return "%,d operations on %,d keys, %,d of them with an unknown outcome, are linearizable; checked in %.1f s"
                .formatted(
                        all.size(),
                        all.stream().map(RecordedCall::key).distinct().count(),
                        all.stream().filter(RecordedCall::isUnknown).count(),
                        ProgressLog.secondsSince(startNanos));
    }

    /** Uses a daemon thread, so that a check that takes too long can be abandoned. */
    private static Future<Optional<HistoryViolation>> check(List<RecordedCall> all) {
        Promise<Optional<HistoryViolation>> verdict = Promise.promise();
        Thread checker = new Thread(
                () -> {
                    try {
                        verdict.complete(Linearizability.check(all, LIMITS));
                    } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
                        verdict.fail(e);
                    }
                },
                "checker");
        checker.setDaemon(true);
        checker.start();
        return verdict.future();
    }
}
