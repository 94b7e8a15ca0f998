package io.trivet.core.routing;

import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.WriteReply;
import java.util.ArrayList;
import java.util.List;

/**
 * What exactly-once needs to be known of one operation: its present id, and the sends under that id that are open. The
 * rules themselves are in {@link GatewayRules}.
 */
final class IdempotencyTracker {
    private final Shared shared;
    private final ClientOperation operation;
    private final List<Attempt> openAttempts = new ArrayList<>();
    private OperationId id;
    private long idCreatedAt;

    IdempotencyTracker(Shared shared, ClientOperation operation, OperationId id) {
        this.shared = shared;
        this.operation = operation;
        this.id = id;
        // An id that a client brings has an age already.
        long age = hasClientId() ? Math.max(0, shared.scheduler.wallClockMillis() - id.timeMillis()) : 0;
        this.idCreatedAt = shared.scheduler.nowMillis() - age;
        shared.pending.add(id);
    }

    OperationId id() {
        return id;
    }

    Attempt startAttempt(LeaderRouter.Route route, int leader) {
        boolean marked = shared.rules.marks(hasClientId(), !openAttempts.isEmpty());
        Attempt attempt = new Attempt(route, marked, leader, shared.maps.version(), shared.scheduler.nowMillis());
        openAttempts.add(attempt);
        return attempt;
    }

    OperationRequest request(Attempt attempt, int partition, long deadline) {
        Operation payload = new Operation(
                id,
                operation.key(),
                operation.action(),
                operation.condition(),
                operation.fingerprint(),
                shared.number,
                shared.pending.answeredBelow());
        return new OperationRequest(
                partition, payload, attempt.marked(), attempt.failover(), deadline, attempt.mapVersion());
    }

    /** It was not taken and never will be: as if it had never been. */
    void discard(Attempt attempt) {
        openAttempts.remove(attempt);
    }

    boolean mayReturn(Attempt attempt, WriteReply reply) {
        boolean othersOpen = openAttempts.stream().anyMatch(other -> other != attempt);
        return shared.rules.passesOn(reply, attempt.marked(), othersOpen);
    }

    boolean maySendAgain() {
        return shared.rules.maySendAgain(shared.scheduler.nowMillis() - idCreatedAt, shared.settings.ids());
    }

    boolean mayTakeNewId() {
        return shared.rules.mayTakeNewId(operation.isRead(), hasClientId(), !openAttempts.isEmpty());
    }

    void takeNewId(OperationId above) {
        close();
        openAttempts.clear();
        id = shared.idClock.nextAbove(above);
        idCreatedAt = shared.scheduler.nowMillis();
        shared.pending.add(id);
    }

    boolean isOutcomeUnknown() {
        return shared.rules.isUnknown(operation.isRead(), !openAttempts.isEmpty());
    }

    boolean awaitsResponses() {
        return openAttempts.stream().anyMatch(attempt -> !attempt.isFinished());
    }

    /** The id is not waited for any more. */
    void close() {
        shared.pending.remove(id);
    }

    private boolean hasClientId() {
        return operation.id().isPresent();
    }

    /** One send of an operation. No two are the same, whatever they look like. */
    static final class Attempt {
        private final LeaderRouter.Route route;
        private final boolean marked;
        private final int assumedLeader;
        private final long mapVersion;
        private final long sentAt;
        private boolean finished;

        /** @param assumedLeader who was thought to lead then */
        Attempt(LeaderRouter.Route route, boolean marked, int assumedLeader, long mapVersion, long sentAt) {
            this.route = route;
            this.marked = marked;
            this.assumedLeader = assumedLeader;
            this.mapVersion = mapVersion;
            this.sentAt = sentAt;
        }

        int worker() {
            return route.worker();
        }

        boolean failover() {
            return route.failover();
        }

        boolean marked() {
            return marked;
        }

        int assumedLeader() {
            return assumedLeader;
        }

        long mapVersion() {
            return mapVersion;
        }

        long sentAt() {
            return sentAt;
        }

        /** Nothing more will be heard of it, and yet it may have been taken. */
        void finish() {
            finished = true;
        }

        boolean isFinished() {
            return finished;
        }
    }
}
