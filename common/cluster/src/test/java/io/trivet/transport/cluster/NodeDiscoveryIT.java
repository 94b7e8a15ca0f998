package io.trivet.transport.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.trivet.settings.HostPort;
import io.trivet.transport.cluster.NodeDiscovery.JoinAttempt;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests which nodes Hazelcast is told to contact. */
@Timeout(60)
public final class NodeDiscoveryIT {

    public static final JoinAttempt FIRST_ATTEMPT = new JoinAttempt(false, 0);
    private static final JoinAttempt LONG_STARTUP_WAIT = new JoinAttempt(false, 70_000);

    private static HostPort at(int port) {
        return new HostPort("127.0.0.1", port);
    }

    /** Behaves like the port of a frozen process: the kernel accepts connections, but nothing reads them. */
    private static ServerSocket frozen() throws IOException {
        return new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"));
    }

    @Test
    void leavesOutFrozenNodes() throws IOException {
        HostPort closedPort = at(ClusterTestPorts.choose());
        try (ServerSocket frozen = frozen()) {
            List<HostPort> all = List.of(at(frozen.getLocalPort()), closedPort);
            assertEquals(List.of(closedPort), NodeDiscovery.withoutFrozen(all, false, 100));
        }
    }

    @Test
    void onlyTheFirstAttemptContactsFrozenNodes() throws IOException {
        try (ServerSocket frozen = frozen()) {
            HostPort member = at(frozen.getLocalPort());
            assertEquals(
                    List.of(member.toString()), new NodeDiscovery(List.of(member), false, FIRST_ATTEMPT).getMembers());
            assertEquals(List.of(), new NodeDiscovery(List.of(member), false, new JoinAttempt(true, 0)).getMembers());
        }
    }

    @Test
    void joiningWaitsOnceForASeedNodeThatIsStillStarting() throws Exception {
        try (ServerSocket starting = frozen()) {
            starting.setSoTimeout(30_000);
            HostPort seed = at(starting.getLocalPort());
            NodeDiscovery seeds = new NodeDiscovery(List.of(seed), false, LONG_STARTUP_WAIT);
            CompletableFuture<List<String>> found = CompletableFuture.supplyAsync(seeds::getMembers);
            try (Socket probe = starting.accept()) {
                byte[] protocol = probe.getInputStream().readNBytes(3);
                assertFalse(found.isDone());
                probe.getOutputStream().write(protocol);
                assertEquals(List.of(seed.toString()), found.get());
            }
            assertEquals(List.of(seed.toString()), seeds.getMembers());
        }
    }

    /** The node is its own seed node here, so it would time out if it waited before it could answer. */
    @Test
    void aRunningNodeAnswersTheProbe() throws IOException {
        HostPort self = at(ClusterTestPorts.choose());
        ClusterSettings settings = new ClusterSettings(
                "test",
                self.host(),
                self.port(),
                List.of(self),
                Optional.of(0),
                Duration.ofSeconds(5),
                ClusterTlsSettings.DEFAULT);
        HazelcastInstance member = Hazelcast.newHazelcastInstance(HazelcastConfigFactory.create(
                settings, AdvertisedAddress.resolve(self.host()), "session", LONG_STARTUP_WAIT, 1));
        try {
            assertEquals(List.of(self), NodeDiscovery.withoutFrozen(List.of(self), false, 10_000));
        } finally {
            member.getLifecycleService().terminate();
        }
    }
}
