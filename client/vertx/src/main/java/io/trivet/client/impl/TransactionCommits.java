package io.trivet.client.impl;

import io.trivet.api.OutcomeUnknownException;
import io.trivet.api.TransactionResult;
import io.trivet.client.impl.call.OptionsCheck;
import io.trivet.client.impl.call.ResponseTimes;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** Runs the commits of one transaction one after another, so that together they apply it at most once. */
final class TransactionCommits {
    private static final String STILL_RUNNING =
            "Outcome unknown: an earlier commit of this transaction is still running. Commit it again to find out.";

    /** Null before the first commit. */
    private Future<TransactionResult> latest;

    /** Null until a commit has had an unknown outcome. No later outcome frees the transaction from this key. */
    private volatile UUID keyInDoubt;

    /** The cluster may not recognize a changed transaction as a retry, and would then apply it a second time. */
    synchronized void requireChangeable() {
        if (latest != null && !latest.failed() || keyInDoubt != null) {
            throw new IllegalStateException(
                    "You cannot change a transaction that is committed, or may be. Commit it again to find out.");
        }
    }

    synchronized Future<TransactionResult> run(ClusterClient caller, TransactionCall call, long deadline) {
        long millisLeft = Math.max(OptionsCheck.MIN_TIMEOUT.toMillis(), deadline - ResponseTimes.now());
        if (latest != null && !latest.isComplete()) {
            return awaitLatest(caller, millisLeft).compose(ended -> run(caller, call, deadline));
        }
        if (latest == null || latest.failed()) {
            latest = caller.send(withKeyInDoubt(call), Duration.ofMillis(millisLeft))
                    .andThen(outcome -> {
                        if (outcome.cause() instanceof OutcomeUnknownException unknown) {
                            keyInDoubt = unknown.idempotencyKey().orElseThrow();
                        }
                    });
        }
        return caller.dispatcher.forCaller(latest);
    }

    private Future<Void> awaitLatest(ClusterClient caller, long millis) {
        Promise<Void> ended = caller.dispatcher.callerPromise();
        latest.onComplete(outcome -> ended.tryComplete());
        caller.onCancelled(() -> ended.tryFail("cancelled"));
        return ended.future()
                .timeout(millis, TimeUnit.MILLISECONDS)
                .recover(impatient -> Future.failedFuture(
                        new OutcomeUnknownException("commit-running", STILL_RUNNING, Map.of(), null)));
    }

    private TransactionCall withKeyInDoubt(TransactionCall call) {
        if (keyInDoubt == null) {
            return call;
        }
        OptionsCheck.require(
                call.idempotencyKey() == null || call.idempotencyKey().equals(keyInDoubt),
                "idempotencyKey",
                "must not change after an unknown outcome");
        return new TransactionCall(call.conditions(), call.operations(), keyInDoubt);
    }
}
