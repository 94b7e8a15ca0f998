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
 * (F15).
 */
public final class ReplicatedClusterMap {
    private static final Bytes KEY = Bytes.utf8("map");
    private static final String MEDIA_TYPE = "application/x-trivet-map";

    private final Leadership leadership;
    private final KeyCache cache;
    private final Release release;
    private final ReplicaEnvironment env;
    private boolean resigned;

    private ReplicatedClusterMap(Leader leader, Release release, ReplicaEnvironment env) {
        this.env = env;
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
        return new ReplicatedClusterMap(leader, release, env);
    }

    /** Succeeds when a quorum of the map voters has promised. */
    public Future<Void> elected() {
        return leadership.elected();
    }

    /**
     * After a failed election, reads the map through the newer config that a voter has answered with. All nodes that
     * knew that map may have crashed before they saved it, and the old config can then never win again.
     *
     * @param ballots only for these reads, because a generator never returns to an earlier epoch
     */
    public Future<Optional<ClusterMap>> findMapAfter(Optional<ClusterMap> known, BallotGenerator ballots) {
        Optional<PartitionConfig> newer = known.flatMap(
                map -> leadership.proposer().newerConfig().filter(config -> isStepOfChange(map.mapVoters(), config)));
        if (resigned || newer.isEmpty()) {
            return Future.succeededFuture(Optional.empty());
        }
        PartitionConfig voters = newer.get();
        ReplicatedClusterMap reader = prepare(env, voters, ballots, release);
        return reader.elected()
                .compose(elected -> reader.update(any -> Optional.empty()))
                .andThen(read -> reader.resign("the map was only read"))
                .map(read -> read.filter(
                        map -> map.mapVoters().equals(voters) || map.mapVoters().epoch() > voters.epoch()));
    }

    /** Any other config, even that of an abort, may come from an unfinished recovery, whose map is not chosen (F15). */
    private static boolean isStepOfChange(PartitionConfig known, PartitionConfig reported) {
        return reported.isJoint()
                ? reported.epoch() > known.epoch()
                : known.isJoint() && reported.equals(known.completeChange());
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
        resigned = true;
        leadership.resign(reason);
    }

    public Leadership leadership() {
        return leadership;
    }
}
