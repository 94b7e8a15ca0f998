package io.trivet.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.controller.role.ClusterBootstrap;
import io.trivet.settings.Configuration;
import io.trivet.settings.InvalidSettingsException;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ControllerSettingsTest {
    private static JsonObject json() {
        return new JsonObject().put("NAME", "c1").put("MAP_VOTERS", "w1,w2,w3");
    }

    private static ControllerSettings read(JsonObject json) {
        return ControllerSettings.read(Configuration.read(json, Map.of(), ControllerSettings.GROUPS));
    }

    private static String refused(JsonObject json) {
        List<String> problems =
                assertThrows(InvalidSettingsException.class, () -> read(json)).problems();
        assertEquals(1, problems.size(), problems.toString());
        return problems.get(0);
    }

    @Test
    void onlyTheNameAndTheMapVotersAreRequired() {
        assertEquals(
                new ClusterBootstrap.Settings(128, 3, List.of("w1", "w2", "w3"), 0, 30_000),
                read(json()).bootstrap());
    }

    @Test
    void aLargerNewClusterGetsMorePartitionsUnlessTheyAreSet() {
        assertEquals(128, partitions(json().put("BOOTSTRAP_WORKERS", 25)));
        assertEquals(256, partitions(json().put("BOOTSTRAP_WORKERS", 26)));
        assertEquals(512, partitions(json().put("BOOTSTRAP_WORKERS", 100)));
        assertEquals(512, partitions(json().put("BOOTSTRAP_WORKERS", 10_000)));
        assertEquals(16, partitions(json().put("BOOTSTRAP_WORKERS", 100).put("PARTITIONS", 16)));
        assertTrue(refused(json().put("PARTITIONS", 1_025)).contains("1024"));
    }

    private static int partitions(JsonObject json) {
        return read(json).bootstrap().partitions();
    }

    @Test
    void missingMapVotersAreRejected() {
        JsonObject json = json();
        json.remove("MAP_VOTERS");
        assertTrue(refused(json).startsWith("MAP_VOTERS is required"));
    }

    @Test
    void aQuorumThatIsNotTheMajorityIsRefusedWithTheReason() {
        String tooFew = refused(json().put("REPLICAS", 3).put("WRITE_QUORUM", 1));
        assertTrue(tooFew.contains("smaller quorum can lose writes"), tooFew);
        String tooMany = refused(json().put("REPLICAS", 5).put("WRITE_QUORUM", 5));
        assertTrue(tooMany.contains("larger quorum tolerates fewer failures"), tooMany);
        assertEquals(
                5,
                read(json().put("REPLICAS", 5).put("WRITE_QUORUM", 3))
                        .bootstrap()
                        .replicas());
    }

    @Test
    void anEvenNumberOfReplicasIsRefused() {
        assertTrue(refused(json().put("REPLICAS", 4)).startsWith("REPLICAS is even"));
    }

    @Test
    void requiresOneThreeOrFiveDistinctMapVoters() {
        for (String mapVoters : List.of("w1,w2", "w1,w2,w3,w4", "w1,w2,w2", "w1,w2,w3,w4,w5,w6,w7")) {
            assertTrue(refused(json().put("MAP_VOTERS", mapVoters)).startsWith("MAP_VOTERS must name"), mapVoters);
        }
        assertEquals(
                List.of("w1"), read(json().put("MAP_VOTERS", "w1")).bootstrap().mapVoters());
    }

    @Test
    void suspectAfterMustBeShorterThanDownAfter() {
        String problem = refused(json().put("SUSPECT_AFTER", "6s").put("DOWN_AFTER", "6s"));
        assertTrue(problem.startsWith("SUSPECT_AFTER must be"), problem);
    }
}
