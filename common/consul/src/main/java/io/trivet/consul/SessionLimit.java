package io.trivet.consul;

import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Limits the sessions in each of a user's groups (rule limit-sessions-per-user). The requests of one second share a
 * count, because a list for each new session would keep the leaders too busy to answer.
 */
final class SessionLimit {
    private static final int SESSIONS_PER_GROUP = 625;
    private static final long COUNT_LIFETIME_MILLIS = 1_000;
    private static final ProblemException TOO_MANY = new ProblemException(
            ProblemType.LIMIT_EXCEEDED,
            "You have reached the limit of about 10,000 sessions for each user. Nothing was changed."
                    + " Destroy sessions. They stop counting 90 s later.");

    private final Scheduler scheduler;
    private final Map<Bytes, Future<AtomicInteger>> recentCounts = new HashMap<>();

    SessionLimit(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Fails if the group of this new session is full. */
    Future<Void> admit(String id, ClusterAccess cluster) {
        KeySpan group = ConsulSession.groupOf(id);
        Future<AtomicInteger> count = recentCounts.get(group.prefix());
        if (count == null) {
            count = cluster.page(group, Bytes.EMPTY, false)
                    .map(page -> new AtomicInteger(page.items().size()));
            recentCounts.put(group.prefix(), count);
            count.onComplete(result -> scheduler.schedule(
                    result.succeeded() ? COUNT_LIFETIME_MILLIS : 1, () -> recentCounts.remove(group.prefix())));
        }
        return count.compose(sessions -> sessions.getAndIncrement() < SESSIONS_PER_GROUP
                ? Future.succeededFuture()
                : Future.failedFuture(TOO_MANY));
    }
}
