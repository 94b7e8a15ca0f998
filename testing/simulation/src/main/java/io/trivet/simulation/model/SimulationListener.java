package io.trivet.simulation.model;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.simulation.workload.CheckingListener;
import java.util.Optional;

/** Also passes the consensus events of a modelled node to the controllers, and to the checks of linked sites. */
final class SimulationListener extends CheckingListener {
    private final SimCluster cluster;
    private final Object node;

    SimulationListener(SimCluster cluster, Object node) {
        super(cluster, node);
        this.cluster = cluster;
        this.node = node;
    }

    @Override
    public void onLearned(int partition, Ballot ballot, Bytes key, Optional<Row> row) {
        super.onLearned(partition, ballot, key, row);
        row.ifPresent(known -> cluster.world().site().ifPresent(site -> site.onKnown(key, known)));
    }

    @Override
    public void onSynced(int partition, Ballot ballot) {
        super.onSynced(partition, ballot);
        cluster.reportSynced(node, partition, ballot.epoch());
    }

    @Override
    public void onPurge(int partition, Ballot ballot, Bytes key, Row tombstone) {
        super.onPurge(partition, ballot, key, tombstone);
        cluster.world().site().ifPresent(site -> site.onPurge(key, tombstone));
    }
}
