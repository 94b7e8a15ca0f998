package io.trivet.benchmark.scale;

import io.trivet.benchmark.load.BulkLoad.BulkStore;
import io.trivet.benchmark.load.LatencyHistogram;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.plan.Measurement.Workload;
import io.trivet.benchmark.scale.ScaleOptions.Part;
import io.trivet.benchmark.system.BenchmarkContext;
import io.trivet.benchmark.system.EtcdSystem;
import io.trivet.benchmark.system.LocalTrivet;
import io.trivet.benchmark.system.SystemUnderTest;
import io.trivet.benchmark.system.SystemUnderTest.RunningSystems;
import io.trivet.benchmark.tools.RaftProcess;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Adds ever larger data sets to one cluster of each system, and measures after each. */
record KeyGrowth(ScaleOptions options, BenchmarkContext context, ScaleFigures figures) {
    static final int PAGE_KEYS = 100;
    static final int CONNECTIONS = 64;
    static final String LOADING = "keys loaded per second";

    private static final int PAGES = 200;
    private static final List<Workload> WORKLOADS = List.of(Workload.PUT, Workload.GET);
    private static final String PAGE = "ms for a page just after the load";
    private static final String RESTART = "CPU seconds after a restart";

    static String name(Subject subject, DataSet data, String figure) {
        return "%s with %,d keys, %s".formatted(subject.title(), data.keys(), figure);
    }

    void run() {
        List<DataSet> sets = options.dataSets();
        boolean withEtcd = options.includes(Part.KEYS) && !options.trivetOnly();
        List<Subject> subjects =
                withEtcd ? List.of(Subject.TRIVET, Subject.ETCD, Subject.ETCD_GRPC) : List.of(Subject.TRIVET);
        try (RunningSystems systems = new RunningSystems()) {
            systems.startIfNeeded(
                    Set.copyOf(subjects), Subject.OF_ETCD, () -> new EtcdSystem(context, RaftProcess.DEFAULT_NODES));
            systems.startIfNeeded(
                    Set.copyOf(subjects),
                    Subject.OF_TRIVET,
                    () -> LocalTrivet.start(context, options.location().port(), LocalTrivet.DEFAULT_WORKERS));
            LocalTrivet trivet = (LocalTrivet) systems.of(Subject.TRIVET);
            for (DataSet data : sets) {
                subjects.stream()
                        .filter(subject -> subject != Subject.ETCD_GRPC)
                        .forEach(subject -> load(subject, systems.of(subject), data));
                if (options.includes(Part.KEYS)) {
                    measureOperations(systems, subjects, data);
                }
                if (options.includes(Part.MOVES) && data.equals(sets.getLast())) {
                    new DataMoves(trivet, context, figures, data).run(options.warmUp());
                }
                if (options.includes(Part.RESTART)) {
                    measureRestart(trivet, data);
                }
                compare(data, sets.get(0));
            }
        }
    }

    private void load(Subject subject, SystemUnderTest system, DataSet data) {
        int stored = options.dataSets().stream()
                .filter(other -> other.keys() < data.keys() && other.prefix().equals(data.prefix()))
                .mapToInt(DataSet::keys)
                .max()
                .orElse(0);
        long startNanos = System.nanoTime();
        system.preload(data, stored);
        figures.add(name(subject, data, LOADING), (data.keys() - stored) * 1e9 / (System.nanoTime() - startNanos));
        List<Long> micros = IntStream.range(0, PAGES)
                .mapToObj(node -> readPage((BulkStore) system, node, data))
                .toList();
        figures.add(name(subject, data, PAGE), LatencyHistogram.of(micros).percentileMillis(50));
        figures.add(name(subject, data, "ms for the slowest of these pages"), Collections.max(micros) / 1e3);
    }

    /** Lists a random hundred of the keys by their prefix, and returns the time in microseconds. */
    private long readPage(BulkStore store, int node, DataSet data) {
        String first = data.key(ThreadLocalRandom.current().nextInt(data.keys() / PAGE_KEYS) * PAGE_KEYS);
        long startNanos = System.nanoTime();
        context.await(
                "Listing a page",
                Duration.ofSeconds(30),
                store.list(node, first.substring(0, first.length() - 2), Optional.empty())
                        .expecting(page -> page.keys().size() == PAGE_KEYS));
        return (System.nanoTime() - startNanos) / 1_000;
    }

    private void measureOperations(RunningSystems systems, List<Subject> subjects, DataSet data) {
        List<Measurement> all = WORKLOADS.stream()
                .flatMap(workload ->
                        subjects.stream().map(subject -> new Measurement(workload, data, CONNECTIONS, subject)))
                .toList();
        all.stream()
                .filter(each -> each.subject().needsJitWarmUp())
                .forEach(each -> systems.of(each.subject())
                        .createLoad(each, 0)
                        .warmUp(each.subject() == Subject.TRIVET ? options.warmUp() : ScaleFigures.ROUND));
        for (int round = 0; round < options.rounds(); round++) {
            for (Measurement each : all) {
                SystemUnderTest system = systems.of(each.subject());
                figures.measure(
                        name(each.subject(), data, rate(each.workload())), system, system.createLoad(each, round));
            }
        }
    }

    static String rate(Workload workload) {
        return workload.name() + "/s";
    }

    /** Includes the cost of an idle cluster, such as its heartbeats. */
    private void measureRestart(LocalTrivet trivet, DataSet data) {
        trivet.runLocal("down");
        trivet.runLocal("-d");
        double atStart = trivet.cpuSeconds();
        context.cancellation().sleep(options.afterRestart());
        figures.add(name(Subject.TRIVET, data, RESTART), trivet.cpuSeconds() - atStart);
    }

    private void compare(DataSet data, DataSet smallest) {
        if (data.equals(smallest)) {
            return;
        }
        for (Workload workload : WORKLOADS) {
            String own = name(Subject.TRIVET, data, rate(workload));
            figures.compare(own, name(Subject.ETCD, data, rate(workload)));
            figures.compare(own, name(Subject.ETCD_GRPC, data, rate(workload)));
            figures.compare(own, name(Subject.TRIVET, smallest, rate(workload)));
        }
        figures.compare(name(Subject.TRIVET, data, LOADING), name(Subject.ETCD, data, LOADING));
        figures.compare(name(Subject.TRIVET, data, PAGE), name(Subject.ETCD, data, PAGE));
        figures.compare(name(Subject.TRIVET, data, RESTART), name(Subject.TRIVET, smallest, RESTART));
    }
}
