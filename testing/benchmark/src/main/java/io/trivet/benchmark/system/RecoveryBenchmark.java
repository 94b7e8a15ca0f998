package io.trivet.benchmark.system;

import io.trivet.benchmark.load.Load;
import io.trivet.benchmark.load.PacedLoad;
import io.trivet.benchmark.load.PacedLoad.TimedOperation;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.plan.Measurement.Workload;
import io.trivet.benchmark.system.RecoveryResult.Interval;
import io.trivet.benchmark.system.RecoveryResult.LostWorker;
import io.trivet.benchmark.system.RecoveryResult.TimelineSecond;
import io.trivet.local.tools.LocalHttpClient;
import io.trivet.local.tools.UserError;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Kills a worker under load and measures the time until all partitions are fully replicated again. Clients use only
 * surviving nodes, because a refused connection says nothing about the cluster.
 */
public final class RecoveryBenchmark {
    /** This worker is a map voter, like three of the four workers. */
    private static final int LOST_WORKER = 2;

    private static final int REPLICAS = 3;
    private static final int CLIENTS = 64;
    private static final double LOAD_FRACTION = 0.5;
    /** Lets the clients' JIT warm up, and lets the cluster settle after the full load. */
    private static final Duration SETTLING = Duration.ofSeconds(20);
    /** The last second of an interval can extend past its end, so the clients must keep running. */
    private static final Duration TRAILING_LOAD = Duration.ofSeconds(2);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration PHASE_TIMEOUT = Duration.ofSeconds(120);

    private final BenchmarkContext context;
    private final TrivetSystem trivet;
    private final DataSet data;
    private final List<Integer> ports;

    private final NavigableMap<Long, Integer> underReplicated = new TreeMap<>();

    public RecoveryBenchmark(TrivetSystem trivet, DataSet data) {
        this.context = trivet.context();
        this.trivet = trivet;
        this.data = data;
        this.ports = trivet.portsWithout(LOST_WORKER);
    }

    public RecoveryResult run(Duration warmUp, Duration duration) {
        trivet.preload(data);
        Load fullLoad =
                context.wrk(new Measurement(Workload.HALVES, data, CLIENTS, Subject.TRIVET), "trivet", ports, 0);
        context.showProgress("Warming up: " + Workload.HALVES.title());
        fullLoad.run(warmUp);
        context.showProgress("Measuring the maximum throughput");
        double maxRate = fullLoad.run(duration).rate();
        context.cancellation().throwIfCancelled();
        return killAndRecover(maxRate, duration);
    }

    private RecoveryResult killAndRecover(double maxRate, Duration duration) {
        long lostRows = trivet.countRows(LOST_WORKER);
        long survivorRowsBefore = countSurvivingRows();
        context.showProgress("Running at half the maximum throughput");
        try (PacedLoad load = PacedLoad.start(context.vertx(), maxRate * LOAD_FRACTION, clients())) {
            context.cancellation().sleep(SETTLING);
            long before = System.nanoTime();
            context.cancellation().sleep(duration);
            long killed = System.nanoTime();
            trivet.kill(LOST_WORKER);
            long down = await("The worker was not declared down", RecoveryProgress::isDeclaredDown);
            long recovered = await("The replicas were not restored", RecoveryProgress::isFullyReplicated);
            context.cancellation().sleep(TRAILING_LOAD);
            List<TimedOperation> operations = context.await("Stopping the clients", TIMEOUT, load.stop());
            awaitAllRows();
            return new RecoveryResult(
                    new LostWorker(
                            data,
                            lostWorkerName(),
                            trivet.workers(),
                            lostRows,
                            countSurvivingRows() - survivorRowsBefore),
                    maxRate,
                    maxRate * LOAD_FRACTION,
                    Interval.of(operations, CLIENTS, before, killed),
                    Interval.of(operations, CLIENTS, killed, down),
                    Interval.of(operations, CLIENTS, down, recovered),
                    TimelineSecond.timeline(operations, CLIENTS, killed, recovered, underReplicated));
        }
    }

    private long countSurvivingRows() {
        return IntStream.rangeClosed(1, trivet.workers())
                .filter(worker -> worker != LOST_WORKER)
                .mapToLong(trivet::countRows)
                .sum();
    }

    private static String lostWorkerName() {
        return "w" + LOST_WORKER;
    }

    private List<PacedLoad.Client> clients() {
        return IntStream.range(0, CLIENTS)
                .mapToObj(number -> client(ports.get(number % ports.size()), new Random(number)))
                .toList();
    }

    /** Creates a client that reads and writes random keys, each half of the time. */
    private PacedLoad.Client client(int port, Random random) {
        LocalHttpClient http = context.http();
        Buffer value = Buffer.buffer("v".repeat(data.valueBytes()));
        return () -> {
            String path = "/v1/kv/" + data.key(random.nextInt(data.keys()));
            Future<LocalHttpClient.Response> response =
                    random.nextBoolean() ? http.get(port, path) : http.put(port, path, value);
            return response.map(LocalHttpClient.Response::isOk);
        };
    }

    /** Polls the cluster, and returns the {@link System#nanoTime} at which the condition first held. */
    private long await(String failure, Predicate<RecoveryProgress> wanted) {
        long startNanos = System.nanoTime();
        Optional<RecoveryProgress> seen = trivet.progress(lostWorkerName());
        while (seen.filter(wanted).isEmpty()) {
            if (System.nanoTime() - startNanos > PHASE_TIMEOUT.toNanos()) {
                throw new UserError(failure + " within " + PHASE_TIMEOUT.toSeconds() + " s: "
                        + seen.map(RecoveryProgress::toString).orElse("the cluster status is unavailable"));
            }
            context.cancellation().sleep(POLL_INTERVAL);
            seen = trivet.progress(lostWorkerName());
            seen.ifPresent(this::recordProgress);
        }
        return System.nanoTime();
    }

    private void recordProgress(RecoveryProgress progress) {
        underReplicated.put(System.nanoTime(), progress.underReplicated());
        context.showProgress("Lost " + lostWorkerName() + ": " + progress);
    }

    /** Verifies that the databases really hold all the replicas that the cluster map lists. */
    private void awaitAllRows() {
        long wanted = (long) REPLICAS * data.keys();
        long startNanos = System.nanoTime();
        long found = countSurvivingRows();
        while (found != wanted) {
            if (System.nanoTime() - startNanos > PHASE_TIMEOUT.toNanos()) {
                throw new UserError(
                        "The cluster reports full replication, but its databases hold %,d rows instead of %,d."
                                .formatted(found, wanted));
            }
            context.cancellation().sleep(POLL_INTERVAL);
            found = countSurvivingRows();
        }
    }
}
