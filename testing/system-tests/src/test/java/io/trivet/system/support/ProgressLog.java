package io.trivet.system.support;

import java.time.Duration;

/** Prints progress messages with the elapsed time. */
public final class ProgressLog {
    private final long startNanos = System.nanoTime();

    public void log(String format, Object... arguments) {
        System.out.printf("[%5.1f s] %s%n", secondsSince(startNanos), format.formatted(arguments));
    }

    public static double secondsSince(long since) {
        return Duration.ofNanos(System.nanoTime() - since).toMillis() / 1000.0;
    }

    public static String rate(long count, long since) {
        double seconds = secondsSince(since);
        return "%,d in %.1f s, %,.0f per second".formatted(count, seconds, count / Math.max(seconds, 0.001));
    }
}
