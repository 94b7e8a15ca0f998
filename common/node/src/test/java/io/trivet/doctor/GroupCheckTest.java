package io.trivet.doctor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.NodeHealth;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.PartitionHealth;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.upgrade.Release;
import io.trivet.http.backend.NodeStatus;
import io.trivet.transport.message.NodeInventory;
import io.trivet.transport.message.NodeInventory.Reading;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class GroupCheckTest {
    private static ClusterMap map(int partitions) {
        PartitionConfig config = PartitionConfig.of(0, WorkerSet.of(0));
        WorkerInfo worker = new WorkerInfo(0, new UUID(7, 0), "w0", 1, 0, WorkerInfo.State.ACTIVE, "", "");
        List<ClusterMap.Assignment> all = Collections.nCopies(partitions, new ClusterMap.Assignment(config, 0));
        return ClusterMap.initial(new UUID(1, 2), 1, List.of(worker), all, config);
    }

    private static CheckResult check(ClusterMap map, boolean showsNames) {
        NodeStatus.Node node = new NodeStatus.Node("w0", OptionalInt.of(0), "", "", Release.OWN);
        List<Reading> sizes =
                List.of(new Reading(GroupCheck.ROWS, "@large", 30), new Reading(GroupCheck.ROWS, "@small", 1));
        Examination found = new Examination(
                "w0",
                List.of(new NodeStatus(node, NodeStatus.Role.WORKER, NodeHealth.UP, 0, NodeStatus.Stats.UNKNOWN)),
                Optional.of(new PartitionHealth(map, WorkerSet.empty(), WorkerSet.empty())),
                Optional.empty(),
                Map.of(),
                Optional.empty(),
                Map.of("w0", new NodeInventory(0, sizes, List.of())),
                List.of(),
                Map.of("@busy", 20L),
                List.of(),
                0);
        return new GroupCheck(found, showsNames).groups();
    }

    @Test
    void namesLargeAndBusyGroups() {
        assertEquals(
                List.of(
                        "The group @large in partition N has about 30 % of the keys on w0.",
                        "The group @busy in partition N gets about 20 % of all requests."),
                check(map(128), true).findings().stream()
                        .map(finding -> finding.what().replaceAll("partition \\d+", "partition N"))
                        .toList());
    }

    @Test
    void hidesTheNamesFromAUserWhoMayNotReadAllKeys() {
        CheckResult result = check(map(128), false);
        assertEquals(2, result.findings().size());
        assertFalse(result.toJson().encode().matches(".*(@large|@busy).*"));
    }

    @Test
    void theSameSharesAreNormalWithFewPartitions() {
        assertEquals(CheckResult.Status.OK, check(map(4), true).status());
    }
}
