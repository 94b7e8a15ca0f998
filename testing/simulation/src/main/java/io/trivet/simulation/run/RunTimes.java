package io.trivet.simulation.run;

/**
 * The times of the simulated world. They must fit the time limits of the nodes, which are either short or real.
 *
 * @param restartMillis how long a supervisor waits before it starts a node again
 * @param reopenMillis how long a starting worker waits before it tries its database again
 * @param pollMillis how often a run checks a condition that it waits for
 * @param stretch multiplies the intervals of backups and damage, because runs with real limits last much longer
 * @param join how long a node takes to join the event bus
 */
public record RunTimes(int restartMillis, int reopenMillis, int pollMillis, int stretch, Span join, FaultPace faults) {
    static final RunTimes SHORT = new RunTimes(
            0, 20, 50, 1, new Span(0, 19), new FaultPace(2, 12, 5, new Span(10, 250), new Span(200, 1_500)));
    static final RunTimes REAL = new RunTimes(
            2_000,
            1_000,
            500,
            10,
            new Span(300, 3_000),
            new FaultPace(1, 3, 4, new Span(50, 3_000), new Span(3_000, 20_000)));

    public record Span(int minMillis, int maxMillis) {
        public int draw(SeededRandom random) {
            return random.between(minMillis, maxMillis);
        }
    }

    /** One in {@code newMapOdds} new maps gets an extra fault, and one in {@code longOdds} faults lasts longer. */
    public record FaultPace(int intervalFactor, int newMapOdds, int longOdds, Span usual, Span longer) {}
}
