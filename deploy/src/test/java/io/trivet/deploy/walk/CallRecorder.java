package io.trivet.deploy.walk;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.simulation.history.CallHistory;
import io.trivet.simulation.history.CallResult;
import io.trivet.simulation.history.CheckerLimits;
import io.trivet.simulation.history.HistoryViolation;
import io.trivet.simulation.history.Linearizability;
import io.trivet.simulation.history.RecordedCall;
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
 * What clients asked and were told, call by call, in the form in which the simulation's checker takes it; safe for many
 * threads. The clock is read before a request is sent and after its answer has come: too wide an interval hides
 * mistakes, too narrow a one makes them up.
 */
final class CallRecorder {
    private static final CheckerLimits LIMITS = CheckerLimits.DEFAULT.withUnit(TimeUnit.NANOSECONDS);

    private final CallHistory calls = new CallHistory();
    private final LongSupplier clock;
    private final long origin;

    CallRecorder() {
        this(System::nanoTime);
    }

    /** @param clock in nanoseconds since whenever */
    CallRecorder(LongSupplier clock) {
        this.clock = clock;
        this.origin = clock.getAsLong();
    }

    private long now() {
        return clock.getAsLong() - origin;
    }

    /** A call that is under way. As long as it is not ended its outcome counts as unknown. */
    final class PendingCall {
        private final int number;

        private PendingCall(int number) {
            this.number = number;
        }

        void end(CallResult result) {
            calls.finish(number, result, now());
        }
    }

    /** To be called before anything is sent. */
    PendingCall begin(String key, OperationId id, Operation.Action action, Precondition condition) {
        return new PendingCall(calls.begin(Bytes.utf8(key), id, action, condition, now()));
    }

    void save(Path file) throws IOException {
        calls.save(file);
    }

    // ---------------------------------------------------------------- verdict

    /**
     * Fails unless for every key some order of its calls explains all answers. Returns the figures.
     *
     * @param limit what is not decided by then is never taken as right
     */
    String assertLinearizable(Duration limit) {
        long startNanos = System.nanoTime();
        List<RecordedCall> all = calls.calls();
        Waits.result("checking the history", limit, check(all)).ifPresent(found -> {
            throw new GuaranteeViolation("%s", found);
        });
        return "%,d operations on %,d keys, %,d of them of unknown outcome, are linearizable; checked in %.1f s"
                .formatted(
                        all.size(),
                        all.stream().map(RecordedCall::key).distinct().count(),
                        all.stream().filter(RecordedCall::isUnknown).count(),
                        ProgressLog.secondsSince(startNanos));
    }

    /** On a thread of its own, which nobody waits for when it takes too long. */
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
