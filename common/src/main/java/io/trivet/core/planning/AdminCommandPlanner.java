package io.trivet.core.planning;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.Quorum;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;

/** What an order makes of a map. */
public final class AdminCommandPlanner {

    private final ClusterMap map;
    private final ClusterHealth health;

    private AdminCommandPlanner(ClusterMap map, ClusterHealth health) {
        this.map = map;
        this.health = health;
    }

    /** The next map, or the same when there is nothing to do; {@link AdminCommand.RefusedException} when it must not be done. */
    public static ClusterMap apply(AdminCommand command, ClusterMap map, ClusterHealth health) {
        AdminCommandPlanner planner = new AdminCommandPlanner(map, health);
        if (command instanceof AdminCommand.Drain drain) {
            return planner.drain(planner.worker(drain.worker()));
        }
        if (command instanceof AdminCommand.Undrain undrain) {
            return planner.undrain(planner.worker(undrain.worker()));
        }
        if (command instanceof AdminCommand.Remove remove) {
            return planner.remove(planner.worker(remove.worker()));
        }
        if (command instanceof AdminCommand.Recover recover) {
            recover.lost().stream().mapToObj(planner::worker).forEach(planner::refuseUnlessDown);
            return new QuorumRecovery(map, health, recover.lost()).run();
        }
        return map; // to rebalance is to plan now, and planning is the planner's
    }

    private ClusterMap drain(WorkerInfo worker) {
        refuseIfRemoved(worker);
        if (worker.state() == WorkerInfo.State.DRAINING) {
            return map;
        }
        long others = map.workers().stream()
                .filter(each -> each.state() == WorkerInfo.State.ACTIVE && each.number() != worker.number())
                .filter(each -> !health.lost().contains(each.number()))
                .count();
        if (others < map.replicationFactor()) {
            throw new AdminCommand.RefusedException(
                    "Without " + worker.name() + " there would be " + others + " workers for " + map.replicationFactor()
                            + " copies of each key: add a worker first, or make REPLICAS smaller.");
        }
        return map.withWorker(worker.withState(WorkerInfo.State.DRAINING));
    }

    private ClusterMap undrain(WorkerInfo worker) {
        refuseIfRemoved(worker);
        return worker.state() == WorkerInfo.State.ACTIVE
                ? map
                : map.withWorker(worker.withState(WorkerInfo.State.ACTIVE));
    }

    private ClusterMap remove(WorkerInfo worker) {
        if (worker.state() == WorkerInfo.State.REMOVED) {
            return map;
        }
        if (!isDown(worker)) {
            refuseIfHoldingReplicas(worker);
        }
        refuseIfNeededForQuorum(worker);
        return map.withWorker(worker.withState(WorkerInfo.State.REMOVED));
    }

    private void refuseIfHoldingReplicas(WorkerInfo worker) {
        if (!map.holdsNothing(worker.number())) {
            int held = map.replicaCount(worker.number());
            String duty = held > 0 ? "still holds " + partitions(held) : "is still one of those who keep the map";
            String remedy =
                    worker.state() == WorkerInfo.State.DRAINING ? "wait until it is drained." : "drain it first.";
            throw new AdminCommand.RefusedException(
                    worker.name() + " " + presence(worker) + " and " + duty + ": " + remedy);
        }
    }

    /** With those removed before it, it may be the last that makes a majority: it must be able to come back. */
    private void refuseIfNeededForQuorum(WorkerInfo worker) {
        WorkerSet gone = map.removedWorkers().with(worker.number());
        int affected = (int) map.partitions().stream()
                .filter(assignment -> isNeededForQuorum(worker, assignment.config(), gone))
                .count();
        if (affected > 0 || isNeededForQuorum(worker, map.mapVoters(), gone)) {
            String what =
                    affected > 0 ? partitions(affected) + " could never be served" : "The map could never be changed";
            throw new AdminCommand.RefusedException(what + " again without " + worker.name()
                    + ": bring it back with its own database or, if it is lost for good, recover.");
        }
    }

    private static boolean isNeededForQuorum(WorkerInfo worker, PartitionConfig config, WorkerSet gone) {
        WorkerSet voters = config.voters();
        return voters.contains(worker.number()) && !new Quorum.Majority(voters).isReachedBy(voters.minus(gone));
    }

    private void refuseIfRemoved(WorkerInfo worker) {
        if (worker.state() == WorkerInfo.State.REMOVED) {
            throw new AdminCommand.RefusedException(
                    worker.name() + " was removed for good: it can only come back as a new worker.");
        }
    }

    private void refuseUnlessDown(WorkerInfo worker) {
        if (!isDown(worker)) {
            throw new AdminCommand.RefusedException(worker.name() + " " + presence(worker)
                    + ", so nothing of it is lost: stop it first, if it is never to come back.");
        }
    }

    /** Only who is known to be dead counts as such: who was heard a moment ago may be there. */
    private boolean isDown(WorkerInfo worker) {
        return health.down().contains(worker.number()) || health.lost().contains(worker.number());
    }

    private String presence(WorkerInfo worker) {
        return health.up().contains(worker.number()) ? "is up" : "was heard a moment ago";
    }

    private static String partitions(int number) {
        return number == 1 ? "1 partition" : number + " partitions";
    }

    private WorkerInfo worker(int number) {
        return map.worker(number)
                .orElseThrow(
                        () -> new AdminCommand.RefusedException("There is no worker with the number " + number + "."));
    }
}
