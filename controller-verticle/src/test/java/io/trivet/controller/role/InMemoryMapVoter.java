package io.trivet.controller.role;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.replica.InMemoryRows;
import io.trivet.core.consensus.replica.InMemoryStorage;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.upgrade.Release;
import io.trivet.fixture.SelfCheckFailures;
import io.trivet.membership.ClusterMapTracker;
import io.trivet.membership.InMemoryNetwork;
import io.trivet.membership.InMemoryNode;
import io.trivet.membership.MembershipSamples;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.Heartbeat.PartitionReport;
import io.trivet.transport.message.Heartbeat.Role;
import io.trivet.transport.message.Heartbeat.Status;
import io.trivet.transport.message.Heartbeat.StoreReport;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.MessageBatch;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;

/** A worker with in-memory storage that only votes on cluster maps. */
final class InMemoryMapVoter {
    final ClusterMapTracker maps = new ClusterMapTracker(Release.OWN);
    final InMemoryNode node;
    private final int database;
    final LaneReplicas replica;
    private boolean admitted = true;
    private StoreReport store = StoreReport.NONE;
    List<UUID> declaredLost = List.of();

    InMemoryMapVoter(InMemoryNetwork network, int database) {
        this.database = database;
        this.node = network.addNode("w" + database, 1_000_000L * database);
        // The bootstrap gives w1 the number 0.
        ReplicaEnvironment environment = new ReplicaEnvironment(
                database - 1,
                database,
                (worker, request) -> Future.failedFuture("it leads nothing"),
                node.scheduler(),
                () -> 0,
                ConsensusSettings.DEFAULT,
                new SelfCheckFailures.Listener());
        this.replica = LaneReplicas.open(environment, new InMemoryStorage(new InMemoryRows(0)), partition -> true)
                .result();
        node.openEndpoint("lane0", this::handle);
        maps.onNewer(replica::applyMap);
        node.startHeartbeats(this::heartbeat);
    }

    /** Keeps this worker in its lineage check until a controller declares other workers lost. */
    InMemoryMapVoter blockInLineageCheck() {
        admitted = false;
        node.openEndpoint(EventBusAddresses.MAIN_ENDPOINT, (from, request) -> {
            declaredLost = ((RpcRequest.DeclareLost) request).workers();
            admitted = true;
            return Future.succeededFuture(new RpcResponse.Ok());
        });
        return this;
    }

    /** From now on the worker reports a failed database and fails all requests. */
    void failDatabase() {
        store = new StoreReport(Status.UNAVAILABLE, "gone", 0, 0, 0);
    }

    private Future<RpcResponse> handle(MessageBatch.Sender from, RpcRequest<?> request) {
        return request instanceof RpcRequest.ToReplica toReplica && store.status() == Status.HEALTHY
                ? replica.handle(toReplica.request()).map(RpcResponse.FromReplica::new)
                : Future.failedFuture("unexpected request");
    }

    private Heartbeat heartbeat() {
        OptionalInt number = maps.newest()
                .flatMap(map -> map.worker(MembershipSamples.identity(database)))
                .filter(self -> admitted)
                .map(self -> OptionalInt.of(self.number()))
                .orElseGet(OptionalInt::empty);
        return new Heartbeat(
                MembershipSamples.node(Role.WORKER, "w" + database, node.session(), number, 1),
                maps.newest().map(Heartbeat.Cluster::of),
                Optional.of(MembershipSamples.lineage(database, 1, 0)),
                maps.version(),
                PartitionReport.NONE,
                store,
                0,
                0);
    }
}
