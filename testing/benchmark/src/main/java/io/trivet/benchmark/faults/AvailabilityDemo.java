package io.trivet.benchmark.faults;

import io.trivet.benchmark.faults.FaultTarget.EntryPoint;
import io.trivet.local.cluster.LocalCluster;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.HttpAccess;
import io.trivet.local.tools.Terminal;
import io.trivet.local.tools.UserError;
import io.trivet.support.BlockingWait;
import io.trivet.support.LocalHttpClient;
import io.trivet.support.StallMonitor;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Implements {@code testing/bench faults}: starts the clients, runs the faults and reports the result. */
public final class AvailabilityDemo {
    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration WARM_UP = Duration.ofSeconds(5);
    /** For requests that are not part of the load, such as readiness checks. */
    private static final Duration ADMIN_TIMEOUT = Duration.ofSeconds(10);

    private static final int CONNECTIONS_PER_NODE = 16;
    private static final long NEVER_MILLIS = Duration.ofDays(365).toMillis();
    private static final int EXIT_INCONCLUSIVE = 3;

    private final Vertx vertx;
    private final AvailabilityOptions options;
    private final TextReport report;
    private final Cancellation cancellation;
    private final LoadGenerator load;

    public AvailabilityDemo(AvailabilityOptions options, Terminal terminal, Cancellation cancellation) {
        // No warnings about blocked threads: the report shows stalls, and restarting a node may block for a minute.
        this.vertx = Vertx.vertx(new VertxOptions().setBlockedThreadCheckInterval(NEVER_MILLIS));
        this.options = options;
        this.report = new TextReport(terminal);
        this.cancellation = cancellation;
        this.load = new LoadGenerator(vertx, options.pause());
    }

    /** Returns the exit code. */
    public int run() {
        try (FaultTarget target = openTarget()) {
            StallMonitor diskMonitor = monitorDisk();
            StallMonitor jvmMonitor = StallMonitor.ofJvm(load::stalled);
            try {
                return measure(target);
            } finally {
                jvmMonitor.close();
                diskMonitor.close();
                // Pending requests still need the target. A failure of the load has already been reported.
                await("Stopping the clients", load.stop().otherwiseEmpty());
            }
        } finally {
            await("Shutting down", vertx.close());
        }
    }

    /** Prefers the disk that holds the databases, because the temporary directory may be in memory. */
    private StallMonitor monitorDisk() {
        Path data = options.dataDirectory();
        try {
            return options.otherProduct().isEmpty() && Files.isWritable(data)
                    ? StallMonitor.ofDisk(load::slowDisk, data)
                    : StallMonitor.ofDisk(load::slowDisk);
        } catch (IOException e) {
            throw new UserError("Cannot create a temporary file to monitor the disk (" + e + ").");
        }
    }

    private HttpAccess trivetAccess() {
        Optional<String> token =
                Optional.ofNullable(System.getenv("TRIVET_TOKEN")).filter(text -> !text.isBlank());
        return LocalCluster.findAccess(options.dataDirectory(), options.ports().get(0))
                .orElseGet(() -> HttpAccess.of(options.authorities(), token));
    }

    private FaultTarget openTarget() {
        HttpAccess access = options.otherProduct().isPresent() ? HttpAccess.PLAIN : trivetAccess();
        LocalHttpClient loadHttp = new LocalHttpClient(vertx, options.timeout(), CONNECTIONS_PER_NODE, access);
        LocalHttpClient adminHttp = new LocalHttpClient(vertx, ADMIN_TIMEOUT, CONNECTIONS_PER_NODE, access);
        if (options.otherProduct().isPresent()) {
            return new RaftTarget(options.otherProduct().get(), loadHttp, adminHttp);
        }
        Future<FaultTarget> target = TrivetTarget.connect(trivetStore(loadHttp), adminHttp, options)
                .recover(failure -> Future.failedFuture(UserError.usage("Cannot reach a node (" + failure.getMessage()
                        + "). Start a cluster with 'deploy/local -d', or list its ports with --ports."
                        + " A secure cluster also needs --data, or --cacert and TRIVET_TOKEN.")));
        return await("Connecting to the cluster", target);
    }

    private CounterStore trivetStore(LocalHttpClient http) {
        if (options.transfers()) {
            return new TransferStore(http);
        }
        return options.lists() ? new ListStore(http) : new TrivetStore(http);
    }

    private int measure(FaultTarget target) {
        report.printSetup(target, options);
        FaultSeries series = new FaultSeries(vertx, target, load, options.phases(), report, cancellation);
        series.awaitFullRecovery();
        List<String> faults = selectFaults(target);
        await(
                "Checking the faults",
                Future.all(faults.stream().distinct().map(target::fault).toList()));
        await("Choosing keys", addClients(target));
        load.start();
        cancellation.await(WARM_UP);
        List<FaultRound> rounds = series.run(faults);
        await("Stopping the clients", load.stop());
        int unreadableKeys = await("Reading the final values", load.checkFinalValues());
        AvailabilityResult result = AvailabilityResult.of(rounds, load, unreadableKeys);
        report.printResult(result);
        return result.passed() ? 0 : result.isInconclusive() ? EXIT_INCONCLUSIVE : UserError.EXIT_FAILED;
    }

    private List<String> selectFaults(FaultTarget target) {
        List<String> cycle = faultCycle(target);
        return IntStream.range(0, options.faultCount().orElse(cycle.size()))
                .mapToObj(i -> cycle.get(i % cycle.size()))
                .toList();
    }

    private List<String> faultCycle(FaultTarget target) {
        if (!options.faults().isEmpty()) {
            return options.faults();
        }
        if (options.faultCount().isPresent()) {
            return target.faultRotation();
        }
        return options.otherProduct().isPresent() ? List.of("pause leader", "pause follower") : List.of("pause w2");
    }

    private Future<?> addClients(FaultTarget target) {
        Future<?> all = Future.succeededFuture();
        for (EntryPoint entryPoint : target.entryPoints()) {
            for (int i = 0; i < options.clients(); i++) {
                String name = entryPoint.name() + (char) ('a' + i);
                all = all.compose(previous -> target.keys(name, options.keys()))
                        .onSuccess(keys -> load.addClient(name, entryPoint, keys, target.store()));
            }
        }
        return all;
    }

    private static <T> T await(String activity, Future<T> future) {
        return BlockingWait.result(activity, STEP_TIMEOUT, future);
    }
}
