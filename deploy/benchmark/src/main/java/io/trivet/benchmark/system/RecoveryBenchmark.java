package io.trivet.benchmark.system;

import io.trivet.benchmark.load.Http;
import io.trivet.benchmark.load.Load;
import io.trivet.benchmark.load.PacedLoad;
import io.trivet.benchmark.load.TimedOperation;
import io.trivet.benchmark.load.Waits;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Subject;
import io.trivet.benchmark.plan.Workload;
import io.trivet.deploy.tools.UserError;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Takes a worker from a cluster for good while clients are at work, and waits until every partition has all its copies
 * again. All clients ask nodes that stay: whoever asks a dead one learns about its port, and not about the cluster.
 */
public final class RecoveryBenchmark {
    /** An elector, as three of four workers are. */
    private static final int LOST_WORKER = 2;

    private static final int REPLICAS = 3;
    private static final int CLIENTS = 64;
    private static final double LOAD_FRACTION = 0.5;
    /** For the clients in Java, slow until they are compiled, and for who was just asked for all that it can do. */
    private static final Duration SETTLING = Duration.ofSeconds(20);
    /** A second begun before the end is looked at until its own. */
    private static final Duration TRAILING_LOAD = Duration.ofSeconds(2);

    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration PHASE_TIMEOUT = Duration.ofSeconds(120);

    private final BenchmarkContext context;
    private final TrivetSystem trivet;
    private final DataSet data;
    private final List<Integer> ports;
    private final Stock stock;
    private final NavigableMap<Long, Integer> underReplicated = new TreeMap<>();

    public RecoveryBenchmark(BenchmarkContext context, TrivetSystem trivet, DataSet data) {
        this.context = context;
        this.trivet = trivet;
        this.data = data;
        this.ports = trivet.portsWithout(LOST_WORKER);
        this.stock = new Stock(new Sql(context.http().vertx()), trivet.databases(), LOST_WORKER);
    }

    public RecoveryResult run(Duration warmUp, Duration duration) {
        trivet.preload(data);
        Load fullLoad =
                context.wrk(new Measurement(Workload.HALVES, data, CLIENTS, Subject.TRIVET), "trivet", ports, 0);
        context.said().accept("Warming up: " + Workload.HALVES.title());
        fullLoad.run(warmUp);
        context.said().accept("Looking for the most that it can do");
        double maxRate = fullLoad.run(duration).rate();
        context.cancellation().throwIfCancelled();
        return run(maxRate, duration);
    }

    private RecoveryResult run(double maxRate, Duration duration) {
        long lostRows = Waits.result("rows of the worker to be lost", TIMEOUT, stock.held());
        long survivorRowsBefore = survivorRows();
        context.said().accept("Half of that, before anything happens");
        try (PacedLoad load = PacedLoad.start(context.http().vertx(), maxRate * LOAD_FRACTION, clients())) {
            pass(SETTLING);
            long before = System.nanoTime();
            pass(duration);
            long killed = System.nanoTime();
            trivet.kill(LOST_WORKER);
            long down = await("The worker was not declared down", RecoveryProgress::isDeclaredDown);
            long recovered = await("Not every partition has all its copies again", RecoveryProgress::isFullyReplicated);
            pass(TRAILING_LOAD);
            List<TimedOperation> operations = Waits.result("the last answers", TIMEOUT, load.stop());
            awaitAllRows();
            return new RecoveryResult(
                    new LostWorker(
                            data, lostWorkerName(), trivet.workers(), lostRows, survivorRows() - survivorRowsBefore),
                    maxRate,
                    maxRate * LOAD_FRACTION,
                    Interval.of(operations, CLIENTS, before, killed),
                    Interval.of(operations, CLIENTS, killed, down),
                    Interval.of(operations, CLIENTS, down, recovered),
                    TimelineSecond.timeline(operations, CLIENTS, killed, recovered, underReplicated));
        }
    }

    /** That are left. */
    private long survivorRows() {
        return Waits.result("rows of the others", TIMEOUT, stock.others());
    }

    private static String lostWorkerName() {
        return "w" + LOST_WORKER;
    }

    private List<PacedLoad.Client> clients() {
        return new HalfAndHalf(context.http(), data, ports).clients(CLIENTS);
    }

    private void pass(Duration duration) {
        context.cancellation().await(duration);
        context.cancellation().throwIfCancelled();
    }

    /** When it was first seen so. */
    private long await(String failure, Predicate<RecoveryProgress> wanted) {
        long startNanos = System.nanoTime();
        Optional<RecoveryProgress> seen = fetchProgress();
        while (seen.filter(wanted).isEmpty()) {
            if (System.nanoTime() - startNanos > PHASE_TIMEOUT.toNanos()) {
                throw new UserError(failure + " within " + PHASE_TIMEOUT.toSeconds() + " s: "
                        + seen.map(RecoveryProgress::toString).orElse("no view"));
            }
            pass(POLL_INTERVAL);
            seen = fetchProgress();
            seen.ifPresent(this::recordProgress);
        }
        return System.nanoTime();
    }

    private void recordProgress(RecoveryProgress progress) {
        underReplicated.put(System.nanoTime(), progress.underReplicated());
        context.said().accept("Lost " + lostWorkerName() + ": " + progress);
    }

    private Optional<RecoveryProgress> fetchProgress() {
        Http.Answer response =
                Waits.result("the cluster", TIMEOUT, context.http().get(ports.get(0), "/v1/cluster"));
        return Optional.of(response)
                .filter(Http.Answer::isOk)
                .map(ok -> RecoveryProgress.of(ok.json(), lostWorkerName()));
    }

    /** What the map says is one thing, and what lies in databases another. */
    private void awaitAllRows() {
        long wanted = (long) REPLICAS * data.keys();
        long startNanos = System.nanoTime();
        long found = survivorRows();
        while (found != wanted) {
            if (System.nanoTime() - startNanos > PHASE_TIMEOUT.toNanos()) {
                throw new UserError(
                        "All copies are said to be there, and the workers that are left have %,d rows, not %,d."
                                .formatted(found, wanted));
            }
            pass(POLL_INTERVAL);
            found = survivorRows();
        }
    }
}
