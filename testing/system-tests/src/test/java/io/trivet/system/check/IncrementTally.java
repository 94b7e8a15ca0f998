package io.trivet.system.check;

import io.trivet.api.NotDoneException;
import io.trivet.api.OutcomeUnknownException;
import io.vertx.core.AsyncResult;
import java.time.Duration;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Counts what the clients were told, and compares it with the counters. This class is thread-safe. */
public final class IncrementTally {
    private final long startNanos = System.nanoTime();
    private final Map<String, Long> done = new HashMap<>();
    private final Map<String, Long> unknown = new HashMap<>();
    private final Map<String, Long> unknownByReason = new TreeMap<>();
    private final List<BitSet> secondsWithSuccess;
    private Optional<Throwable> untypedFailure = Optional.empty();
    private long notDone;
    private long longestNanos;

    public IncrementTally(int clients) {
        secondsWithSuccess = Stream.generate(BitSet::new).limit(clients).toList();
    }

    public synchronized void record(int client, String key, long nanos, AsyncResult<Long> result) {
        longestNanos = Math.max(longestNanos, nanos);
        if (result.succeeded()) {
            done.merge(key, 1L, Long::sum);
            secondsWithSuccess.get(client).set(seconds());
        } else if (result.cause() instanceof OutcomeUnknownException failure) {
            unknownByReason.merge(failure.type(), 1L, Long::sum);
            unknown.merge(key, 1L, Long::sum);
        } else if (result.cause() instanceof NotDoneException) {
            notDone++;
        } else {
            untypedFailure = Optional.of(result.cause());
        }
    }

    public int seconds() {
        return (int) TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos);
    }

    public synchronized Map<String, Long> unknownByReason() {
        return new TreeMap<>(unknownByReason);
    }

    public synchronized Duration longestCall() {
        return Duration.ofNanos(longestNanos);
    }

    public synchronized Optional<Throwable> untypedFailure() {
        return untypedFailure;
    }

    public synchronized boolean allSucceededSince(int second) {
        return secondsWithSuccess.stream().allMatch(seconds -> seconds.nextSetBit(second) >= 0);
    }

    public synchronized int clientSecondsWithoutSuccess(int from, int until) {
        return secondsWithSuccess.stream()
                .mapToInt(seconds -> until - from - seconds.get(from, until).cardinality())
                .sum();
    }

    /** Describes the mistake, unless the value equals the successful increments plus at most the unknown ones. */
    public synchronized Optional<String> check(String key, long value) {
        long least = done.getOrDefault(key, 0L);
        long most = least + unknown.getOrDefault(key, 0L);
        return value >= least && value <= most
                ? Optional.empty()
                : Optional.of("%s is %d instead of %d to %d".formatted(key, value, least, most));
    }

    @Override
    public synchronized String toString() {
        return "%,d done, %,d not done, %,d unknown".formatted(sum(done), notDone, sum(unknown));
    }

    private static long sum(Map<String, Long> counts) {
        return counts.values().stream().mapToLong(Long::longValue).sum();
    }
}
