package io.trivet.simulation.world;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.ClusterMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** What a worker's database remembers of the worker itself. Public fields: it is a row of a table, written by many. */
public final class SimNodeRow {
    public final UUID identity;
    public long incarnation;
    /** Raised by every commit of a lane. */
    public long commits;

    public long nonce;
    /** The furthest life seen of each identity. */
    public final Map<UUID, DatabaseLineage> seenLineages = new TreeMap<>();
    /** The newest chosen map that was seen. */
    public Optional<ClusterMap> map = Optional.empty();

    public SimNodeRow(UUID identity) {
        this.identity = identity;
    }

    SimNodeRow copy() {
        SimNodeRow copy = new SimNodeRow(identity);
        copy.incarnation = incarnation;
        copy.commits = commits;
        copy.nonce = nonce;
        copy.seenLineages.putAll(seenLineages);
        copy.map = map;
        return copy;
    }
}
