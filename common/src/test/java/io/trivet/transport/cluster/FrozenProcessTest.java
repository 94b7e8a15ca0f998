package io.trivet.transport.cluster;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Three real processes, of which some are frozen, thawed, killed and started again, and the others are left alone. It
 * holds fast what Hazelcast does with the settings of {@link HazelcastConfigFactory}: with a claim timeout of five attempts
 * healthy processes lose each other, and with the plain network a thread spins.
 */
@EnabledOnOs({OS.LINUX, OS.MAC})
@Timeout(300)
final class FrozenProcessTest {
    /** Milliseconds of processor time while somebody is frozen for ten seconds: some 20 are used, or over 1,000. */
    private static final long SPINNING = 500;

    private final List<Integer> ports = new ArrayList<>();
    private ClusterTestProcess one;
    private ClusterTestProcess two;
    private ClusterTestProcess three;

    @BeforeEach
    void startThree() throws Exception {
        for (int i = 0; i < 3; i++) {
            ports.add(ClusterTestPorts.choose());
        }
        one = start(0);
        two = start(1);
        three = start(2);
        awaitTalk(one, session(one), two, session(two));
        awaitTalk(one, session(one), three, session(three));
        awaitTalk(two, session(two), three, session(three));
    }

    @AfterEach
    void killAll() {
        List.of(one, two, three).forEach(ClusterTestProcess::close);
    }

    private ClusterTestProcess start(int number) throws IOException {
        String all = ports.stream().map(String::valueOf).collect(Collectors.joining(","));
        return ClusterTestProcess.start("n" + number, ports.get(number), all);
    }

    private static String session(ClusterTestProcess child) throws InterruptedException {
        return child.await("joined", 0);
    }

    private static void awaitTalk(ClusterTestProcess a, String sessionOfA, ClusterTestProcess b, String sessionOfB)
            throws InterruptedException {
        try {
            a.await("answered " + b.name() + " " + sessionOfA + " " + sessionOfB, 0);
            b.await("answered " + a.name() + " " + sessionOfB + " " + sessionOfA, 0);
        } catch (AssertionError e) {
            throw new AssertionError(a.output() + "\n\n" + b.output(), e);
        }
    }

    @Test
    void whoeverWasFrozenOrKilledComesBackAndTheOthersAreNotDisturbed() throws Exception {
        comesBackWhenItIsThawed(two, one, three);

        int told = one.mark();
        String ofThree = session(three);
        three.close();
        one.await("ended " + ofThree, told);
        one.await("members 2", told);
        three = start(2);
        awaitTalk(three, session(three), one, session(one));

        // The oldest is the one that keeps Hazelcast's list of members.
        comesBackWhenItIsThawed(one, two, three);
    }

    /** It takes connections and answers nothing, and Hazelcast wants everybody's consent before it founds a cluster. */
    @Test
    void whoIsFrozenDoesNotKeepTheOthersOut() throws Exception {
        three.freeze();
        one.close();
        two.close();
        one = start(0);
        two = start(1);
        one.await("members 2", 0);
        two.await("members 2", 0);
        int told = three.mark();
        three.thaw();
        three.await("members 3", told);
    }

    private static void comesBackWhenItIsThawed(ClusterTestProcess frozen, ClusterTestProcess a, ClusterTestProcess b)
            throws Exception {
        String before = latestSession(frozen);
        String ofA = latestSession(a);
        String ofB = latestSession(b);
        int told = frozen.mark();
        int toldByA = a.mark();
        int toldByB = b.mark();
        long ioOfA = io(a);
        long ioOfB = io(b);
        frozen.freeze();
        a.await("silent " + frozen.name() + " " + before, toldByA);
        assertFalse(a.hasReported("ended", toldByA), "one that is frozen has not ended");
        // Evicted, and then not thawed at once.
        a.await("members 2", toldByA);
        b.await("members 2", toldByB);
        a.await("beats", a.mark());
        b.await("beats", b.mark());
        // With Hazelcast's plain network a thread spins on its connection to the frozen one, for as long as it is
        // frozen.
        assertTrue(io(a) - ioOfA < SPINNING, "an I/O thread of " + a.name() + " spins");
        assertTrue(io(b) - ioOfB < SPINNING, "an I/O thread of " + b.name() + " spins");
        frozen.thaw();

        frozen.await("lost " + before, told);
        String after = frozen.await("joined", told);
        assertNotEquals(before, after);
        awaitTalk(frozen, after, a, ofA);
        awaitTalk(frozen, after, b, ofB);
        assertFalse(a.hasReported("lost", toldByA), "a healthy process lost its session");
        assertFalse(b.hasReported("lost", toldByB), "a healthy process lost its session");
        everythingWasAnswered(a, ofA, b, ofB);
    }

    private static long io(ClusterTestProcess child) throws Exception {
        int told = child.mark();
        child.send("io");
        return Long.parseLong(child.await("io ", told));
    }

    private static String latestSession(ClusterTestProcess child) throws InterruptedException {
        String session = child.await("joined", 0);
        for (int since = 0; child.hasReported("joined", since); since++) {
            session = child.await("joined", since);
        }
        return session;
    }

    /** Between these two nothing may have got lost, however long it took. */
    private static void everythingWasAnswered(
            ClusterTestProcess a, String sessionOfA, ClusterTestProcess b, String sessionOfB) throws Exception {
        a.send("quiet");
        b.send("quiet");
        awaitNoneOpen(a, b.name() + " " + sessionOfA + " " + sessionOfB);
        awaitNoneOpen(b, a.name() + " " + sessionOfB + " " + sessionOfA);
        a.send("ask");
        b.send("ask");
    }

    private static void awaitNoneOpen(ClusterTestProcess child, String between) throws Exception {
        String open = "some";
        while (!open.equals("0")) {
            int told = child.mark();
            child.send("report");
            open = child.await("open " + between, told);
        }
    }
}
