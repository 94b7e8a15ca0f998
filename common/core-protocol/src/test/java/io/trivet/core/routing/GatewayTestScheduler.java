package io.trivet.core.routing;

import io.trivet.core.Scheduler;
import java.util.TreeMap;

/** A scheduler whose time advances only when the test says so. */
final class GatewayTestScheduler implements Scheduler {
    static final long WALL_CLOCK_AHEAD = 1_700_000_000_000L;

    private final TreeMap<Due, Runnable> timers = new TreeMap<>();
    private long now = 1_000;
    private long number;
    private long setBack;

    @Override
    public long nowMillis() {
        return now;
    }

    @Override
    public long wallClockMillis() {
        return now + WALL_CLOCK_AHEAD - setBack;
    }

    @Override
    public Cancellable schedule(long millis, Runnable task) {
        Due due = new Due(now + millis, number++);
        timers.put(due, task);
        return () -> timers.remove(due);
    }

    @Override
    public void runAtEndOfTurn(Runnable task) {
        schedule(0, task);
    }

    void setBack(long millis) {
        setBack += millis;
    }

    void advance(long millis) {
        long until = now + millis;
        while (!timers.isEmpty() && timers.firstKey().at <= until) {
            now = Math.max(now, timers.firstKey().at);
            timers.pollFirstEntry().getValue().run();
        }
        now = Math.max(now, until);
    }

    /** Simulates a frozen process: timers that fall due meanwhile run late. */
    void freeze(long millis) {
        now += millis;
        advance(0);
    }

    int timers() {
        return timers.size();
    }

    private record Due(long at, long number) implements Comparable<Due> {
        @Override
        public int compareTo(Due other) {
            return at != other.at ? Long.compare(at, other.at) : Long.compare(number, other.number);
        }
    }
}
