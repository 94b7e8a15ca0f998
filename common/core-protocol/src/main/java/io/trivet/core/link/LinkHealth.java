package io.trivet.core.link;

import io.trivet.core.sharing.SiteId;
import io.vertx.core.AsyncResult;
import java.util.Optional;

/** Follows the rounds and failures of one link, for its {@link SiteReport} and for the pause between its attempts. */
final class LinkHealth {
    /** A failover interrupts a link for less than this. */
    private static final long TOLERATED_LAG_MILLIS = 3_000;

    private static final int MAX_PAUSES = 5;

    private long completeAt;
    private boolean hasCompleted;
    private int failures;
    private Optional<String> error = Optional.empty();

    LinkHealth(long completeAt) {
        this.completeAt = completeAt;
    }

    void onCompleteRound(long askedAt) {
        completeAt = askedAt;
        hasCompleted = true;
    }

    void onPulled(AsyncResult<?> result) {
        failures = result.succeeded() ? 0 : Math.min(MAX_PAUSES, failures + 1);
        error = Optional.ofNullable(result.cause()).map(cause -> String.valueOf(cause.getMessage()));
    }

    int pauses() {
        return Math.max(1, failures);
    }

    SiteReport.Link report(SiteId source, long wallClockMillis) {
        boolean recent = wallClockMillis - completeAt < TOLERATED_LAG_MILLIS;
        if (!recent && error.isPresent()) {
            return new SiteReport.Link(source, SiteReport.State.DOWN, completeAt, error);
        }
        SiteReport.State state = recent && hasCompleted ? SiteReport.State.UP : SiteReport.State.CATCHING_UP;
        return new SiteReport.Link(source, state, completeAt, Optional.empty());
    }
}
