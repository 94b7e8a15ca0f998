package io.trivet.transport.cluster;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import io.vertx.core.Context;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Notices at once when another node's process exits: its connections close, and its port refuses new ones. Frozen or
 * unreachable nodes keep their connections, so only heartbeats detect them.
 *
 * <p>A false report is safe. It only makes this node stop waiting for the other one sooner.
 */
final class ProcessExitDetector {
    /** The kernel accepts a connection within this time, however busy the node is. */
    private static final int CONNECT_TIMEOUT_MILLIS = 200;

    private final HazelcastInstance hazelcast;
    private final Context local;
    private final Consumer<String> onExit;

    private ProcessExitDetector(HazelcastInstance hazelcast, Context local, Consumer<String> onExit) {
        this.hazelcast = hazelcast;
        this.local = local;
        this.onExit = onExit;
    }

    /**
     * Watches the other nodes until Hazelcast stops.
     *
     * @param local a context of the unclustered Vert.x; the session's Vert.x would wait for a TLS handshake
     * @param onExit receives the session id of a node that has exited, on any thread
     */
    static void watch(HazelcastInstance hazelcast, Context local, Consumer<String> onExit) {
        HazelcastInternals.onConnectionClosed(
                hazelcast, new ProcessExitDetector(hazelcast, local, onExit)::onConnectionClosed);
    }

    private void onConnectionClosed(UUID memberId) {
        member(memberId).ifPresent(member -> local.runOnContext(turn -> probe(member)));
    }

    private Optional<Member> member(UUID id) {
        try {
            return hazelcast.getCluster().getMembers().stream()
                    .filter(member -> member.getUuid().equals(id))
                    .findFirst();
        } catch (HazelcastInstanceNotActiveException stopped) {
            return Optional.empty();
        }
    }

    private void probe(Member member) {
        Address address = member.getAddress();
        NetClient client =
                local.owner().createNetClient(new NetClientOptions().setConnectTimeout(CONNECT_TIMEOUT_MILLIS));
        client.connect(address.getPort(), address.getHost())
                // A process that is exiting resets the connection. Without a handler, Vert.x would log an error.
                .onSuccess(socket -> socket.exceptionHandler(reset -> {}))
                .onFailure(refused -> HazelcastConfigFactory.sessionOf(member).ifPresent(onExit))
                .eventually(client::close);
    }
}
