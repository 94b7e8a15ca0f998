package io.trivet.benchmark.system;

import io.trivet.benchmark.load.LatencyHistogram;
import io.trivet.benchmark.load.LoadSample;
import io.trivet.benchmark.load.PacedLoad.TimedOperation;
import io.trivet.benchmark.plan.DataSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The duration of a recovery from a lost worker, and its effect on clients.
 *
 * @param maxRate the closed-loop throughput of the healthy cluster, in operations per second
 * @param targetRate the rate at which the clients were scheduled to send
 * @param before the interval before the worker was killed
 * @param untilDown the interval from the kill until the worker was declared down
 * @param recovering the interval from then until all partitions were fully replicated
 * @param timeline each second since the kill
 */
public record RecoveryResult(
        LostWorker lostWorker,
        double maxRate,
        double targetRate,
        Interval before,
        Interval untilDown,
        Interval recovering,
        List<TimelineSecond> timeline) {
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    /** Returns the recovery time, counted from when the worker was declared down. */
    public double seconds() {
        return recovering.sample().seconds();
    }

    public double rowsPerSecond() {
        return lostWorker.copiedRows() / seconds();
    }

    public long errors() {
        return before.sample().errors()
                + untilDown.sample().errors()
                + recovering.sample().errors();
    }

    /**
     * The worker that was killed.
     *
     * @param clusterSize the number of workers before the kill
     * @param copiedRows the number of rows that the surviving workers gained
     */
    public record LostWorker(DataSet data, String name, int clusterSize, long rows, long copiedRows) {}

    /**
     * The clients' results during an interval.
     *
     * @param sample covers the operations that were due in the interval
     * @param lostClientSeconds the seconds without a success, summed over all clients
     */
    public record Interval(LoadSample sample, long lostClientSeconds) {

        private record ClientSecond(int client, long second) {}

        /** The last second can extend past {@code untilNanos}, so the operations must cover that time too. */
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

    /**
     * One second after the kill. It reveals spikes that an average would hide.
     *
     * @param underReplicated the number of under-replicated partitions at the end of the second
     */
    public record TimelineSecond(Interval interval, int underReplicated) {

        /**
         * @param underReplicated the observed partition counts, keyed by {@link System#nanoTime}
         */
        static List<TimelineSecond> timeline(
                List<TimedOperation> operations,
                int clients,
                long fromNanos,
                long untilNanos,
                NavigableMap<Long, Integer> underReplicated) {
            int seconds = (int) ((untilNanos - fromNanos + NANOS_PER_SECOND - 1) / NANOS_PER_SECOND);
            return IntStream.range(0, seconds)
                    .mapToLong(second -> fromNanos + second * NANOS_PER_SECOND)
                    .mapToObj(from -> new TimelineSecond(
                            Interval.of(operations, clients, from, from + NANOS_PER_SECOND),
                            Optional.ofNullable(underReplicated.floorEntry(from + NANOS_PER_SECOND))
                                    .map(Map.Entry::getValue)
                                    .orElse(0)))
                    .toList();
        }
    }
}
