package io.trivet.system.answers;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.client.TrivetClientOptions;
import io.trivet.fixture.Waits;
import io.trivet.local.cluster.TlsMode;
import io.trivet.local.tools.HttpAccess;
import io.trivet.system.chaos.CheckedLoad;
import io.trivet.system.chaos.DrainFaults;
import io.trivet.system.chaos.LoadPace;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.ClusterInspector;
import io.trivet.system.cluster.LocalCliDriver;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.cluster.TestHttpClient;
import io.trivet.system.support.ProgressLog;
import io.trivet.system.support.TimedWait;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/** Changes the leaders of four workers every few seconds, under an {@link AnswerLoad}. */
public final class DenseRun implements AutoCloseable {
    private static final int WORKERS = 4;
    private static final int DRAIN = WORKERS;
    private static final int FAULTS_PER_ROUND = WORKERS + 2;
    private static final Duration CLOCK_ERROR = Duration.ofMillis(500);
    private static final Duration MAX_EXTENSION = Duration.ofMinutes(15);
    private static final Duration HANDOVER_WAIT = Duration.ofSeconds(10);

    /** A drain moves most partitions, and this load leaves a small machine little time for that. */
    private static final Duration SETTLE_TIMEOUT = Duration.ofMinutes(5);

    private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(90);

    private final ProgressLog progress = new ProgressLog();
    private final ClientEventLoop loop = new ClientEventLoop();
    private final LocalTestCluster cluster;
    private final Path logs;
    private final ClusterInspector inspector;
    private final DrainFaults drains;
    private final AnswerLoad load;

    public DenseRun(List<String> program, Path logs) throws IOException {
        this.logs = logs;
        cluster = new LocalTestCluster(0, WORKERS, program, false, TlsMode.OFF);
        TestHttpClient http = new TestHttpClient(loop.vertx());
        inspector = new ClusterInspector(loop, http, cluster);
        drains = new DrainFaults(loop, http, cluster, inspector);
        CheckedLoad.Options options =
                new CheckedLoad.Options("dense/", LoadPace.FULL, HttpAccess.PLAIN, TrivetClientOptions::new, logs);
        load = new AnswerLoad(cluster, options, CLOCK_ERROR, progress);
    }

    /** Pauses each worker and drains one, at least. Goes on after the time until each kind of answer is covered. */
    public void run(Duration time) throws IOException {
        // Two workers have four lanes and two have one, so that one run covers both. Fewer partitions move sooner.
        JsonObject lanes = JsonObject.of("STORAGE_THREADS", Integer.getInteger("threads", 4));
        JsonObject settings = JsonObject.of("w1", lanes, "w3", lanes, "PARTITIONS", 32, "WATCH_BACKLOG", "64KiB");
        // A restart is slow on a busy machine, and must not also move all replicas of its worker.
        LocalCliDriver.addSettings(cluster.data(), settings.put("REPLACE_AFTER", "10m"));
        try {
            cluster.start(TlsMode.OFF, "--consul");
            progress.log("The cluster is ready in %s.", cluster.location());
            load.start();
            Instant end = Instant.now().plus(time);
            for (int i = 0;
                    i <= DRAIN || Instant.now().isBefore(load.missingKinds().isEmpty() ? end : end.plus(MAX_EXTENSION));
                    i++) {
                causeFault(i / FAULTS_PER_ROUND, i % FAULTS_PER_ROUND);
            }
            assertEquals(List.of(), load.missingKinds(), "These kinds were not judged during a change of leader.");
            progress.log("PASSED: %s.", load);
        } catch (AssertionError | RuntimeException e) {
            progress.log("FAILED: %s", load);
            cluster.saveDiagnostics(logs);
            throw e;
        }
    }

    private void causeFault(int round, int step) {
        String worker = cluster.workersWithData().get((step < DRAIN ? step : round) % WORKERS);
        if (step >= DRAIN) {
            String command = step == DRAIN ? "drain" : "undrain";
            cause(command + " " + worker, () -> drains.sendCommand(worker, command));
        } else if (round % 5 == 2 && step == round % WORKERS) {
            // Restarts are rare, because one takes as long as a whole round.
            cause("restart " + worker, () -> restart(worker));
        } else {
            cause("pause " + worker, () -> pause(worker));
        }
    }

    /** After a short pause, a worker has lost only some of its partitions. */
    private void pause(String worker) {
        cluster.pause(List.of(worker));
        TimedWait.sleep(Duration.ofMillis(ThreadLocalRandom.current().nextInt(500, 1_300)));
        cluster.unpause(List.of(worker));
    }

    private void restart(String worker) {
        ProcessHandle process = ProcessHandle.of(cluster.pidOf(worker)).orElseThrow();
        process.destroy();
        Waits.within(EXIT_TIMEOUT).until(() -> !process.isAlive());
        cluster.start(List.of(worker));
    }

    /** The writers go on until the preferred leaders have got their partitions back, which are planned handovers. */
    private void cause(String text, Runnable fault) {
        progress.log("%s", text);
        fault.run();
        TimedWait.sleep(Duration.ofSeconds(1));
        inspector.awaitSettled(SETTLE_TIMEOUT);
        TimedWait.poll(HANDOVER_WAIT, Duration.ofMillis(200), this::hasPreferredLeaders, done -> done);
        load.check();
    }

    private boolean hasPreferredLeaders() {
        return AnswerFields.objects(inspector.partitions())
                .allMatch(partition -> partition.getString("preferred_leader").equals(partition.getString("leader")));
    }

    @Override
    public void close() {
        load.close();
        loop.close();
        cluster.close();
    }
}
