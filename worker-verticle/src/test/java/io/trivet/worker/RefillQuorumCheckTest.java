package io.trivet.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.InMemoryNetwork;
import io.trivet.membership.InMemoryNode;
import io.trivet.membership.MembershipSamples;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Asks whether worker 1 may be emptied. Workers 0, 1 and 2 hold all partitions and the cluster map. */
final class RefillQuorumCheckTest {
    private static final PartitionConfig WITHOUT_WORKER_2 = PartitionConfig.of(1, WorkerSet.of(0, 1));

    private final InMemoryNetwork network = new InMemoryNetwork();
    private final InMemoryNode here = network.addNode("here", 0);
    private final ClusterMap map = MembershipSamples.map(6);

    private void serve(long mapVersion, int... workers) {
        for (int worker : workers) {
            InMemoryNode node = network.addNode("w" + worker, 0);
            here.nodeList().onHeartbeat(MembershipSamples.worker(node, worker, 1, mapVersion, Map.of()));
        }
    }

    private Optional<String> objection(ClusterMap newest) {
        return new RefillQuorumCheck(
                        worker -> worker.number() == 1,
                        Optional.of(map.clusterId().toString()),
                        Optional.of(newest),
                        here.nodeList().liveNodes())
                .objection();
    }

    private void assertObjects(String text, ClusterMap newest) {
        String objection = objection(newest).orElse("no objection");
        assertTrue(objection.contains(text), objection);
    }

    @Test
    void needsAQuorumOfTheOtherWorkers() {
        assertObjects("the cluster does not answer", map);
        serve(map.version(), 0);
        assertObjects("no quorum without w1, w2", map);
        serve(map.version(), 2);
        assertEquals(Optional.empty(), objection(map));
    }

    @Test
    void considersEveryPartitionAndTheClusterMap() {
        serve(map.version(), 0, 2);
        assertObjects("no quorum without w1,", map.withPartition(5, WITHOUT_WORKER_2, 0));
        assertObjects("no quorum without w1,", map.withMapVoters(WITHOUT_WORKER_2));
    }

    @Test
    void doesNotTrustTheQuorumOfAnotherCluster() {
        serve(map.version(), 0, 2);
        assertObjects("belongs to cluster " + map.clusterId(), MembershipSamples.map(new UUID(7, 7), 6));
    }

    @Test
    void doesNotTrustAnOldMap() {
        serve(map.version() + 1, 0, 2);
        assertObjects("the cluster does not answer", map);
    }

    @Test
    void objectsWhileTheWorkerServesElsewhere() {
        serve(map.version(), 0, 1, 2);
        assertObjects("still serving", map);
    }
}
