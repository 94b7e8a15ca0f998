package io.trivet.core.planning;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.PartitionPlacement;
import java.util.List;
import java.util.Optional;

/**
 * The next step from a map towards the placement that the present workers call for. It remembers nothing, so any
 * controller can go on where another one stopped.
 *
 * <p>A partition gets one new config in a map at most, and has its next turn in the next map.
 */
public final class Planner {

    private final Settings settings;

    public Planner(Settings settings) {
        this.settings = settings;
    }

    /** The next map, if there is anything to do now. */
    public Optional<ClusterMap> nextMap(ClusterMap map, ClusterHealth health) {
        PlannerInput input = new PlannerInput(map, health, settings.replicationFactor());
        List<PartitionPlacement> targets = Placing.of(input);
        PreferredLeaderPlanner leads = new PreferredLeaderPlanner(input, targets);
        Moves moves = new Moves(input, new ReplicaMovePlanner(input, targets), leads);
        MapDraft draft = new MapDraft(input);
        draft.setReplicationFactor(settings.replicationFactor());
        draft.setMapVoters(new MapVoterPlanner(input).nextConfig());
        moves.end(draft);
        leads.plan(draft);
        moves.begin(draft, settings.maxConcurrentMoves());
        return draft.build();
    }

    public RebalanceProgress progress(ClusterMap map, ClusterHealth health) {
        PlannerInput input = new PlannerInput(map, health, settings.replicationFactor());
        ReplicaMovePlanner replacing = new ReplicaMovePlanner(input, Placing.of(input));
        int moving = 0;
        int waiting = 0;
        int underReplicated = 0;
        int unavailable = 0;
        for (int partition = 0; partition < map.partitions().size(); partition++) {
            ClusterMap.Assignment assignment = map.assignment(partition);
            PartitionConfig config = assignment.config();
            moving += config.isJoint() ? 1 : 0;
            waiting += !config.isJoint() && replacing.isNeeded(partition, config.voters()) ? 1 : 0;
            underReplicated += input.countNotDown(config.voters()) < settings.replicationFactor() ? 1 : 0;
            unavailable += input.isAvailable(config) ? 0 : 1;
        }
        return new RebalanceProgress(moving, waiting, underReplicated, unavailable);
    }

    /**
     * What an operator may settle.
     *
     * @param replicas how many workers a partition should have
     * @param movesAtOnce how many partitions may be on their way to other workers at a time
     */
    public record Settings(int replicationFactor, int maxConcurrentMoves) {
        public Settings {
            if (replicationFactor < 1 || maxConcurrentMoves < 1) {
                throw new IllegalArgumentException(
                        "not a plan: " + replicationFactor + " replicas, " + maxConcurrentMoves + " moves");
            }
        }
    }
}
