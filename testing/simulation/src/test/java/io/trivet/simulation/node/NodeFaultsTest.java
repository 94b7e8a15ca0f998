package io.trivet.simulation.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.consensus.protocol.ReplicaStorage.Write;
import io.trivet.fixture.VirtualTime;
import io.trivet.membership.NodeList;
import io.trivet.node.ClusterNode;
import io.trivet.simulation.run.LogCapture;
import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.RunProfile;
import io.trivet.simulation.run.SeededRandom;
import io.trivet.simulation.world.SimDatabase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs scripted faults on three real workers, in virtual time. */
final class NodeFaultsTest {
    private final SeededRandom random = new SeededRandom(1);
    private final NodeCluster cluster =
            new NodeCluster(new VirtualTime(), random, threeWorkers(), RunOptions.DEFAULT, SmallLimits.NONE);
    private SimNode victim;
    private SimDatabase database;

    private RunProfile threeWorkers() {
        RunProfile any = RunProfile.ofHealing(random, 50);
        RunProfile.Shape shape = new RunProfile.Shape(3, 3, 6, 8, 1, 0, 0);
        return new RunProfile(any.kind(), shape, any.network(), any.faults(), any.load(), any.settings());
    }

    @BeforeEach
    void start() {
        cluster.start();
        run(15_000);
        victim = cluster.workers().get(1);
        database = victim.database().orElseThrow();
    }

    private void run(long millis) {
        cluster.time().runUntil(cluster.time().now() + millis);
        assertEquals(Optional.empty(), cluster.invariants().violation());
    }

    @Test
    void anIdleWorkerStopsLeadingWhileItsDatabaseStalls() {
        NodeList known = cluster.workers().get(0).process().node().membership().nodeList();
        int number = victim.number().orElseThrow();

        database.stall(5_000);
        run(2_500);
        assertFalse(known.canLead(number));
        assertTrue(known.liveWorker(number)
                .orElseThrow()
                .heartbeat()
                .partitions()
                .leaderBallots()
                .isEmpty());

        run(5_000);
        assertTrue(known.canLead(number));
    }

    @Test
    void aWorkerThatStopsBetweenTwoHeartbeatsAnnouncesItsShutdown() {
        NodeList known = cluster.workers().get(0).process().node().membership().nodeList();
        int number = victim.number().orElseThrow();

        victim.process().stopLanes(victim.process()::kill);
        run(5_000);

        assertEquals(Optional.empty(), known.liveWorker(number));
        assertTrue(known.isLeaving(number));
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "3, 1"})
    void aRestoreIsExcusedOnlyIfNewWorkersAloneCanApproveIt(int newWorkers, int excused) {
        SimDatabase.Snapshot backup = database.snapshot();
        cluster.startClients(random);
        run(10_000);
        victim.kill(20_000);
        victim.restore(backup);
        IntStream.range(0, newWorkers).forEach(added -> cluster.addNode(true));

        run(25_000);
        assertEquals(excused, cluster.counters().undetectableRestores);
        assertNotSame(database, victim.database().orElseThrow(), "the worker is refilled in both cases");
    }

    @Test
    void aWorkerThatHasLostAPromiseReportsItAndIsRefilled() {
        ClusterNode node = victim.process().node();
        database.rows().apply(Write.acceptorState(0, AcceptorState.INITIAL, false));
        victim.process().breakConnections();
        List<String> errors = new ArrayList<>();
        LogCapture.during(
                () -> {
                    cluster.time().runUntil(cluster.time().now() + 30_000);
                    return null;
                },
                event -> {
                    if (event.getLoggerName().equals(ConsensusListener.class.getName())) {
                        errors.add(event.getFormattedMessage());
                    }
                });
        assertTrue(cluster.invariants().violation().orElseThrow().contains("the database has lost"));
        assertEquals(1, node.violations());
        assertEquals(1, errors.size());
        assertTrue(errors.get(0).startsWith(ClusterNode.VIOLATION_MESSAGE), errors::toString);
        assertNotSame(database, victim.database().orElseThrow());
    }

    @Test
    void aReturningWorkerLeadsOnlyAfterItHasCaughtUp() {
        new LongOutage(cluster).run();
        run(35_000);
        assertEquals(Optional.empty(), new HealingCheck(cluster).problem());
    }
}
