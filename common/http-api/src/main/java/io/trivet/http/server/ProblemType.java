package io.trivet.http.server;

import java.util.Locale;

/**
 * The errors of the HTTP API. Clients rely on the URNs, which are derived from these names and listed in {@code
 * openapi.yaml}.
 */
public enum ProblemType {
    MALFORMED_REQUEST(400, "Malformed request"),
    MALFORMED_KEY(400, "Malformed key"),
    MALFORMED_PARAMETER(400, "Malformed query parameter"),
    UNKNOWN_PARAMETER(400, "Unknown query parameter"),
    MALFORMED_HEADER(400, "Malformed header"),
    MALFORMED_CONTENT(400, "Malformed request body"),
    UNSUPPORTED_CONDITION(400, "Unsupported condition"),
    MALFORMED_IDEMPOTENCY_KEY(400, "Malformed idempotency key"),
    IDEMPOTENCY_KEY_TOO_OLD(400, "Idempotency key too old"),
    IDEMPOTENCY_KEY_FROM_THE_FUTURE(400, "Idempotency key from the future"),
    UNAUTHENTICATED(401, "Not authenticated"),
    ROLE_NOT_ALLOWED(403, "Role not allowed"),
    KEY_NOT_ALLOWED(403, "Key not allowed"),
    HOST_NOT_ALLOWED(403, "Host not allowed"),
    ORIGIN_NOT_ALLOWED(403, "Origin not allowed"),
    NO_SUCH_KEY(404, "Key not found"),
    NO_SUCH_PATH(404, "Path not found"),
    NO_SUCH_WORKER(404, "Worker not found"),
    NO_SUCH_LEASE(404, "Lease not found"),
    METHOD_NOT_ALLOWED(405, "Method not allowed"),
    CONTENT_TOO_SLOW(408, "Request body timed out"),
    NOT_A_NUMBER(409, "Not a number"),
    LIMIT_EXCEEDED(409, "Limit exceeded"),
    LOCK_TIMEOUT(409, "Lock not acquired in time"),
    NOT_A_LOCK(409, "Not a lock"),
    NO_HISTORY(409, "No history"),
    NEEDS_HOME(409, "Prefix has no home"),
    PLAN_REFUSED(409, "Plan refused"),
    UNKNOWN_LINK_FORMAT(409, "Unknown link format"),
    VERSION_CONFLICT(409, "Version conflict"),
    COMMAND_REFUSED(409, "Command refused"),
    COMMAND_OUTDATED(409, "Command outdated"),
    /** For a feature that needs a higher cluster version. This release has none, but the API promises the type. */
    UPGRADE_NOT_FINALIZED(409, "Upgrade not finalized"),
    NOT_CONFIRMED(409, "Confirmation required"),
    PRECONDITION_FAILED(412, "Precondition failed"),
    CONTENT_TOO_LARGE(413, "Content too large"),
    URI_TOO_LONG(414, "URI too long"),
    UNSUPPORTED_CONTENT_ENCODING(415, "Unsupported content encoding"),
    UNKNOWN_EXPECTATION(417, "Unsupported expectation"),
    NOT_AT_HOME(421, "Not the home site"),
    IDEMPOTENCY_KEY_REUSED(422, "Idempotency key reused"),
    HEADERS_TOO_LARGE(431, "Headers too large"),
    INTERNAL_ERROR(500, "Internal server error"),
    OVERLOADED(503, "Overloaded"),
    UNAVAILABLE(503, "Unavailable"),
    SITE_BEHIND(503, "Site is behind"),
    OUTCOME_UNKNOWN(504, "Outcome unknown"),
    DISK_FULL(507, "Disk full");

    private static final String URN = "urn:trivet:problem:";

    private final int status;
    private final String title;

    ProblemType(int status, String title) {
        this.status = status;
        this.title = title;
    }

    public int status() {
        return status;
    }

    public String title() {
        return title;
    }

    public String urn() {
        return URN + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns whether the request may have taken effect. All other errors guarantee that it changed nothing. */
    public boolean isOutcomeUnknown() {
        return this == OUTCOME_UNKNOWN || this == INTERNAL_ERROR;
    }
}
