package io.trivet.core.planning;

import io.trivet.core.planning.AdminCommand.RefusedException;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.Quorum;
import io.trivet.core.topology.Quota;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;

/** Checks an admin command and computes the cluster map that results from it. */
public final class AdminCommandPlanner {

    private final ClusterMap map;
    private final ClusterHealth health;

    private AdminCommandPlanner(ClusterMap map, ClusterHealth health) {
        this.map = map;
        this.health = health;
    }

    /**
     * Returns the next map, or {@code map} itself if the command changes nothing.
     *
     * @throws AdminCommand.RefusedException if the command is invalid or unsafe
     */
    public static ClusterMap apply(AdminCommand command, ClusterMap map, ClusterHealth health) {
        AdminCommandPlanner planner = new AdminCommandPlanner(map, health);
        return switch (command) {
            case AdminCommand.Drain(int worker) -> planner.drain(planner.worker(worker));
            case AdminCommand.Undrain(int worker) -> planner.undrain(planner.worker(worker));
            case AdminCommand.Remove(int worker) -> planner.remove(planner.worker(worker));
            case AdminCommand.Recover recover -> {
                recover.lost().stream().mapToObj(planner::worker).forEach(planner::refuseUnlessDown);
                yield new QuorumRecovery(map, health, recover.lost()).run();
            }
            case AdminCommand.SetUsers users -> planner.setUsers(users);
            case AdminCommand.SetQuota(Quota quota) -> setQuota(map, quota);
            // Rebalance only makes the controller run the planner. The UpgradePlanner handles FinalizeUpgrade.
            case AdminCommand.Rebalance _, AdminCommand.FinalizeUpgrade _, AdminCommand.Conditional _ -> map;
        };
    }

    private static ClusterMap setQuota(ClusterMap map, Quota quota) {
        ClusterMap next = map.nextVersion().quota(quota).build();
        if (next.quotas().size() > Quota.MAX_QUOTAS) {
            throw refusal("A cluster has at most " + Quota.MAX_QUOTAS + " quotas", "Remove another quota first");
        }
        return next;
    }

    private ClusterMap setUsers(AdminCommand.SetUsers command) {
        // An earlier attempt of this command may have stored them.
        if (command.json().equals(map.users().json())) {
            return map;
        }
        if (command.seenVersion() != map.users().version()) {
            throw new AdminCommand.OutdatedException(map.version());
        }
        return map.nextVersion().users(command.json()).build();
    }

    private ClusterMap drain(WorkerInfo worker) {
        refuseIfRemoved("drain", worker);
        if (worker.state() == WorkerInfo.State.DRAINING) {
            return map;
        }
        long others = map.workers().stream()
                .filter(each -> each.state() == WorkerInfo.State.ACTIVE && each.number() != worker.number())
                .filter(each -> !health.lost().contains(each.number()))
                .count();
        if (others < map.replicationFactor()) {
            throw refusal(
                    "Cannot drain " + worker.name() + ": that would leave " + count(others, "active worker")
                            + ", but each partition needs " + count(map.replicationFactor(), "replica"),
                    "Add a worker first, or lower REPLICAS");
        }
        return map.withWorker(worker.withState(WorkerInfo.State.DRAINING));
    }

    private ClusterMap undrain(WorkerInfo worker) {
        refuseIfRemoved("undrain", worker);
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
            String role = held > 0 ? "still holds " + count(held, "replica") : "is still a map voter";
            throw refusal(
                    "Cannot remove " + worker.name() + ": it " + describeHealth(worker) + " and " + role,
                    worker.state() == WorkerInfo.State.DRAINING ? "Wait until it is drained" : "Drain it first");
        }
    }

    /** A removed worker can never return, and neither may any other worker that is not up now. */
    private void refuseIfNeededForQuorum(WorkerInfo worker) {
        WorkerSet staying = health.up().minus(map.removedWorkers().with(worker.number()));
        int affected = (int) map.partitions().stream()
                .filter(assignment -> isNeededForQuorum(worker, assignment.config(), staying))
                .count();
        if (affected > 0 || isNeededForQuorum(worker, map.mapVoters(), staying)) {
            String subject = affected > 0 ? count(affected, "partition") : "the cluster map";
            throw refusal(
                    "Cannot remove " + worker.name() + ": " + subject
                            + " would have no quorum among the workers that are up",
                    "Start the workers that are down. If their databases are lost, use 'trivet recover',"
                            + " which can lose data");
        }
    }

    private static boolean isNeededForQuorum(WorkerInfo worker, PartitionConfig config, WorkerSet staying) {
        WorkerSet voters = config.voters();
        return voters.contains(worker.number()) && !new Quorum.Majority(voters).isReachedBy(staying);
    }

    private void refuseIfRemoved(String verb, WorkerInfo worker) {
        if (worker.state() == WorkerInfo.State.REMOVED) {
            throw refusal(
                    "Cannot " + verb + " " + worker.name() + ": it was removed permanently",
                    "To use it again, start it with an empty database, so that it joins as a new worker");
        }
    }

    private void refuseUnlessDown(WorkerInfo worker) {
        if (!isDown(worker)) {
            throw refusal(
                    "Cannot declare " + worker.name() + " lost: it " + describeHealth(worker),
                    "To give up its data, stop it and retry once it is shown as down");
        }
    }

    /** A suspect worker does not count as down, because it may still be running. */
    private boolean isDown(WorkerInfo worker) {
        return health.down().contains(worker.number()) || health.lost().contains(worker.number());
    }

    private String describeHealth(WorkerInfo worker) {
        return health.up().contains(worker.number()) ? "is up" : "may be up";
    }

    private static String count(long count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    private WorkerInfo worker(int number) {
        return map.worker(number)
                .orElseThrow(() ->
                        refusal("Worker number " + number + " does not exist", "GET /v1/workers lists the workers"));
    }

    private static RefusedException refusal(String problem, String remedy) {
        return new RefusedException(problem + ". Nothing was changed. " + remedy + ".");
    }
}
