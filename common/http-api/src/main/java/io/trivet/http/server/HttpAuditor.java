package io.trivet.http.server;

import io.trivet.audit.AuditLog;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Starts a {@link RequestAudit} for each request, and tracks unfinished changes. This class is thread-safe. */
public final class HttpAuditor {
    private final AuditLog log;
    private final Set<RequestAudit> unfinished = new LinkedHashSet<>();
    private boolean stopped;

    public HttpAuditor(AuditLog log) {
        this.log = log;
    }

    public AuditLog log() {
        return log;
    }

    synchronized void track(RequestAudit change) {
        if (stopped) {
            throw new ProblemException(
                    ProblemType.UNAVAILABLE, "This node is shutting down. Nothing was changed. Use another node.");
        }
        unfinished.add(change);
    }

    synchronized void forget(RequestAudit change) {
        unfinished.remove(change);
    }

    /** Records the unfinished changes, because they may still take effect. Later changes are rejected. */
    public void stop() {
        ProblemException unknown = new ProblemException(ProblemType.OUTCOME_UNKNOWN, "This node has stopped.");
        stopTracking().forEach(change -> change.fail(unknown));
    }

    private synchronized List<RequestAudit> stopTracking() {
        stopped = true;
        return List.copyOf(unfinished);
    }
}
