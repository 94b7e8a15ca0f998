package io.trivet.controller;

import io.trivet.core.codec.RowCodec;
import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.replica.InMemoryRows;
import io.trivet.core.consensus.replica.InMemoryStorage;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.topology.ClusterMap;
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

/** A worker that votes on maps and takes part in nothing else; its database is in memory. */
final class InMemoryMapVoter {
    final ClusterMapTracker maps = new ClusterMapTracker();
    final InMemoryNode at;
    private final int database;
    private final LaneReplicas replica;
    private boolean admitted = true;
    private StoreReport store = StoreReport.NONE;
    List<UUID> excused = List.of();

    InMemoryMapVoter(InMemoryNetwork street, int database) {
        this.database = database;
        this.at = street.addNode("w" + database, 1_000_000L * database);
        // As founding numbers them: w1 is worker 0.
        ReplicaEnvironment host = new ReplicaEnvironment(
                database - 1,
                database,
                (worker, request) -> Future.failedFuture("it leads nothing"),
                at.scheduler(),
                () -> 0,
                ConsensusSettings.DEFAULT,
                ConsensusListener.NONE);
        this.replica = LaneReplicas.open(
                        host, new InMemoryStorage(new InMemoryRows(0)), RowCodec.PACKING, partition -> true)
                .result();
        at.openEndpoint("lane0", this::on);
        maps.onNewer(replica::applyMap);
        at.startHeartbeats(this::heartbeat);
    }

    /** Others have not vouched for its database. It serves when it need not wait for some of them any more. */
    InMemoryMapVoter notAdmitted() {
        admitted = false;
        at.openEndpoint(EventBusAddresses.MAIN_ENDPOINT, (from, question) -> {
            excused = ((RpcRequest.DeclareLost) question).workers();
            admitted = true;
            return Future.succeededFuture(new RpcResponse.Ok());
        });
        return this;
    }

    /** It says so, and answers nothing more. */
    void losesItsDatabase() {
        store = new StoreReport(Status.UNAVAILABLE, "gone", 0, 0, 0);
    }

    private Future<RpcResponse> on(MessageBatch.Sender from, RpcRequest question) {
        return question instanceof RpcRequest.ToReplica member && store.status() == Status.HEALTHY
                ? replica.handle(member.request()).map(RpcResponse.FromReplica::new)
                : Future.failedFuture("not asked in these tests");
    }

    private Heartbeat heartbeat() {
        OptionalInt number = maps.newest()
                .flatMap(map -> map.worker(MembershipSamples.identity(database)))
                .filter(self -> admitted)
                .map(self -> OptionalInt.of(self.number()))
                .orElseGet(OptionalInt::empty);
        return new Heartbeat(
                MembershipSamples.node(Role.WORKER, "w" + database, at.session(), number, 1),
                maps.newest().map(ClusterMap::clusterId),
                Optional.of(MembershipSamples.lineage(database, 1, 0)),
                maps.version(),
                PartitionReport.NONE,
                store,
                0,
                0);
    }
}
