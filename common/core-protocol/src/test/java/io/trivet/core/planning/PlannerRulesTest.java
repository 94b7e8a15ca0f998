package io.trivet.core.planning;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the next config of a single partition. Each row has workers from A to the last letter that it names. A worker
 * that is not listed as up, down or lost is suspect. Lost workers are also down.
 */
class PlannerRulesTest {

    private final Planner planner = new Planner(new Planner.Settings(3, 8));

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
# config      | up    | down | lost | drained | next config
# nothing to do
  1:ABC       | ABCD  | -    | -    | -       | 1:ABC
  1:ABC       | ABD   | -    | -    | -       | 1:ABC
  1:ABC       | ABD   | C    | -    | -       | 1:ABC
  1:ABC       | -     | -    | -    | -       | 1:ABC
# a lost voter is replaced if another worker and a quorum are up
  1:ABC       | ABD   | -    | C    | -       | 2:ABC>ABD
  1:ABC       | AB    | -    | C    | -       | 1:ABC
  1:ABC       | AB    | D    | C    | -       | 1:ABC
  1:ABC       | ABE   | D    | C    | -       | 2:ABC>ABE
  1:ABC       | AD    | -    | BC   | -       | 1:ABC
  1:ABC       | AD    | B    | C    | -       | 1:ABC
  1:ABC       | AD    | -    | C    | -       | 1:ABC
# draining voters are replaced too, one at a time and after lost voters
  1:ABC       | ABCD  | -    | -    | A       | 2:ABC>BCD
  1:ABC       | ABC   | -    | -    | A       | 1:ABC
  1:ABC       | ABC   | D    | -    | A       | 1:ABC
  1:ABC       | ABCE  | D    | -    | A       | 2:ABC>BCE
  1:ABC       | ABD   | C    | -    | A       | 2:ABC>BCD
  1:ABC       | ABDE  | -    | C    | A       | 2:ABC>ABD
  1:ABC       | ABCDE | -    | -    | AB      | 2:ABC>BCD
# an under-replicated partition gains a voter and loses none
  1:AB        | ABC   | -    | -    | -       | 2:AB>ABC
  1:AB        | ABCD  | -    | -    | A       | 2:AB>ABC
  1:AB        | ACD   | -    | B    | -       | 1:AB
# one voter grows straight to three, because two stop when either fails
  1:A         | ABC   | -    | -    | -       | 2:A>ABC
  1:A         | AB    | C    | -    | -       | 2:A>AB
# a surplus voter is dropped: a down voter first, and never a live voter that is needed
  1:ABCD      | ABCD  | -    | -    | -       | 2:ABCD>ABC
  1:ABCD      | ABCD  | -    | -    | B       | 2:ABCD>ACD
  1:ABCD      | BCD   | A    | -    | -       | 2:ABCD>BCD
  1:ABCD      | BCD   | -    | A    | -       | 2:ABCD>BCD
  1:ABCD      | BCD   | -    | -    | -       | 1:ABCD
  1:ABCDE     | ABC   | D    | E    | -       | 2:ABCDE>ABCD
  1:ABCDE     | ABC   | DE   | -    | -       | 2:ABCDE>ABCE
""")
    void aPartitionAtRest(String config, String up, String down, String lost, String drained, String next) {
        assertEquals(next, next(config, up, down, lost, drained, false));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
# config      | up    | down | lost | drained | synced | next config
# the change waits until it is synced
  2:ABC>ABD   | ABCD  | -    | -    | -       | no     | 2:ABC>ABD
  2:ABC>ABD   | ABC   | -    | -    | -       | no     | 2:ABC>ABD
  2:ABC>ABD   | AD    | BC   | -    | -       | no     | 2:ABC>ABD
# it completes once the joining replicas and a majority of the next voters are up
  2:ABC>ABD   | ABCD  | -    | -    | -       | yes    | 3:ABD
  2:ABC>ABD   | ABD   | -    | C    | -       | yes    | 3:ABD
  2:ABC>ABD   | AD    | B    | -    | -       | yes    | 3:ABD
  2:ABC>ABD   | CD    | -    | -    | -       | yes    | 2:ABC>ABD
  2:ABC>ABD   | ABC   | -    | -    | -       | yes    | 2:ABC>ABD
  2:ABC>ABD   | ABCD  | -    | -    | D       | yes    | 3:ABD
  2:ABCD>ABC  | ABCD  | -    | -    | -       | yes    | 3:ABC
# a surplus voter is needed again if another voter has failed
  2:ABCD>ABC  | ABD   | C    | -    | -       | yes    | 3:ABCD>ABD
  2:ABCD>ABC  | ABD   | -    | -    | -       | yes    | 2:ABCD>ABC
# if the joining replica cannot be filled, the change is redirected or aborted
  2:ABC>ABD   | ABC   | D    | -    | C       | no     | 3:ABC
  2:ABC>ABD   | ABCE  | D    | C    | -       | no     | 3:ABC>ABE
  2:ABC>ABD   | ABE   | -    | CD   | -       | no     | 3:ABC>ABE
  2:ABC>ABD   | ABE   | D    | C    | -       | yes    | 3:ABC>ABE
  2:ABC>ABD   | ABC   | -    | D    | -       | yes    | 3:ABC
  2:ABC>ABD   | ABCD  | -    | -    | D       | no     | 3:ABC
  2:ABC>ABD   | ABCDE | -    | -    | CD      | no     | 3:ABC>ABE
  2:ABC>ABD   | C     | ABD  | -    | -       | no     | 3:ABC
# only the next voters lack a majority
  2:ABCDE>ABCD| ABE   | CD   | -    | -       | no     | 3:ABCDE>ABDE
""")
    void aPartitionThatIsBeingChanged(
            String config, String up, String down, String lost, String drained, String synced, String next) {
        assertEquals(next, next(config, up, down, lost, drained, synced.equals("yes")));
    }

    /** The replication factor is 5 here, and removed workers are also lost. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
# config      | up    | down | removed | next config
# removed voters are dropped one at a time
  1:ABCDE     | ABC   | -    | DE      | 2:ABCDE>ABCE
  1:ABCE      | ABC   | -    | DE      | 2:ABCE>ABC
  1:ABC       | ABC   | -    | DE      | 1:ABC
  1:ABCDE     | ABC   | DE   | -       | 1:ABCDE
# they are replaced instead if another worker exists, even if it is down
  1:ABCDE     | ABCF  | -    | DE      | 2:ABCDE>ABCEF
  1:ABCDE     | ABC   | F    | DE      | 1:ABCDE
# nothing can be done without a majority
  1:ABCDE     | AB    | C    | DE      | 1:ABCDE
""")
    void aPartitionWithRemovedWorkers(String config, String up, String down, String removed, String next) {
        WorkerSet gone = PlannerFixtures.set(removed);
        ClusterMap map =
                PlannerFixtures.with(map(config, config + up + down + removed), WorkerInfo.State.REMOVED, gone);
        ClusterHealth health = new ClusterHealth(
                PlannerFixtures.set(up), PlannerFixtures.set(down).union(gone), gone, Map.of());
        Planner five = new Planner(new Planner.Settings(5, 8));

        assertEquals(
                next, PlannerFixtures.text(five.nextMap(map, health).orElse(map).config(0)));
    }

    /** Builds a map with workers from A to the highest of the letters. */
    private static ClusterMap map(String config, String letters) {
        return PlannerFixtures.map(letters.chars().max().orElseThrow() - 'A' + 1, "0:A", config);
    }

    private String next(String config, String up, String down, String lost, String drained, boolean synced) {
        ClusterMap map = PlannerFixtures.with(
                map(config, config + up + down + lost), WorkerInfo.State.DRAINING, PlannerFixtures.set(drained));
        int epoch = map.config(0).epoch();
        ClusterHealth health = new ClusterHealth(
                PlannerFixtures.set(up),
                PlannerFixtures.set(down).union(PlannerFixtures.set(lost)),
                PlannerFixtures.set(lost),
                synced ? Map.of(0, epoch) : Map.of(0, epoch - 1));
        return PlannerFixtures.text(planner.nextMap(map, health).orElse(map).config(0));
    }
}
