package io.trivet.transport.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.trivet.settings.HostPort;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests real processes that share one seed host name, whose addresses change like those of a headless Service. Each
 * process has its own IP address and the same port. A hosts file replaces DNS.
 */
@EnabledOnOs(OS.LINUX)
@Timeout(300)
final class SeedNodesIT {
    private static final String NAME = "members.trivet.test";

    private final List<ClusterTestProcess> children = new ArrayList<>();

    @TempDir
    Path directory;

    private int port;

    @BeforeEach
    void choosePort() throws IOException {
        port = ClusterTestPorts.choose();
        resolvesTo();
    }

    @AfterEach
    void killAll() {
        children.forEach(ClusterTestProcess::close);
    }

    /** Replaces the hosts file atomically. */
    private void resolvesTo(String... addresses) throws IOException {
        Path next = directory.resolve("next");
        Files.write(next, Stream.of(addresses).map(each -> each + " " + NAME).toList());
        Files.move(next, hosts(), StandardCopyOption.REPLACE_EXISTING, StandardCopyOption.ATOMIC_MOVE);
    }

    private Path hosts() {
        return directory.resolve("hosts");
    }

    private ClusterTestProcess start(String name, String address) throws IOException {
        return start(name, address, NAME);
    }

    private ClusterTestProcess start(String name, String address, String seedHost) throws IOException {
        ClusterTestProcess child = ClusterTestProcess.start(
                name,
                address + ":" + port,
                seedHost + ":" + port,
                List.of(
                        "-Djdk.net.hosts.file=" + hosts(),
                        "-Dsun.net.inetaddr.ttl=1",
                        "-Dsun.net.inetaddr.negative.ttl=1"));
        children.add(child);
        return child;
    }

    private static void awaitOneCluster(ClusterTestProcess... all) {
        for (ClusterTestProcess one : all) {
            one.await("members " + all.length, 0);
        }
    }

    @Test
    void aNameStandsForAllItsAddresses() throws Exception {
        // Nothing listens at the first two addresses, as if their pods had just stopped.
        resolvesTo("127.0.0.91", "127.0.0.92", "127.0.0.11", "127.0.0.12");
        ClusterTestProcess one = start("n1", "127.0.0.11");
        ClusterTestProcess two = start("n2", "127.0.0.12");
        awaitOneCluster(one, two);
    }

    @Test
    void retriesAnUnresolvedName() throws Exception {
        ClusterTestProcess one = start("n1", "127.0.0.11");
        ClusterTestProcess two = start("n2", "127.0.0.12");
        // Each node forms its own cluster, because it cannot find the other.
        one.await("joined", 0);
        two.await("joined", 0);
        resolvesTo("127.0.0.11", "127.0.0.12");
        awaitOneCluster(one, two);
    }

    @Test
    void theClusterSurvivesAChangeOfAllAddresses() throws Exception {
        resolvesTo("127.0.0.11", "127.0.0.12");
        ClusterTestProcess one = start("n1", "127.0.0.11");
        ClusterTestProcess two = start("n2", "127.0.0.12");
        awaitOneCluster(one, two);
        int mark = two.mark();

        // Replace the nodes one by one, as in a rolling restart, until all addresses have changed.
        one.close();
        two.await("members 1", mark);
        resolvesTo("127.0.0.12", "127.0.0.13");
        ClusterTestProcess three = start("n1", "127.0.0.13");
        three.await("members 2", 0);
        assertFalse(two.hasReported("merged", mark), "a healthy process was evicted");

        mark = three.mark();
        two.close();
        three.await("members 1", mark);
        resolvesTo("127.0.0.13", "127.0.0.14");
        ClusterTestProcess four = start("n2", "127.0.0.14");
        four.await("members 2", 0);
        assertFalse(three.hasReported("merged", mark), "a healthy process was evicted");
    }

    @Test
    void theClusterSurvivesADnsOutageAndANewNodeJoinsAfterIt() throws Exception {
        resolvesTo("127.0.0.11", "127.0.0.12");
        ClusterTestProcess one = start("n1", "127.0.0.11");
        ClusterTestProcess two = start("n2", "127.0.0.12");
        awaitOneCluster(one, two);
        int mark = one.mark();

        resolvesTo();
        ClusterTestProcess three = start("n3", "127.0.0.13");
        three.await("members 1", 0);
        resolvesTo("127.0.0.11", "127.0.0.12", "127.0.0.13");
        three.await("members 3", 0);
        one.await("members 3", mark);
        two.await("members 3", 0);
        assertFalse(one.hasReported("merged", mark), "a healthy process was evicted");
        assertFalse(two.hasReported("merged", 0), "a healthy process was evicted");
    }

    /** The lone node learns of the others when they find it. */
    @Test
    void aNodeWithoutUsableSeedsJoinsWhenOthersFindIt() throws Exception {
        resolvesTo("127.0.0.11", "127.0.0.12", "127.0.0.13");
        ClusterTestProcess one = start("n1", "127.0.0.11");
        ClusterTestProcess two = start("n2", "127.0.0.12");
        awaitOneCluster(one, two);
        ClusterTestProcess alone = start("n3", "127.0.0.13", "127.0.0.13");
        alone.await("members 3", 0);
        assertFalse(one.hasReported("merged", 0), "a healthy process was evicted");
        assertFalse(two.hasReported("merged", 0), "a healthy process was evicted");
    }

    @Test
    void skipsUnresolvedNamesAndKeepsIpAddresses() {
        List<HostPort> names =
                List.of(new HostPort("no-such-name.invalid", 1), new HostPort("127.0.0.1", 2), new HostPort("::1", 3));
        List<String> found = new NodeDiscovery(names, false, NodeDiscoveryIT.FIRST_ATTEMPT).getMembers();
        assertEquals(List.of("127.0.0.1:2", "[0:0:0:0:0:0:0:1]:3"), found);
    }
}
