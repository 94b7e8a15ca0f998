package io.trivet.core.routing;

import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.WriteReply;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Decides which retries and responses keep one operation exactly-once.
 *
 * <p>An attempt is <em>open</em> while it may have been applied: it has no response, its outcome is unknown, or its
 * decline was held back. A rejected attempt counts as never sent.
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

    /**
     * Returns why a client's id must be rejected before anything is sent. The age comes from the wall clock. Otherwise
     * one client with a fast clock would advance the id clock and make the ids of all others look old.
     */
    static Optional<OperationResult.Reason> checkClientId(
            OperationId id, long idClockMillis, long wallClockMillis, GatewaySettings.Ids limits) {
        if (!id.isVersion7()) {
            return Optional.of(OperationResult.Reason.ID_NOT_VERSION_7);
        }
        if (id.timeMillis() > idClockMillis + limits.maxClientLeadMillis()) {
            return Optional.of(OperationResult.Reason.ID_FROM_THE_FUTURE);
        }
        boolean tooOld = wallClockMillis - id.timeMillis() > limits.retryWindowMillis();
        return tooOld ? Optional.of(OperationResult.Reason.ID_TOO_OLD) : Optional.empty();
    }

    OperationId id() {
        return id;
    }

    Attempt startAttempt(LeaderRouter.Route route, int leader) {
        // The leader records the decline of a marked attempt, so no other attempt can be applied after it.
        boolean marked = hasClientId() || !openAttempts.isEmpty();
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

    /**
     * The decline of an unmarked attempt is not recorded. It is held back while another attempt is open, because that
     * attempt could be applied after the client saw the decline (F4).
     */
    boolean mayReturn(Attempt attempt, WriteReply reply) {
        boolean othersOpen = openAttempts.stream().anyMatch(other -> other != attempt);
        return !reply.isDecline() || attempt.marked() || !othersOpen;
    }

    /** Rows remember ids for a limited time. Retries use half of it, which leaves the rest for attempts in flight. */
    boolean maySendAgain() {
        return shared.scheduler.nowMillis() - idCreatedAt
                <= shared.settings.ids().retryWindowMillis();
    }

    /** A write may get a new id only if it was certainly not applied. A client's id may have been used elsewhere. */
    boolean mayTakeNewId() {
        return operation.isRead() || !hasClientId() && openAttempts.isEmpty();
    }

    void takeNewId(OperationId above) {
        close();
        openAttempts.clear();
        id = shared.idClock.nextAbove(above);
        idCreatedAt = shared.scheduler.nowMillis();
        shared.pending.add(id);
    }

    /** A read changes nothing, so its outcome is never unknown. */
    boolean isOutcomeUnknown() {
        return !operation.isRead() && !openAttempts.isEmpty();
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
