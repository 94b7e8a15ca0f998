package io.trivet.core.consensus.election;

import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaClient;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.data.RowStamp;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.Optional;

/** Gets the answer of one other voter, against which a leader checks its own database. */
public final class Witness {

    private static final long ASK_ALL_MILLIS = 1_000;

    private final Proposer proposer;
    private final WorkerSet voters;

    /** The voter that follows the leader by number. So the requests of many partitions share their messages. */
    private final int preferred;

    private int lastAnswered;
    private long asksAllUntil = Long.MIN_VALUE;

    Witness(Proposer proposer) {
        this.proposer = proposer;
        this.voters = proposer.config().voters().without(proposer.env().self());
        this.preferred = voters.stream()
                .filter(voter -> voter > proposer.env().self())
                .findFirst()
                .orElse(proposer.config().voters().get(0));
    }

    /**
     * Whether another voter's row fits the row of a verified leader. The voter may have missed recent writes. But if it
     * has no row at all, the leader's row may be back after a purge.
     */
    public boolean supports(Optional<RowStamp> own, Optional<RowStamp> other, PartitionMetadata metadata) {
        return other.isPresent()
                ? own.isPresent() && !other.get().isAbove(own.get())
                : own.filter(stamp -> wasOnAllVoters(stamp, metadata)).isEmpty();
    }

    /** Whether only a purge or damage can make a voter lack a row with this stamp (rule compare-before-watermark). */
    public boolean wasOnAllVoters(RowStamp stamp, PartitionMetadata metadata) {
        return !stamp.isAbove(metadata.highestStamp());
    }

    /** False if the leader is the only voter. */
    public boolean exists() {
        return !voters.isEmpty();
    }

    /** Whether the leader and any one witness form a quorum. */
    public boolean completesAQuorum() {
        return !proposer.config().isJoint() && voters.size() <= 2;
    }

    /** Asks the preferred voter, and the others only if that voter is late, or was late recently. */
    public <R> Future<R> ask(ReplicaRequest<R> request) {
        ReplicaClient client = proposer.env().client();
        // Among distant voters, the nearest one answers first.
        boolean asksAll = nowMillis() < asksAllUntil
                || client.isUnreachable(preferred)
                || client.health().roundTrips().longestMillis() > 0;
        return ask(request, asksAll ? voters : WorkerSet.of(preferred));
    }

    /** Asks all other voters at once, and returns the first answer. */
    public <R> Future<R> askAll(ReplicaRequest<R> request) {
        return ask(request, voters);
    }

    private <R> Future<R> ask(ReplicaRequest<R> request, WorkerSet first) {
        return proposer.newRequest(voters, request)
                .startingWith(first)
                .withFirstResendAfter(proposer.timeLimits().hedgeMillis())
                .sendUntil((voter, answer) -> {
                    lastAnswered = voter;
                    if (!first.contains(voter)) {
                        asksAllUntil = nowMillis() + ASK_ALL_MILLIS;
                    }
                    return true;
                });
    }

    private long nowMillis() {
        return proposer.env().scheduler().nowMillis();
    }

    /** Returns a page of a voter's keys. A cheap request first finds a voter that is up, so that only one scans. */
    public Future<ReplicaResponse.KeyPage> listKeys(Bytes from, int limit) {
        ReplicaRequest.ListKeys list =
                new ReplicaRequest.ListKeys(proposer.partition(), proposer.ballot(), new KeySelection.All(from), limit);
        return ask(proposer.confirmRequest())
                .compose(found -> proposer.newRequest(voters, list)
                        .startingWith(WorkerSet.of(lastAnswered))
                        .sendUntilAnswered());
    }
}
