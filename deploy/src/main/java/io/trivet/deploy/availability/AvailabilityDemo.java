package io.trivet.deploy.availability;

import io.trivet.deploy.local.LocalCli;
import io.trivet.deploy.tools.Cancellation;
import io.trivet.deploy.tools.Terminal;
import io.trivet.deploy.tools.UserError;
import io.trivet.postgres.PostgresException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/** What deploy/demos/strip does. */
public final class AvailabilityDemo {
    private static final Duration LIMIT = Duration.ofMinutes(2);
    /** What runs for the first time is slow, here and there. */
    private static final Duration WARM_UP = Duration.ofSeconds(5);

    /** With what is no client's: whether something is ready, and who leads what. */
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    private static final long NEVER_MILLIS = Duration.ofDays(365).toMillis();
    /** The exit code when this machine did not let this program run. */
    private static final int NOTHING_MEASURED = 3;

    private static final String USUAL_FAULT = "pause w2";
    private static final List<String> USUAL_FAULTS_OF_ETCD = List.of("pause leader", "pause follower");

    private final String program;
    private final Screen screen;
    private final Cancellation interruption;

    public AvailabilityDemo(String program, Terminal terminal, Cancellation interruption) {
        this.program = program;
        this.screen = new Screen(terminal);
        this.interruption = interruption;
    }

    /** The exit code. */
    public int run(List<String> arguments) {
        try {
            AvailabilityOptions options = AvailabilityOptions.parse(arguments);
            if (options.help()) {
                screen.say(Help.text(program).stripTrailing());
                return 0;
            }
            return measure(options);
        } catch (UserError e) {
            screen.refuse(e.getMessage());
            if (e.exitCode() == UserError.EXIT_USAGE) {
                screen.refuse("Try " + program + " --help.");
            }
            return e.exitCode();
        } catch (PostgresException e) {
            screen.refuse(e.getMessage());
            return 1;
        }
    }

    private int measure(AvailabilityOptions options) {
        // When this program does not get to run, the picture says so; a killed node may take a minute to start.
        Vertx vertx = Vertx.vertx(new VertxOptions().setBlockedThreadCheckInterval(NEVER_MILLIS));
        try (FaultTarget target = target(vertx, options)) {
            LoadGenerator load = new LoadGenerator(vertx, options.pause());
            DiskWatcher disk = diskWatcher(load, options);
            StallMonitor watcher = new StallMonitor(load::stalled);
            try {
                return measure(vertx, target, load, options);
            } finally {
                watcher.close();
                disk.close();
                // What is under way still needs what is closed next; if it failed, that was said.
                BlockingWait.result("the end of the load", LIMIT, load.stop().otherwiseEmpty());
            }
        } finally {
            BlockingWait.result("the end", LIMIT, vertx.close());
        }
    }

    /** On the disk that the databases are on, where that is known: temporary files may lie in memory. */
    private static DiskWatcher diskWatcher(LoadGenerator load, AvailabilityOptions options) {
        Path data = options.data().map(Path::of).orElseGet(LocalCli::usualDirectory);
        try {
            return !options.etcd() && Files.isWritable(data)
                    ? new DiskWatcher(load::slowDisk, data)
                    : new DiskWatcher(load::slowDisk);
        } catch (IOException e) {
            throw new UserError("The disk cannot be watched, for want of a temporary file (" + e + ").");
        }
    }

    private static FaultTarget target(Vertx vertx, AvailabilityOptions options) {
        LocalHttpClient clients = new LocalHttpClient(vertx, options.timeout());
        LocalHttpClient ours = new LocalHttpClient(vertx, PATIENCE);
        if (options.etcd()) {
            return EtcdTarget.start(new EtcdStore(clients), ours);
        }
        Future<FaultTarget> found = TrivetTarget.connect(new TrivetStore(clients), ours, options)
                .recover(failure -> Future.failedFuture(UserError.usage("There is no cluster at all of these ports ("
                        + failure.getMessage() + "). Start one by deploy/local -d, or say by --ports where it is.")));
        return BlockingWait.result("the cluster", LIMIT, found);
    }

    private int measure(Vertx vertx, FaultTarget target, LoadGenerator load, AvailabilityOptions options) {
        sayHow(target, options);
        FaultSeries series = new FaultSeries(vertx, target, load, options.phases(), screen, interruption);
        series.awaitWhole();
        List<String> faults = faults(target, options);
        BlockingWait.result(
                "what is to be broken",
                LIMIT,
                Future.all(faults.stream().distinct().map(target::fault).toList()));
        BlockingWait.result("keys", LIMIT, addClients(target, load, options));
        load.start();
        interruption.await(WARM_UP);
        List<FaultRound> rounds = rounds(series, faults);
        BlockingWait.result("the end of the load", LIMIT, load.stop());
        AvailabilityResult findings = AvailabilityResult.of(
                rounds, load, BlockingWait.result("the last look", LIMIT, load.checkFinalValues()));
        say(findings);
        options.json().ifPresent(file -> JsonReport.write(file, target, options, findings));
        return findings.passed() ? 0 : findings.isInconclusive() ? NOTHING_MEASURED : 1;
    }

    /** Who ends it early wants to see what there is by then. */
    private List<FaultRound> rounds(FaultSeries series, List<String> faults) {
        try {
            return series.run(faults);
        } catch (UserError e) {
            if (!series.rounds().isEmpty()) {
                screen.say("");
                screen.say(TextReport.of(AvailabilityResult.Summary.of(series.rounds())));
            }
            throw e;
        }
    }

    private static List<String> faults(FaultTarget target, AvailabilityOptions options) {
        List<String> some = options.faults();
        if (options.shell().isPresent()) {
            some = List.of(options.shell().get().breaking());
        } else if (some.isEmpty() && options.faultCount().isPresent()) {
            some = target.faultRotation();
        } else if (some.isEmpty()) {
            some = options.etcd() ? USUAL_FAULTS_OF_ETCD : List.of(USUAL_FAULT);
        }
        List<String> round = some;
        return IntStream.range(0, options.faultCount().orElse(round.size()))
                .mapToObj(number -> round.get(number % round.size()))
                .toList();
    }

    private static Future<?> addClients(FaultTarget target, LoadGenerator load, AvailabilityOptions options) {
        Future<?> all = Future.succeededFuture();
        for (FaultTarget.EntryPoint at : target.entryPoints()) {
            for (int i = 0; i < options.clients(); i++) {
                String name = at.name() + (char) ('a' + i);
                all = all.compose(added -> target.keys(name, options.keys()))
                        .onSuccess(keys -> load.addClient(name, at, keys, target.store()));
            }
        }
        return all;
    }

    // ---------------------------------------------------------------- said

    private void sayHow(FaultTarget target, AvailabilityOptions options) {
        AvailabilityOptions.Phases phases = options.phases();
        screen.say(target.title());
        screen.say(
                "%d clients at each port, %d keys each: a read, a conditional write, %d ms of rest; %d ms of patience."
                        .formatted(
                                options.clients(),
                                options.keys(),
                                options.pause().toMillis(),
                                options.timeout().toMillis()));
        screen.say("%d s before a fault, %d s with it, %d s after it is mended."
                .formatted(
                        phases.before().toSeconds(),
                        phases.during().toSeconds(),
                        phases.after().toSeconds()));
        screen.say(TextReport.LEGEND);
    }

    private void say(AvailabilityResult findings) {
        screen.say("");
        screen.say(TextReport.of(findings.summaries()));
        screen.say("  " + findings.describeOperations());
        findings.violations().stream().limit(20).forEach(each -> screen.say("  " + each));
    }
}
