package io.trivet.simulation.model;

import io.trivet.core.Scheduler;
import io.trivet.core.data.Ballot;
import io.trivet.core.topology.ClusterMap;
import java.util.Map;
import java.util.TreeMap;

/** A gateway's knowledge of the leaders from recent heartbeats, which links use. */
final class KnownLeaders {
    private static final long EXPIRY_MILLIS = 1_000;

    private final Scheduler time;
    private final Map<Integer, Claim> claims = new TreeMap<>();

    /** The highest leader ballot of a partition in recent heartbeats. */
    private record Claim(long at, Ballot ballot) {
        static final Claim NOTHING = new Claim(-EXPIRY_MILLIS, Ballot.NONE);
    }

    KnownLeaders(Scheduler time) {
        this.time = time;
    }

    void onHeartbeat(Map<Integer, Ballot> leads) {
        leads.forEach((partition, ballot) -> {
            if (!ballot.isBelow(highestBallot(partition))) {
                claims.put(partition, new Claim(time.nowMillis(), ballot));
            }
        });
    }

    private Ballot highestBallot(int partition) {
        Claim last = claims.getOrDefault(partition, Claim.NOTHING);
        return time.nowMillis() - last.at > EXPIRY_MILLIS ? Ballot.NONE : last.ballot;
    }

    int leader(ClusterMap map, int partition) {
        Ballot highest = highestBallot(partition);
        return highest.equals(Ballot.NONE) ? map.assignment(partition).preferredLeader() : highest.worker();
    }
}
