package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Row;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterMapCodec;
import io.trivet.core.topology.PartitionConfig;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Function;

/**
 * The cluster map as a register: the one key of partition -1. Its leader is a controller, a proposer without an
 * acceptor, which counts the electors' answers only. Two controllers that both believe themselves active can only
 * refuse one another.
 *
 * <p>A map is given out only after it was chosen; a row that an elector stores is no map.
 */
public final class ReplicatedClusterMap {
    private static final Bytes KEY = Bytes.utf8("map");
    private static final String MEDIA_TYPE = "application/x-trivet-map";

    private final Leader leader;

    private ReplicatedClusterMap(Leader leader) {
        this.leader = leader;
    }

    /** Begins to prepare: by a config that a chosen map holds or, for the first map of all, the settings. */
    public static ReplicatedClusterMap prepare(
            ReplicaEnvironment env, PartitionConfig mapVoters, BallotGenerator ballots) {
        Optional<Ballot> ballot = ballots.next(mapVoters);
        LaneContext lane = new LaneContext(env);
        Leader leader = new Leader(lane, ClusterMap.MAP_PARTITION, mapVoters, ballot.orElse(Ballot.NONE), ballots);
        leader.prepare();
        return new ReplicatedClusterMap(leader);
    }

    /** Completes when a quorum of the electors has promised. */
    public Future<Void> elected() {
        return leader.elected();
    }

    /** The chosen map, or nothing if there has never been one. */
    public Future<Optional<ClusterMap>> read() {
        return update(map -> Optional.empty());
    }

    /** Proposes what this makes of the chosen map, if it makes anything; completes with what is chosen then. */
    public Future<Optional<ClusterMap>> update(Function<Optional<ClusterMap>, Optional<ClusterMap>> change) {
        return leader.rewrite(
                        KEY,
                        row -> change.apply(row.map(ReplicatedClusterMap::decode))
                                .map(ReplicatedClusterMap::encode))
                .map(row -> row.map(ReplicatedClusterMap::decode));
    }

    private static KeyState.Content encode(ClusterMap map) {
        return new KeyState.Content.Value(Bytes.of(ClusterMapCodec.encode(map)), MEDIA_TYPE);
    }

    private static ClusterMap decode(Row row) {
        return ClusterMapCodec.decode(
                ((KeyState.Content.Value) row.state().content()).bytes().array());
    }

    /** The electors change by the map that was just chosen: prepares in the new epoch and keeps what it knows. */
    public void reconfigure(PartitionConfig mapVoters) {
        leader.reconfigure(mapVoters);
    }

    public void resign(String reason) {
        leader.resign(reason);
    }

    public Leader leader() {
        return leader;
    }
}
