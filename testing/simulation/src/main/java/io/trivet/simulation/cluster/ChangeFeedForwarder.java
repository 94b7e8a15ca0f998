package io.trivet.simulation.cluster;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.watch.ChangeFeed;

/** Passes consensus events on to the change feed, as a real worker's lane does. */
final class ChangeFeedForwarder extends SimulationListener {

    private final ChangeFeed changeFeed;

    ChangeFeedForwarder(SimCluster cluster, Object node, ChangeFeed changeFeed) {
        super(cluster, node);

        this.changeFeed = changeFeed;
    }

    @Override
    public void onChosen(int partition, Ballot ballot, Bytes key, Row row) {
        super.onChosen(partition, ballot, key, row);
        changeFeed.onChosen(partition, key, row);
    }

    @Override
    public void onBallotRenewed(int partition, Ballot from, Ballot to, boolean kept) {
        super.onBallotRenewed(partition, from, to, kept);
        changeFeed.onBallotRenewed(partition, to, kept);
    }

    @Override
    public void onLeadershipEnded(int partition, Ballot ballot, String reason) {
        super.onLeadershipEnded(partition, ballot, reason);
        changeFeed.onLeadershipEnded(partition);
    }

    @Override
    public void onVerified(int partition, Ballot ballot) {
        super.onVerified(partition, ballot);
        changeFeed.onVerified(partition);
    }
}
