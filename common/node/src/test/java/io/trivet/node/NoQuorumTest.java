package io.trivet.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.routing.Gateway;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.routing.GatewaySettings;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.upgrade.Release;
import io.trivet.http.endpoint.ClusterEndpoints;
import io.trivet.http.endpoint.RebalanceEstimator;
import io.trivet.membership.ClusterMapTracker;
import io.trivet.membership.ClusterMembership.LocalLanes;
import io.trivet.membership.FailureDetectionSettings;
import io.trivet.membership.HeartbeatAddressLookup;
import io.trivet.membership.InMemoryNetwork;
import io.trivet.membership.InMemoryNode;
import io.trivet.membership.LostWorkerDetector;
import io.trivet.membership.MembershipSamples;
import io.trivet.server.ServerMetrics;
import io.trivet.telemetry.Metrics;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.Heartbeat.Status;
import io.trivet.transport.message.Heartbeat.StoreReport;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcEndpoint;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests when a node counts partitions as unavailable, and that its gateway, {@code /v1/cluster} and its metrics agree.
 * Three workers hold all partitions. They never answer an operation.
 */
final class NoQuorumTest {
    private static final int PARTITIONS = 4;
    private static final long DOWN_AFTER = 6_000;
    private static final long HEARTBEAT_INTERVAL = 500;
    private static final long FOREVER = 3_600_000;
    private static final GatewayRequest PUT =
            GatewayRequest.of(Bytes.utf8("k"), new Action.Put(Bytes.utf8("v"), "", Action.NO_TTL));

    private final InMemoryNetwork network = new InMemoryNetwork();
    private final InMemoryNode localNode = network.addNode("c1", 5_000);
    private final ClusterMapTracker maps = new ClusterMapTracker(Release.OWN);
    private final LostWorkerDetector availability = new LostWorkerDetector(
            localNode.nodeList(), localNode.scheduler(), new FailureDetectionSettings(2_000, DOWN_AFTER, FOREVER));
    private final ClusterStateView cluster =
            new ClusterStateView(localNode.nodeList(), maps, availability, "c1", Heartbeat.Role.CONTROLLER);
    private final Metrics metrics = new Metrics("c1");
    private final List<InMemoryNode> workers = new ArrayList<>();
    private final Status[] databases = {Status.HEALTHY, Status.HEALTHY, Status.HEALTHY};
    private final Gateway gateway;

    NoQuorumTest() {
        RpcEndpoint endpoint = localNode.openEndpoint(
                EventBusAddresses.MAIN_ENDPOINT, (from, request) -> Future.failedFuture("unexpected request"));
        HeartbeatAddressLookup directory = new HeartbeatAddressLookup(localNode.nodeList(), () -> LocalLanes.NONE);
        RpcWorkerClient client = new RpcWorkerClient(endpoint, localNode.scheduler(), directory, cluster);
        gateway = new Gateway(1, GatewaySettings.DEFAULTS, localNode.scheduler(), new Random(1)::nextLong, client);
        ClusterMap map = MembershipSamples.map(PARTITIONS);
        maps.offer(map);
        gateway.updateMap(map);
        availability.start(maps);
        ServerMetrics.registerPartitions(metrics, cluster);
    }

    private void startWorkers() {
        for (int number = 0; number < databases.length; number++) {
            InMemoryNode worker = network.addNode("w" + number, 0);
            worker.openEndpoint(
                    "lane0", (from, request) -> Promise.<RpcResponse>promise().future());
            int self = number;
            worker.startHeartbeats(() -> heartbeat(worker, self));
            workers.add(worker);
        }
        network.advance(1_000);
    }

    /** Each worker claims one partition, as an idle leader does even without a quorum. */
    private Heartbeat heartbeat(InMemoryNode worker, int number) {
        Heartbeat usual = MembershipSamples.worker(worker, number, 1, 1, Map.of(number, Ballot.of(0, 1, number)));
        Status status = databases[number];
        StoreReport store = new StoreReport(status, status == Status.HEALTHY ? "" : "a problem", 0, 0, 0);
        return new Heartbeat(usual.node(), usual.cluster(), usual.lineage(), 1, usual.partitions(), store, 0, 0);
    }

    private void assertAvailable() {
        assertFalse(gateway.submit(PUT).isComplete(), "the write starts");
        assertReportedUnavailable(0);
    }

    private void assertUnavailable() {
        GatewayResult result = gateway.submit(PUT).result();
        assertEquals(
                GatewayResult.Reason.NO_QUORUM,
                assertInstanceOf(GatewayResult.NotApplied.class, result).reason());
        assertReportedUnavailable(PARTITIONS);
        assertEquals(0, overview().getInteger("partitions_led"));
    }

    private void assertReportedUnavailable(int partitions) {
        JsonObject overview = overview();
        assertEquals(partitions, overview.getJsonObject("progress").getInteger("unavailable"));
        assertEquals(partitions > 0, overview.containsKey("unavailable_because"));
        assertMetric("unavailable", partitions);
        assertMetric("under_replicated", overview.getJsonObject("progress").getInteger("under_replicated"));
    }

    private void assertMetric(String state, int partitions) {
        String scrape = metrics.scrape();
        assertTrue(scrape.contains("trivet_partitions_" + state + "{node=\"c1\"} " + partitions + ".0"), scrape);
    }

    private JsonObject overview() {
        ClusterEndpoints endpoints = new ClusterEndpoints(cluster, new RebalanceEstimator(() -> 0));
        return new JsonObject(Buffer.buffer(endpoints.overview().body()));
    }

    @Test
    void aNodeThatHasNotJoinedDoesNotReportAHealthyCluster() {
        String scrape = metrics.scrape();
        assertTrue(scrape.contains("trivet_partitions_unavailable{node=\"c1\"} NaN"), scrape);
    }

    @Test
    void oneWorkerThatIsDownLeavesAQuorum() {
        startWorkers();
        workers.get(0).freeze(FOREVER);
        network.advance(2 * DOWN_AFTER);
        assertAvailable();
        assertMetric("under_replicated", PARTITIONS);
    }

    @Test
    void twoSilentWorkersCountOnlyOnceTheyAreDown() {
        startWorkers();
        workers.get(0).freeze(FOREVER);
        workers.get(1).freeze(FOREVER);
        network.advance(DOWN_AFTER - 1_000);
        assertAvailable();
        network.advance(1_000 + HEARTBEAT_INTERVAL);
        assertUnavailable();
    }

    @Test
    void aZoneThatIsCutOffRefusesOperationsOnceAllOtherZonesAreSuspect() {
        localNode.startHeartbeats(() -> MembershipSamples.controllerInOtherZone(localNode));
        startWorkers();
        workers.get(0).freeze(FOREVER);
        workers.get(1).freeze(FOREVER);
        network.advance(2_000 + HEARTBEAT_INTERVAL);
        assertAvailable();

        workers.get(2).freeze(FOREVER);
        network.advance(2_000 + HEARTBEAT_INTERVAL);

        GatewayResult result = gateway.submit(PUT).result();
        assertEquals(
                GatewayResult.Reason.NO_QUORUM,
                assertInstanceOf(GatewayResult.NotApplied.class, result).reason());
        assertReportedUnavailable(PARTITIONS);
    }

    @ParameterizedTest
    @EnumSource(names = {"SLOW", "UNAVAILABLE"})
    void failedDatabasesCountAfterTheSameTime(Status failure) {
        startWorkers();
        databases[0] = failure;
        databases[1] = failure;
        network.advance(DOWN_AFTER - 1_000);
        assertAvailable();
        network.advance(1_000 + HEARTBEAT_INTERVAL);
        assertUnavailable();
    }

    @Test
    void oneHealthyHeartbeatEndsTheRefusals() {
        startWorkers();
        databases[0] = Status.UNAVAILABLE;
        databases[1] = Status.UNAVAILABLE;
        network.advance(2 * DOWN_AFTER);
        assertUnavailable();
        databases[1] = Status.HEALTHY;
        localNode.nodeList().onHeartbeat(heartbeat(workers.get(1), 1));
        assertAvailable();
    }

    @Test
    void aWriteThatStartedBeforeTheRefusalsHasAnUnknownOutcome() {
        startWorkers();
        databases[0] = Status.UNAVAILABLE;
        databases[1] = Status.UNAVAILABLE;
        Future<GatewayResult> started = gateway.submit(PUT.withTimeoutMillis(3 * DOWN_AFTER));
        network.advance(2 * DOWN_AFTER);
        assertUnavailable();
        network.advance(DOWN_AFTER);
        assertInstanceOf(GatewayResult.Unknown.class, started.result());
    }

    @Test
    void aWorkerThatIsShuttingDownStillVotes() {
        startWorkers();
        workers.get(0).freeze(FOREVER);
        databases[1] = Status.LEAVING;
        network.advance(2 * DOWN_AFTER);
        assertAvailable();
    }

    @Test
    void aNodeDoesNotBlameOthersForItsOwnFreeze() {
        startWorkers();
        workers.forEach(worker -> worker.freeze(FOREVER));
        localNode.freeze(2 * DOWN_AFTER);
        network.advance(2 * DOWN_AFTER + 1_000);
        assertAvailable();
    }

    @Test
    void aSlowStartOrAStartAloneDoesNotCountAsSilenceOfTheOthers() {
        network.advance(2 * DOWN_AFTER);
        localNode.nodeList().onHeartbeat(MembershipSamples.controller(localNode, "c1", 0));
        network.advance(2 * DOWN_AFTER);
        assertAvailable();
        network.advance(DOWN_AFTER);
        assertUnavailable();
    }
}
