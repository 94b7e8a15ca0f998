package io.trivet.core.routing;

import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerSet;
import java.util.Map;

/** Which worker to send to: the leader as last known, and who comes after it. Needs a map to have been seen. */
final class LeaderRouter {
    private final ClusterMapCache maps;
    private final SuspectWorkers suspects;
    private final LeaderCache leaders = new LeaderCache();

    LeaderRouter(ClusterMapCache maps, SuspectWorkers suspects) {
        this.maps = maps;
        this.suspects = suspects;
    }

    int partition(Bytes key) {
        return map().partitionOf(key.array());
    }

    void onHeartbeat(int worker, Map<Integer, Ballot> ballots) {
        ballots.forEach((partition, ballot) -> {
            // A gateway serves keys, never the map's own partition; and hints are not to grow without bound.
            if (partition >= 0 && partition < ClusterMap.MAX_PARTITIONS) {
                leaders.onHeartbeat(partition, worker, ballot);
            }
        });
    }

    void onServed(int partition, int worker) {
        leaders.onServed(partition, worker);
    }

    void onNotLeader(int partition, int worker, int hint) {
        leaders.onNotLeader(partition, worker, hint);
    }

    boolean isReplica(int partition, int worker) {
        return assignment(partition).config().isReplica(worker);
    }

    /** As last known: a hint, as long as it names a member, else the map's primary. */
    int leader(int partition) {
        ClusterMap.Assignment assignment = assignment(partition);
        int hint = leaders.leader(partition).orElse(assignment.preferredLeader());
        return assignment.config().isReplica(hint) ? hint : assignment.preferredLeader();
    }

    /** To the leader; past it when it is suspect and somebody is not, but for a probe now and then. */
    Route toLeader(int partition) {
        int leader = leader(partition);
        if (suspects.isSuspect(leader) && !suspects.tryProbe(leader)) {
            int next = nextVoter(partition, leader);
            return suspects.isSuspect(next) ? new Route(leader, false) : failoverTo(partition, next);
        }
        return new Route(leader, false);
    }

    /** To the voter after this worker, with the wish that it takes over. */
    Route toVoterAfter(int partition, int worker) {
        return failoverTo(partition, nextVoter(partition, worker));
    }

    /**
     * After a worker has said that it does not lead. When those who are asked point at one another, the next one is to
     * take over; that unseats no leader that still leads.
     */
    Route afterNotLeader(int partition, int rejectedBy, int hint, boolean looping) {
        if (hint != Rejected.NO_HINT) {
            return new Route(hint, looping);
        }
        int leader = leader(partition);
        return leader != rejectedBy && !looping ? new Route(leader, false) : toVoterAfter(partition, rejectedBy);
    }

    private Route failoverTo(int partition, int worker) {
        return new Route(worker, worker != leader(partition));
    }

    /**
     * The next voter in ascending order, from the last on to the first, suspects passed by if that leaves anyone. All
     * gateways go round the same way, so that those who give up on a leader ask the same worker to succeed it.
     */
    private int nextVoter(int partition, int worker) {
        WorkerSet voters = assignment(partition).config().voters();
        int first = 0;
        while (first < voters.size() && voters.get(first) <= worker) {
            first++;
        }
        for (int i = 0; i < voters.size(); i++) {
            int voter = voters.get((first + i) % voters.size());
            if (voter != worker && !suspects.isSuspect(voter)) {
                return voter;
            }
        }
        return voters.get(first % voters.size());
    }

    private ClusterMap.Assignment assignment(int partition) {
        return map().assignment(partition);
    }

    private ClusterMap map() {
        return maps.newest().orElseThrow();
    }

    /**
     * Where to send an operation.
     *
     * @param failover the worker is asked to take the partition over unless its leader still leads
     */
    record Route(int worker, boolean failover) {}
}
