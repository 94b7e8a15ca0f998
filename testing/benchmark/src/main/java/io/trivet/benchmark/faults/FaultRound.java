package io.trivet.benchmark.faults;

import io.trivet.benchmark.faults.ClientTimeline.Stats;
import io.trivet.support.StallMonitor;
import java.util.List;

/**
 * One fault, and the clients' timelines before, during and after it.
 *
 * @param stalls the periods in which this JVM got no CPU time
 * @param slowDisk the disk syncs that were slow
 */
record FaultRound(
        String fault,
        String kind,
        Times times,
        List<ClientTimeline> timelines,
        List<TimeSpan> stalls,
        List<TimeSpan> slowDisk) {
    /** A part of a round. It is void, and left out of the totals, if this JVM or the disk stalled during it. */
    record Window(boolean isVoid, Stats stats) {}

    Window baseline() {
        return window(times.baseline());
    }

    Window faultWindow() {
        return window(times.fault());
    }

    private boolean diskStalled(TimeSpan span) {
        return slowDisk.stream()
                .anyMatch(slow -> slow.length() >= StallMonitor.DISK_STALL_NANOS && slow.overlaps(span));
    }

    private Window window(TimeSpan span) {
        return new Window(
                stalls.stream().anyMatch(span::overlaps) || diskStalled(span),
                Stats.of(
                        timelines.stream().map(timeline -> timeline.stats(span)).toList()));
    }

    /**
     * The milestones of a round, in nanoseconds. A milestone that has not been reached equals {@code end}.
     *
     * @param injected when the injection of the fault started
     * @param repaired when the repair started
     */
    record Times(long origin, long injected, long repaired, long end) {
        TimeSpan baseline() {
            return new TimeSpan(origin, injected);
        }

        /** Includes the repair and the time after it. */
        TimeSpan fault() {
            return new TimeSpan(injected, end);
        }

        int seconds() {
            return second(end);
        }

        int second(long time) {
            return Math.toIntExact((time - origin) / ClientTimeline.NANOS_PER_SECOND);
        }
    }
}
