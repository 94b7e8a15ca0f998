package io.trivet.core.planning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterMapCodec;
import io.trivet.core.topology.ClusterMapDiff;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Plans for 200 workers and the most partitions. Times depend on the machine, so they are only printed. */
class PlannerSizeTest {

    private static final int MAX_MOVES = 32;

    private final Planner planner = new Planner(new Planner.Settings(3, MAX_MOVES));

    @Test
    void plansALargeClusterWithSmallDiffs() {
        ClusterMap map = PlannerFixtures.placed(200, 3, ClusterMap.MAX_PARTITIONS, 3);
        ClusterHealth allUp = PlannerFixtures.allUp(map);
        ClusterHealth failure = PlannerFixtures.lost(map, "DEFGH");
        long begun = System.nanoTime();
        Optional<ClusterMap> nothing = planner.nextMap(map, allUp);
        long idle = System.nanoTime();
        ClusterMap next = planner.nextMap(map, failure).orElseThrow();
        long planned = System.nanoTime();
        byte[] whole = ClusterMapCodec.encode(next);
        byte[] difference = ClusterMapCodec.encodeDiff(ClusterMapDiff.between(map, next));
        System.out.printf(
                "nothing to do: %d ms; five workers lost: %d ms; map: %d bytes; its difference, %d moves: %d bytes%n",
                (idle - begun) / 1_000_000,
                (planned - idle) / 1_000_000,
                whole.length,
                MapTransitionChecker.moving(next),
                difference.length);

        assertTrue(nothing.isEmpty());
        assertEquals(MAX_MOVES, MapTransitionChecker.moving(next));
        assertTrue(whole.length < 100_000, "bytes: " + whole.length);
        assertTrue(difference.length < 2_000, "bytes: " + difference.length);
        assertEquals(next, ClusterMapCodec.decodeDiff(difference).applyTo(map).orElseThrow());
    }
}
