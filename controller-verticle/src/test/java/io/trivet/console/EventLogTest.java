package io.trivet.console;

import static org.junit.jupiter.api.Assertions.assertEquals;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.trivet.core.planning.RebalanceProgress;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.NodeHealth;
import io.trivet.core.topology.PartitionHealth;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.upgrade.Release;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.backend.NodeStatus.Node;
import io.trivet.http.backend.NodeStatus.Role;
import io.trivet.http.backend.NodeStatus.Stats;
import io.trivet.membership.MembershipSamples;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** Uses a cluster of two workers. Each is the preferred leader of two partitions. */
final class EventLogTest {
    private static final List<Integer> PREFERRED_LEADERS = List.of(1, 1, 2, 2);
    private static final String FAILED_OVER =
            "w2 stopped answering; its 2 partitions failed over, and nothing was lost.";

    private static final Logger LOGGER = (Logger) LoggerFactory.getLogger(EventLogger.class);

    private final ListAppender<ILoggingEvent> log = new ListAppender<>();
    private final ClientWaits waits = new ClientWaits();
    private final ProbeStats client = new ProbeStats();
    private final EventLog eventLog = new EventLog(() -> 0, waits);
    private final Map<String, NodeStatus> nodes = new LinkedHashMap<>();
    private final Map<String, Integer> draining = new LinkedHashMap<>();
    private long now = 10_000;

    EventLogTest() {
        worker(1, NodeHealth.UP, 0, Stats.OK);
        worker(2, NodeHealth.UP, 0, Stats.OK);
    }

    @BeforeEach
    void captureTheLog() {
        log.start();
        LOGGER.setLevel(Level.INFO);
        LOGGER.addAppender(log);
    }

    @AfterEach
    void releaseTheLog() {
        LOGGER.detachAppender(log);
        LOGGER.setLevel(null);
    }

    private List<String> logged() {
        return log.list.stream()
                .map(line -> line.getLevel() + " " + line.getFormattedMessage())
                .toList();
    }

    private void worker(int number, NodeHealth health, long silence, String store) {
        worker("w" + number, OptionalInt.of(number), health, silence, store);
    }

    private void worker(String name, OptionalInt number, NodeHealth health, long silence, String store) {
        Stats stats = new Stats(store, 900, 0, 0, 1, 0, 0, 0);
        nodes.put(
                name,
                new NodeStatus(new Node(name, number, "", "", Release.UNKNOWN), Role.WORKER, health, silence, stats));
    }

    private void observe(RebalanceProgress progress, int... leaders) {
        now += 250;
        eventLog.update(new ClusterSnapshot(
                now,
                Map.copyOf(nodes),
                IntStream.of(leaders)
                        .mapToObj(leader -> leader == 0 ? OptionalInt.empty() : OptionalInt.of(leader))
                        .toList(),
                PREFERRED_LEADERS,
                Map.copyOf(draining),
                progress,
                Optional.of("c1")));
    }

    private void observe(int... leaders) {
        observe(RebalanceProgress.DONE, leaders);
    }

    private List<String> texts() {
        return eventLog.toJson().stream()
                .map(event -> ((JsonObject) event).getString("text"))
                .toList();
    }

    /** The worker w1 leads all partitions. */
    private final class CountingCluster implements ClusterInfo {
        private int leaderLookups;

        @Override
        public Optional<ClusterMap> map() {
            return Optional.of(MembershipSamples.map(4));
        }

        @Override
        public NodeStatus self() {
            return nodes.get("w2");
        }

        @Override
        public List<NodeStatus> nodes() {
            return List.copyOf(nodes.values());
        }

        @Override
        public PartitionHealth partitionHealth(ClusterMap map) {
            return new PartitionHealth(map, WorkerSet.empty(), WorkerSet.empty());
        }

        @Override
        public RebalanceProgress progress(PartitionHealth partitions) {
            return RebalanceProgress.DONE;
        }

        @Override
        public Optional<String> activeController() {
            return Optional.empty();
        }

        @Override
        public OptionalInt leader(int partition) {
            leaderLookups++;
            return OptionalInt.of(1);
        }
    }

    @Test
    void takesNoSnapshotsOfACalmClusterUntilSomethingFails() {
        CountingCluster cluster = new CountingCluster();
        eventLog.observe(cluster, 0);
        eventLog.observe(cluster, 100_000);
        assertEquals(4, cluster.leaderLookups);
        worker(1, NodeHealth.UP, 0, "refused");
        eventLog.observe(cluster, 100_250);
        assertEquals("The database of w1 does not answer. Its partitions fail over.", texts().get(1));
    }

    @Test
    void startsOnceEveryPartitionHasALeader() {
        observe(1, 1, 2, 0);
        assertEquals(List.of(), texts());
        observe(1, 1, 2, 2);
        assertEquals(List.of("The cluster is available: 4 partitions on 2 workers."), texts());
    }

    @Test
    void reportsASilentWorkerAfterItsLastFailover() {
        observe(1, 1, 2, 2);
        worker(2, NodeHealth.UP, 500, Stats.OK);
        observe(1, 1, 1, 2);
        worker(2, NodeHealth.SUSPECT, 2_000, Stats.OK);
        observe(1, 1, 1, 0);
        assertEquals(1, texts().size());
        worker(2, NodeHealth.SUSPECT, 2_250, Stats.OK);
        observe(1, 1, 1, 1);
        assertEquals(FAILED_OVER, texts().get(1));
    }

    private void endSecond() {
        now += 1_000;
        waits.endSecond(now, client.results().stream().toList());
        client.endSecond(true);
    }

    /** The client's first request is slow, and so is a request long before the fault. */
    private void startClient() {
        observe(1, 1, 2, 2);
        client.recordSuccess(900, "w1");
        endSecond();
        client.recordSuccess(800, "w1");
        endSecond();
        endSecond();
    }

    /** The controller sees the new leaders 4 s after the last heartbeat of w2. */
    private String failOver() {
        for (int second = 0; second < 4; second++) {
            endSecond();
        }
        worker(2, NodeHealth.SUSPECT, 4_250, Stats.OK);
        observe(1, 1, 1, 1);
        return nextSecond();
    }

    private String nextSecond() {
        endSecond();
        observe(1, 1, 1, 1);
        return texts().get(1);
    }

    @Test
    void reportsHowLongClientsWaitedAndNotWhenTheControllerNoticed() {
        startClient();
        client.recordSuccess(120, "w1");
        client.recordSuccess(5, "w1");
        String expected = FAILED_OVER + " The test clients waited at most 120 ms, and no request failed.";
        assertEquals(expected, failOver());
        assertEquals(expected, nextSecond());
    }

    @Test
    void awaitsARequestThatIsStillRunning() {
        startClient();
        client.recordStart(now);
        assertEquals(FAILED_OVER, failOver());
        client.recordFailure();
        assertEquals(FAILED_OVER + " One request of the test clients failed.", nextSecond());
    }

    @Test
    void reportsNoWaitIfASecondWasNotMeasured() {
        startClient();
        waits.endSecond(now + 1, List.of());
        client.recordSuccess(3_000, "w1");
        assertEquals(FAILED_OVER, failOver());
    }

    @Test
    void reportsAnUnfinishedFailover() {
        observe(1, 1, 2, 2);
        worker(2, NodeHealth.DOWN, 9_000, Stats.OK);
        observe(new RebalanceProgress(0, 0, 0, 1), 1, 1, 1, 0);
        assertEquals("w2 stopped answering; 1 of its 2 partitions have failed over so far.", texts().get(2));
    }

    @Test
    void reportsAReturningWorkerAndItsRestoredLeadership() {
        observe(1, 1, 2, 2);
        worker(2, NodeHealth.SUSPECT, 2_000, Stats.OK);
        observe(1, 1, 1, 1);
        worker(2, NodeHealth.UP, 0, Stats.OK);
        observe(1, 1, 1, 1);
        observe(1, 1, 2, 2);
        assertEquals(
                List.of("w2 answers again after 2.2 s.", "w2 leads its 2 partitions again."), texts().subList(2, 4));
    }

    @Test
    void reportsAFailedDatabaseButNotAStartingWorker() {
        observe(1, 1, 2, 2);
        worker(3, NodeHealth.UP, 0, "starting");
        observe(1, 1, 2, 2);
        worker(3, NodeHealth.UP, 0, Stats.OK);
        worker(2, NodeHealth.UP, 0, "PostgreSQL is down");
        observe(1, 1, 2, 2);
        worker(2, NodeHealth.UP, 0, Stats.OK);
        observe(1, 1, 2, 2);
        assertEquals(
                List.of(
                        "w3 has joined the cluster.",
                        "The database of w2 does not answer. Its partitions fail over.",
                        "The database of w2 answers again."),
                texts().subList(1, 4));
    }

    @Test
    void aShutdownOrRestartIsNotADatabaseFailure() {
        observe(1, 1, 2, 2);
        worker(1, NodeHealth.UP, 0, Stats.LEAVING);
        worker("w2", OptionalInt.empty(), NodeHealth.UP, 0, "waiting for the lineage check");
        observe(1, 1, 2, 2);
        assertEquals(List.of("w1 is shutting down."), texts().subList(1, texts().size()));
    }

    @ParameterizedTest
    @EnumSource(Role.class)
    void aCleanStopIsNotAFailure(Role role) {
        observe(1, 1, 2, 2);
        Stats leaving = new Stats(Stats.LEAVING, 0, 0, 0, 1, 0, 0, 0);
        for (NodeHealth health : List.of(NodeHealth.UP, NodeHealth.SUSPECT, NodeHealth.DOWN)) {
            nodes.put("w2", new NodeStatus(nodes.get("w2").node(), role, health, 300, leaving));
            observe(1, 1, 1, 1);
        }
        assertEquals(
                List.of("INFO w2 is shutting down.", "INFO w2 has shut down."), logged().subList(1, logged().size()));
    }

    @Test
    void logsAnOutageThatBeganBeforeTheControllerStarted() {
        worker(1, NodeHealth.UP, 0, "PostgreSQL is down");
        worker(2, NodeHealth.DOWN, NodeStatus.NEVER_HEARD, "unknown");
        for (int second = 0; second < 20; second++) {
            now += 1_000;
            observe(new RebalanceProgress(0, 0, 0, 4), 0, 0, 0, 0);
        }
        worker(1, NodeHealth.UP, 0, Stats.OK);
        observe(1, 1, 1, 1);
        assertEquals(
                List.of(
                        "WARN 4 partitions cannot be served: too many replicas are down.",
                        "WARN w2 is down.",
                        "WARN The database of w1 does not answer. Its partitions fail over.",
                        "INFO The cluster is available: 4 partitions on 2 workers.",
                        "INFO Every partition is available again.",
                        "INFO The database of w1 answers again."),
                logged());
    }

    @Test
    void aDatabaseThatKeepsFailingNeitherFloodsTheLogNorHidesOthers() {
        for (int round = 0; round < 40; round++) {
            worker(1, NodeHealth.UP, 0, round % 2 == 0 ? Stats.OK : "too slow");
            observe(1, 1, 2, 2);
        }
        worker(2, NodeHealth.UP, 0, "PostgreSQL is down");
        observe(1, 1, 2, 2);
        now += 60_000;
        observe(1, 1, 2, 2);
        assertEquals(
                List.of(
                        "WARN The database of w2 does not answer. Its partitions fail over.",
                        "WARN The database of w1 does not answer. Its partitions fail over."),
                logged().subList(11, logged().size()));
        assertEquals(28, log.list.get(12).getKeyValuePairs().get(0).value);
    }

    @Test
    void reportsDraining() {
        observe(1, 1, 2, 2);
        draining.put("w2", 3);
        observe(1, 1, 2, 2);
        draining.put("w2", 1);
        observe(1, 1, 1, 1);
        draining.put("w2", 0);
        observe(1, 1, 1, 1);
        draining.clear();
        observe(1, 1, 1, 1);
        assertEquals(
                List.of(
                        "w2 is draining: its replicas move to other workers.",
                        "w2 is drained: it holds no replicas.",
                        "w2 is no longer draining and can get replicas again."),
                texts().subList(1, 4));
    }

    @Test
    void reportsUnderReplicatedPartitions() {
        observe(1, 1, 2, 2);
        observe(new RebalanceProgress(0, 2, 2, 0), 1, 1, 2, 2);
        observe(new RebalanceProgress(1, 0, 1, 0), 1, 1, 2, 2);
        observe(1, 1, 2, 2);
        assertEquals(
                List.of("2 partitions are under-replicated.", "Every partition has all its replicas again."),
                texts().subList(1, 3));
    }
}
