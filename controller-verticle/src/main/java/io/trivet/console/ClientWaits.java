package io.trivet.console;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Remembers how long the probe clients waited in the recent seconds, so that an event can say what they noticed. */
final class ClientWaits {
    private static final int MAX_SECONDS = 120;

    /** Has no gaps: a second without a measurement removes all earlier seconds. */
    private final Deque<Second> seconds = new ArrayDeque<>();

    private long measuredSince = Long.MAX_VALUE;

    /**
     * The results of some requests.
     *
     * @param longestMillis the longest time until a request was served, with all its attempts
     * @param failed the number of requests that no node served
     * @param pendingSince the start of the oldest request that is still running, or {@link Long#MAX_VALUE}
     */
    record Results(long longestMillis, int failed, long pendingSince) {
        static final Results NONE = new Results(0, 0, Long.MAX_VALUE);

        Results plus(Results other) {
            return new Results(
                    Math.max(longestMillis, other.longestMillis),
                    failed + other.failed,
                    Math.min(pendingSince, other.pendingSince));
        }
    }

    private record Second(long endedAt, Results results) {}

    /** @param clients the results of each client in this second; empty if nothing was measured */
    void endSecond(long now, List<Results> clients) {
        if (clients.isEmpty()) {
            seconds.clear();
            measuredSince = now;
            return;
        }
        seconds.addLast(new Second(now, clients.stream().reduce(Results.NONE, Results::plus)));
        if (seconds.size() > MAX_SECONDS) {
            measuredSince = seconds.removeFirst().endedAt();
        }
    }

    /** Returns nothing unless the clients ran for the whole period, and all its requests have ended. */
    Optional<Results> between(long from, long to) {
        if (from < measuredSince) {
            return Optional.empty();
        }
        Results sum = Results.NONE;
        for (Second second : seconds) {
            if (second.endedAt() >= from) {
                sum = sum.plus(second.results());
            }
            if (Math.min(second.endedAt(), second.results().pendingSince()) > to) {
                return Optional.of(sum);
            }
        }
        return Optional.empty();
    }
}
