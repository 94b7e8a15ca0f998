package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.cache.KeyCache;
import io.trivet.core.consensus.election.BallotGenerator;
import io.trivet.core.consensus.election.Leadership;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Row;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterMapCodec;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.upgrade.Release;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reads and updates the cluster map, which is the only key of {@link ClusterMap#MAP_PARTITION}.
 *
 * <p>The active controller leads this partition, and the map voters store it. Two controllers that are active at once
 * compete like any two leaders. Only chosen maps are returned, because a row on a single voter may never be chosen
 * (rule use-only-chosen-maps).
 */
public final class ReplicatedClusterMap {
    private static final Bytes KEY = Bytes.utf8("map");
    private static final String MEDIA_TYPE = "application/x-trivet-map";

    private final Leadership leadership;
    private final KeyCache cache;
    private final Release release;

    private ReplicatedClusterMap(Leader leader, Release release) {
        this.leadership = leader.leadership();
        this.cache = leader.cache();
        this.release = release;
    }

    /** Starts an election. The voters must come from a chosen map or, during bootstrap, from the settings. */
    public static ReplicatedClusterMap prepare(
            ReplicaEnvironment env, PartitionConfig mapVoters, BallotGenerator ballots, Release release) {
        Optional<Ballot> ballot = ballots.next(mapVoters);
        LaneResources lane = new LaneResources(env);
        Leader leader = new Leader(lane, ClusterMap.MAP_PARTITION, mapVoters, ballot.orElse(Ballot.NONE), ballots);
        leader.leadership().prepare();
        return new ReplicatedClusterMap(leader, release);
    }

    /** Succeeds when a quorum of the map voters has promised. */
    public Future<Void> elected() {
        return leadership.elected();
    }

    /**
     * Proposes the result of {@code change} unless it is empty, and returns the map that is chosen afterwards. Fails
     * with a {@link ClusterMapCodec.LaterVersionException} if this release may not use the chosen map.
     */
    public Future<Optional<ClusterMap>> update(Function<Optional<ClusterMap>, Optional<ClusterMap>> change) {
        return cache.rewrite(KEY, row -> change.apply(row.map(this::decode)).map(ReplicatedClusterMap::encode))
                .map(row -> row.map(this::decode));
    }

    private static KeyState.Content encode(ClusterMap map) {
        return new KeyState.Content.Value(Bytes.of(ClusterMapCodec.encode(map)), MEDIA_TYPE);
    }

    private ClusterMap decode(Row row) {
        KeyState.Content.Value value = (KeyState.Content.Value) row.state().content();
        return ClusterMapCodec.decode(value.bytes().array(), release);
    }

    /** Switches to the voters of a newly chosen map. */
    public void reconfigure(PartitionConfig mapVoters) {
        leadership.reconfigure(mapVoters);
    }

    public void resign(String reason) {
        leadership.resign(reason);
    }

    public Leadership leadership() {
        return leadership;
    }
}
