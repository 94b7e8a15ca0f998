package io.trivet.simulation;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.watch.leader.Lookout;

/** A witness that tells those who watch, as a worker's lane does. */
final class WatchedWitness extends Witness {
    private final Cluster cluster;
    private final Lookout lookout;

    WatchedWitness(Cluster cluster, Object node, Lookout lookout) {
        super(cluster, node);
        this.cluster = cluster;
        this.lookout = lookout;
    }

    @Override
    public void onProposed(int partition, Bytes key, Row row, String why) {
        super.onProposed(partition, key, row, why);
        if (cluster.watching().orElseThrow().rules() instanceof WatchMutants.TellsWhatIsSent) {
            lookout.chosen(partition, key, row);
        }
    }

    @Override
    public void onChosen(int partition, Ballot ballot, Bytes key, Row row) {
        super.onChosen(partition, ballot, key, row);
        lookout.chosen(partition, key, row);
    }

    @Override
    public void onBallotRenewed(int partition, Ballot from, Ballot to, boolean kept) {
        super.onBallotRenewed(partition, from, to, kept);
        lookout.succeeds(partition, to, kept);
    }

    @Override
    public void onLeadershipEnded(int partition, Ballot ballot, String why) {
        super.onLeadershipEnded(partition, ballot, why);
        lookout.leadsNoMore(partition);
    }

    @Override
    public void onVerified(int partition, Ballot ballot) {
        super.onVerified(partition, ballot);
        lookout.verified(partition);
    }
}
