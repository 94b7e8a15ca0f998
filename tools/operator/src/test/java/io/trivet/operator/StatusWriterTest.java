package io.trivet.operator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.trivet.operator.manifest.TestResources;
import io.trivet.operator.plan.ClusterReport;
import io.trivet.operator.plan.ObservedCluster;
import io.trivet.operator.plan.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the condition Degraded for a cluster whose worker demo-0 reports one fact. */
final class StatusWriterTest {
    private final ClusterResource resource = new ClusterResource();

    private Condition degraded(String fact, Object value) {
        resource.setMetadata(
                new ObjectMetaBuilder().withName("demo").withNamespace("shop").build());
        resource.setSpec(TestResources.demo("{}").spec().deepCopy());
        Map<String, Object> worker = Map.of("name", "demo-0", "role", "worker", "status", "UP", fact, value);
        ClusterReport report =
                ClusterReport.of(Map.of("cluster_id", "id", "partitions", 1, "replicas", 1, "nodes", List.of(worker)));
        ObservedCluster seen = new ObservedCluster(List.of(), Optional.of(report), "", Optional.empty(), false);
        ClusterResource.Status status = new StatusWriter(resource)
                .status(seen, Step.DONE, StatusWriter.Access.OPEN, List.of(), Optional.empty(), Optional.empty());
        return status.conditions().stream()
                .filter(condition -> condition.getType().equals("Degraded"))
                .findAny()
                .orElseThrow();
    }

    @Test
    void aFullDiskNeedsAttention() {
        Condition degraded = degraded("disk", "full");
        assertEquals("True", degraded.getStatus());
        assertEquals("demo-0 reports that its disk is full. Delete keys or enlarge the disk.", degraded.getMessage());
    }

    @Test
    void lastingDamagePointsToTheStepsForKubernetes() {
        Condition degraded = degraded("damage", Map.of("unrepairable_rows", 1, "description", "Refill it."));
        assertEquals(
                "demo-0 reports a damaged replica. Refill it."
                        + " On Kubernetes, a refill has other steps; see docs/how-to/kubernetes.md.",
                degraded.getMessage());
    }

    @Test
    void aClusterOfTrivet1IsPaused() {
        resource.setStatus(new ClusterResource.Status(1L, 3, "3/3", "", "1.3.0", null, "", List.of()));
        assertTrue(degraded("disk", "low").getMessage().contains("restore it into a new cluster"));
        assertTrue(resource.desired().isPaused());

        resource.setStatus(new ClusterResource.Status(1L, 3, "3/3", "", "2.1.0", null, "", List.of()));
        assertEquals("False", degraded("disk", "low").getStatus());
        assertFalse(resource.desired().isPaused());
    }

    @Test
    void aFindingThatNeedsNoOperatorDegradesNothing() {
        assertEquals("False", degraded("disk", "low").getStatus());
        assertEquals("False", degraded("damage", Map.of("rows", 3)).getStatus());
    }
}
