package io.trivet.core.routing;

import io.trivet.core.Scheduler;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntPredicate;

/**
 * Tracks workers that keep timing out, so that later operations can bypass them without waiting. Any response clears
 * the suspicion, even a late one. A slow worker stays suspect, although it responds.
 */
final class SuspectWorkers {
    private final GatewaySettings.Suspicion settings;
    private final Scheduler scheduler;
    private final IntPredicate isSlow;
    private final Map<Integer, TimeoutStreak> streaks = new HashMap<>();

    SuspectWorkers(GatewaySettings.Suspicion settings, Scheduler scheduler, IntPredicate isSlow) {
        this.isSlow = isSlow;
        this.settings = settings;
        this.scheduler = scheduler;
    }

    void onTimeout(int worker) {
        TimeoutStreak streak = streaks.computeIfAbsent(worker, number -> new TimeoutStreak());
        streak.timeouts++;
        if (streak.timeouts == settings.afterTimeouts()) {
            streak.nextProbeAt = scheduler.nowMillis() + settings.probeIntervalMillis();
        }
    }

    void onResponse(int worker) {
        streaks.remove(worker);
    }

    boolean isSuspect(int worker) {
        TimeoutStreak streak = streaks.get(worker);
        return isSlow.test(worker) || streak != null && streak.timeouts >= settings.afterTimeouts();
    }

    /** Returns true once per probe interval, so that one operation tests whether the worker has recovered. */
    boolean tryProbe(int worker) {
        TimeoutStreak streak = streaks.get(worker);
        if (streak == null || scheduler.nowMillis() < streak.nextProbeAt) {
            return false;
        }
        streak.nextProbeAt = scheduler.nowMillis() + settings.probeIntervalMillis();
        return true;
    }

    private static final class TimeoutStreak {
        private int timeouts;
        private long nextProbeAt = Long.MAX_VALUE;
    }
}
