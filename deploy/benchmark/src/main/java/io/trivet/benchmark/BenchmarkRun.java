package io.trivet.benchmark;

import io.trivet.benchmark.load.Load;
import io.trivet.benchmark.load.LoadSample;
import io.trivet.benchmark.load.Waits;
import io.trivet.benchmark.plan.BenchmarkPlan;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.report.MeasurementResult;
import io.trivet.benchmark.report.RoundResult;
import io.trivet.benchmark.system.ProcessKind;
import io.trivet.benchmark.system.ProcessStatistics;
import io.trivet.benchmark.system.RunningSystems;
import io.trivet.benchmark.system.Sql;
import io.trivet.benchmark.system.SystemUnderTest;
import io.trivet.deploy.tools.Cancellation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Goes through all rounds, and keeps what they found. */
final class BenchmarkRun {
    /** For connections, and for a virtual machine that is asked for something else than the moment before. */
    private static final Duration WARM_UP = Duration.ofSeconds(1);

    /** What was asked of them just now may leave them something to do. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(2);

    private static final Duration IDLE_SAMPLE_TIME = Duration.ofSeconds(3);

    /** Of a core: all of it together, with nobody asking for anything, takes about half of this. */
    private static final double MAX_IDLE_CORES = 0.4;

    private static final Duration MAX_IDLE_WAIT = Duration.ofMinutes(3);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final RunningSystems systems;
    private final Sql sql;
    private final Screen screen;
    private final Cancellation cancellation;
    private final Map<Measurement, List<RoundResult>> roundsByMeasurement = new LinkedHashMap<>();

    BenchmarkRun(RunningSystems systems, Sql sql, Screen screen, Cancellation cancellation) {
        this.systems = systems;
        this.sql = sql;
        this.screen = screen;
        this.cancellation = cancellation;
    }

    /** What was found so far. */
    List<MeasurementResult> results() {
        return roundsByMeasurement.entrySet().stream()
                .map(each -> new MeasurementResult(each.getKey(), List.copyOf(each.getValue())))
                .toList();
    }

    /** Shares of one core that all of it takes while nobody asks for anything. */
    Map<ProcessKind, Double> measureIdleCpu() {
        Map<ProcessKind, Double> cores = new EnumMap<>(ProcessKind.class);
        screen.progress("Looking what it takes to do nothing");
        cancellation.await(SETTLE_TIME);
        List<ProcessStatistics> all = systems.all().stream()
                .map(system -> new ProcessStatistics(system.processes()))
                .toList();
        List<Map<ProcessKind, Double>> before =
                all.stream().map(ProcessStatistics::cpuSeconds).toList();
        cancellation.await(IDLE_SAMPLE_TIME);
        cancellation.throwIfCancelled();
        for (int i = 0; i < all.size(); i++) {
            ProcessStatistics.difference(all.get(i).cpuSeconds(), before.get(i))
                    .forEach((kind, seconds) -> cores.merge(kind, seconds / IDLE_SAMPLE_TIME.toSeconds(), Double::sum));
        }
        return cores;
    }

    /** What runs on Java is several times slower right after its start than it is for the rest of its life. */
    void warmUp(BenchmarkPlan plan, Duration duration) {
        BenchmarkPlan.Group group = plan.groups().get(0);
        prepare(group);
        for (Measurement measurement : group.warmUpMeasurements()) {
            screen.progress("Warming up: " + measurement);
            systems.of(measurement.subject())
                    .createLoad(measurement, 0)
                    .run(measurement.subject().needsJitWarmUp() ? duration : WARM_UP);
            cancellation.throwIfCancelled();
        }
    }

    private void prepare(BenchmarkPlan.Group group) {
        systems.of(group.measurements().stream().map(Measurement::subject).toList())
                .forEach(system -> system.preload(group.data()));
    }

    /** Who has just stored a million keys has more to do for a while: copies to complete, a table to vacuum. */
    private void awaitIdle() {
        long startNanos = System.nanoTime();
        double busy;
        Duration elapsed;
        do {
            busy = measureIdleCpu().values().stream()
                    .mapToDouble(share -> share)
                    .sum();
            elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
        } while (busy > MAX_IDLE_CORES && elapsed.compareTo(MAX_IDLE_WAIT) < 0);
        screen.say("%d s after all keys were stored nobody does more than %.0f %% of one core."
                .formatted(elapsed.toSeconds(), 100 * busy));
    }

    void run(BenchmarkPlan plan, int rounds, Duration duration) {
        for (BenchmarkPlan.Group group : plan.groups()) {
            // The first has been by the warming up.
            if (group != plan.groups().get(0)) {
                prepare(group);
                awaitIdle();
            }
            for (int round = 0; round < rounds; round++) {
                for (Measurement measurement : group.measurements()) {
                    screen.progress(
                            "%s; round %d of %d: %s".formatted(measurement.data(), round + 1, rounds, measurement));
                    RoundResult measured = measure(measurement, round, duration);
                    roundsByMeasurement
                            .computeIfAbsent(measurement, first -> new ArrayList<>())
                            .add(measured);
                    screen.say("%s; round %d of %d: %s: %,.0f/s"
                            .formatted(
                                    measurement.data(),
                                    round + 1,
                                    rounds,
                                    measurement,
                                    measured.sample().rate()));
                }
            }
        }
    }

    private RoundResult measure(Measurement measurement, int round, Duration duration) {
        SystemUnderTest system = systems.of(measurement.subject());
        system.beforeMeasurement();
        Load load = system.createLoad(measurement, round);
        load.run(WARM_UP);
        cancellation.throwIfCancelled();
        long walBefore = walBytes(system);
        Map<ProcessKind, Double> before = cpuSeconds(new ProcessStatistics(system.processes()));
        LoadSample sample = load.run(duration);
        cancellation.throwIfCancelled();
        // Not the same as before: each connection to a PostgreSQL is a process of its own.
        ProcessStatistics processes = new ProcessStatistics(system.processes());
        Map<ProcessKind, Double> after = cpuSeconds(processes);
        return new RoundResult(
                sample,
                ProcessStatistics.difference(after, before),
                walBytes(system) - walBefore,
                processes.memoryMegabytes(),
                system.maxHeapMegabytes());
    }

    private static Map<ProcessKind, Double> cpuSeconds(ProcessStatistics processes) {
        Map<ProcessKind, Double> cpu = new EnumMap<>(processes.cpuSeconds());
        cpu.putAll(new ProcessStatistics(
                        Map.of(ProcessKind.LOAD, List.of(ProcessHandle.current().pid())))
                .cpuSeconds());
        return cpu;
    }

    private long walBytes(SystemUnderTest system) {
        return Waits.result("the log of changes", TIMEOUT, sql.written(system.databases()));
    }
}
