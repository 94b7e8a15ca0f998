package io.trivet.transport.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.certs.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Freezes, resumes, kills and restarts three real processes. This guards the settings of {@link
 * HazelcastConfigFactory}, especially the claim timeout and the advanced network config. The nodes use TLS.
 */
@EnabledOnOs({OS.LINUX, OS.MAC})
@Timeout(300)
final class FrozenProcessIT {
    /** During a freeze of ten seconds, the I/O threads use about 20 ms of CPU time, or over 1,000 ms if one spins. */
    private static final long MAX_IO_CPU_MILLIS = 500;

    private final List<Integer> ports = new ArrayList<>();
    private ClusterTestProcess one;
    private ClusterTestProcess two;
    private ClusterTestProcess three;

    @TempDir
    Path certificates;

    @BeforeEach
    void startThree() throws Exception {
        CertificateAuthority.create().node("shared").writeTo(certificates);
        for (int i = 0; i < 3; i++) {
            ports.add(ClusterTestPorts.choose());
        }
        one = start(0);
        two = start(1);
        three = start(2);
        awaitRoundTrips(one, session(one), two, session(two));
        awaitRoundTrips(one, session(one), three, session(three));
        awaitRoundTrips(two, session(two), three, session(three));
    }

    @AfterEach
    void killAll() {
        List.of(one, two, three).forEach(ClusterTestProcess::close);
    }

    private ClusterTestProcess start(int number) throws IOException {
        String all = ports.stream().map(String::valueOf).collect(Collectors.joining(","));
        return ClusterTestProcess.start("n" + number, ports.get(number), all, "-Dcertificates=" + certificates);
    }

    private static String session(ClusterTestProcess child) {
        return child.await("joined", 0);
    }

    private static void awaitRoundTrips(
            ClusterTestProcess a, String sessionOfA, ClusterTestProcess b, String sessionOfB) {
        try {
            a.await("answered " + b.name() + " " + sessionOfA + " " + sessionOfB, 0);
            b.await("answered " + a.name() + " " + sessionOfB + " " + sessionOfA, 0);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(a.output() + "\n\n" + b.output(), e);
        }
    }

    @Test
    void frozenAndKilledNodesRejoinWithoutDisturbingOthers() throws Exception {
        assertRejoinsAfterFreeze(two, one, three);

        int mark = one.mark();
        String ofThree = session(three);
        three.close();
        one.await("ended " + ofThree, mark);
        one.await("members 2", mark);
        three = start(2);
        awaitRoundTrips(three, session(three), one, session(one));

        // The oldest node is Hazelcast's master, which maintains the member list.
        assertRejoinsAfterFreeze(one, two, three);
        for (ClusterTestProcess node : List.of(one, two, three)) {
            assertFalse(node.output().contains("WARN  TlsHandshake"), node.output());
        }
    }

    /** A frozen node accepts connections but never answers, and Hazelcast waits for all answers to form a cluster. */
    @Test
    void aFrozenNodeDoesNotPreventOthersFromFormingACluster() throws Exception {
        three.freeze();
        one.close();
        two.close();
        one = start(0);
        two = start(1);
        one.await("members 2", 0);
        two.await("members 2", 0);
        int mark = three.mark();
        three.thaw();
        three.await("members 3", mark);
    }

    private static void assertRejoinsAfterFreeze(ClusterTestProcess frozen, ClusterTestProcess a, ClusterTestProcess b)
            throws Exception {
        String before = session(frozen);
        String ofA = session(a);
        String ofB = session(b);
        int mark = frozen.mark();
        int markOfA = a.mark();
        int markOfB = b.mark();
        long ioOfA = ioCpuMillis(a);
        long ioOfB = ioCpuMillis(b);
        a.send("ask");
        b.send("ask");
        frozen.freeze();
        a.await("silent " + frozen.name() + " " + before, markOfA);
        assertFalse(a.hasReported("ended", markOfA), "a frozen node was reported as exited");
        // Keep the node frozen for a while after its eviction.
        a.await("members 2", markOfA);
        b.await("members 2", markOfB);
        a.await("beats", a.mark());
        b.await("beats", b.mark());
        // Without the advanced network config, an I/O thread spins on the connection to the frozen node.
        assertTrue(ioCpuMillis(a) - ioOfA < MAX_IO_CPU_MILLIS, "an I/O thread of " + a.name() + " spins");
        assertTrue(ioCpuMillis(b) - ioOfB < MAX_IO_CPU_MILLIS, "an I/O thread of " + b.name() + " spins");
        frozen.thaw();
        frozen.await("merged", mark);
        int afterMerge = frozen.mark();
        frozen.send("ask");
        frozen.await("answered " + a.name() + " " + before + " " + ofA, afterMerge);
        frozen.await("answered " + b.name() + " " + before + " " + ofB, afterMerge);
        assertFalse(a.hasReported("merged", markOfA), "a healthy process was evicted");
        assertFalse(b.hasReported("merged", markOfB), "a healthy process was evicted");
        awaitAllAnswered(a, ofA, b, ofB);
    }

    private static long ioCpuMillis(ClusterTestProcess child) throws Exception {
        int mark = child.mark();
        child.send("io");
        return Long.parseLong(child.await("io ", mark));
    }

    /** Messages between the two healthy nodes may be delayed, but none may be lost. */
    private static void awaitAllAnswered(
            ClusterTestProcess a, String sessionOfA, ClusterTestProcess b, String sessionOfB) throws Exception {
        a.send("quiet");
        b.send("quiet");
        awaitNoneOpen(a, b.name() + " " + sessionOfA + " " + sessionOfB);
        awaitNoneOpen(b, a.name() + " " + sessionOfB + " " + sessionOfA);
        a.send("ask");
        b.send("ask");
    }

    private static void awaitNoneOpen(ClusterTestProcess child, String between) throws Exception {
        String open = "1";
        while (Integer.parseInt(open) > 0) {
            int mark = child.mark();
            child.send("report");
            open = child.await("open " + between, mark);
        }
    }
}
