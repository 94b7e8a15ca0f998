package io.trivet.worker.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.planning.AdminCommand;
import io.trivet.core.topology.ClusterMap;
import io.trivet.membership.InMemoryNetwork;
import io.trivet.membership.InMemoryNode;
import io.trivet.membership.MembershipSamples;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.Heartbeat.Status;
import io.trivet.transport.message.Heartbeat.StoreReport;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Workers 0, 1 and 2 hold every partition, so only one of them may leave at a time. */
final class GracefulShutdownTest {
    private static final ClusterMap MAP = MembershipSamples.map(6);

    private final InMemoryNetwork network = new InMemoryNetwork();
    private final List<Worker> workers =
            IntStream.range(0, 3).mapToObj(Worker::new).toList();

    /** Publishes heartbeats and counts its leadership transfers. */
    private final class Worker {
        private final int number;
        private final InMemoryNode node;
        private final GracefulShutdown shutdown;
        private boolean leaving;
        private int transfers;

        Worker(int number) {
            this.number = number;
            this.node = network.addNode("w" + number, number * 1_000);
            this.shutdown = new GracefulShutdown(
                    node.scheduler(),
                    new ShutdownQuorumCheck(node.nodeList()),
                    now -> leaving = now,
                    this::transferLeaderships);
            // Stagger the heartbeats.
            node.scheduler().schedule(number * 170, () -> node.startHeartbeats(this::heartbeat));
        }

        private Future<Void> transferLeaderships() {
            transfers++;
            return Future.succeededFuture();
        }

        private Heartbeat heartbeat() {
            Heartbeat healthy = MembershipSamples.worker(node, number, 1, MAP.version(), Map.of());
            return leaving ? leaving(healthy) : healthy;
        }

        Future<Void> leave() {
            return shutdown.prepare(number, () -> MAP);
        }

        boolean hasGone() {
            return transfers > 0;
        }
    }

    private static Heartbeat leaving(Heartbeat healthy) {
        return new Heartbeat(
                healthy.node(),
                healthy.cluster(),
                healthy.lineage(),
                healthy.mapVersion(),
                healthy.partitions(),
                new StoreReport(Status.LEAVING, "shutting down", 0, 0, 0),
                0,
                0);
    }

    private static void assertRejected(Future<Void> request) {
        assertInstanceOf(AdminCommand.RefusedException.class, request.cause());
    }

    @Test
    void repeatedRequestsTransferLeadershipsOnce() {
        network.advance(3_000);
        Future<Void> first = workers.get(1).leave();
        Future<Void> again = workers.get(1).leave();
        assertTrue(workers.get(1).leaving);
        network.advance(GracefulShutdown.ANNOUNCE_MILLIS);
        assertTrue(
                first.succeeded() && again.succeeded() && workers.get(1).leave().succeeded());
        assertEquals(1, workers.get(1).transfers);
    }

    @Test
    void refusesWithoutAnnouncingWhileAnotherWorkerIsDown() {
        workers.get(0).node.leave();
        network.advance(3_000);
        assertRejected(workers.get(1).leave());
        assertEquals(false, workers.get(1).leaving);
    }

    /** Covers both orders and every delay between the two requests. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void onlyOneOfTwoConcurrentShutdownsSucceeds(int first) {
        int second = 1 - first;
        for (int between = 0; between <= 2_500; between += 10) {
            GracefulShutdownTest again = new GracefulShutdownTest();
            again.network.advance(3_000 + between % 500);
            Future<Void> one = again.workers.get(first).leave();
            again.network.advance(between);
            Future<Void> two = again.workers.get(second).leave();
            again.network.advance(3_000);
            assertEquals(
                    1,
                    again.workers.stream().filter(Worker::hasGone).count(),
                    "workers that left, with the second request after " + between + " ms");
            Worker stays = again.workers.get(one.failed() ? first : second);
            assertRejected(one.failed() ? one : two);
            assertEquals(false, stays.leaving);
            assertRejected(stays.leave());
        }
    }

    @Test
    void aRefusedWorkerCanLeaveOnceTheOtherIsBack() {
        network.advance(3_000);
        Future<Void> higher = workers.get(1).leave();
        assertRejected(afterAnnouncement(workers.get(0).leave()));
        assertTrue(higher.succeeded());
        workers.get(1).leaving = false;
        network.advance(1_000);
        assertTrue(afterAnnouncement(workers.get(0).leave()).succeeded());
    }

    private Future<Void> afterAnnouncement(Future<Void> request) {
        network.advance(GracefulShutdown.ANNOUNCE_MILLIS);
        return request;
    }

    /** This happens when a Kubernetes namespace is deleted. Waiting would be pointless. */
    @Test
    void allWorkersCanLeaveTogether() {
        network.advance(3_000);
        List<Future<Void>> request = workers.stream().map(Worker::leave).toList();
        network.advance(GracefulShutdown.ANNOUNCE_MILLIS);
        assertTrue(request.stream().allMatch(Future::succeeded));
    }

    @Test
    void theLastWorkerCanLeave() {
        network.advance(3_000);
        workers.subList(1, 3).forEach(worker -> {
            worker.leaving = true;
            network.advance(600);
            worker.node.leave();
        });
        network.advance(10_000);
        assertTrue(afterAnnouncement(workers.get(0).leave()).succeeded());
    }
}
