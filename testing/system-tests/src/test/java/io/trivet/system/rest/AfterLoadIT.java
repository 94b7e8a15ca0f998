package io.trivet.system.rest;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.trivet.core.limit.LimitName;
import io.trivet.fixture.TestRun;
import io.trivet.local.cluster.TlsMode;
import io.trivet.system.cluster.LocalCliDriver;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.soak.ResourceUse;
import io.trivet.system.support.ProgressLog;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * Sends extreme but legal loads to three real nodes. After each load, the cluster must pass the {@link
 * ClusterRestCheck}, no node may have logged an error, and no leader may have been replaced without a fault.
 */
class AfterLoadIT {
    /** A regular expression that selects loads by their names. */
    private static final String SELECTED = System.getProperty("loads", ".*");

    /** A shared machine can stall a node by itself, which is a fault. It hardly does so in each try of one load. */
    private static final int TRIES = TestRun.LONG ? 1 : 3;

    private static final Path LOGS = Path.of("target", "after-load-logs");

    private final ProgressLog progress = new ProgressLog();
    private LocalTestCluster processes;
    private LoadedCluster cluster;

    @AfterEach
    void stopCluster() throws IOException {
        if (processes != null) {
            try (LocalTestCluster stopped = processes) {
                Optional.ofNullable(cluster).ifPresent(LoadedCluster::close);
                stopped.saveDiagnostics(
                        LOGS.resolve(Long.toString(stopped.nodes().get(0).port())));
            }
        }
    }

    /** The faults come last, because their partitions return to the preferred leaders only later. */
    @TestFactory
    Stream<DynamicTest> usualNodes() throws IOException {
        Stream<ExtremeLoad> loads = Stream.of(
                        GroupLoads.ALL,
                        QuotaLoads.ALL,
                        ContentionLoads.ALL,
                        RudeLoads.ALL,
                        VolumeLoads.ALL,
                        FaultLoads.ALL)
                .flatMap(List::stream);
        return onNewCluster(512, new JsonObject(), loads);
    }

    @TestFactory
    Stream<DynamicTest> smallNodes() throws IOException {
        return onNewCluster(256, JsonObject.of("PURGE_AFTER", "1s"), SmallNodeLoads.ALL.stream());
    }

    private Stream<DynamicTest> onNewCluster(int heapMebibytes, JsonObject settings, Stream<ExtremeLoad> loads)
            throws IOException {
        List<DynamicTest> tests = loads.filter(load -> load.isEssential() || !TestRun.SHORT)
                .filter(load -> load.name().matches(SELECTED))
                .map(load -> dynamicTest(load.name(), () -> checkWithName(load)))
                .toList();
        if (tests.isEmpty()) {
            return Stream.empty();
        }
        startCluster(heapMebibytes, settings);
        run(ExtremeLoad.of("warm-up", AfterLoadIT::warmUp));
        return Stream.concat(tests.stream(), Stream.of(dynamicTest("leaks", this::checkLeaks)));
    }

    private void startCluster(int heapMebibytes, JsonObject settings) throws IOException {
        List<String> program = new ArrayList<>(List.of("env", "LOCAL_JAVA_OPTS=-Xmx" + heapMebibytes + "m"));
        program.addAll(LocalTestCluster.PROGRAM);
        processes = new LocalTestCluster(0, 3, program, false, TlsMode.OFF);
        Path users = processes.data().resolveSibling("users.json");
        LocalCliDriver.addSettings(processes.data(), settings.copy().put("USERS_FILE", users.toString()));
        LoadUser.addAllTo(users);
        processes.start(TlsMode.OFF, "--consul");
        cluster = new LoadedCluster(processes, new HttpClientOptions());
    }

    /** Cold nodes are too slow to reach their limits. */
    private static void warmUp(LoadRun run) {
        List<String> keys = LoadData.keys(run.prefix(), 20_000);
        run.clients()
                .floodFor(
                        Duration.ofSeconds(6),
                        run.clients().crowd(6, () -> HttpCall.batch(300, () -> LoadData.put(LoadData.anyOf(keys)))));
    }

    /** Maven reports a dynamic test only by its number. */
    private void checkWithName(ExtremeLoad load) {
        try {
            check(load);
        } catch (AssertionError failure) {
            progress.log("  failed: %s", failure.getMessage());
            throw new AssertionError(load.name() + ": " + failure.getMessage(), failure);
        }
    }

    private void check(ExtremeLoad load) {
        List<String> earlierErrors = cluster.loggedErrors();
        long failovers = run(load);
        for (int tries = 1; failovers > 0 && !load.hasFault() && tries < TRIES; tries++) {
            failovers = run(load);
        }
        assertTrue(load.hasFault() || failovers == 0, "It has caused " + failovers + " failovers.");
        assertEquals(
                List.of(),
                cluster.loggedErrors().stream()
                        .filter(error -> !earlierErrors.contains(error))
                        .toList(),
                "The nodes have logged errors.");
    }

    /** Returns the number of failovers. */
    private long run(ExtremeLoad load) {
        long failoversBefore = cluster.total("failovers_total");
        Map<String, Long> refusalsBefore = refusals();
        progress.log("%s:", load.name());
        try (LoadRun run = cluster.newRun(load.name(), ClusterRestCheck.PATIENCE)) {
            load.steps().accept(run);
            progress.log("  %s", run.describeResponses());
            // A load that the nodes reject as malformed would test nothing.
            run.assertNoStatus(400, 401, 403, 500);
        }
        new ClusterRestCheck(cluster).await();
        long failovers = cluster.total("failovers_total") - failoversBefore;
        Map<String, Long> refusals = refusals();
        refusals.entrySet().removeAll(refusalsBefore.entrySet());
        progress.log("  at rest; %d failovers; limits reached: %s", failovers, refusals.keySet());
        return failovers;
    }

    private Map<String, Long> refusals() {
        Map<String, Long> refusals = new TreeMap<>();
        for (int port : cluster.ports()) {
            NodeMetrics metrics = cluster.metrics(port);
            for (LimitName limit : LimitName.values()) {
                refusals.merge(limit.label(), metrics.ofLimit("refusals_total", limit), Long::sum);
            }
        }
        return refusals;
    }

    private void checkLeaks() {
        cluster.processes().nodes().forEach(this::checkHeap);
        if (!TestRun.SHORT) {
            new ClusterRestCheck(cluster).awaitEndOfPolls();
        }
    }

    /** The caches may take about as much of the heap as the memory budget. This finds leaks that no limit counts. */
    private void checkHeap(NodeUnderTest node) {
        long budget = cluster.metrics(node.port()).ofLimit("max", LimitName.MEMORY);
        long live = ResourceUse.liveHeapBytes(cluster.processes().pidOf(node.name()));
        progress.log("%s has a live heap of %d MiB.", node.name(), live / LoadData.MIB);
        assertTrue(live <= budget, node.name() + " has a live heap of " + live + " bytes.");
    }
}
