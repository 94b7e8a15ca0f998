package io.trivet.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.membership.MembershipSamples;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What is heard, and what becomes of it. */
final class ClusterBootstrapTest {
    private final DiscoveryFixture village = new DiscoveryFixture();

    private ClusterBootstrap founder(int workers) {
        ClusterBootstrap.Settings founding =
                new ClusterBootstrap.Settings(8, 3, List.of("w2", "w1", "w3"), workers, 30_000);
        return new ClusterBootstrap(
                founding, village.heard, village.here.scheduler()::nowMillis, () -> MembershipSamples.CLUSTER);
    }

    private static List<String> names(Optional<ClusterMap> map) {
        return map.orElseThrow().workers().stream().map(WorkerInfo::name).toList();
    }

    private void waits(ClusterBootstrap founder, String sentence) {
        assertEquals(Optional.empty(), founder.propose());
        assertTrue(founder.waitsFor().contains(sentence), founder.waitsFor());
    }

    @Test
    void anElectorThatDoesNotAnswerIsWaitedForByName() {
        village.sendHeartbeat(1);
        village.sendHeartbeat(2);
        village.sendHeartbeat(4);
        waits(founder(0), "Waiting for map voter w3");
    }

    @Test
    void allElectorsMakeAMapInTheOrderOfTheSettingsTheOthersByName() {
        village.sendHeartbeat(5);
        village.sendHeartbeat(1);
        village.sendHeartbeat(2);
        village.sendHeartbeat(3);
        village.sendHeartbeat(4);
        Optional<ClusterMap> map = founder(5).propose();
        assertEquals(List.of("w2", "w1", "w3", "w4", "w5"), names(map));
        assertEquals(MembershipSamples.CLUSTER, map.orElseThrow().clusterId());
    }

    @Test
    void moreWorkersAreWaitedForButNotForEver() {
        village.sendHeartbeat(1);
        village.sendHeartbeat(2);
        village.sendHeartbeat(3);
        ClusterBootstrap founder = founder(4);
        waits(founder, "Waiting for 1 more workers");
        village.street.advance(1_500);
        village.sendHeartbeat(1);
        village.sendHeartbeat(2);
        village.sendHeartbeat(3);
        waits(founder, "Waiting for 1 more workers");
    }

    @Test
    void patienceBeginsAnewWhenAnElectorWasAway() {
        village.sendHeartbeat(1);
        village.sendHeartbeat(2);
        village.sendHeartbeat(3);
        ClusterBootstrap founder = founder(4);
        waits(founder, "more workers");
        village.street.advance(29_000);
        waits(founder, "Waiting for map voter w2");
        village.sendHeartbeat(1);
        village.sendHeartbeat(2);
        village.sendHeartbeat(3);
        waits(founder, "more workers");
        village.street.advance(30_000);
        village.sendHeartbeat(1);
        village.sendHeartbeat(2);
        village.sendHeartbeat(3);
        assertEquals(3, names(founder.propose()).size());
    }

    @Test
    void aWorkerThatBelongsToAClusterIsJoinedAndNoClusterIsFoundedBesideIt() {
        village.sendHeartbeat(1);
        village.sendHeartbeat(2);
        village.sendHeartbeat(3);
        village.sendHeartbeat("w9", 9, Optional.of(MembershipSamples.CLUSTER));
        waits(founder(0), "Waiting for the map of cluster " + MembershipSamples.CLUSTER);
    }

    @Test
    void twoElectorsWithOneDatabaseAreRefused() {
        village.sendHeartbeat(1);
        village.sendHeartbeat(2);
        village.sendHeartbeat("w3", 2, Optional.empty());
        waits(founder(0), "uses the database of another map voter");
    }

    @Test
    void anotherWorkerOverAnElectorsDatabaseIsNoWorkerOfItsOwn() {
        village.sendHeartbeat(1);
        village.sendHeartbeat(2);
        village.sendHeartbeat(3);
        village.sendHeartbeat("w8", 3, Optional.empty());
        assertEquals(3, names(founder(0).propose()).size());
    }
}
