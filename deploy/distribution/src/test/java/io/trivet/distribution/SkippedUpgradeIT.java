package io.trivet.distribution;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.upgrade.Release;
import io.trivet.fixture.Waits;
import io.trivet.settings.Configuration;
import io.trivet.transport.cluster.ClusterConnection;
import io.trivet.transport.cluster.ClusterSettings;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.HeartbeatCodec;
import io.trivet.transport.rpc.ClusterNetwork;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.pgclient.PgConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * A worker that meets a cluster or database of Trivet 1 exits, and changes no data (rule exit-on-unsupported-version).
 */
class SkippedUpgradeIT extends VertxRunFixture {
    private static final long HEARTBEAT_MILLIS = 100;
    private static final String STATE =
            "select string_agg(node::text || fences::text, '' order by lane) from node, fences";

    private final Vertx vertx = Vertx.vertx();
    private final Set<String> heardByTrivet1 = ConcurrentHashMap.newKeySet();

    @AfterEach
    void closeVertx() {
        Waits.await(vertx.close());
    }

    @Test
    void aWorkerRefusesTheVersionFromAnotherNodeAndFromItsDatabase() throws Exception {
        ClusterConnection controller = connectAsController();
        try {
            long timer = vertx.setPeriodic(HEARTBEAT_MILLIS, tick -> announceTrivet1(controller));
            assertWorkerExits("1.3.0");
            assertEquals("true", query("select (map is null and cluster_version = 0)::text from node"));
            vertx.cancelTimer(timer);

            query("update node set cluster_version = 3, release = '1.2.0' returning release");
            String before = query(STATE);
            assertWorkerExits("1.2.0");
            assertEquals(before, query(STATE));
            assertEquals(Set.of("c1"), heardByTrivet1);
        } finally {
            Waits.await("leaving the cluster", LIMIT, controller.stop());
        }
    }

    private ClusterConnection connectAsController() {
        JsonObject settings = cluster.controller();
        settings.fieldNames().retainAll(List.of("CLUSTER_PORT", "SEED_NODES"));
        Configuration configuration = Configuration.read(settings, Map.of(), List.of(ClusterSettings.GROUP));
        ClusterConnection connection = new ClusterConnection(vertx, "c1", ClusterSettings.read(configuration));
        connection.subscribe(
                EventBusAddresses.HEARTBEATS_OF_TRIVET_1,
                Runnable::run,
                body -> heardByTrivet1.add(HeartbeatCodec.decodeHeader(body).name()));
        Waits.await("starting the cluster", LIMIT, connection.start(new IdleListener()));
        return connection;
    }

    private static void announceTrivet1(ClusterConnection controller) {
        Heartbeat.Header header = new Heartbeat.Header(
                "c1", new Release("1.3.0", 3, 4), Optional.of(new Heartbeat.Cluster(new UUID(1, 3), 4)));
        controller.publish(EventBusAddresses.HEARTBEATS_OF_TRIVET_1, HeartbeatCodec.encode(header));
    }

    private void assertWorkerExits(String clusterRelease) throws Exception {
        run("io.trivet.worker.WorkerVerticle", cluster.worker(postgres.access()));
        Process worker = processes.get(processes.size() - 1);
        assertTrue(worker.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS), this::logs);
        assertEquals(3, worker.exitValue(), this::logs);
        String reason = "belongs to Trivet " + clusterRelease + ", which cannot be upgraded. No data was changed.";
        assertTrue(log("w1").contains(reason), this::logs);
        assertTrue(log("w1").contains("restore that backup into a new cluster"), this::logs);
    }

    private String query(String sql) {
        return Waits.await(PgConnection.connect(vertx, postgres.access().url())
                .compose(connection -> connection.query(sql).execute().eventually(connection::close))
                .map(rows -> rows.iterator().next().getString(0)));
    }

    private static final class IdleListener implements ClusterNetwork.Listener {

        @Override
        public void onNodeExited(String session) {}

        @Override
        public void onFailed(Throwable cause) {}

        @Override
        public Optional<UUID> clusterId() {
            return Optional.empty();
        }

        @Override
        public boolean mayReturn(String session) {
            return true;
        }
    }
}
