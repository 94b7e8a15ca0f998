package io.trivet.core.planning;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuorumRecoveryTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
# config      | up    | given up | removed | next config
# a partition stays unchanged if it has a quorum, or will have one when down workers return
  1:ABC       | AB    | C        | -       | 1:ABC
  1:ABC       | A     | C        | -       | 1:ABC
  1:ABC       | DE    | C        | -       | 1:ABC
  2:ABC>ABD   | BCE   | A        | -       | 2:ABC>ABD
# if only the next voters lack a quorum, the planner aborts the change without loss
  2:ABC>ABD   | BCE   | AD       | -       | 2:ABC>ABD
# a partition without a quorum continues with its survivors
  1:ABC       | ADE   | BC       | -       | 2:A
  1:ABC       | CDE   | AB       | -       | 2:C
  1:ABCDE     | AB    | CDE      | -       | 2:AB
  1:ABC       | ADE   | B        | C       | 2:A
# recovery waits for every survivor, because each may have writes that the others lack
  1:ABCDE     | A     | CDE      | -       | 1:ABCDE
  1:ABC       | DE    | BC       | -       | 1:ABC
  2:ABC>ABD   | DE    | AB       | -       | 2:ABC>ABD
# a joining replica may be incomplete, so it counts only if no voter is left
  2:ABC>ABD   | ADE   | BC       | -       | 3:A
  2:ABC>ABD   | CDE   | AB       | -       | 3:C
  2:ABC>ABD   | DE    | ABC      | -       | 3:D
# without survivors, the partition restarts empty on the workers that are up
  1:ABC       | DE    | ABC      | -       | 2:DE
  1:ABC       | DE    | AB       | C       | 2:DE
  1:AB        | CDE   | AB       | -       | 2:CDE
  1:ABC       | -     | ABC      | -       | 1:ABC
""")
    void recoversAPartition(String config, String up, String lost, String removed, String next) {
        ClusterMap map = PlannerFixtures.with(
                PlannerFixtures.map(6, "0:F", config), WorkerInfo.State.REMOVED, PlannerFixtures.set(removed));
        WorkerSet down = PlannerFixtures.set("ABCDE").minus(PlannerFixtures.set(up));
        ClusterHealth health = new ClusterHealth(PlannerFixtures.set(up), down, WorkerSet.empty(), Map.of());

        ClusterMap recovered =
                AdminCommandPlanner.apply(new AdminCommand.Recover(PlannerFixtures.set(lost)), map, health);
        assertEquals(next, PlannerFixtures.text(recovered.config(0)));
        assertEquals(!next.equals(config), recovered.wasRecovered());
        PlannerFixtures.set(lost).stream()
                .forEach(worker -> assertEquals(
                        WorkerInfo.State.REMOVED,
                        recovered.worker(worker).orElseThrow().state()));
    }

    @Test
    void recoversTheMapVoters() {
        ClusterMap map = PlannerFixtures.map(5, "4:ABC", "1:CDE");
        ClusterMap recovered = AdminCommandPlanner.apply(
                new AdminCommand.Recover(PlannerFixtures.set("AB")), map, PlannerFixtures.lost(map, "AB"));

        assertEquals("5:C", PlannerFixtures.text(recovered.mapVoters()));
        assertEquals("1:CDE", PlannerFixtures.text(recovered.config(0)));
        assertEquals(2, recovered.recoveredInVersion());
    }

    @Test
    void picksNewMapVotersIfNoneSurvives() {
        ClusterMap map = PlannerFixtures.map(5, "4:ABC", "1:CDE");
        ClusterMap recovered = AdminCommandPlanner.apply(
                new AdminCommand.Recover(PlannerFixtures.set("ABC")), map, PlannerFixtures.lost(map, "ABC"));

        assertEquals("5:DE", PlannerFixtures.text(recovered.mapVoters()));
        assertTrue(recovered.wasRecovered());
    }

    /** The unreachable workers could receive the same command and pick different map voters. */
    @Test
    void picksNoNewMapVotersWhileAWorkerIsUnreachable() {
        ClusterMap map = PlannerFixtures.map(5, "4:ABC", "1:CDE");
        ClusterHealth health =
                new ClusterHealth(PlannerFixtures.set("D"), PlannerFixtures.set("ABCE"), WorkerSet.empty(), Map.of());
        ClusterMap recovered =
                AdminCommandPlanner.apply(new AdminCommand.Recover(PlannerFixtures.set("ABC")), map, health);

        assertEquals("4:ABC", PlannerFixtures.text(recovered.mapVoters()));
    }

    @Test
    void fallsBackToDrainingWorkers() {
        ClusterMap map = PlannerFixtures.with(
                PlannerFixtures.map(5, "4:ABC", "1:CDE"), WorkerInfo.State.DRAINING, PlannerFixtures.set("DE"));
        ClusterMap recovered = AdminCommandPlanner.apply(
                new AdminCommand.Recover(PlannerFixtures.set("ABC")), map, PlannerFixtures.lost(map, "ABC"));

        assertEquals("5:DE", PlannerFixtures.text(recovered.mapVoters()));
    }

    @Test
    void abortsAMapVoterChangeToLostWorkers() {
        ClusterMap map = PlannerFixtures.map(5, "4:ABC>ABD", "1:BCE");
        ClusterMap recovered = AdminCommandPlanner.apply(
                new AdminCommand.Recover(PlannerFixtures.set("AD")), map, PlannerFixtures.lost(map, "AD"));

        assertEquals("5:ABC", PlannerFixtures.text(recovered.mapVoters()));
        assertFalse(recovered.wasRecovered());
    }

    @Test
    void laterMapsStillRecordTheRecovery() {
        ClusterMap map = PlannerFixtures.map(5, "0:CDE", "1:ABC");
        ClusterHealth health = PlannerFixtures.lost(map, "AB");
        ClusterMap recovered =
                AdminCommandPlanner.apply(new AdminCommand.Recover(PlannerFixtures.set("AB")), map, health);
        ClusterMap later = PlannerFixtures.settled(new Planner(new Planner.Settings(3, 4)), recovered, health);

        assertEquals(2, later.recoveredInVersion());
        assertEquals(PlannerFixtures.set("CDE"), later.config(0).voters());
    }

    @Test
    void isIdempotent() {
        ClusterMap map = PlannerFixtures.map(5, "0:CDE", "1:ABC");
        ClusterHealth health = PlannerFixtures.lost(map, "AB");
        AdminCommand command = new AdminCommand.Recover(PlannerFixtures.set("AB"));
        ClusterMap recovered = AdminCommandPlanner.apply(command, map, health);

        assertSame(recovered, AdminCommandPlanner.apply(command, recovered, health));
    }

    @Test
    void recordsNoRecoveryIfAllQuorumsSurvive() {
        ClusterMap map = PlannerFixtures.map(5, "0:CDE", "1:ABC");
        ClusterMap removed = AdminCommandPlanner.apply(
                new AdminCommand.Recover(PlannerFixtures.set("A")), map, PlannerFixtures.lost(map, "A"));

        assertFalse(removed.wasRecovered());
        assertEquals(WorkerInfo.State.REMOVED, removed.worker(0).orElseThrow().state());
    }

    @Test
    void refusesToDeclareARunningWorkerLost() {
        ClusterMap map = PlannerFixtures.map(5, "0:CDE", "1:ABC");
        AdminCommand.RefusedException refused = assertThrows(
                AdminCommand.RefusedException.class,
                () -> AdminCommandPlanner.apply(
                        new AdminCommand.Recover(PlannerFixtures.set("AC")), map, PlannerFixtures.lost(map, "A")));

        assertEquals(
                "Cannot declare w2 lost: it is up. Nothing was changed."
                        + " To give up its data, stop it and retry once it is shown as down.",
                refused.getMessage());
    }
}
