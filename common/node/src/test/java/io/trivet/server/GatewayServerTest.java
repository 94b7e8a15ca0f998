package io.trivet.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.ClusterMembership;
import io.trivet.membership.MembershipSamples;
import io.trivet.membership.VirtualLoop;
import io.trivet.node.ClusterNode;
import io.trivet.node.NoLineages;
import io.trivet.settings.Configuration;
import io.trivet.transport.cluster.ClusterConnection;
import io.trivet.transport.cluster.ClusterTestPorts;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

@Timeout(120)
@ExtendWith(VertxExtension.class)
final class GatewayServerTest {
    private final Vertx vertx;
    private final ManualScheduler scheduler = new ManualScheduler();
    private ClusterMembership membership;
    private ClusterConnection connection;
    private GatewayServer server;

    GatewayServerTest(Vertx vertx) {
        this.vertx = vertx;
    }

    @AfterEach
    void stop() {
        connection.stop().await();
    }

    @Test
    void aSingleWorkerBecomesReadyIfItsWarmUpStartsBeforeItsFirstHeartbeat() {
        vertx.deployVerticle(context -> joinWithoutHeartbeats().map(joined -> {
                    assertFalse(server.health().readiness().isHealthy());
                    scheduler.advance(10_000);
                    return joined;
                }))
                .await();

        assertEquals(List.of(), membership.nodeList().snapshot().nodes());
        assertTrue(
                server.health().readiness().isHealthy(),
                server.health().readiness().toString());
    }

    private Future<Void> joinWithoutHeartbeats() throws IOException {
        int port = ClusterTestPorts.choose();
        JsonObject json = JsonObject.of(
                "NAME", "w0", "CLUSTER_PORT", port, "SEED_NODES", "127.0.0.1:" + port, "EVICT_AFTER", "60s");
        ServerSettings settings = ServerSettings.read(Configuration.read(json, Map.of(), ServerSettings.groupsWith()));
        connection = new ClusterConnection(vertx, "w0", settings.cluster());
        membership = new ClusterMembership(
                "w0", new VirtualLoop(scheduler, new SplittableRandom(1)), connection, (code, reason) -> {});
        ClusterNode node = new ClusterNode(settings.ofNode(1), membership, new NoLineages());
        server = new GatewayServer(vertx, settings, connection, node, Future::succeededFuture);
        membership.maps().offer(mapOfOneWorker());
        membership.serveAs(0, 1);
        return connection.start(membership);
    }

    private static ClusterMap mapOfOneWorker() {
        PartitionConfig alone = PartitionConfig.of(0, WorkerSet.of(0));
        return ClusterMap.initial(
                UUID.randomUUID(),
                1,
                List.of(MembershipSamples.worker(0)),
                List.of(new ClusterMap.Assignment(alone, 0)),
                alone);
    }
}
