package io.trivet.core.planning;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionHealth;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlannerDisksTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # config  | lost | short of disk | final voters
            1:ABC     | -    | A             | ABC
            1:ABC     | C    | D             | ABE
            1:ABC     | C    | E             | ABD
            1:ABC     | C    | DE            | ABC
            2:ABC>ABD | C    | D             | ABE
            2:ABC>ABD | C    | DE            | ABC
            """)
    void movesNothingToAWorkerWithoutRoom(String config, String lost, String shortOfDisk, String voters) {
        ClusterMap map = PlannerFixtures.map(5, "1:ABC", config);
        ClusterHealth others = PlannerFixtures.lost(map, lost);
        ClusterHealth health = new ClusterHealth(
                others.up(), others.down(), others.lost(), Map.of(), PlannerFixtures.set(shortOfDisk));
        Planner planner = new Planner(new Planner.Settings(3, 8));

        ClusterMap beforeAnySync = planner.nextMap(map, health).orElse(map);
        ClusterMap last = PlannerFixtures.settled(planner, beforeAnySync, health);

        assertEquals(PlannerFixtures.set(voters), last.config(0).replicas());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # down | exhausted | under-replicated
            -      | D         | 0
            -      | A         | 1
            -      | AB        | 1
            -      | ABC       | 0
            C      | A         | 1
            C      | AB        | 1
            """)
    void anExhaustedReplicaIsMissingButVotes(String down, String exhausted, int underReplicated) {
        ClusterMap map = PlannerFixtures.map(4, "1:ABC", "1:ABC");
        PartitionHealth health = new PartitionHealth(map, PlannerFixtures.set(down), PlannerFixtures.set(exhausted));

        RebalanceProgress progress =
                new Planner(new Planner.Settings(3, 8)).progress(health, PlannerFixtures.lost(map, "-"));

        assertEquals(underReplicated, progress.underReplicated());
        assertEquals(0, progress.unavailable());
    }
}
