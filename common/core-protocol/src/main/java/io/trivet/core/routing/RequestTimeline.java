package io.trivet.core.routing;

import io.vertx.core.Future;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.LongSupplier;

/** Records where one client request spends its time, for the log and for traces. No decision may depend on it. */
public final class RequestTimeline {
    public static final RequestTimeline NONE = new RequestTimeline(() -> 0);
    public static final int NO_WORKER = -1;
    public static final String SERVED = "served";
    private static final Comparator<Phase> BY_DURATION = Comparator.comparingLong(Phase::nanos);

    /** A batch has a thousand attempts, so only the longest phases are kept. */
    private static final int MAX_PHASES = 32;

    private final LongSupplier nanoClock;
    private final PriorityQueue<Phase> phases = new PriorityQueue<>(2, BY_DURATION);

    /** A wait, or an attempt at a worker. Only an attempt has an outcome. */
    public record Phase(String name, int worker, String outcome, long startNanos, long nanos) {}

    public RequestTimeline(LongSupplier nanoClock) {
        this.nanoClock = nanoClock;
    }

    /** Records the time until the future completes, unless it is already complete. */
    public <T> Future<T> measure(String name, Future<T> awaited) {
        if (awaited.isComplete()) {
            return awaited;
        }
        long startNanos = nowNanos();
        return awaited.andThen(done -> add(name, NO_WORKER, "", startNanos));
    }

    long nowNanos() {
        return nanoClock.getAsLong();
    }

    /** Adds a phase that ends now. */
    void add(String name, int worker, String outcome, long startNanos) {
        if (this != NONE) {
            phases.add(new Phase(name, worker, outcome, startNanos, nowNanos() - startNanos));
            if (phases.size() > MAX_PHASES) {
                phases.remove();
            }
        }
    }

    public List<Phase> longestFirst() {
        return phases.stream().sorted(BY_DURATION.reversed()).toList();
    }

    @Override
    public String toString() {
        return phases.toString();
    }
}
