package io.trivet.core.transaction;

import io.trivet.core.data.OperationId;
import io.trivet.core.routing.Gateway;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.routing.GatewayResult.NotApplied;
import io.trivet.core.routing.GatewayResult.Reason;
import io.vertx.core.Future;
import io.vertx.core.Promise;

/** Repeats {@link TransactionAttempt}s until one has a result, or until the deadline. */
public final class TransactionDriver {
    /** The patience stays between the gateway's usual limit for an attempt and this multiple of it. */
    private static final int MAX_PATIENCE_FACTOR = 16;

    /** Large values add the shortest patience again for this many bytes. */
    private static final int BYTES_PER_PATIENCE = 1 << 20;

    /** Between the anchor's intent and the commit lie two steps. Each goes to a leader, and on to its replicas. */
    private static final int ROUND_TRIPS = 4;

    private final Gateway gateway;
    private final TransactionPlan plan;
    private final StepSender steps;
    private final Promise<TransactionOutcome> promise = Promise.promise();
    private final int maxPatienceMillis;
    private int patienceMillis;
    private int attempts;
    private boolean claimsAllKeys;

    private TransactionDriver(Gateway gateway, TransactionRequest request) {
        this.gateway = gateway;
        this.plan = new TransactionPlan(request);
        this.steps = new StepSender(gateway, request);
        long shortestMillis = gateway.settings().attempts().maxMillis();
        long distanceMillis = ROUND_TRIPS * gateway.roundTrips().longestMillis();
        long storedBytes = request.stored().measuresTotal() ? request.stored().totalBytes() : 0;
        long transferMillis = shortestMillis * (request.putBytes() + storedBytes) / BYTES_PER_PATIENCE;
        long workMillis = Math.max(shortestMillis, 2 * gateway.attemptMillis());
        this.maxPatienceMillis = (int) (MAX_PATIENCE_FACTOR * (shortestMillis + distanceMillis));
        this.patienceMillis = (int) Math.min(maxPatienceMillis, workMillis + distanceMillis + transferMillis);
    }

    /** The future completes by the deadline. It fails only because of a bug, and the outcome is then unknown. */
    public static Future<TransactionOutcome> run(Gateway gateway, TransactionRequest request) {
        TransactionDriver driver = new TransactionDriver(gateway, request);
        driver.startAttempt();
        return driver.promise.future();
    }

    private void startAttempt() {
        long startMillis = gateway.nowMillis();
        TransactionAttempt attempt = new TransactionAttempt(
                plan,
                steps,
                new TransactionAttempt.Options(++attempts, gateway.nextRandom(), patienceMillis, claimsAllKeys));
        attempt.run()
                .onFailure(this::onFailure)
                .onSuccess(result -> result.ifPresentOrElse(promise::complete, () -> {
                    // Keys that change all the time need intents, and a slow cluster needs more patience.
                    claimsAllKeys |= attempt.haveReadsChanged();
                    if (gateway.nowMillis() - startMillis > patienceMillis) {
                        patienceMillis = Math.min(2 * patienceMillis, maxPatienceMillis);
                    }
                    retry(steps.id());
                }));
    }

    private void onFailure(Throwable cause) {
        if (!(cause instanceof StepSender.UnservedException unserved)) {
            promise.fail(cause);
        } else if (unserved.result() instanceof GatewayResult.TooLarge large) {
            promise.complete(new TransactionOutcome.TooLarge(large.id(), large.size()));
        } else if (unserved.mayHaveCommitted() || isFinal(unserved.result())) {
            promise.complete(new TransactionOutcome.Undecided(unserved.result()));
        } else {
            steps.dropOwnId();
            retry(unserved.result().id());
        }
    }

    /** The gateway can replace its own id if that is too old. */
    private boolean isFinal(GatewayResult result) {
        return result instanceof NotApplied refusal && (refusal.reason() != Reason.ID_TOO_OLD || steps.hasClientId());
    }

    private void retry(OperationId id) {
        if (steps.hasTimeLeft()) {
            startAttempt();
        } else {
            promise.complete(new TransactionOutcome.Undecided(new NotApplied(id, Reason.DEADLINE)));
        }
    }
}
