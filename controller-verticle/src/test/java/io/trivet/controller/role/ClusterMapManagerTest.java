package io.trivet.controller.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.controller.role.ControllerFixture.TestController;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.fixture.SelfCheckFailures;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClusterMapManagerTest {
    private final ControllerFixture fixture = new ControllerFixture();
    private final List<InMemoryMapVoter> workers = fixture.workers;

    private TestController addController(String name) {
        return fixture.addController(name);
    }

    private void workers(int from, int to) {
        fixture.addWorkers(from, to);
    }

    private void advance(long millis) {
        fixture.advance(millis);
    }

    private static List<String> names(ClusterMap map) {
        return map.workers().stream().map(WorkerInfo::name).toList();
    }

    @Test
    void bootstrapsAndPublishesOnceAllMapVotersAreUp() {
        TestController controller = addController("c1");
        workers(1, 3);
        advance(3_000);
        ClusterMap map = controller.maps.newest().orElseThrow();
        assertEquals(List.of("w1", "w2", "w3"), names(map));
        assertEquals(1, map.version());
        workers.forEach(worker -> assertEquals(controller.maps.newest(), worker.maps.newest()));
        assertTrue(controller.mapManager.isLeading());
    }

    @Test
    void doesNotBootstrapWithoutAllMapVoters() {
        TestController controller = addController("c1");
        workers(1, 2);
        advance(10_000);
        assertTrue(controller.maps.newest().isEmpty());
    }

    @Test
    void addsALateWorkerThatAlreadyHasTheMap() {
        TestController controller = addController("c1");
        workers(1, 3);
        advance(3_000);
        InMemoryMapVoter late = new InMemoryMapVoter(fixture.network, 4);
        late.maps.offer(controller.maps.newest().orElseThrow());
        workers.add(late);
        advance(3_000);
        ClusterMap map = controller.maps.newest().orElseThrow();
        assertEquals(List.of("w1", "w2", "w3", "w4"), names(map));
        assertEquals(controller.maps.newest(), late.maps.newest());
        advance(60_000);
        assertEquals(4, controller.maps.newest().orElseThrow().workers().size());
    }

    @Test
    void toleratesOneFrozenMapVoter() {
        TestController controller = addController("c1");
        workers(1, 3);
        advance(3_000);
        workers.get(2).node.freeze(600_000);
        advance(3_000);
        workers(4, 4);
        advance(5_000);
        assertEquals(4, controller.maps.newest().orElseThrow().workers().size());
    }

    @Test
    void reportsAFailedSelfCheckAndLeadsAgainWithoutItsMemory() {
        TestController controller = addController("c1");
        workers(1, 3);
        advance(3_000);
        Leadership before = controller.mapManager.leadership().orElseThrow();
        before.onViolation("has a bug");
        assertEquals(
                List.of("the leader of partition -1 under " + before.ballot() + " has a bug"),
                SelfCheckFailures.take());
        assertFalse(controller.mapManager.isLeading());

        workers(4, 4);
        advance(5_000);
        assertNotSame(before, controller.mapManager.leadership().orElseThrow());
        assertEquals(List.of("w1", "w2", "w3", "w4"), names(controller.map()));
        assertEquals(List.of(), controller.exits);
    }

    @Test
    void twoControllersBootstrapOneCluster() {
        TestController first = addController("c1");
        TestController second = addController("c2");
        workers(1, 3);
        advance(5_000);
        assertTrue(first.mapManager.isLeading() ^ second.mapManager.isLeading());
        assertEquals(first.maps.newest(), second.maps.newest());
        workers.forEach(worker -> assertEquals(first.maps.newest(), worker.maps.newest()));
    }

    @Test
    void aStandbyTakesOverTheMapOfAFrozenController() {
        TestController first = addController("c1");
        workers(1, 3);
        advance(3_000);
        TestController second = addController("c2");
        advance(6_000);
        assertFalse(second.mapManager.isLeading());
        first.node.freeze(20_000);
        advance(5_000);
        assertTrue(second.mapManager.isLeading());
        workers(4, 4);
        advance(20_000);
        assertEquals(4, second.maps.newest().orElseThrow().workers().size());
        assertEquals(
                first.maps.newest().orElseThrow().clusterId(),
                second.maps.newest().orElseThrow().clusterId());
        assertFalse(first.mapManager.isLeading());
    }

    @Test
    void aMapVoterHasNoVoteBeforeItsLineageCheck() {
        TestController first = addController("c1");
        workers(1, 3);
        advance(3_000);
        workers.get(0).blockInLineageCheck();
        workers.get(1).blockInLineageCheck();
        advance(3_000);
        workers(4, 4);
        advance(5_000);
        assertEquals(3, first.maps.newest().orElseThrow().workers().size());
    }

    @Test
    void republishesTheMapForAWorkerThatMissedIt() {
        TestController controller = addController("c1");
        workers(1, 3);
        advance(3_000);
        int published = controller.node.published().size();
        advance(10_000);
        assertEquals(published, controller.node.published().size(), "all workers have the map");
        workers.get(2).node.freeze(1_000);
        InMemoryMapVoter lagging = workers.remove(2);
        workers(4, 4);
        advance(1_500);
        assertTrue(lagging.maps.version() < controller.maps.version());
        workers.add(lagging);
        advance(5_000);
        assertEquals(controller.maps.newest(), lagging.maps.newest());
    }
}
