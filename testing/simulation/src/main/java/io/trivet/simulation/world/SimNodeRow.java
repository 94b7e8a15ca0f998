package io.trivet.simulation.world;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.ClusterMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** Models the table row in which a database stores the worker's own state. Transactions set the fields directly. */
public final class SimNodeRow {
    public final UUID identity;
    public long incarnation;
    public long commits;

    public long nonce;
    /** The most advanced lineage seen for each worker identity. */
    public final Map<UUID, DatabaseLineage> seenLineages = new TreeMap<>();
    /** The newest cluster map seen. */
    public Optional<ClusterMap> map = Optional.empty();

    /** The highest cluster version of all saved maps. */
    public int clusterVersion;

    public SimNodeRow(UUID identity) {
        this.identity = identity;
    }

    public void save(ClusterMap newest) {
        map = Optional.of(newest);
        clusterVersion = Math.max(clusterVersion, newest.clusterVersion());
    }

    SimNodeRow copy() {
        SimNodeRow copy = new SimNodeRow(identity);
        copy.incarnation = incarnation;
        copy.commits = commits;
        copy.nonce = nonce;
        copy.seenLineages.putAll(seenLineages);
        copy.map = map;
        copy.clusterVersion = clusterVersion;
        return copy;
    }
}
