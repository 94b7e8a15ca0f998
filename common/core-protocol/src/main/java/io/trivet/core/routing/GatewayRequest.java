package io.trivet.core.routing;

import io.trivet.core.data.Author;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.TransactionStep;
import java.util.Optional;

/**
 * A client's read or write, as submitted to a {@link Gateway}.
 *
 * @param fingerprint a hash of the request, which distinguishes a retry from a different request with the same id
 * @param timeoutMillis how long the client waits, or {@link #DEFAULT_TIMEOUT}
 * @param id the client's idempotency key. It may have been used before, on any gateway, so it always counts as a retry.
 */
public record GatewayRequest(
        Bytes key,
        Operation.Action action,
        Precondition condition,
        int fingerprint,
        long timeoutMillis,
        Optional<OperationId> id,
        RequestTimeline timeline,
        Author author) {
    public static final long DEFAULT_TIMEOUT = 0;

    public GatewayRequest {
        if (timeoutMillis < 0) {
            throw new IllegalArgumentException("the timeout must not be negative: " + timeoutMillis);
        }
    }

    public static GatewayRequest of(Bytes key, Operation.Action action) {
        return new GatewayRequest(
                key,
                action,
                Precondition.NONE,
                0,
                DEFAULT_TIMEOUT,
                Optional.empty(),
                RequestTimeline.NONE,
                Author.UNKNOWN);
    }

    public GatewayRequest withAction(Operation.Action other) {
        return new GatewayRequest(key, other, condition, fingerprint, timeoutMillis, id, timeline, author);
    }

    public GatewayRequest withCondition(Precondition other) {
        return new GatewayRequest(key, action, other, fingerprint, timeoutMillis, id, timeline, author);
    }

    public GatewayRequest withFingerprint(int other) {
        return new GatewayRequest(key, action, condition, other, timeoutMillis, id, timeline, author);
    }

    public GatewayRequest withTimeoutMillis(long millis) {
        return new GatewayRequest(key, action, condition, fingerprint, millis, id, timeline, author);
    }

    public GatewayRequest withId(OperationId clientId) {
        return new GatewayRequest(
                key, action, condition, fingerprint, timeoutMillis, Optional.of(clientId), timeline, author);
    }

    public GatewayRequest withTimeline(RequestTimeline other) {
        return new GatewayRequest(key, action, condition, fingerprint, timeoutMillis, id, other, author);
    }

    public GatewayRequest withAuthor(Author other) {
        return new GatewayRequest(key, action, condition, fingerprint, timeoutMillis, id, timeline, other);
    }

    /** Only the anchor checks a transaction's id, because its ids may be far ahead of those of the other keys. */
    Optional<OperationId> idToCheck() {
        return action instanceof TransactionStep step && !step.checksId() ? Optional.empty() : id;
    }

    long timeoutOr(long defaultTimeout) {
        return timeoutMillis == DEFAULT_TIMEOUT ? defaultTimeout : timeoutMillis;
    }

    public boolean isRead() {
        return action instanceof Operation.Action.Get;
    }
}
