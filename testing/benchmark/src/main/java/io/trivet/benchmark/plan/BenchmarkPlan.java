package io.trivet.benchmark.plan;

import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.plan.Measurement.Workload;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All measurements in the order in which they run, grouped by data set. */
public record BenchmarkPlan(List<Group> groups) {
    private static final int HOT_CLIENTS = 64;

    /** The measurements of one data set. All its rounds finish before the next group starts. */
    public record Group(DataSet data, List<Measurement> measurements) {
        /** Returns the measurement with the most connections for each workload and subject. */
        public Collection<Measurement> warmUpMeasurements() {
            return measurements.stream()
                    .collect(Collectors.toMap(
                            measurement -> List.of(measurement.workload(), measurement.subject()),
                            measurement -> measurement,
                            BinaryOperator.maxBy(Comparator.comparing(Measurement::connections)),
                            LinkedHashMap::new))
                    .values();
        }
    }

    /**
     * The user's choices. An empty list selects the default.
     *
     * @param workloads the names given to {@code --only}
     */
    public record Selection(
            Preset preset,
            Set<String> workloads,
            List<Integer> connections,
            List<Integer> keyCounts,
            List<Integer> valueSizes,
            boolean trivetOnly) {
        private boolean includes(Measurement measurement) {
            return workloads.contains(measurement.workload().group())
                    && (!trivetOnly || Subject.OF_TRIVET.contains(measurement.subject()));
        }

        private List<Sweep> sweeps() {
            List<Sweep> sweeps =
                    new ArrayList<>(keyCounts.isEmpty() && valueSizes.isEmpty() ? preset.sweeps() : customSweeps());
            sweeps.add(new Sweep(
                    DataSet.DEFAULT,
                    List.of(Workload.LOCK),
                    List.of(4, 64),
                    List.of(Subject.TRIVET_CLIENT, Subject.ETCD_GRPC)));
            sweeps.add(new Sweep(DataSet.CRUD, List.of(Workload.CRUD), List.of(64), Sweep.STORES));
            for (DataSet accounts : List.of(DataSet.MANY_ACCOUNTS, DataSet.FEW_ACCOUNTS)) {
                sweeps.add(new Sweep(
                        accounts, List.of(Workload.TRANSFER), List.of(64), List.of(Subject.TRIVET, Subject.ETCD)));
            }
            if (!connections.isEmpty()) {
                sweeps.replaceAll(sweep -> sweep.withConnections(connections));
            }
            sweeps.add(new Sweep(
                    DataSet.BULK,
                    List.of(Workload.LIST, Workload.BATCH),
                    List.of(1),
                    List.of(Subject.TRIVET, Subject.ETCD)));
            return sweeps;
        }

        private List<Sweep> customSweeps() {
            List<Integer> counts = keyCounts.isEmpty() ? List.of(DataSet.DEFAULT.keys()) : keyCounts;
            List<Integer> sizes = valueSizes.isEmpty() ? List.of(DataSet.DEFAULT.valueBytes()) : valueSizes;
            Sweep first = preset.sweeps().get(0);
            return counts.stream()
                    .flatMap(count -> sizes.stream()
                            .map(size -> new Sweep(
                                    new DataSet(count, size),
                                    first.workloads(),
                                    first.connections(),
                                    first.subjects())))
                    .toList();
        }
    }

    public static BenchmarkPlan of(Selection selection) {
        List<Group> groups = new ArrayList<>();
        for (Sweep sweep : selection.sweeps()) {
            Stream<Measurement> extras =
                    groups.isEmpty() && selection.preset() != Preset.CLIENTS ? hotKey(sweep.data()) : Stream.empty();
            groups.add(new Group(
                    sweep.data(),
                    Stream.concat(sweep.measurements(), extras)
                            .filter(selection::includes)
                            .toList()));
        }
        return new BenchmarkPlan(
                groups.stream().filter(group -> !group.measurements.isEmpty()).toList());
    }

    /** Returns the hot-key measurements, which run only with the first data set. */
    private static Stream<Measurement> hotKey(DataSet data) {
        return Stream.of(
                new Measurement(Workload.HOT, data, HOT_CLIENTS, Subject.TRIVET),
                new Measurement(Workload.HOT, data, HOT_CLIENTS, Subject.ETCD));
    }

    public Set<Subject> subjects() {
        return Set.copyOf(groups.stream()
                .flatMap(group -> group.measurements.stream().map(Measurement::subject))
                .distinct()
                .toList());
    }

    public int count() {
        return groups.stream().mapToInt(group -> group.measurements.size()).sum();
    }

    /** A predefined set of measurements, which individual options can override. */
    public enum Preset {
        QUICK(List.of(Sweep.of(DataSet.DEFAULT, List.of(16, 64)))),
        /** Compares the client library with wrk, plain HTTP from Java, and jetcd. */
        CLIENTS(List.of(new Sweep(
                DataSet.DEFAULT,
                List.of(Workload.PUT, Workload.GET),
                List.of(1, 64, 256),
                List.of(Subject.TRIVET, Subject.TRIVET_HTTP, Subject.TRIVET_CLIENT, Subject.ETCD_GRPC)))),
        DEFAULT(List.of(
                Sweep.of(DataSet.DEFAULT, List.of(1, 64, 256)),
                new Sweep(DataSet.LARGE_VALUES, List.of(Workload.PUT, Workload.GET), List.of(64), Sweep.STORES),
                new Sweep(
                        DataSet.MANY_KEYS,
                        List.of(Workload.PUT, Workload.GET),
                        List.of(64, 256),
                        List.of(Subject.TRIVET))));

        private final List<Sweep> sweeps;

        Preset(List<Sweep> sweeps) {
            this.sweeps = sweeps;
        }

        List<Sweep> sweeps() {
            return sweeps;
        }
    }

    /** Every combination of some workloads, connection counts and subjects, on one data set. */
    private record Sweep(DataSet data, List<Workload> workloads, List<Integer> connections, List<Subject> subjects) {
        static final List<Workload> WORKLOADS = List.of(Workload.PUT, Workload.GET, Workload.MIX);
        static final List<Subject> STORES = List.of(Subject.TRIVET, Subject.ETCD, Subject.ETCD_GRPC);

        static Sweep of(DataSet data, List<Integer> connections) {
            return new Sweep(data, WORKLOADS, connections, STORES);
        }

        Sweep withConnections(List<Integer> counts) {
            return new Sweep(data, workloads, counts, subjects);
        }

        /** The subject varies fastest, so that compared measurements run back to back. */
        Stream<Measurement> measurements() {
            return workloads.stream()
                    .flatMap(workload -> connections.stream()
                            .flatMap(count ->
                                    subjects.stream().map(subject -> new Measurement(workload, data, count, subject))));
        }
    }
}
