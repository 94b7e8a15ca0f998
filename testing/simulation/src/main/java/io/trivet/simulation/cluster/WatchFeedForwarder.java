package io.trivet.simulation.cluster;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.watch.WatchFeed;

/** Passes consensus events on to the watch feed, as a real worker's lane does. */
final class WatchFeedForwarder extends SimulationListener {

    private final WatchFeed watchFeed;

    WatchFeedForwarder(SimCluster cluster, Object node, WatchFeed watchFeed) {
        super(cluster, node);

        this.watchFeed = watchFeed;
    }

    @Override
    public void onChosen(int partition, Ballot ballot, Bytes key, Row row) {
        super.onChosen(partition, ballot, key, row);
        watchFeed.onChosen(partition, key, row);
    }

    @Override
    public void onBallotRenewed(int partition, Ballot from, Ballot to, boolean kept) {
        super.onBallotRenewed(partition, from, to, kept);
        watchFeed.onBallotRenewed(partition, to, kept);
    }

    @Override
    public void onLeadershipEnded(int partition, Ballot ballot, String reason) {
        super.onLeadershipEnded(partition, ballot, reason);
        watchFeed.onLeadershipEnded(partition);
    }

    @Override
    public void onVerified(int partition, Ballot ballot) {
        super.onVerified(partition, ballot);
        watchFeed.onVerified(partition);
    }
}
