package io.trivet.benchmark;

import io.trivet.benchmark.load.Load;
import io.trivet.benchmark.load.LoadSample;
import io.trivet.benchmark.plan.BenchmarkPlan;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.plan.Measurement.Workload;
import io.trivet.benchmark.report.BenchmarkResults.RoundResult;
import io.trivet.benchmark.system.BenchmarkContext;
import io.trivet.benchmark.system.ProcessStatistics;
import io.trivet.benchmark.system.ProcessStatistics.ProcessKind;
import io.trivet.benchmark.system.SystemUnderTest;
import io.trivet.benchmark.system.SystemUnderTest.RunningSystems;
import io.trivet.local.tools.Cancellation;
import java.time.Duration;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** Runs the rounds of a plan, and records the throughput, latency and resource use of each measurement. */
final class BenchmarkRun {
    /** Precedes every measurement, so that connections are open and the JIT has adapted to the workload. */
    private static final Duration WARM_UP = Duration.ofSeconds(1);

    /** Lets the systems finish the work that the previous load left behind. */
    private static final Duration SETTLE_TIME = Duration.ofSeconds(2);

    private static final Duration IDLE_SAMPLE_TIME = Duration.ofSeconds(3);

    /** All systems together use about half of this when they are idle. */
    private static final double MAX_IDLE_CORES = 0.4;

    private static final Duration MAX_IDLE_WAIT = Duration.ofMinutes(3);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private static final int START_CONNECTIONS = 64;
    private static final Duration START_SAMPLE_TIME = Duration.ofSeconds(20);
    private static final Duration TIME_UNTIL_WARM = Duration.ofMinutes(3);

    private final Set<Map.Entry<Workload, Subject>> warmedUp = new HashSet<>();
    private final RunningSystems systems;
    private final BenchmarkContext context;
    private final Cancellation cancellation;
    private final BiConsumer<Measurement, RoundResult> onResult;

    BenchmarkRun(RunningSystems systems, BenchmarkContext context, BiConsumer<Measurement, RoundResult> onResult) {
        this.systems = systems;
        this.context = context;
        this.cancellation = context.cancellation();
        this.onResult = onResult;
    }

    /** Returns the cores that each kind of process uses without load. */
    Map<ProcessKind, Double> measureIdleCpu() {
        Map<ProcessKind, Double> cores = new EnumMap<>(ProcessKind.class);
        context.showProgress("Measuring idle CPU use");
        cancellation.await(SETTLE_TIME);
        List<ProcessStatistics> all = systems.all().stream()
                .map(system -> new ProcessStatistics(system.processes()))
                .toList();
        List<Map<ProcessKind, Double>> before =
                all.stream().map(ProcessStatistics::cpuSeconds).toList();
        cancellation.sleep(IDLE_SAMPLE_TIME);
        for (int i = 0; i < all.size(); i++) {
            ProcessStatistics.difference(all.get(i).cpuSeconds(), before.get(i))
                    .forEach((kind, seconds) -> cores.merge(kind, seconds / IDLE_SAMPLE_TIME.toSeconds(), Double::sum));
        }
        return cores;
    }

    /** Warms up the JIT compilers. A JVM is several times slower just after it starts. */
    private void warmUp(BenchmarkPlan.Group group, Duration duration) {
        for (Measurement measurement : group.warmUpMeasurements()) {
            if (!warmedUp.add(Map.entry(measurement.workload(), measurement.subject()))) {
                continue;
            }
            context.showProgress("Warming up: " + measurement);
            systems.of(measurement.subject())
                    .createLoad(measurement, 0)
                    .warmUp(measurement.subject().needsJitWarmUp() ? duration : WARM_UP);
            cancellation.throwIfCancelled();
        }
    }

    private void preload(BenchmarkPlan.Group group) {
        systems.of(group.measurements().stream().map(Measurement::subject).toList())
                .forEach(system -> system.preload(group.data()));
    }

    /** Waits for the background work that follows a preload, such as replica repair and vacuum. */
    private void awaitIdle() {
        long startNanos = System.nanoTime();
        double busy;
        Duration elapsed;
        do {
            busy = measureIdleCpu().values().stream()
                    .mapToDouble(Double::doubleValue)
                    .sum();
            elapsed = Duration.ofNanos(System.nanoTime() - startNanos);
        } while (busy > MAX_IDLE_CORES && elapsed.compareTo(MAX_IDLE_WAIT) < 0);
        context.println("%d s after preloading, the systems use %.0f %% of one core."
                .formatted(elapsed.toSeconds(), 100 * busy));
    }

    /**
     * Measures puts on systems that have just started, and again three minutes later. No keys are preloaded, because
     * that would warm up the systems.
     */
    void runAfterStart(List<Subject> subjects) {
        Measurement cold = new Measurement(Workload.COLD_PUT, DataSet.DEFAULT, START_CONNECTIONS, Subject.TRIVET);
        Measurement warm = new Measurement(Workload.WARM_PUT, DataSet.DEFAULT, START_CONNECTIONS, Subject.TRIVET);
        subjects.forEach(subject -> measureAtOnce(cold.withSubject(subject)));
        context.showProgress("Warming up: " + warm);
        Duration elapsed = START_SAMPLE_TIME.multipliedBy(subjects.size());
        systems.of(Subject.TRIVET).createLoad(warm, 0).warmUp(TIME_UNTIL_WARM.minus(elapsed));
        subjects.forEach(subject -> measureAtOnce(warm.withSubject(subject)));
    }

    private void measureAtOnce(Measurement measurement) {
        context.showProgress(measurement.toString());
        SystemUnderTest system = systems.of(measurement.subject());
        RoundResult measured = measure(system, system.createLoad(measurement, 0), START_SAMPLE_TIME);
        onResult.accept(measurement, measured);
        context.println("%s: %,.0f/s".formatted(measurement, measured.sample().rate()));
    }

    void run(BenchmarkPlan plan, Duration warmUp, int rounds, Duration duration) {
        for (BenchmarkPlan.Group group : plan.groups()) {
            preload(group);
            // The first group's background work ends during its long warm-up.
            if (group != plan.groups().get(0)) {
                awaitIdle();
            }
            warmUp(group, warmUp);
            for (int round = 0; round < rounds; round++) {
                for (Measurement measurement : group.measurements()) {
                    context.showProgress(
                            "%s; round %d of %d: %s".formatted(measurement.data(), round + 1, rounds, measurement));
                    RoundResult measured = measure(measurement, round, duration);
                    onResult.accept(measurement, measured);
                    context.println("%s; round %d of %d: %s: %,.0f/s"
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
        load.warmUp(WARM_UP);
        RoundResult result = measure(system, load, duration);
        load.verify();
        return result;
    }

    private RoundResult measure(SystemUnderTest system, Load load, Duration duration) {
        cancellation.throwIfCancelled();
        long walBefore = walBytes(system);
        Map<ProcessKind, Double> before = cpuSeconds(new ProcessStatistics(system.processes()));
        LoadSample sample = load.run(duration);
        cancellation.throwIfCancelled();
        // List the processes again, because PostgreSQL starts one for each connection.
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
        String query = "select (pg_current_wal_lsn() - '0/0')::bigint";
        return context.await("Reading the WAL position", TIMEOUT, context.querySum(system.databases(), query));
    }
}
