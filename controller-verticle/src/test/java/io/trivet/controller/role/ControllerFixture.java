package io.trivet.controller.role;

import io.trivet.core.planning.Planner;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.upgrade.Release;
import io.trivet.fixture.SelfCheckFailures;
import io.trivet.membership.ClusterMapTracker;
import io.trivet.membership.FailureDetectionSettings;
import io.trivet.membership.InMemoryNetwork;
import io.trivet.membership.InMemoryNode;
import io.trivet.membership.LostWorkerDetector;
import io.trivet.membership.MembershipSamples;
import io.trivet.transport.message.EventBusAddresses;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.stream.IntStream;

/** Runs controllers and map voters in virtual time. Published maps reach all of them. */
final class ControllerFixture {
    static final long REPLACE_AFTER = 20_000;

    final InMemoryNetwork network = new InMemoryNetwork();
    final List<InMemoryMapVoter> workers = new ArrayList<>();
    final List<TestController> controllers = new ArrayList<>();
    private long lastClusterId;

    final class TestController {
        final ClusterMapTracker maps;
        final InMemoryNode node;
        final ClusterMapManager mapManager;
        final List<String> exits = new ArrayList<>();
        boolean losesMaps;
        private int delivered;

        private TestController(String name, Release release) {
            maps = new ClusterMapTracker(release);
            node = network.addNode(name, 300_000);
            ControllerCandidacy candidacy = new ControllerCandidacy(
                    node.openEndpoint(
                            EventBusAddresses.MAIN_ENDPOINT,
                            (from, request) -> Future.failedFuture("unexpected request")),
                    node.scheduler(),
                    new SplittableRandom(name.hashCode()));
            WorkerDiscovery discovery = new WorkerDiscovery(node.nodeList());
            ClusterBootstrap.Settings settings = new ClusterBootstrap.Settings(4, 3, List.of("w1", "w2", "w3"), 0, 0);
            ClusterBootstrap bootstrap = new ClusterBootstrap(
                    settings, discovery, node.scheduler()::nowMillis, () -> new UUID(0, ++lastClusterId));
            LostWorkerDetector availability = new LostWorkerDetector(
                    node.nodeList(), node.scheduler(), new FailureDetectionSettings(2_000, 6_000, REPLACE_AFTER));
            availability.start(maps);
            MapMaintenance maintenance = new MapMaintenance(
                    discovery, availability, new Planner.Settings(3, 4), node.scheduler()::nowMillis);
            mapManager = new ClusterMapManager(
                    maps, node, node.session(), node.scheduler(), discovery, bootstrap, maintenance, candidacy);
            node.startHeartbeats(() -> MembershipSamples.controller(node, name, candidacy.eligibleForMillis()));
            mapManager.start(exits::add, new SelfCheckFailures.Listener()::onViolation);
        }

        ClusterMap map() {
            return maps.newest().orElseThrow();
        }

        private void deliver() {
            List<Buffer> published = node.published();
            for (; !losesMaps && delivered < published.size(); delivered++) {
                Buffer map = published.get(delivered);
                workers.forEach(worker -> worker.node.scheduler().deliver(() -> worker.maps.receivePublished(map)));
                controllers.forEach(
                        controller -> controller.node.scheduler().deliver(() -> controller.maps.receivePublished(map)));
            }
        }
    }

    /** The new controller starts with the newest map, which a real node would fetch. */
    TestController addController(String name) {
        return addController(name, Release.OWN);
    }

    TestController addController(String name, Release release) {
        TestController controller = new TestController(name, release);
        controllers.forEach(other -> other.maps.newest().ifPresent(controller.maps::offer));
        controllers.add(controller);
        return controller;
    }

    void addWorkers(int from, int to) {
        IntStream.rangeClosed(from, to).forEach(each -> workers.add(new InMemoryMapVoter(network, each)));
    }

    void advance(long millis) {
        for (long passed = 0; passed < millis; passed += 50) {
            network.advance(50);
            controllers.forEach(TestController::deliver);
        }
    }
}
