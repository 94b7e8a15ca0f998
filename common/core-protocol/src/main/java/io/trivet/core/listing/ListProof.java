package io.trivet.core.listing;

import io.trivet.core.data.Ballot;
import io.trivet.core.listing.ListRoutes.Lane;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.Quorum;
import java.util.ArrayList;
import java.util.List;

/** The evidence that a list has collected about one partition. All of it answers requests of that list. */
final class ListProof {
    private final Lane leader;
    private final PartitionConfig config;
    private final List<Vote> votes = new ArrayList<>(2);
    private Ballot ballot = Ballot.NONE;
    private boolean needsWitness;
    private LaneQuery witnessedBy;

    private record Vote(int worker, Ballot promise) {}

    ListProof(Lane leader, PartitionConfig config) {
        this.leader = leader;
        this.config = config;
    }

    /** The voters of another epoch cannot rule out a newer leader (rule confirm-in-leaders-epoch). */
    void onListed(Ballot leaders, boolean isCached) {
        ballot = isInEpoch(leaders) ? leaders : Ballot.NONE;
        needsWitness =
                !isCached && (config.voters().size() > 1 || !config.voters().contains(leader.worker()));
    }

    /** The first copies from a voter are the ones to compare (rule witness-keeps-its-rows). */
    void onWitnessed(int worker, LaneQuery query, Ballot promise, boolean hasCopies) {
        if (isInEpoch(promise)) {
            votes.add(new Vote(worker, promise));
            if (hasCopies && witnessedBy == null && config.voters().contains(worker)) {
                witnessedBy = query;
            }
        }
    }

    boolean isWitnessedBy(LaneQuery query) {
        return witnessedBy == query;
    }

    private boolean isInEpoch(Ballot reported) {
        return reported.isAbove(Ballot.NONE) && reported.epoch() == config.epoch();
    }

    void withdraw() {
        ballot = Ballot.NONE;
    }

    boolean isListed() {
        return ballot.isAbove(Ballot.NONE);
    }

    /** A newer leader would have needed a higher promise from this quorum (rule confirm-lists-at-gateway). */
    boolean isComplete() {
        return isListed() && !lacksCopies() && Quorum.of(config).isReachedBy(this::isSupportedBy);
    }

    boolean isSupportedBy(int worker) {
        for (Vote vote : votes) {
            if (vote.worker == worker && !vote.promise.isAbove(ballot)) {
                return true;
            }
        }
        return worker == leader.worker();
    }

    /** Whether a replica has promised a higher ballot, so that the listed leader may have been replaced. */
    boolean isContested() {
        return votes.stream().map(Vote::promise).anyMatch(promise -> promise.isAbove(ballot));
    }

    boolean needsWitness() {
        return needsWitness;
    }

    boolean lacksCopies() {
        return needsWitness && witnessedBy == null;
    }

    Lane leader() {
        return leader;
    }
}
