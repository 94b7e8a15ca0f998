package io.trivet.deploy.availability;

import java.util.List;

/**
 * A fault and what clients got before and after it.
 *
 * @param stalls when this program itself did not get to run
 * @param slowDisk when it took long to write a byte down
 */
record FaultRound(
        String fault,
        String kind,
        Times times,
        List<ClientTimeline> timelines,
        List<TimeSpan> stalls,
        List<TimeSpan> slowDisk) {
    /** Part of a round. One in which this program stalled, or the disk stood still, says nothing about the store. */
    record Window(boolean isVoid, ClientTimeline.Stats stats) {}

    Window baseline() {
        return window(times.baseline());
    }

    Window faultWindow() {
        return window(times.fault());
    }

    private boolean diskStalled(TimeSpan span) {
        return slowDisk.stream().anyMatch(slow -> slow.length() >= DiskWatcher.STANDS_STILL && slow.overlaps(span));
    }

    private Window window(TimeSpan span) {
        return new Window(
                stalls.stream().anyMatch(span::overlaps) || diskStalled(span),
                ClientTimeline.Stats.of(
                        timelines.stream().map(timeline -> timeline.stats(span)).toList()));
    }

    /**
     * When what happened in a round, in nanoseconds; what has not happened yet is as late as its end.
     *
     * @param injected when breaking began
     * @param repaired when mending began
     */
    record Times(long origin, long injected, long repaired, long end) {
        /** Before anything is broken. */
        TimeSpan baseline() {
            return new TimeSpan(origin, injected);
        }

        /** All that comes after it: broken, being mended, and after that. */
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
