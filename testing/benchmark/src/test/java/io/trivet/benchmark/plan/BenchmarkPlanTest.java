package io.trivet.benchmark.plan;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.plan.Measurement.Workload;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BenchmarkPlanTest {
    private static BenchmarkPlan plan(String... workloads) {
        return BenchmarkPlan.of(
                new BenchmarkPlan.Selection(Set.of(workloads), List.of(), List.of(1_000_000, 10_000), List.of()));
    }

    @Test
    void eachDataSetIsLoadedOnceInRisingOrder() {
        assertEquals(
                List.of(DataSet.DEFAULT, new DataSet(1_000_000, 200), DataSet.BULK),
                plan("put", "skewed", "hot", "lock", "batch", "list").groups().stream()
                        .map(BenchmarkPlan.Group::data)
                        .toList());
    }

    @Test
    void comparedSubjectsRunBackToBack() {
        List<Subject> first = plan("skewed").groups().get(1).measurements().stream()
                .limit(3)
                .map(Measurement::subject)
                .toList();
        assertEquals(List.of(Subject.TRIVET, Subject.ETCD, Subject.ETCD_GRPC), first);
    }

    @Test
    void oneConnectionRunsOnlyOnTheSmallestDataSet() {
        List<List<Integer>> connections = plan("put").groups().stream()
                .map(group -> group.measurements().stream()
                        .map(Measurement::connections)
                        .distinct()
                        .toList())
                .toList();
        assertEquals(List.of(List.of(1, 64, 256), List.of(64, 256)), connections);
    }

    @Test
    void smallListsAlsoRunBesideManyKeys() {
        List<Workload> onLargest = plan("txn", "prefix", "snapshot", "watch").groups().get(1).measurements().stream()
                .map(Measurement::workload)
                .distinct()
                .toList();
        assertEquals(List.of(Workload.PREFIX, Workload.SNAPSHOT), onLargest);
    }

    @Test
    void getsAndPutsShareOneWarmUp() {
        List<Workload> warmUps = plan("put", "get", "skewed", "hot").groups().get(0).measurements().stream()
                .map(measurement -> measurement.warmUp().workload())
                .distinct()
                .toList();
        assertEquals(List.of(Workload.MIX, Workload.HOT), warmUps);
    }
}
