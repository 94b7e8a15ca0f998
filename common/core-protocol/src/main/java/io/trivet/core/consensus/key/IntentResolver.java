package io.trivet.core.consensus.key;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.StepReply;
import io.trivet.core.consensus.protocol.StepReply.Ended;
import io.trivet.core.consensus.protocol.StepReply.Fate;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.CommitInfo;
import io.trivet.core.data.Intent;
import io.trivet.core.data.Operation;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.data.TransactionStep.Decide;
import io.trivet.core.data.TransactionStep.Resolve;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Ends the intents of one leader, so that no key stays blocked, whatever happens to a gateway.
 *
 * <p>It applies a committed transaction at once. It aborts a transaction whose intent blocks an operation for longer
 * than its patience, or blocks an older transaction. It repeats that work until the intent or the leadership ends.
 */
public final class IntentResolver {
    private final Leadership leadership;
    private final StepRunner here;
    private final Map<Bytes, Resolution> resolutions = new HashMap<>();

    /** Runs a step on a key of this leader. */
    @FunctionalInterface
    public interface StepRunner {
        Future<OperationOutcome> run(Bytes key, TransactionStep step, long deadlineMillis);
    }

    public IntentResolver(Leadership leadership, StepRunner here) {
        this.leadership = leadership;
        this.here = here;
    }

    /** Call this whenever the leader has learned or chosen a row. */
    void onKnown(Bytes key, Optional<Intent> intent) {
        Resolution earlier = resolutions.isEmpty() ? null : resolutions.get(key);
        if (earlier != null && intent.filter(earlier.intent::equals).isPresent()) {
            return;
        }
        if (earlier != null) {
            resolutions.remove(key).timer.cancel();
        }
        if (intent.isPresent()) {
            Resolution resolution = new Resolution(key, intent.get());
            resolutions.put(key, resolution);
            resolution.begin();
        }
    }

    /** Ends deadlocks: a transaction that holds intents waits only briefly for a younger one that can still abort. */
    public void onBlocked(Operation operation) {
        boolean holdsIntents = operation.action() instanceof TransactionStep step && step.holdsIntents();
        Resolution blocking = resolutions.get(operation.key());
        if (blocking != null) {
            boolean mayDeadlock = holdsIntents && !operation.id().isAbove(blocking.intent.transaction());
            // Most intents end by themselves within the shorter time, and an abort would waste their work.
            blocking.abortAtAge(
                    mayDeadlock ? leadership.timeLimits().blockedMillis() : blocking.intent.patienceMillis());
        }
    }

    /** The work on one intent. A commit changes the intent, and so starts a new resolution. */
    private final class Resolution {
        private final Bytes key;
        private final Intent intent;
        private Scheduler.Cancellable timer = () -> {};
        private final long beganMillis = leadership.nowMillis();
        private long abortAgeMillis = Long.MAX_VALUE;

        Resolution(Bytes key, Intent intent) {
            this.key = key;
            this.intent = intent;
        }

        void begin() {
            if (intent.isCommitted()) {
                startSoon();
                return;
            }
            // An intent that blocks nothing only takes memory, so a slow transaction gets more time.
            abortAtAge(intent.patienceMillis() + leadership.timeLimits().backgroundMillis());
        }

        /** Only ever brings the abort forward. */
        void abortAtAge(long millis) {
            if (millis >= abortAgeMillis) {
                return;
            }
            abortAgeMillis = millis;
            timer.cancel();
            long leftMillis = Math.max(1, beganMillis + millis - leadership.nowMillis());
            timer = leadership.env().scheduler().schedule(leftMillis, () -> {
                if (millis >= intent.patienceMillis()) {
                    leadership.env().listener().onIntentOverdue(leadership.partition());
                }
                startSoon();
            });
        }

        /** The caller may be in the middle of a batch. */
        private void startSoon() {
            abortAgeMillis = 0;
            leadership.env().scheduler().runAtEndOfTurn(this::run);
        }

        private void run() {
            if (isCurrent()) {
                (intent.isCommitted() ? applyEverywhere() : abort())
                        .onFailure(leadership::reportIfBug)
                        .onComplete(done -> {
                            if (isCurrent()) {
                                timer = leadership
                                        .env()
                                        .scheduler()
                                        .schedule(leadership.settings().times().resendMillis(), this::run);
                            }
                        });
            }
        }

        private boolean isCurrent() {
            return resolutions.get(key) == this && !leadership.hasEnded();
        }

        /** Without the anchor's intent, the other keys would drop theirs (rule apply-anchor-last). */
        private Future<Void> applyEverywhere() {
            CommitInfo info = intent.commitInfo();
            List<Future<StepReply>> others = intent.committed().stream()
                    .map(other -> leadership.env().steps().send(other.key(), new Resolve(other.stamp(), true, info)))
                    .toList();
            return Future.join(others).compose(applied -> runHere(new Resolve(intent.stamp(), true, info)));
        }

        /** Only the anchor knows whether it is too late for an abort (rule ask-anchor-before-dropping). */
        private Future<Void> abort() {
            if (intent.anchor().isEmpty()) {
                return runHere(Decide.abort(intent.stamp()));
            }
            Intent.Name anchor = intent.anchor().get();
            return leadership
                    .env()
                    .steps()
                    .send(anchor.key(), Decide.abort(anchor.stamp()))
                    .compose(answer -> answer instanceof Ended ended && ended.fate() != Fate.COMMITTING
                            ? runHere(new Resolve(intent.stamp(), false))
                            : Future.succeededFuture());
        }

        private Future<Void> runHere(TransactionStep step) {
            return here.run(
                            key,
                            step,
                            leadership.nowMillis()
                                    + leadership.settings().times().quorumTimeoutMillis())
                    .mapEmpty();
        }
    }
}
