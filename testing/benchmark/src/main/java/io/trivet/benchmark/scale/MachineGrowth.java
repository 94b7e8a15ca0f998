package io.trivet.benchmark.scale;

import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.plan.Measurement.Workload;
import io.trivet.benchmark.system.BenchmarkContext;
import io.trivet.benchmark.system.EtcdSystem;
import io.trivet.benchmark.system.LocalTrivet;
import io.trivet.benchmark.system.SystemUnderTest;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Compares clusters of different sizes, in which each machine has the same share of this computer's CPU time. */
record MachineGrowth(ScaleOptions options, ScaleFigures figures) {
    /** A larger cluster serves more clients. */
    private static final int CONNECTIONS_PER_MACHINE = 32;

    private static final List<Workload> WORKLOADS = List.of(Workload.PUT, Workload.GET);
    private static final List<Subject> TRIVET = List.of(Subject.TRIVET, Subject.TRIVET_CLIENT);

    /** @param inNewDirectory runs a cluster with an empty directory of its own */
    void run(Consumer<Consumer<BenchmarkContext>> inNewDirectory) {
        for (int workers : List.of(3, 9)) {
            inNewDirectory.accept(context ->
                    measure(() -> LocalTrivet.start(context, options.location().port(), workers), TRIVET));
        }
        compare(TRIVET, 9);
        for (int nodes : options.trivetOnly() ? List.<Integer>of() : List.of(3, 5)) {
            inNewDirectory.accept(context -> measure(() -> new EtcdSystem(context, nodes), List.of(Subject.ETCD)));
        }
        compare(List.of(Subject.ETCD), 5);
    }

    private void measure(Supplier<SystemUnderTest> start, List<Subject> subjects) {
        try (CpuQuotas quotas = CpuQuotas.open();
                SystemUnderTest system = start.get()) {
            int machines = system.machines().size();
            List<Measurement> all = subjects.stream()
                    .flatMap(subject -> WORKLOADS.stream()
                            .map(workload -> new Measurement(
                                    workload, DataSet.DEFAULT, CONNECTIONS_PER_MACHINE * machines, subject)))
                    .toList();
            system.preload(DataSet.DEFAULT, 0);
            // All workers compile their code on the same cores, so a larger cluster needs longer.
            all.stream()
                    .filter(each -> each.subject().needsJitWarmUp())
                    .forEach(each -> system.createLoad(each, 0)
                            .warmUp(options.warmUp()
                                    .multipliedBy(each.subject() == Subject.TRIVET ? machines / 3 : 1)));
            system.machines().forEach(pids -> quotas.limit(pids, options.cores()));
            for (int round = 0; round < options.rounds(); round++) {
                for (Measurement each : all) {
                    figures.measure(
                            name(each.subject(), machines, each.workload()), system, system.createLoad(each, round));
                }
            }
        }
    }

    private void compare(List<Subject> subjects, int machines) {
        subjects.forEach(subject -> WORKLOADS.forEach(
                workload -> figures.compare(name(subject, machines, workload), name(subject, 3, workload))));
    }

    private static String name(Subject subject, int machines, Workload workload) {
        return "%s with %d machines, %s".formatted(subject.title(), machines, KeyGrowth.rate(workload));
    }
}
