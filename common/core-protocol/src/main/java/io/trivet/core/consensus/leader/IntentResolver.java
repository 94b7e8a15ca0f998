package io.trivet.core.consensus.leader;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.StepOutcome;
import io.trivet.core.consensus.protocol.StepOutcome.Ended;
import io.trivet.core.consensus.protocol.StepOutcome.Fate;
import io.trivet.core.data.Bytes;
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
 * <p>It applies a committed transaction at once. It aborts a transaction whose intent has outlasted its patience, or
 * blocks an older transaction. It repeats that work until the intent or the leadership ends.
 */
final class IntentResolver {
    private final Leader leader;
    private final Map<Bytes, Resolution> resolutions = new HashMap<>();

    IntentResolver(Leader leader) {
        this.leader = leader;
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
    void onBlocked(Operation operation) {
        boolean holdsIntents = operation.action() instanceof TransactionStep step && step.holdsIntents();
        Resolution blocking = resolutions.get(operation.key());
        if (holdsIntents && blocking != null && !operation.id().isAbove(blocking.intent.transaction())) {
            blocking.hurry();
        }
    }

    /** The work on one intent. A commit changes the intent, and so starts a new resolution. */
    private final class Resolution {
        private final Bytes key;
        private final Intent intent;
        private Scheduler.Cancellable timer = () -> {};
        private final long beganMillis = leader.nowMillis();
        private boolean hurried;

        Resolution(Bytes key, Intent intent) {
            this.key = key;
            this.intent = intent;
        }

        void begin() {
            if (intent.isCommitted()) {
                startSoon();
                return;
            }
            timer = leader.env().scheduler().schedule(intent.patienceMillis(), () -> {
                leader.env().listener().onIntentOverdue(leader.proposer().partition());
                startSoon();
            });
        }

        /** Most intents end by themselves within this time, and an abort would waste their work. */
        void hurry() {
            if (!hurried) {
                hurried = true;
                timer.cancel();
                long dueMillis = beganMillis + leader.settings().times().blockedMillis();
                timer = leader.env().scheduler().schedule(Math.max(1, dueMillis - leader.nowMillis()), this::startSoon);
            }
        }

        /** The caller may be in the middle of a batch. */
        private void startSoon() {
            hurried = true;
            leader.env().scheduler().runAtEndOfTurn(this::run);
        }

        private void run() {
            if (isCurrent()) {
                (intent.isCommitted() ? applyEverywhere() : abort())
                        .onFailure(leader::reportIfBug)
                        .onComplete(done -> {
                            if (isCurrent()) {
                                timer = leader.env()
                                        .scheduler()
                                        .schedule(leader.settings().times().resendMillis(), this::run);
                            }
                        });
            }
        }

        private boolean isCurrent() {
            return resolutions.get(key) == this && !leader.hasEnded();
        }

        /** The anchor comes last. Without the anchor's intent, the other keys would drop theirs (T6). */
        private Future<Void> applyEverywhere() {
            List<Future<StepOutcome>> others = intent.committed().stream()
                    .map(other -> leader.env().steps().send(other.key(), new Resolve(other.stamp(), true)))
                    .toList();
            return Future.join(others).compose(applied -> runHere(new Resolve(intent.stamp(), true)));
        }

        /** Only the anchor knows whether it is too late for an abort (T5). If so, its leader applies this intent. */
        private Future<Void> abort() {
            if (intent.anchor().isEmpty()) {
                return runHere(Decide.abort(intent.stamp()));
            }
            Intent.Name anchor = intent.anchor().get();
            return leader.env()
                    .steps()
                    .send(anchor.key(), Decide.abort(anchor.stamp()))
                    .compose(answer -> answer instanceof Ended ended && ended.fate() != Fate.COMMITTING
                            ? runHere(new Resolve(intent.stamp(), false))
                            : Future.succeededFuture());
        }

        private Future<Void> runHere(TransactionStep step) {
            return leader.execute(
                            key,
                            step,
                            leader.nowMillis() + leader.settings().times().quorumTimeoutMillis())
                    .mapEmpty();
        }
    }
}
