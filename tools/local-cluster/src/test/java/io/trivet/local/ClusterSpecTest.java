package io.trivet.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.local.cluster.ClusterDirectory;
import io.trivet.local.cluster.ClusterSpec;
import io.trivet.local.cluster.NodeSpec;
import io.trivet.local.tools.UserError;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests how the spec of a local cluster is changed and saved. */
class ClusterSpecTest {
    private static final ClusterSpec SPEC = new ClusterSpec(4, 1, 8000);

    private static List<String> names(ClusterSpec spec) {
        return spec.nodes().stream().map(NodeSpec::name).toList();
    }

    private static ClusterSpec with(ClusterSpec.Workers workers) {
        return SPEC.with(workers);
    }

    @Test
    void survivesAJsonRoundTrip() {
        ClusterSpec changed = with(SPEC.workers().without(2).plus(2)).markRemoved(List.of("w3"));
        assertEquals(List.of("c1", "w1", "w3", "w4", "w5", "w6"), names(changed));
        assertEquals(
                changed, ClusterSpec.fromJson(new JsonObject(changed.toJson().encode())));
    }

    @Test
    void keepsItsWorkersIfTheirCountIsRepeated() {
        ClusterSpec changed = with(SPEC.workers().without(2).plus(1));
        ClusterSpec.Overrides overrides = LocalCommandLineTest.overrides("--workers=4", "--port=9000");
        assertEquals(List.of("c1", "w1", "w3", "w4", "w5"), names(changed.with(overrides)));
        assertEquals(9000, changed.with(overrides).port());
    }

    @Test
    void remembersConsulForNewWorkersAndOtherPorts() {
        ClusterSpec started =
                LocalCommandLineTest.overrides("--consul", "--workers=1").applyTo(SPEC);
        assertEquals(List.of(8500, 8501), consulPorts(started));
        ClusterSpec moved = ClusterSpec.fromJson(started.toJson())
                .with(started.workers().plus(1))
                .with(LocalCommandLineTest.overrides("--port=9000"))
                .withRaisedReplicas();
        assertEquals(List.of(9500, 9501, 9502), consulPorts(moved));
        assertEquals(List.of(), consulPorts(moved.with(LocalCommandLineTest.overrides("--no-consul"))));
    }

    @Test
    void theStatusNamesTheConsulPorts(@TempDir Path data) {
        ClusterDirectory directory = new ClusterDirectory(data);
        directory.createOrVerify();
        directory.writeSpec(
                LocalCommandLineTest.overrides("--consul", "--workers=1").applyTo(SPEC));
        String status = LocalCli.runCaptured("local", List.of("status", "--data=" + data))
                .output();
        assertTrue(status.contains("Consul API of w1: http://127.0.0.1:8501"), status);
    }

    @Test
    void aClusterOfAnOlderReleaseHasNoConsulPorts() {
        JsonObject saved = SPEC.toJson();
        saved.remove("consul");
        assertEquals(List.of(), consulPorts(ClusterSpec.fromJson(saved)));
    }

    private static List<Integer> consulPorts(ClusterSpec spec) {
        return spec.nodes().stream()
                .map(node -> spec.settings(node).getInteger("CONSUL_PORT"))
                .filter(Objects::nonNull)
                .toList();
    }

    @Test
    void excludesRemovedWorkersUntilReplaced() {
        ClusterSpec changed = SPEC.markRemoved(List.of("w1", "w3"));
        assertEquals(List.of("c1", "w2", "w4"), names(changed.withoutRemoved()));
        assertEquals("w1 w3", NodeSpec.joinNames(changed.removedWorkers(), " "));
        assertEquals(
                List.of("c1", "w1", "w2", "w4"),
                names(with(changed.workers().markReplaced(1)).withoutRemoved()));
        assertEquals("w1", NodeSpec.joinNames(with(changed.workers().without(3)).removedWorkers(), " "));
    }

    @Test
    void neverLowersTheReplicaCount() {
        ClusterSpec three = new ClusterSpec(3, 1, 8000);
        ClusterSpec two = three.with(three.workers().without(3));
        assertEquals(3, two.withRaisedReplicas().replicas());
        JsonObject settings = two.settings(two.nodes().get(0));
        assertEquals(3, settings.getInteger("REPLICAS"));
        assertEquals(new JsonArray().add("w1"), settings.getJsonArray("MAP_VOTERS"), "an odd number of them");
    }

    @Test
    void hasMoreReplicasOnlyWhenControllersAreStartedWithThem() {
        ClusterSpec two = new ClusterSpec(2, 1, 8000);
        ClusterSpec three = two.with(two.workers().plus(1));
        assertEquals(1, three.replicas());
        assertEquals(3, three.withRaisedReplicas().replicas());
        ClusterSpec again = three.with(three.workers().without(3));
        assertEquals(1, again.withRaisedReplicas().replicas(), "the third worker was removed before the restart");
    }

    @Test
    void neverReusesAWorkerNumber() {
        ClusterSpec.Workers workers = SPEC.workers().without(4).plus(1);
        assertEquals(List.of(1, 2, 3, 5), workers.numbers());
        assertEquals(List.of(1, 2, 3, 6), workers.without(5).plus(1).numbers());
    }

    @Test
    void keepsThePortsOfTheOthers() {
        NodeSpec fourth = SPEC.nodes().get(4);
        assertTrue(with(SPEC.workers().without(1).plus(1)).nodes().contains(fourth));
    }

    @Test
    void rejectsWorkerNumbersAbove99() {
        ClusterSpec.Workers all = SPEC.workers().plus(95);
        assertEquals(99, with(all).workers().size());
        UserError error =
                assertThrows(UserError.class, () -> with(all.without(3).plus(1)));
        assertTrue(error.getMessage().contains("never reused"), error.getMessage());
    }

    @Test
    void choosesMapVotersAmongExistingWorkers() {
        ClusterSpec.Workers workers = SPEC.workers().plus(2);
        for (int gone : IntStream.rangeClosed(1, 3).toArray()) {
            workers = workers.without(gone);
        }
        JsonObject settings = with(workers).settings(SPEC.nodes().get(0));
        assertEquals(new JsonArray().add("w4").add("w5").add("w6"), settings.getJsonArray("MAP_VOTERS"));
        assertEquals(3, settings.getInteger("REPLICAS"));
    }
}
