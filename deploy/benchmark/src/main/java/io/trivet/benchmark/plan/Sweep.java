package io.trivet.benchmark.plan;

import java.util.List;
import java.util.stream.Stream;

/** Some works over the same keys, by so many connections each. */
record Sweep(DataSet data, List<Workload> workloads, List<Integer> connections, List<Subject> subjects) {
    static final List<Workload> WORKLOADS = List.of(Workload.PUT, Workload.GET, Workload.MIX);
    static final List<Subject> STORES = List.of(Subject.TRIVET, Subject.ETCD, Subject.ETCD_GRPC);

    static final List<Integer> CONNECTIONS = List.of(1, 16, 64, 256);

    static Sweep of(DataSet data, List<Integer> connections) {
        return new Sweep(data, WORKLOADS, connections, STORES);
    }

    Sweep withConnections(List<Integer> counts) {
        return new Sweep(data, workloads, counts, subjects);
    }

    /** What is compared is measured one after the other. */
    Stream<Measurement> measurements() {
        return workloads.stream()
                .flatMap(workload -> connections.stream()
                        .flatMap(count ->
                                subjects.stream().map(subject -> new Measurement(workload, data, count, subject))));
    }
}
