package io.trivet.transport.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.trivet.settings.HostPort;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Who counts as frozen, and is not waited for when a cluster is founded. */
@Timeout(60)
final class NodeDiscoveryTest {
    private static final JoinAttempt LONG_STARTUP_WAIT = new JoinAttempt(false, List.of(), 70_000);

    private static HostPort at(int port) {
        return new HostPort("127.0.0.1", port);
    }

    /** As the system of a frozen process does: whoever connects is taken, and nobody ever looks at it. */
    private static ServerSocket frozen() throws IOException {
        return new ServerSocket(0, 10, InetAddress.getByName("127.0.0.1"));
    }

    @Test
    void whoTakesConnectionsAndSaysNothingIsLeftOut() throws IOException {
        HostPort nobody = at(ClusterTestPorts.choose());
        try (ServerSocket frozen = frozen()) {
            List<HostPort> all = List.of(at(frozen.getLocalPort()), nobody);
            assertEquals(List.of(nobody), Greeting.withoutFrozen(all, 100));
        }
    }

    @Test
    void onlyTheFirstAttemptAsksWhoIsFrozen() throws IOException {
        try (ServerSocket frozen = frozen()) {
            HostPort member = at(frozen.getLocalPort());
            assertEquals(
                    List.of(member.toString()), new NodeDiscovery(List.of(member), JoinAttempt.FIRST).getMembers());
            assertEquals(
                    List.of(), new NodeDiscovery(List.of(member), new JoinAttempt(true, List.of(), 0)).getMembers());
        }
    }

    @Test
    void joiningWaitsOnceForASeedNodeThatIsStillStarting() throws Exception {
        try (ServerSocket starting = frozen()) {
            starting.setSoTimeout(30_000);
            HostPort seed = at(starting.getLocalPort());
            NodeDiscovery seeds = new NodeDiscovery(List.of(seed), LONG_STARTUP_WAIT);
            CompletableFuture<List<String>> found = CompletableFuture.supplyAsync(seeds::getMembers);
            try (Socket greeting = starting.accept()) {
                byte[] protocol = greeting.getInputStream().readNBytes(3);
                assertFalse(found.isDone());
                greeting.getOutputStream().write(protocol);
                assertEquals(List.of(seed.toString()), found.get());
            }
            assertEquals(List.of(seed.toString()), seeds.getMembers());
        }
    }

    /** The node is its own seed node here, so it would time out if it waited before it could answer. */
    @Test
    void aMemberOfHazelcastAnswers() throws IOException {
        HostPort self = at(ClusterTestPorts.choose());
        ClusterSettings settings =
                new ClusterSettings("test", self.host(), self.port(), List.of(self), 0, Duration.ofSeconds(5));
        HazelcastInstance member = Hazelcast.newHazelcastInstance(HazelcastConfigFactory.create(
                settings, AdvertisedAddress.resolve(self.host()), "session", LONG_STARTUP_WAIT, event -> {}));
        try {
            assertEquals(List.of(self), Greeting.withoutFrozen(List.of(self), 10_000));
        } finally {
            member.getLifecycleService().terminate();
        }
    }
}
