package io.trivet.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.upgrade.Release;
import io.trivet.fixture.FixedValues;
import io.trivet.transport.message.Heartbeat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class HeartbeatFilterTest {
    private static final Release FIRST = new Release("2.0.0", 1, 1);
    private static final Release SECOND = new Release("2.1.0", 1, 2);
    private static final Release THIRD = new Release("2.2.0", 2, 3);
    private static final ClusterMap MAP = FixedValues.withClusterVersion(1, MembershipSamples.map(1));

    private final List<String> exits = new ArrayList<>();

    private boolean admits(Release own, int ownVersion, Release sender, int senderVersion) {
        return admits(own, ownVersion, sender, new Heartbeat.Cluster(MAP.clusterId(), senderVersion));
    }

    private boolean admits(Release own, int ownVersion, Release sender, Heartbeat.Cluster cluster) {
        Optional<ClusterMap> map = Optional.of(
                        MAP.nextVersion().raiseClusterVersion(ownVersion).build())
                .filter(any -> ownVersion != Release.NO_CLUSTER);
        return new HeartbeatFilter(own, () -> map, exits::add)
                .admits(new Heartbeat.Header("w1", sender, Optional.of(cluster)));
    }

    @Test
    void neighbouringReleasesWorkTogether() {
        assertTrue(admits(FIRST, 1, SECOND, 1));
        assertTrue(admits(SECOND, 1, FIRST, 1));
        assertTrue(admits(THIRD, 2, SECOND, 1), "the sender has yet to hear of the finalization");
        assertEquals(List.of(), exits);
    }

    @Test
    void aNodeThatHasMissedTheFinalizationExits() {
        assertFalse(admits(FIRST, 1, SECOND, 2));
        assertEquals(
                List.of("this node runs Trivet 2.0.0 (cluster version 1), but the cluster has version 2 and runs"
                        + " Trivet 2.1.0. No data was changed. A finalized upgrade cannot be undone."
                        + " Install Trivet 2.1.0 on that node."),
                exits);
    }

    @Test
    void aNodeThatSkipsAReleaseExits() {
        HeartbeatFilter filter = new HeartbeatFilter(THIRD, Optional::empty, exits::add);
        for (int i = 0; i < HeartbeatFilter.MAX_OLDER_HEARTBEATS; i++) {
            assertEquals(List.of(), exits, "the sender may only have missed the finalization");
            assertFalse(filter.admits(new Heartbeat.Header("w1", SECOND, Optional.of(Heartbeat.Cluster.of(MAP)))));
        }
        assertTrue(exits.get(0).contains("Upgrade one release at a time"), exits::toString);
    }

    /** Otherwise the node might bootstrap a second cluster meanwhile, and then stay. */
    @Test
    void aNodeExitsAtOnceIfItSharesNoVersionWithTheCluster() {
        assertFalse(admits(THIRD, Release.NO_CLUSTER, FIRST, 1));
        assertEquals(1, exits.size());
    }

    @Test
    void releasesWithoutACommonVersionNeverBootstrapTogether() {
        HeartbeatFilter filter = new HeartbeatFilter(THIRD, Optional::empty, exits::add);
        assertFalse(filter.admits(new Heartbeat.Header("w1", FIRST, Optional.empty())));
        assertEquals(List.of(), exits);
    }

    @Test
    void aNodeThatFitsStaysAndIgnoresTheSender() {
        assertFalse(admits(SECOND, 2, FIRST, 1));
        assertFalse(admits(FIRST, 1, THIRD, 1));
        assertFalse(admits(FIRST, 1, FIRST, 7), "no release reports a version that it does not support");
        assertFalse(admits(FIRST, 1, SECOND, new Heartbeat.Cluster(new UUID(7, 7), 2)), "another cluster");
        assertEquals(List.of(), exits);
    }
}
