package io.trivet.system.chaos;

import io.trivet.system.cluster.ClusterInspector;
import io.trivet.system.support.ProgressLog;
import io.trivet.system.support.TimedWait;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;

/**
 * Decides when faults are injected. A run consists of phases, each with a limit of one to three concurrent faults. Some
 * phases start with a cluster-wide outage or a membership change.
 */
final class ChaosScheduler {
    private static final int MAX_CONCURRENT = 3;
    private static final int MAX_GAP_MILLIS = 3_000;
    private static final Duration PHASE = Duration.ofSeconds(15);
    private static final Duration MAX_EXTENSION = Duration.ofMinutes(10);
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration REPAIR_TIMEOUT = Duration.ofMinutes(6);

    private final ChaosFaultGenerator faults;
    private final ClusterInspector inspector;
    private final ProgressLog progress;
    private final SplittableRandom random;
    private final Map<ChaosFault.Kind, Integer> counts = new EnumMap<>(ChaosFault.Kind.class);
    private final Map<ChaosFault, CompletableFuture<Void>> active = new HashMap<>();
    private final ExecutorService threads = Executors.newFixedThreadPool(MAX_CONCURRENT);

    ChaosScheduler(
            ChaosFaultGenerator faults, ClusterInspector inspector, ProgressLog progress, SplittableRandom random) {
        this.faults = faults;
        this.inspector = inspector;
        this.progress = progress;
        this.random = random;
    }

    /** Injects faults for the given time, then waits until all are repaired. A violation ends the run early. */
    void run(Duration time, CheckedLoad load) {
        long end = System.nanoTime() + time.toNanos();
        load.makeRoomForTheBankAfter(time);
        try {
            while (System.nanoTime() < end) {
                if (random.nextBoolean()) {
                    awaitAll();
                    load.check();
                    injectClusterWide(faults.nextClusterWide());
                }
                runPhase(1 + random.nextInt(MAX_CONCURRENT), Math.min(end, System.nanoTime() + PHASE.toNanos()), load);
            }
            extendUntil(() -> load.hasCheckedEnough(time), load);
            awaitAll();
        } finally {
            threads.shutdownNow();
        }
    }

    /** Some seeds leave the cluster without a quorum for most of a short run, so the faults may have to go on. */
    private void extendUntil(BooleanSupplier hasCheckedEnough, CheckedLoad load) {
        long latestEnd = System.nanoTime() + MAX_EXTENSION.toNanos();
        while (!hasCheckedEnough.getAsBoolean() && System.nanoTime() < latestEnd) {
            runPhase(1, System.nanoTime() + PHASE.toNanos(), load);
            // On a slow machine, a backup that began during these faults needs a break to finish.
            awaitAll();
            TimedWait.poll(SETTLE_TIMEOUT, Duration.ofSeconds(1), hasCheckedEnough::getAsBoolean, enough -> enough);
        }
    }

    private void injectClusterWide(ChaosFault fault) {
        // Starting a membership change before the previous one has finished could leave too few replicas.
        if (!fault.isMembershipChange() || inspector.settlesWithin(SETTLE_TIMEOUT)) {
            inject(fault);
        }
        if (fault.affectsAllNodes()) {
            awaitAll();
        }
    }

    private void runPhase(int concurrency, long end, CheckedLoad load) {
        while (System.nanoTime() < end) {
            load.check();
            removeFinished();
            ChaosFault fault = faults.next();
            if (active.size() < concurrency && !hasActiveFault(fault.target())) {
                inject(fault);
            }
            TimedWait.sleep(Duration.ofMillis(random.nextInt(MAX_GAP_MILLIS)));
        }
    }

    private boolean hasActiveFault(String target) {
        return active.keySet().stream().anyMatch(fault -> fault.target().equals(target));
    }

    private void inject(ChaosFault fault) {
        counts.merge(fault.kind(), 1, Integer::sum);
        progress.log("%s", fault.text());
        active.put(
                fault,
                CompletableFuture.runAsync(fault.action(), threads)
                        .thenRun(() -> progress.log("finished: %s", fault.text())));
    }

    /** Fails if a fault could not be injected or repaired. */
    private void removeFinished() {
        active.values().removeIf(each -> {
            if (each.isDone()) {
                TimedWait.join(REPAIR_TIMEOUT, each);
            }
            return each.isDone();
        });
    }

    private void awaitAll() {
        active.values().forEach(fault -> TimedWait.join(REPAIR_TIMEOUT, fault));
        active.clear();
    }

    Map<ChaosFault.Kind, Integer> counts() {
        return Map.copyOf(counts);
    }
}
