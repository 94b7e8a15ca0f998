package io.trivet.core.routing;

import io.trivet.core.Scheduler;
import java.util.HashMap;
import java.util.Map;

/**
 * Workers that let attempt after attempt time out, so that not every operation has to find that out for itself. Any
 * answer clears a worker, also one that comes late. Nothing iterates over the map: its order is not to matter.
 */
final class SuspectWorkers {
    private final GatewaySettings.Suspicion settings;
    private final Scheduler scheduler;
    private final Map<Integer, TimeoutStreak> streaks = new HashMap<>();

    SuspectWorkers(GatewaySettings.Suspicion settings, Scheduler scheduler) {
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
        return streak != null && streak.timeouts >= settings.afterTimeouts();
    }

    /** Whether one operation is to go to this suspect all the same; says so once per interval. */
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
