package io.trivet.controller;

import io.trivet.bus.Heartbeat;
import io.trivet.bus.Heartbeat.Duties;
import io.trivet.bus.Heartbeat.Role;
import io.trivet.bus.Heartbeat.Status;
import io.trivet.bus.Heartbeat.StoreReport;
import io.trivet.bus.Question;
import io.trivet.bus.Response;
import io.trivet.bus.Sender;
import io.trivet.bus.Topics;
import io.trivet.bus.wire.RowCodec;
import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.Rules;
import io.trivet.core.consensus.replica.InMemoryRows;
import io.trivet.core.consensus.replica.InMemoryStorage;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.topology.ClusterMap;
import io.trivet.membership.ClusterMapTracker;
import io.trivet.membership.InMemoryNetwork;
import io.trivet.membership.InMemoryNode;
import io.trivet.membership.MembershipSamples;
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
                new Rules(),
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
        at.openEndpoint(Topics.DESK, (from, question) -> {
            excused = ((Question.GivenUp) question).workers();
            admitted = true;
            return Future.succeededFuture(new Response.Ok());
        });
        return this;
    }

    /** It says so, and answers nothing more. */
    void losesItsDatabase() {
        store = new StoreReport(Status.AWAY, "gone", 0, 0, 0);
    }

    private Future<Response> on(Sender from, Question question) {
        return question instanceof Question.OfMember member && store.status() == Status.WELL
                ? replica.handle(member.request()).map(Response.OfMember::new)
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
                Duties.NONE,
                store,
                0,
                0);
    }
}
