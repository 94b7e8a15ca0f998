package io.trivet.core.consensus.replica;

import static io.trivet.core.consensus.replica.ThreeReplicas.SELF;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.core.topology.ClusterMap;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests how a lane applies a new cluster map. */
final class LaneMapTest {
    private final ThreeReplicas cluster = new ThreeReplicas();

    @Test
    void savesAMapBeforeItsNewMapVoters() {
        cluster.open(SELF);
        ClusterMap known = cluster.replica().map().orElseThrow();
        ClusterMap newer = known.withMapVoters(known.mapVoters().withNextEpoch());
        cluster.storage.written.clear();
        cluster.replica().applyMap(newer);
        assertEquals(0, cluster.storage.written.indexOf(newer));
    }

    @Test
    void aLaneThatClosesInTheMiddleOfAMapLeadsNothing() {
        cluster.openWithoutMap();
        cluster.storage.fail();
        ClusterMap map = ConsensusFixtures.map(SELF);

        cluster.replica().applyMap(map.withMapVoters(map.mapVoters().withNextEpoch()));

        cluster.scheduler.advance(60_000);
        assertEquals(List.of(), cluster.sent);
    }
}
