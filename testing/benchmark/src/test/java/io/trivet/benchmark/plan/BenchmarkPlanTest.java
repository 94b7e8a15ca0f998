package io.trivet.benchmark.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.benchmark.plan.BenchmarkPlan.Preset;
import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.plan.Measurement.Workload;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BenchmarkPlanTest {
    private static final Set<String> ALL = Set.of("put", "get", "mix", "hot");

    private static BenchmarkPlan.Selection selection(Preset preset) {
        return new BenchmarkPlan.Selection(preset, ALL, List.of(), List.of(), List.of(), false);
    }

    @Test
    void quickPresetHasOneDataSet() {
        BenchmarkPlan plan = BenchmarkPlan.of(selection(Preset.QUICK));
        assertEquals(
                List.of(DataSet.DEFAULT),
                plan.groups().stream().map(BenchmarkPlan.Group::data).toList());
        assertEquals(3 * 2 * 3 + 2, plan.count());
        assertEquals(Set.of(Subject.TRIVET, Subject.ETCD, Subject.ETCD_GRPC), plan.subjects());
    }

    @Test
    void clientsPresetComparesOnlyClients() {
        BenchmarkPlan plan = BenchmarkPlan.of(selection(Preset.CLIENTS));
        assertEquals(
                Set.of(Subject.TRIVET, Subject.TRIVET_HTTP, Subject.TRIVET_CLIENT, Subject.ETCD_GRPC), plan.subjects());
    }

    @Test
    void comparedSubjectsRunBackToBack() {
        List<Subject> first = BenchmarkPlan.of(selection(Preset.DEFAULT)).groups().get(0).measurements().stream()
                .limit(3)
                .map(Measurement::subject)
                .toList();
        assertEquals(List.of(Subject.TRIVET, Subject.ETCD, Subject.ETCD_GRPC), first);
    }

    @Test
    void byDefaultOnlyTrivetGetsAMillionKeys() {
        BenchmarkPlan.Group many =
                BenchmarkPlan.of(selection(Preset.DEFAULT)).groups().get(2);
        assertEquals(DataSet.MANY_KEYS, many.data());
        assertTrue(many.measurements().stream().allMatch(measurement -> measurement.subject() == Subject.TRIVET));
    }

    @Test
    void combinesEveryKeyCountWithEveryValueSize() {
        BenchmarkPlan plan = BenchmarkPlan.of(new BenchmarkPlan.Selection(
                Preset.DEFAULT, Set.of("put"), List.of(8), List.of(100, 200), List.of(10, 20), true));
        assertEquals(4, plan.count());
        assertEquals(
                new Measurement(Workload.PUT, new DataSet(100, 10), 8, Subject.TRIVET),
                plan.groups().get(0).measurements().get(0));
        assertEquals(Set.of(Subject.TRIVET), plan.subjects());
    }

    @Test
    void warmsUpEachWorkloadOnceWithMostConnections() {
        BenchmarkPlan.Group group =
                BenchmarkPlan.of(selection(Preset.DEFAULT)).groups().get(0);
        assertTrue(group.warmUpMeasurements()
                .contains(new Measurement(Workload.PUT, DataSet.DEFAULT, 256, Subject.TRIVET)));
        assertEquals(
                1,
                group.warmUpMeasurements().stream()
                        .filter(measurement ->
                                measurement.workload() == Workload.PUT && measurement.subject() == Subject.TRIVET)
                        .count());
    }
}
