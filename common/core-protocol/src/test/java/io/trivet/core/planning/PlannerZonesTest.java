package io.trivet.core.planning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.fixture.TestRun;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks that no zone keeps a majority of a partition or of the map voters, whenever the workers allow that. */
class PlannerZonesTest {

    private static final int LAYOUTS = TestRun.LONG ? 3_000 : 150;

    @Test
    void noZoneHoldsAMajorityInRandomLayouts() {
        for (int seed = 0; seed < LAYOUTS; seed++) {
            Layout layout = new Layout(seed);
            for (int change = 0; change < 5; change++) {
                layout.settle();
                layout.assertSpreadAndBalanced();
                layout.change();
            }
        }
    }

    /** The zones are AD, BE and CF. The target replaces A and B with D and E, but E must not join while B stays. */
    @Test
    void aMoveWaitsForTheWorkerThatKeepsTheZonesApart() {
        ClusterMap map = PlannerFixtures.map(6, worker -> "z" + worker % 3, "0:DEF", "0:ABC");
        ClusterMap draining = PlannerFixtures.with(map, WorkerInfo.State.DRAINING, PlannerFixtures.set("AB"));
        ClusterHealth dIsSuspect =
                new ClusterHealth(PlannerFixtures.set("ABCEF"), WorkerSet.empty(), WorkerSet.empty(), Map.of());

        ClusterMap next = PlannerFixtures.settled(new Planner(new Planner.Settings(3, 8)), draining, dIsSuspect);

        assertEquals("0:ABC", PlannerFixtures.text(next.config(0)));
    }

    private static final class Layout {
        private final int seed;
        private final Random random;
        private final int zones;
        private final int replicas;
        private final Planner planner;
        private ClusterMap map;
        private WorkerSet lost = WorkerSet.empty();

        /** Starts from a placement that ignores the zones, as an earlier release or a changed ZONE can leave it. */
        Layout(int seed) {
            this.seed = seed;
            this.random = new Random(seed * 0x9E3779B97F4A7C15L);
            this.zones = 2 + random.nextInt(5);
            this.replicas = List.of(2, 3, 3, 3, 4, 5).get(random.nextInt(6));
            this.planner = new Planner(new Planner.Settings(replicas, 1 + random.nextInt(32)));
            int workers = replicas + random.nextInt(14);
            ClusterMap blind = PlannerFixtures.placed(workers, 1, 8 << random.nextInt(4), replicas);
            this.map = ClusterMap.initial(
                    PlannerFixtures.CLUSTER,
                    replicas,
                    IntStream.range(0, workers).mapToObj(this::newWorker).toList(),
                    blind.partitions(),
                    PlannerFixtures.config(workers >= 5 && random.nextBoolean() ? "0:ABCDE" : "0:AB"));
        }

        /** The first zones get most of the workers. */
        private WorkerInfo newWorker(int number) {
            return PlannerFixtures.worker(number, "z" + random.nextInt(1 + random.nextInt(zones)));
        }

        void change() {
            int[] usable = usable().toArray();
            int worker = usable[random.nextInt(usable.length)];
            switch (usable.length > Math.max(replicas, 5) ? random.nextInt(4) : random.nextInt(2)) {
                case 0 -> map = map.withWorker(newWorker(map.nextWorkerNumber()));
                case 1 -> lost = WorkerSet.empty();
                case 2 -> map = PlannerFixtures.with(map, WorkerInfo.State.DRAINING, WorkerSet.of(worker));
                default -> lost = replicas > 2 ? lost.with(worker) : lost;
            }
        }

        /** No step may give a zone a majority, if the workers allow a placement without one. */
        void settle() {
            ClusterHealth health =
                    new ClusterHealth(PlannerFixtures.allWorkers(map).minus(lost), lost, lost, Map.of());
            for (int step = 0; ; step++) {
                assertTrue(step < 2_000, "seed " + seed + " does not converge");
                Optional<ClusterMap> next = planner.nextMap(map, PlannerFixtures.synced(map, health));
                if (next.isEmpty()) {
                    assertEquals(RebalanceProgress.DONE, PlannerFixtures.progress(planner, map, health));
                    return;
                }
                int allowed = allowedInZone(replicas);
                for (int partition = 0; partition < map.partitions().size(); partition++) {
                    long before = mostInZone(map.config(partition).voters());
                    long after = mostInZone(next.get().config(partition).voters());
                    assertTrue(after <= Math.max(before, allowed), "seed " + seed + " gave a zone a majority");
                }
                map = next.get();
            }
        }

        void assertSpreadAndBalanced() {
            String name = "seed " + seed + ", zones " + zoneSizes(usable());
            int allowed = allowedInZone(replicas);
            map.partitions().forEach(each -> assertTrue(mostInZone(each.config().voters()) <= allowed, name));
            WorkerSet mapVoters = map.mapVoters().voters();
            assertTrue(mostInZone(mapVoters) <= allowedInZone(mapVoters.size()), name + ", map voters");
            int cap = PlacementFixtures.loadCap(map.partitions().size(), replicas, zoneSizes(usable()));
            usable().stream().forEach(worker -> assertTrue(map.replicaCount(worker) <= cap, name + ", load"));
        }

        private int allowedInZone(int voters) {
            return PlacementFixtures.allowedInZone(voters, zoneSizes(usable()));
        }

        private long mostInZone(WorkerSet workers) {
            return zoneSizes(workers).stream().max(Long::compare).orElseThrow();
        }

        private Collection<Long> zoneSizes(WorkerSet workers) {
            return workers.stream()
                    .mapToObj(worker -> map.worker(worker).orElseThrow().zone())
                    .collect(Collectors.groupingBy(zone -> zone, Collectors.counting()))
                    .values();
        }

        private WorkerSet usable() {
            int[] active = PlannerFixtures.candidates(map.workers()).stream()
                    .mapToInt(Placement.Candidate::number)
                    .toArray();
            return WorkerSet.of(active).minus(lost);
        }
    }
}
