package io.trivet.controller;

import io.trivet.core.planning.Planner;
import io.trivet.core.topology.ClusterMap;
import io.trivet.membership.ClusterMapTracker;
import io.trivet.membership.FailureDetectionSettings;
import io.trivet.membership.InMemoryNetwork;
import io.trivet.membership.InMemoryNode;
import io.trivet.membership.MembershipSamples;
import io.trivet.membership.WorkerAvailability;
import io.trivet.transport.message.EventBusAddresses;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;

/** Controllers and electors in one virtual time; what a controller publishes reaches everybody. */
final class ControllerFixture {
    static final long REPLACE_AFTER = 20_000;

    final InMemoryNetwork street = new InMemoryNetwork();
    final List<InMemoryMapVoter> workers = new ArrayList<>();
    final List<TestController> controllers = new ArrayList<>();
    private long drawn;

    /** A controller. */
    final class TestController {
        final ClusterMapTracker maps = new ClusterMapTracker();
        final InMemoryNode at;
        final ClusterMapManager keeper;
        private int delivered;

        private TestController(String name) {
            at = street.addNode(name, 300_000);
            ActiveControllerCandidacy seat = new ActiveControllerCandidacy(
                    at.openEndpoint(
                            EventBusAddresses.MAIN_ENDPOINT, (from, question) -> Future.failedFuture("asks only")),
                    at.scheduler());
            WorkerDiscovery heard = new WorkerDiscovery(at.nodeList());
            ClusterBootstrap.Settings founding = new ClusterBootstrap.Settings(4, 3, List.of("w1", "w2", "w3"), 0, 0);
            ClusterBootstrap founder =
                    new ClusterBootstrap(founding, heard, at.scheduler()::nowMillis, () -> new UUID(0, ++drawn));
            WorkerAvailability attendance = new WorkerAvailability(
                    at.nodeList(), at.scheduler(), new FailureDetectionSettings(2_000, 6_000, REPLACE_AFTER));
            attendance.start(maps);
            MapMaintenance upkeep = new MapMaintenance(heard, attendance, new Planner.Settings(3, 4));
            keeper = new ClusterMapManager(maps, at, at::sessionIfAny, at.scheduler(), heard, founder, upkeep, seat);
            at.startHeartbeats(() -> MembershipSamples.controller(at, name, seat.seniorityMillis()));
            keeper.start();
        }

        ClusterMap map() {
            return maps.newest().orElseThrow();
        }

        private void deliver() {
            List<Buffer> published = at.published();
            for (; delivered < published.size(); delivered++) {
                Buffer map = published.get(delivered);
                workers.forEach(worker -> worker.at.scheduler().deliver(() -> worker.maps.receivePublished(map)));
                controllers.forEach(office -> office.at.scheduler().deliver(() -> office.maps.receivePublished(map)));
            }
        }
    }

    /** Like any process it asks for the map as soon as it hears of one. */
    TestController addController(String name) {
        TestController office = new TestController(name);
        controllers.forEach(other -> other.maps.newest().ifPresent(office.maps::offer));
        controllers.add(office);
        return office;
    }

    void addWorkers(int from, int to) {
        IntStream.rangeClosed(from, to).forEach(each -> workers.add(new InMemoryMapVoter(street, each)));
    }

    void advance(long millis) {
        for (long passed = 0; passed < millis; passed += 50) {
            street.advance(50);
            controllers.forEach(TestController::deliver);
        }
    }
}
