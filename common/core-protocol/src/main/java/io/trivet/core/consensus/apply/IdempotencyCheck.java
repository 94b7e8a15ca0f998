package io.trivet.core.consensus.apply;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Reason;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.WriteReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Recognizes repeated writes by their operation id, so that each write is applied at most once. An instance serves one
 * {@link WriteBatchApplier} and records its replies.
 */
final class IdempotencyCheck {
    private final ConsensusSettings settings;
    private final long wallClockMillis;
    private final List<RecentOperations.Entry> recorded = new ArrayList<>();

    IdempotencyCheck(ConsensusSettings settings, long wallClockMillis) {
        this.settings = settings;
        this.wallClockMillis = wallClockMillis;
    }

    /**
     * Returns the outcome if the id alone decides it, or empty if the operation is new. Check every attempt, because
     * the first attempt may arrive after its retry (rule check-every-attempt).
     */
    Optional<OperationOutcome> check(Operation operation, KeyState state) {
        RecentOperations recent = state.recent();
        Optional<RecentOperations.Entry> earlier = find(operation.id(), recent);
        if (earlier.isPresent()) {
            boolean sameRequest = earlier.get().fingerprint() == operation.fingerprint();
            WriteReply reply =
                    sameRequest ? earlier.get().reply() : WriteReply.of(WriteReply.Kind.ANOTHER_REQUEST, state, 0);
            return Optional.of(new OperationOutcome.Done(reply));
        }
        if (!operation.id().isAbove(recent.newestDroppedId())) {
            // Report the newest id. On a hot key, an id just above the dropped ones would soon be too old again.
            return Optional.of(Rejected.tooOld(recent.newestId()));
        }
        // Once a row drops an id from the far future, it rejects all current ids as too old (rule reject-future-ids).
        if (leadMillis(operation.id(), state) > settings.times().retention().maxIdAheadMillis()) {
            return Optional.of(Rejected.because(Reason.ID_FROM_THE_FUTURE));
        }
        return Optional.empty();
    }

    Optional<RecentOperations.Entry> find(OperationId id, RecentOperations recent) {
        for (RecentOperations.Entry entry : recorded) {
            if (entry.id().equals(id)) {
                return Optional.of(entry);
            }
        }
        return recent.find(id);
    }

    private long leadMillis(OperationId id, KeyState state) {
        return id.timeMillis() - Math.max(wallClockMillis, state.newestId().timeMillis());
    }

    void record(Operation operation, WriteReply reply) {
        recorded.add(new RecentOperations.Entry(operation.id(), operation.fingerprint(), operation.gateway(), reply));
    }

    /**
     * Records a transaction's write, which only completes the results of a replay. An anchor whose ids are far ahead
     * must not pass that time on to other keys, because their tombstones could then not be purged.
     */
    void recordCommitted(RecentOperations.Entry entry, KeyState state) {
        if (leadMillis(entry.id(), state) <= settings.times().retention().retryHorizonMillis()) {
            recorded.add(entry);
        }
    }

    /** Returns the operations that the batch's row must remember. */
    RecentOperations appendTo(RecentOperations recent, Predicate<RecentOperations.Entry> answered) {
        long cutoffMillis = wallClockMillis - settings.times().retention().retryHorizonMillis();
        return recent.with(recorded, settings.limits().recentIds(), cutoffMillis, answered);
    }
}
