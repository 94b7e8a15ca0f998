package io.trivet.benchmark.plan;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All cells in the order in which they are measured, by the keys that they go over. */
public record BenchmarkPlan(List<Group> groups) {
    private static final int HOT_CLIENTS = 64;
    private static final int ROUTE_CONNECTIONS = 64;
    /** As many as four workers have connections that commit, on a machine of two cores. */
    private static final int POSTGRES_CONNECTIONS = 8;

    /** Cells that go over the same keys. Its rounds are done before the next group is begun. */
    public record Group(DataSet data, List<Measurement> measurements) {
        /** Each work on each subject, by as many connections as there will ever be. */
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
     * What is asked for; an empty list stands for what is usual.
     *
     * @param workloads as they are named by --only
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
                    && (!trivetOnly || measurement.subject() == Subject.TRIVET);
        }

        private List<Sweep> sweeps() {
            List<Sweep> sweeps = keyCounts.isEmpty() && valueSizes.isEmpty() ? preset.sweeps() : customSweeps();
            return connections.isEmpty()
                    ? sweeps
                    : sweeps.stream()
                            .map(sweep -> sweep.withConnections(connections))
                            .toList();
        }

        private List<Sweep> customSweeps() {
            List<Integer> counts = keyCounts.isEmpty() ? List.of(DataSet.DEFAULT.keys()) : keyCounts;
            List<Integer> sizes = valueSizes.isEmpty() ? List.of(DataSet.DEFAULT.valueBytes()) : valueSizes;
            List<Integer> presetConnections = preset.sweeps().get(0).connections();
            return counts.stream()
                    .flatMap(count -> sizes.stream().map(size -> Sweep.of(new DataSet(count, size), presetConnections)))
                    .toList();
        }
    }

    public static BenchmarkPlan of(Selection selection) {
        List<Group> groups = new ArrayList<>();
        for (Sweep sweep : selection.sweeps()) {
            Stream<Measurement> extras = groups.isEmpty() ? extras(sweep.data()) : Stream.empty();
            groups.add(new Group(
                    sweep.data(),
                    Stream.concat(sweep.measurements(), extras)
                            .filter(selection::includes)
                            .toList()));
        }
        return new BenchmarkPlan(
                groups.stream().filter(group -> !group.measurements.isEmpty()).toList());
    }

    /** The hot key, what PostgreSQL can do, and what HTTP can. */
    private static Stream<Measurement> extras(DataSet data) {
        return Stream.of(
                new Measurement(Workload.HOT, data, HOT_CLIENTS, Subject.TRIVET),
                new Measurement(Workload.HOT, data, HOT_CLIENTS, Subject.ETCD),
                new Measurement(Workload.SINGLE, data, 1, Subject.POSTGRES),
                new Measurement(Workload.SINGLE, data, POSTGRES_CONNECTIONS, Subject.POSTGRES),
                new Measurement(Workload.SORTED, data, POSTGRES_CONNECTIONS, Subject.POSTGRES),
                new Measurement(Workload.EMPTY_PUT, data, ROUTE_CONNECTIONS, Subject.ROUTE),
                new Measurement(Workload.EMPTY_GET, data, ROUTE_CONNECTIONS, Subject.ROUTE));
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
}
