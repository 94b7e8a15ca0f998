package io.trivet.transport.cluster;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.instance.impl.HazelcastInstanceProxy;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.internal.cluster.impl.ClusterServiceImpl;
import com.hazelcast.internal.cluster.impl.TcpIpJoiner;
import com.hazelcast.internal.nio.ConnectionListener;
import com.hazelcast.internal.nio.Protocols;
import com.hazelcast.internal.server.ServerConnection;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The parts of Hazelcast's membership that have no public API. Each method throws a {@link
 * HazelcastInstanceNotActiveException} once Hazelcast has stopped.
 */
final class HazelcastInternals {
    /** The first bytes that both sides send on a connection between members. */
    static final String HANDSHAKE = Protocols.CLUSTER;

    private HazelcastInternals() {}

    /** Makes Hazelcast's failure detector act as if the matching members had just sent a heartbeat. */
    static void recordHeartbeat(HazelcastInstance hazelcast, Predicate<Member> isAlive) {
        ClusterServiceImpl cluster = (ClusterServiceImpl) hazelcast.getCluster();
        cluster.getMemberImpls().stream()
                .filter(isAlive)
                .forEach(member -> cluster.getClusterHeartbeatManager().onHeartbeat(member, cluster.getClusterTime()));
    }

    /** Returns the wall-clock time of the last contact with each address. It is far in the future for members. */
    static Map<Address, Long> lastContacts(HazelcastInstance hazelcast) {
        return ((TcpIpJoiner) node(hazelcast).getJoiner()).getKnownMemberAddresses();
    }

    /** Reports the id of the other member whenever a connection closes, on a thread of Hazelcast. */
    static void onConnectionClosed(HazelcastInstance hazelcast, Consumer<UUID> listener) {
        node(hazelcast).getServer().addConnectionListener(new ConnectionListener<ServerConnection>() {
            @Override
            public void connectionAdded(ServerConnection connection) {
                // New nodes announce themselves with heartbeats.
            }

            @Override
            public void connectionRemoved(ServerConnection connection) {
                Optional.ofNullable(connection.getRemoteUuid()).ifPresent(listener);
            }
        });
    }

    static Node node(HazelcastInstance hazelcast) {
        return ((HazelcastInstanceProxy) hazelcast).getOriginal().node;
    }
}
