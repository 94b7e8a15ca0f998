package io.trivet.transport.cluster;

import com.hazelcast.cluster.Address;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.internal.cluster.impl.TcpIpJoiner;
import io.trivet.settings.HostPort;
import java.util.List;
import java.util.Map;

/**
 * Whom a session has met: its members, and whoever has found it from another part of the cluster. The next session asks
 * them too, since what Hazelcast has learned of them ends with it.
 */
final class Acquaintances {
    /** Milliseconds. Whoever left earlier has most likely gone for good, and might be waited for all the same. */
    private static final long RECENT_MILLIS = 60_000;

    private Acquaintances() {}

    static List<HostPort> knownNodes(HazelcastInstance hazelcast) {
        try {
            // Known inside only.
            TcpIpJoiner joiner = (TcpIpJoiner)
                    ((HazelcastInstanceProxy) hazelcast).getOriginal().node.getJoiner();
            return recentlySeen(joiner.getKnownMemberAddresses(), System.currentTimeMillis());
        } catch (HazelcastInstanceNotActiveException ended) {
            return List.of();
        }
    }

    /** @param lastSeen when each of them left or was heard of, by the time of day; in the far future for who is there */
    static List<HostPort> recentlySeen(Map<Address, Long> lastSeen, long now) {
        return lastSeen.entrySet().stream()
                .filter(entry -> entry.getValue() >= now - RECENT_MILLIS)
                .map(Map.Entry::getKey)
                .map(address -> new HostPort(address.getHost(), address.getPort()))
                .toList();
    }
}
