package io.trivet.simulation.world;

/** Models a machine's wall clock, which drifts and can jump in either direction. */
public final class SimWallClock {
    /** All runs start at this time, in June 2025. */
    public static final long START = 1_750_000_000_000L;

    private final int driftPpm;
    private long offset;

    /**
     * @param driftPpm how much too fast the clock runs, in parts per million
     */
    public SimWallClock(long offset, int driftPpm) {
        this.offset = offset;
        this.driftPpm = driftPpm;
    }

    public static SimWallClock exact() {
        return new SimWallClock(0, 0);
    }

    public void jump(long millis) {
        offset += millis;
    }

    long at(long now) {
        return START + offset + now + now * driftPpm / 1_000_000;
    }
}
