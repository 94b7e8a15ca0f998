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
 *
 * <p>A client's id may be far ahead only if its key is too, which this gateway may not know. The attempts are then
 * <em>probes</em>: they carry the lowest id, so the leader rejects them as too old and reports the key's newest id.
 */
final class RetrySafety {
    private final Gateway gateway;
    private final GatewayRequest operation;
    private final List<Attempt> openAttempts = new ArrayList<>();
    private OperationId id;
    private long idCreatedAt;
    private boolean probing;

    RetrySafety(Gateway gateway, GatewayRequest operation, OperationId id) {
        this.gateway = gateway;
        this.operation = operation;
        this.id = id;
        // A client's id may have been created long before it arrived.
        long age = hasClientId() ? Math.max(0, gateway.scheduler.wallClockMillis() - id.timeMillis()) : 0;
        this.idCreatedAt = gateway.scheduler.nowMillis() - age;
        this.probing = operation.idToCheck().isPresent() && isTooFarAhead();
        gateway.addPending(id);
    }

    /** Returns why a client's id must be rejected before anything is sent. */
    static Optional<GatewayResult.Reason> checkClientId(
            OperationId id, long wallClockMillis, GatewaySettings.Ids limits) {
        if (!id.isVersion7()) {
            return Optional.of(GatewayResult.Reason.ID_NOT_VERSION_7);
        }
        boolean tooOld = wallClockMillis - id.timeMillis() > limits.retryWindowMillis();
        return tooOld ? Optional.of(GatewayResult.Reason.ID_TOO_OLD) : Optional.empty();
    }

    OperationId id() {
        return id;
    }

    boolean isProbing() {
        return probing;
    }

    /** Ends the probes if the key's newest id allows the client's id, and returns whether it does. */
    boolean admitId(OperationId newest) {
        gateway.idClock.observe(operation.key(), newest.timeMillis());
        probing = isTooFarAhead();
        return !probing;
    }

    private boolean isTooFarAhead() {
        long maxLeadMillis = gateway.settings.ids().maxClientLeadMillis();
        return id.timeMillis() > gateway.idClock.latestClientMillis(operation.key(), maxLeadMillis);
    }

    Attempt startAttempt(LeaderRouter.Route route, int leader) {
        // With this flag the leader records even a decline, so no other attempt can be applied after it.
        boolean mayBeDuplicate = hasClientId() || !openAttempts.isEmpty();
        Attempt attempt =
                new Attempt(route, mayBeDuplicate, leader, gateway.maps.version(), gateway.scheduler.nowMillis());
        if (!probing) {
            openAttempts.add(attempt);
        }
        return attempt;
    }

    OperationRequest request(Attempt attempt, int partition, long deadline) {
        Operation payload = new Operation(
                probing ? OperationId.NONE : id,
                operation.key(),
                operation.action(),
                operation.condition(),
                operation.fingerprint(),
                gateway.number,
                gateway.oldestPendingId(),
                operation.author());
        return new OperationRequest(
                partition, payload, attempt.mayBeDuplicate(), attempt.failover(), deadline, attempt.mapVersion());
    }

    /** Forgets an attempt that was certainly not applied and never will be. */
    void discard(Attempt attempt) {
        openAttempts.remove(attempt);
    }

    /**
     * Whether the client may see this reply. Without {@code mayBeDuplicate}, the leader does not record a decline.
     * Another open attempt could then be applied after the decline, so it is held back (rule hold-back-declines).
     */
    boolean mayReturn(Attempt attempt, WriteReply reply) {
        boolean othersOpen = openAttempts.size() > (openAttempts.contains(attempt) ? 1 : 0);
        return !reply.isDecline() || attempt.mayBeDuplicate() || !othersOpen;
    }

    /** Rows remember ids for a limited time. Retries use half of it, which leaves the rest for attempts in flight. */
    boolean maySendAgain() {
        return gateway.scheduler.nowMillis() - idCreatedAt
                <= gateway.settings.ids().retryWindowMillis();
    }

    /** A write may get a new id only if it was certainly not applied. A client's id may have been used elsewhere. */
    boolean mayTakeNewId() {
        return operation.isRead() || !hasClientId() && openAttempts.isEmpty();
    }

    void takeNewId(OperationId above) {
        close();
        openAttempts.clear();
        id = gateway.idClock.nextAbove(operation.key(), above);
        idCreatedAt = gateway.scheduler.nowMillis();
        gateway.addPending(id);
    }

    /** A read changes nothing, so its outcome is never unknown. */
    boolean isOutcomeUnknown() {
        return !operation.isRead() && !openAttempts.isEmpty();
    }

    boolean awaitsResponses() {
        return openAttempts.stream().anyMatch(attempt -> !attempt.isFinished());
    }

    /** Tells the gateway that the current id is no longer pending. */
    void close() {
        gateway.removePending(id);
    }

    private boolean hasClientId() {
        return operation.id().isPresent();
    }

    /** One send of the operation to a worker. Attempts are compared by identity. */
    static final class Attempt {
        private final LeaderRouter.Route route;
        private final boolean mayBeDuplicate;
        private final int assumedLeader;
        private final long mapVersion;
        private final long sentAt;
        private boolean finished;
        long timelineStartNanos;

        /**
         * @param assumedLeader the last known leader at the time of sending
         */
        Attempt(LeaderRouter.Route route, boolean mayBeDuplicate, int assumedLeader, long mapVersion, long sentAt) {
            this.route = route;
            this.mayBeDuplicate = mayBeDuplicate;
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

        boolean mayBeDuplicate() {
            return mayBeDuplicate;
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

        /** Notes that no further response will arrive. The attempt stays open. */
        void finish() {
            finished = true;
        }

        boolean isFinished() {
            return finished;
        }
    }
}
