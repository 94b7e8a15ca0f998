package io.trivet.client.impl.call;

import io.trivet.api.ConditionFailedException;
import io.trivet.api.LimitExceededException;
import io.trivet.api.NotAtHomeException;
import io.trivet.api.NotDoneException;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;

/**
 * The reason why an attempt failed. {@link WriteCertainty} decides what that means for the whole call.
 *
 * @param status the HTTP status, or 0 if there was no response
 * @param fields the server's error; empty if the problem did not come from a Trivet node
 */
public record Problem(int status, String type, String detail, JsonObject fields) {
    public static final String UNREACHABLE = "unreachable";
    public static final String UNEXPECTED = "unexpected-response";
    private static final String URN = "urn:trivet:problem:";

    public static Problem local(String type, String detail) {
        return new Problem(0, type, detail, new JsonObject());
    }

    public static Problem malformed(RuntimeException cause) {
        return local(UNEXPECTED, "The response is malformed: " + cause.getMessage());
    }

    public static Problem closed() {
        return local("closed", "The client is closed.");
    }

    public static Problem of(int status, Buffer body) {
        try {
            return of(status, new JsonObject(body));
        } catch (DecodeException | ClassCastException notAnObject) {
            // A node and most proxies answer plain HTTP on an HTTPS port with a text.
            return status == 400 && body.toString().contains("HTTPS")
                    ? new Problem(
                            status,
                            UNEXPECTED,
                            "The port serves only HTTPS. Use https:// in its URL.",
                            new JsonObject())
                    : of(status, new JsonObject());
        }
    }

    public static Problem of(int status, JsonObject json) {
        if (json.getValue("type") instanceof String urn && urn.startsWith(URN)) {
            return new Problem(status, urn.substring(URN.length()), json.getString("detail", urn), json);
        }
        return new Problem(
                status,
                UNEXPECTED,
                "The response with the status " + status + " is not from Trivet. Check the address and any proxy.",
                new JsonObject());
    }

    public boolean isRetryable() {
        return status >= 500 && !isDiskFull() || status == 408 || status == 429;
    }

    boolean isDiskFull() {
        return type.equals("disk-full");
    }

    /** Whether a new call may succeed, after the retries of one call have ended with this problem. */
    public boolean isTemporary() {
        return isRetryable() || isDiskFull() || status == 0 && !type.equals("closed");
    }

    boolean isOverload() {
        return type.equals("overloaded") || status == 429;
    }

    /** A proxy may send a 503 after it has forwarded the request, so only the 503 of a node is certain. */
    public boolean leavesDoubt() {
        return status < 300 || status >= 500 && !isDiskFull() && (status != 503 || fields.isEmpty());
    }

    /** The leader stores these answers under the idempotency key, so they hold for every attempt of the write. */
    boolean isLeaderDecision() {
        return isConditionFailure()
                || requiresHome()
                || type.equals("no-such-key")
                || type.equals("not-a-number")
                || type.equals("limit-exceeded")
                || type.equals("idempotency-key-reused");
    }

    /** Whether only the home of a shared key may run the operation, and this site is not the home. */
    public boolean requiresHome() {
        return type.equals("not-at-home") || type.equals("needs-home");
    }

    public boolean isLeaseLost() {
        return type.equals("no-such-lease");
    }

    private boolean isConditionFailure() {
        return type.equals("precondition-failed");
    }

    public boolean rejectsIdempotencyKeyTime() {
        return type.equals("idempotency-key-too-old") || type.equals("idempotency-key-from-the-future");
    }

    public Problem withDetail(String other) {
        return new Problem(status, type, other, fields);
    }

    public NotDoneException toNotDone() {
        if (isConditionFailure()) {
            return new ConditionFailedException(detail, fields.getMap());
        }
        if (type.equals("limit-exceeded")) {
            return new LimitExceededException(detail, fields.getMap());
        }
        if (type.equals("not-at-home")) {
            return new NotAtHomeException(detail, fields.getMap());
        }
        return new NotDoneException(type, fields.isEmpty() ? "Not done: " + detail : detail, fields.getMap());
    }
}
