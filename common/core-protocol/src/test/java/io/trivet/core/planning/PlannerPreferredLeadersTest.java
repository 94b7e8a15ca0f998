package io.trivet.core.planning;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterPolicy;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlannerPreferredLeadersTest {

    private final Planner planner = new Planner(new Planner.Settings(3, 8));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
# config      | leader  | up   | down | lost | drained | synced | next leader
# a leader that is down or suspect stays
  1:ABC       | A       | BC   | A    | -    | -       | no     | A
  1:ABC       | A       | BC   | -    | -    | -       | no     | A
# a lost or draining leader is replaced
  1:ABC       | A       | BC   | -    | A    | -       | no     | B
  1:ABC       | A       | AC   | -    | -    | A       | no     | C
  1:ABC       | A       | A    | BC   | -    | A       | no     | A
  1:ABC       | A       | ABC  | -    | -    | ABC     | no     | A
  1:ABC       | A       | BC   | -    | A    | BC      | no     | B
# a leader that is up finishes its replica change first
  2:ABC>BCD   | A       | ABCD | -    | -    | A       | no     | A
  2:ABC>BCD   | A       | BCD  | -    | A    | -       | no     | B
  2:ABC>BCD   | A       | ABCD | -    | -    | A       | yes    | B
  2:ABC>BCD   | A       | ACD  | -    | -    | A       | yes    | C
  2:ABC>ABD   | A       | ABCD | -    | -    | C       | yes    | A
  2:ABC>ABD   | D       | ABC  | D    | C    | -       | no     | A
""")
    void choosesThePreferredLeader(
            String config,
            String leader,
            String up,
            String down,
            String lost,
            String drained,
            String synced,
            String next) {
        ClusterMap first = PlannerFixtures.map(4, "0:ABC", config);
        int epoch = first.config(0).epoch();
        ClusterMap led = first.withPartition(
                0, first.config(0), PlannerFixtures.set(leader).get(0));
        ClusterMap map = PlannerFixtures.with(led, WorkerInfo.State.DRAINING, PlannerFixtures.set(drained));
        ClusterHealth health = new ClusterHealth(
                PlannerFixtures.set(up),
                PlannerFixtures.set(down).union(PlannerFixtures.set(lost)),
                PlannerFixtures.set(lost),
                Map.of(0, synced.equals("yes") ? epoch : epoch - 1));
        ClusterMap after = planner.nextMap(map, health).orElse(map);

        assertEquals(next, PlannerFixtures.text(WorkerSet.of(after.assignment(0).preferredLeader())));
    }

    @Test
    void evensOutPreferredLeaders() {
        ClusterMap map = PlannerFixtures.map(3, "0:ABC", "0:ABC", "0:ABC", "0:ABC", "0:ABC", "0:ABC", "0:ABC");
        ClusterMap even = PlannerFixtures.settled(planner, map, PlannerFixtures.allUp(map));

        assertEquals(2, led(even, 0));
        assertEquals(2, led(even, 1));
        assertEquals(0, even.config(0).epoch());
    }

    /** A leads too many partitions and D none. Only a chain of handovers through B and C can fix that. */
    @Test
    void aChainIsFollowedToItsEndOrNotAtAll() {
        ClusterMap map = PlannerFixtures.map(7, "0:ABC", "0:AB", "0:AG", "0:BC", "0:CD", "0:DE", "0:EF", "0:FG")
                .nextVersion()
                .policy(ClusterPolicy.of(2))
                .partition(4, PlannerFixtures.config("0:DE"), 4)
                .partition(5, PlannerFixtures.config("0:EF"), 5)
                .partition(6, PlannerFixtures.config("0:FG"), 6)
                .build();
        Planner two = new Planner(new Planner.Settings(2, 8));
        WorkerSet down = PlannerFixtures.set("D");
        ClusterHealth withoutD =
                new ClusterHealth(PlannerFixtures.allWorkers(map).minus(down), down, WorkerSet.empty(), Map.of());

        assertEquals(Optional.empty(), two.nextMap(map, withoutD));
        assertEquals(1, led(PlannerFixtures.settled(two, map, PlannerFixtures.allUp(map)), 3));
    }

    @Test
    void takesNoLeadershipFromAWorkerThatIsOnlyDown() {
        ClusterMap map = PlannerFixtures.map(3, "0:ABC", "0:ABC", "0:ABC", "0:ABC", "0:ABC");
        WorkerSet down = PlannerFixtures.set("A");
        ClusterHealth withoutA =
                new ClusterHealth(PlannerFixtures.allWorkers(map).minus(down), down, WorkerSet.empty(), Map.of());

        assertEquals(Optional.empty(), planner.nextMap(map, withoutA));
    }

    @Test
    void aLostWorkerThatReturnsLeadsAgain() {
        ClusterMap map = PlannerFixtures.placed(4, 1, 32, 3);
        ClusterMap without = PlannerFixtures.settled(planner, map, PlannerFixtures.lost(map, "B"));
        ClusterMap again = PlannerFixtures.settled(planner, without, PlannerFixtures.allUp(map));

        assertEquals(0, led(without, 1));
        assertEquals(8, led(again, 1));
    }

    @Test
    void theFirstLeaderZoneLeadsEverythingEvenlyUntilItIsLost() {
        ClusterMap map = PlannerFixtures.placed(6, 3, 32, 3);
        Planner zoned = new Planner(new Planner.Settings(new ClusterPolicy(3, List.of("z1", "z2")), 8));

        ClusterMap inFirst = PlannerFixtures.settled(zoned, map, PlannerFixtures.allUp(map));
        ClusterMap inSecond = PlannerFixtures.settled(zoned, inFirst, PlannerFixtures.lost(map, "BE"));
        ClusterMap anywhere = PlannerFixtures.settled(planner, inFirst, PlannerFixtures.allUp(map));

        assertEquals(List.of(16L, 16L), List.of(led(inFirst, 1), led(inFirst, 4)));
        assertEquals(List.of(16L, 16L), List.of(led(inSecond, 2), led(inSecond, 5)));
        assertEquals(
                5,
                IntStream.range(0, 6)
                        .mapToLong(worker -> led(anywhere, worker))
                        .min()
                        .orElseThrow());
    }

    private static long led(ClusterMap map, int worker) {
        return IntStream.range(0, map.partitions().size())
                .filter(partition -> map.assignment(partition).preferredLeader() == worker)
                .count();
    }
}
