package io.trivet.simulation.cluster;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.simulation.mutant.WatchMutants;
import io.trivet.watch.leader.Lookout;

/** A witness that tells those who watch, as a worker's lane does. */
final class ChangeFeedForwarder extends SimulationListener {
    private final SimCluster cluster;
    private final Lookout changeFeed;

    ChangeFeedForwarder(SimCluster cluster, Object node, Lookout changeFeed) {
        super(cluster, node);
        this.cluster = cluster;
        this.changeFeed = changeFeed;
    }

    @Override
    public void onProposed(int partition, Bytes key, Row row, String reason) {
        super.onProposed(partition, key, row, reason);
        if (cluster.watchWorkload().orElseThrow().rules() instanceof WatchMutants.TellsWhatIsSent) {
            changeFeed.chosen(partition, key, row);
        }
    }

    @Override
    public void onChosen(int partition, Ballot ballot, Bytes key, Row row) {
        super.onChosen(partition, ballot, key, row);
        changeFeed.chosen(partition, key, row);
    }

    @Override
    public void onBallotRenewed(int partition, Ballot from, Ballot to, boolean kept) {
        super.onBallotRenewed(partition, from, to, kept);
        changeFeed.succeeds(partition, to, kept);
    }

    @Override
    public void onLeadershipEnded(int partition, Ballot ballot, String reason) {
        super.onLeadershipEnded(partition, ballot, reason);
        changeFeed.leadsNoMore(partition);
    }

    @Override
    public void onVerified(int partition, Ballot ballot) {
        super.onVerified(partition, ballot);
        changeFeed.verified(partition);
    }
}
