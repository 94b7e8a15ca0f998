package io.trivet.activity;

import com.sun.management.OperatingSystemMXBean;
import io.trivet.activity.ActivityCounts.Count;
import io.trivet.activity.ActivityCounts.Histogram;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.Bytes;
import io.trivet.http.backend.FairShares;
import io.trivet.http.backend.FinishedRequest;
import io.trivet.telemetry.Metrics;
import io.vertx.core.Vertx;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.LongSupplier;

/** Keeps this node's counts for 15 minutes, and its heaviest names for one. It belongs to the main event loop. */
public final class ActivityRecorder {
    static final long STEP_MILLIS = 10_000;
    static final int STEPS = 90;
    static final int STEPS_PER_MINUTE = 6;
    private static final long MAX_PAUSE_MILLIS = 1_000;

    private final Metrics metrics;
    private final LongSupplier wallClock;
    private final FairShares shares;
    private final OperatingSystemMXBean system = (OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    private final Map<Long, ActivityPeriod> minute = new HashMap<>();
    private final Map<Long, ActivityCounts> steps = new HashMap<>();
    private final Map<String, Double> lastTotals = new HashMap<>();
    // Each event loop fills its own period, so that the loops do not compete for one lock.
    private final Map<Thread, ActivityPeriod> uncollected = new ConcurrentHashMap<>();
    private ActivityPeriod current = new ActivityPeriod();

    public ActivityRecorder(Metrics metrics, LongSupplier wallClock, FairShares shares) {
        this.metrics = metrics;
        this.wallClock = wallClock;
        this.shares = shares;
        sample(0);
    }

    /** Any thread may call this. */
    public void record(FinishedRequest request) {
        uncollected.compute(
                Thread.currentThread(), (loop, own) -> (own == null ? new ActivityPeriod() : own).record(request));
    }

    /** Runs until the verticle is undeployed. Regular samples could miss regular stops, such as CPU throttling. */
    public void keepSampling(Vertx vertx) {
        long untilNextStep = STEP_MILLIS - wallClock.getAsLong() % STEP_MILLIS;
        long pauseMillis = Math.min(untilNextStep, ThreadLocalRandom.current().nextLong(1, MAX_PAUSE_MILLIS));
        long dueNanos = System.nanoTime() + pauseMillis * 1_000_000;
        vertx.setTimer(pauseMillis, timer -> {
            sample((System.nanoTime() - dueNanos) / 1_000);
            keepSampling(vertx);
        });
    }

    void sample(long delayMicros) {
        current.counts.record(Histogram.EVENT_LOOP_DELAY, delayMicros);
        current.counts.add(Count.CPU_MICROS, (long) increase("cpu", system.getProcessCpuTime() / 1e3));
        current.counts.add(Count.FAILOVERS, (long) increase("failovers", metrics.sumOfCounters("failovers")));
        double commits = increase("commits", metrics.sumOfCounters("store.statements"));
        double commitSeconds = increase("commit time", metrics.sumOfCounters("store.commit.seconds"));
        if (commits > 0) {
            current.counts.record(Histogram.COMMIT, (long) (1e6 * commitSeconds / commits));
        }
        collect();
    }

    /** The counters of the store start again with each connection. */
    private double increase(String name, double total) {
        return Math.max(0, total - Objects.requireNonNullElse(lastTotals.put(name, total), total));
    }

    private void collect() {
        List.copyOf(uncollected.keySet()).forEach(thread -> current.addAll(uncollected.remove(thread)));
        long now = wallClock.getAsLong() / STEP_MILLIS;
        current = minute.computeIfAbsent(now, step -> new ActivityPeriod());
        steps.put(now, current.counts);
        // Steps lie in the future if the clock was set back.
        minute.keySet().removeIf(step -> step <= now - STEPS_PER_MINUTE || step > now);
        steps.keySet().removeIf(step -> step < now - STEPS || step > now);
    }

    /** Returns the bytes that {@link ClusterActivity} reads. */
    public Bytes snapshot() {
        collect();
        ActivityPeriod sum = new ActivityPeriod();
        minute.values().forEach(sum::addAll);
        ByteWriter out = new ByteWriter();
        sum.write(out);
        out.writeMap(steps, ByteWriter::writeVarint, (to, counts) -> counts.write(to));
        out.writeMap(gauges(), ByteWriter::writeString, ByteWriter::writeVarint);
        out.writeMap(shares.watchers().byUser(), ByteWriter::writeString, ByteWriter::writeVarint);
        out.writeMap(mainHolders(), ByteWriter::writeString, ByteWriter::writeString);
        return Bytes.of(out.toByteArray());
    }

    /** Returns, by resource, the user who holds most of it. */
    private Map<String, String> mainHolders() {
        Map<String, String> users = new HashMap<>();
        shares.byName().forEach((resource, share) -> share.mainHolder().ifPresent(user -> users.put(resource, user)));
        return users;
    }

    private Map<String, Long> gauges() {
        Runtime heap = Runtime.getRuntime();
        Map<String, Long> gauges = new HashMap<>(
                Map.of("heap_used_bytes", heap.totalMemory() - heap.freeMemory(), "heap_max_bytes", heap.maxMemory()));
        for (String name : List.of("disk.free.bytes", "disk.size.bytes")) {
            metrics.findGauges(name).stream()
                    .filter(gauge -> gauge.value() >= 0)
                    .forEach(gauge -> gauges.put(name.replace('.', '_'), (long) gauge.value()));
        }
        return gauges;
    }
}
