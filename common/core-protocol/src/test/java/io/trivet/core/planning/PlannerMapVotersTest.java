package io.trivet.core.planning;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the choice of map voters. The three zones are AD, BE and CF. */
class PlannerMapVotersTest {

    private final Planner planner = new Planner(new Planner.Settings(3, 8));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
# config      | up     | down | lost | drained | synced | next config
  0:ABC       | ABCDEF | -    | -    | -       | no     | 0:ABC
  0:ABC       | ABDEF  | C    | -    | -       | no     | 0:ABC
# lost, draining and removed voters are replaced one at a time, preferably from an unused zone
  0:ABC       | ABDEF  | -    | C    | -       | no     | 1:ABC>ABF
  0:ABC       | ABDE   | -    | C    | -       | no     | 1:ABC>ABD
  0:ABC       | ABCDEF | -    | -    | B       | no     | 1:ABC>ACE
  0:ABC       | ABDEF  | -    | C    | A       | no     | 1:ABC>ABF
  0:ABC       | ABCDEF | -    | -    | ABC     | no     | 1:ABC>BCD
  0:A         | ABCDEF | -    | -    | A       | no     | 1:A>B
# fewer than three become three
  0:A         | ABCDEF | -    | -    | -       | no     | 1:A>ABC
  0:A         | ADE    | BCF  | -    | -       | no     | 1:A>ADE
  0:A         | AB     | CDEF | -    | -       | no     | 0:A
  0:AB        | ABCDEF | -    | -    | -       | no     | 1:AB>ABC
  0:AB        | ACDEF  | -    | B    | -       | no     | 0:AB
  0:ABCD      | ABCDEF | -    | -    | -       | no     | 1:ABCD>ABCDE
# no replacement, or no majority
  0:ABC       | ABC    | -    | -    | A       | no     | 0:ABC
  0:ABC       | ABC    | DEF  | -    | A       | no     | 0:ABC
  0:ABC       | ADEF   | -    | BC   | -       | no     | 0:ABC
# a draining voter leaves without a replacement only if no other worker can return
  0:ABC       | ABC    | -    | DEF  | A       | no     | 1:ABC>BC
  0:AB        | AB     | -    | CDEF | B       | no     | 1:AB>A
  0:BC        | ABC    | -    | DEF  | A       | no     | 0:BC
  0:ABC       | ABC    | -    | DEF  | ABC     | no     | 0:ABC
  0:ABC       | AB     | -    | CDEF | -       | no     | 0:ABC
# a voter moves from a shared zone to an unused zone once all voters are up
  0:ABD       | ABCDEF | -    | -    | -       | no     | 1:ABD>ABC
  0:ABD       | ABDE   | CF   | -    | -       | no     | 0:ABD
  0:ABD       | ABCEF  | D    | -    | -       | no     | 0:ABD
# a change under way
  1:ABC>ABF   | ABDEF  | -    | C    | -       | no     | 1:ABC>ABF
  1:ABC>ABF   | ABDEF  | -    | C    | -       | yes    | 2:ABF
  1:ABC>ABF   | ABDE   | -    | C    | -       | yes    | 1:ABC>ABF
  1:ABC>ABF   | ABDE   | F    | C    | -       | yes    | 2:ABC
  1:ABC>ABF   | ABDE   | -    | CF   | -       | no     | 2:ABC
  1:ABC>BC    | ABC    | -    | DEF  | A       | yes    | 2:BC
""")
    void mapVoters(String config, String up, String down, String lost, String drained, String synced, String next) {
        ClusterMap map = PlannerFixtures.map(6, worker -> "z" + worker % 3, config, "0:DEF");
        ClusterMap drain = PlannerFixtures.with(map, WorkerInfo.State.DRAINING, PlannerFixtures.set(drained));
        ClusterHealth health = new ClusterHealth(
                PlannerFixtures.set(up),
                PlannerFixtures.set(down).union(PlannerFixtures.set(lost)),
                PlannerFixtures.set(lost),
                Map.of(
                        ClusterMap.MAP_PARTITION,
                        synced.equals("yes") ? map.mapVoters().epoch() : 77));

        assertEquals(
                next,
                PlannerFixtures.text(
                        planner.nextMap(drain, health).orElse(drain).mapVoters()));
    }

    /** If the other workers were lost, a recovery would need this worker. */
    @Test
    void aDrainingWorkerStaysAMapVoterWhileItHoldsReplicas() {
        ClusterMap map = PlannerFixtures.with(
                PlannerFixtures.map(3, "0:ABC", "0:AC"), WorkerInfo.State.DRAINING, PlannerFixtures.set("A"));

        assertEquals(
                map.mapVoters(),
                new Planner(new Planner.Settings(2, 8))
                        .nextMap(map, PlannerFixtures.lost(map, ""))
                        .orElse(map)
                        .mapVoters());
    }
}
