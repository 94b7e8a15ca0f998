package io.trivet.benchmark.system;

import io.trivet.benchmark.load.LatencyHistogram;
import io.trivet.benchmark.load.LoadSample;
import io.trivet.benchmark.load.TimedOperation;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * What clients got in a stretch of time.
 *
 * @param sample of what was to be sent in it
 * @param lostClientSeconds client-seconds in which nothing was answered with success
 */
public record Interval(LoadSample sample, long lostClientSeconds) {
    private static final long NANOS_PER_SECOND = 1_000_000_000;

    private record ClientSecond(int client, long second) {}

    /** The last of its seconds may reach beyond its end, where clients have to be at work still. */
    static Interval of(List<TimedOperation> operations, int clients, long fromNanos, long untilNanos) {
        List<TimedOperation> due = operations.stream()
                .filter(each -> each.dueNanos() >= fromNanos && each.dueNanos() < untilNanos)
                .toList();
        List<Long> micros = due.stream()
                .filter(TimedOperation::succeeded)
                .map(TimedOperation::latencyMicros)
                .toList();
        LoadSample sample = new LoadSample(
                micros.size(),
                due.size() - micros.size(),
                (untilNanos - fromNanos) / 1e9,
                LatencyHistogram.of(micros),
                List.of());
        long seconds = (untilNanos - fromNanos + NANOS_PER_SECOND - 1) / NANOS_PER_SECOND;
        return new Interval(sample, seconds * clients - servedClientSeconds(operations, fromNanos, seconds));
    }

    private static int servedClientSeconds(List<TimedOperation> operations, long fromNanos, long seconds) {
        Set<ClientSecond> served = new HashSet<>();
        operations.stream()
                .filter(each -> each.succeeded()
                        && each.endNanos() >= fromNanos
                        && each.endNanos() < fromNanos + seconds * NANOS_PER_SECOND)
                .map(each -> new ClientSecond(each.client(), (each.endNanos() - fromNanos) / NANOS_PER_SECOND))
                .forEach(served::add);
        return served.size();
    }
}
