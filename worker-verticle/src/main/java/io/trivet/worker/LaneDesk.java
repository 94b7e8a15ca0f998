package io.trivet.worker;

import io.trivet.bus.Answering;
import io.trivet.bus.Heartbeat.Status;
import io.trivet.bus.Question;
import io.trivet.bus.Response;
import io.trivet.bus.Sender;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.data.Operation;
import io.trivet.watch.leader.Lookout;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/** What a lane is asked over the bus. */
final class LaneDesk implements Answering {
    private final Lane lane;
    private final Listings listings;
    private final Lookout lookout;
    private final LargeKeys largeKeys = new LargeKeys();
    private final Map<UUID, DatabaseLineage> heard = new HashMap<>();

    LaneDesk(Lane lane, Listings listings, Lookout lookout) {
        this.lane = lane;
        this.listings = listings;
        this.lookout = lookout;
    }

    @Override
    public Future<Response> on(Sender from, Question question) {
        if (question instanceof Question.OfMember member) {
            return answer(member.request()).map(Response.OfMember::new);
        } else if (question instanceof Question.Operate operate) {
            return perform(operate.perform()).map(Response.Operated::new);
        } else if (question instanceof Question.Listing listing) {
            return listings.list(listing).map(listed -> listed);
        } else if (question instanceof Question.Stored stored) {
            return listings.stored(stored).map(Response.Found::new);
        } else if (question instanceof Question.StoredPage page) {
            return listings.storedPage(page).map(listed -> listed);
        } else if (question instanceof Question.Lead lead) {
            return lead(lead.partition());
        } else if (question instanceof Question.Yield yielding) {
            return handOver(yielding.partition(), yielding.to());
        } else if (question instanceof Question.Watch watch) {
            return lookout.watch(from.address(), watch.poll()).map(Response.Watched::new);
        } else if (question instanceof Question.Ping) {
            return Future.succeededFuture(new Response.Ok());
        }
        return Future.failedFuture("a lane cannot answer this");
    }

    @Override
    public void heard(Sender from) {
        from.standing().life().ifPresent(life -> heard.merge(life.identity(), life, DatabaseLineage::merge));
    }

    /** What was heard of other workers' databases since this was asked last. */
    Map<UUID, DatabaseLineage> takeHeard() {
        Map<UUID, DatabaseLineage> taken = Map.copyOf(heard);
        heard.clear();
        return taken;
    }

    /** Nothing is answered for a database that is away: whoever asks must not take silence for a refusal. */
    private Future<ReplicaResponse> answer(ReplicaRequest request) {
        if (request instanceof ReplicaRequest.Accept accept) {
            accept.entries()
                    .forEach(entry -> largeKeys.note(
                            entry.key(), entry.row().state().content().length()));
        }
        return lane.replica()
                .map(replica -> replica.handle(request))
                .orElseGet(() -> Future.failedFuture(lane.trouble()));
    }

    private Future<OperationResponse> perform(OperationRequest send) {
        return lane.replica()
                .filter(replica -> lane.state() == Status.WELL)
                .map(replica -> perform(replica, send))
                .orElseGet(
                        () -> Future.succeededFuture(new OperationResponse(Rejected.notLeader(Rejected.NO_HINT), 0)));
    }

    private Future<OperationResponse> perform(LaneReplicas replica, OperationRequest send) {
        Bytes key = send.operation().key();
        if (send.operation().action() instanceof Operation.Action.Put put) {
            largeKeys.note(key, put.value().length());
        }
        if (!(send.operation().action() instanceof Operation.Action.Get get)) {
            return replica.execute(send);
        }
        if (!get.accepts(largeKeys.size(key))
                && replica.activeLeader(send.partition()).isPresent()) {
            return Future.succeededFuture(new OperationResponse(new OperationOutcome.TooLarge(largeKeys.size(key)), 0));
        }
        return replica.execute(send).onSuccess(performed -> noteSize(key, performed.outcome()));
    }

    private void noteSize(Bytes key, OperationOutcome outcome) {
        if (outcome instanceof OperationOutcome.TooLarge large) {
            largeKeys.note(key, large.size());
        } else if (outcome instanceof OperationOutcome.Found found) {
            largeKeys.note(
                    key, found.row().map(row -> row.state().content().length()).orElse(0));
        }
    }

    private Future<Response> lead(int partition) {
        lane.replica().ifPresent(replica -> replica.tryToLead(partition));
        return Future.succeededFuture(new Response.Ok());
    }

    private Future<Response> handOver(int partition, int to) {
        return lane.replica()
                .filter(replica -> replica.activeLeader(partition).isPresent())
                .map(replica -> replica.transferLeadership(partition, to))
                .orElseGet(() -> Future.failedFuture("it does not lead partition " + partition))
                .map(yielded -> new Response.Ok());
    }
}
