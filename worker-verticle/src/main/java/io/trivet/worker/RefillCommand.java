package io.trivet.worker;

import io.trivet.core.Scheduler;
import io.trivet.membership.ClusterMembership;
import io.trivet.membership.ProcessExit;
import io.trivet.scheduler.VertxScheduler;
import io.trivet.settings.Configuration;
import io.trivet.settings.InvalidSettingsException;
import io.trivet.transport.rpc.MessageBatch;
import io.trivet.worker.store.DatabaseEraser;
import io.trivet.worker.store.PostgresLogin;
import io.trivet.worker.store.StoreContext;
import io.trivet.worker.store.StoreException;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.DecodeException;
import io.vertx.core.json.JsonObject;
import io.vertx.pgclient.PgConnectOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The command {@code trivet refill}. It observes the cluster with the worker's certificate, so it needs no token. */
@Command(
        name = "trivet refill",
        description = {
            "Empties the database of a stopped worker. At its next start, the worker joins as a new worker, and the"
                    + " other workers refill it.",
            "%nUse it after the database was restored or has failed over. Run it where the worker runs, with the"
                    + " worker's settings. It refuses unless the other workers have a quorum for every partition."
        },
        sortOptions = false,
        footer = {
            "%nExamples:",
            "  sudo trivet refill --config /etc/trivet/worker.json",
            "  docker compose exec w1 /trivet/run refill",
            "%nExit codes: 0 emptied, 1 refused or failed, 2 wrong usage, 3 wrong release."
        })
public final class RefillCommand implements Callable<Integer> {
    private static final long POLL_MILLIS = 100;

    /**
     * Hazelcast can lose the subscription of a process that joins while a killed worker is evicted. The process then
     * subscribes again, 10 s later than {@code EVICT_AFTER}. So this command waits this much longer than that setting.
     */
    private static final long HEAR_ALL_MILLIS = 20_000;

    /** The newest map arrives within this time after the last node's first heartbeat. */
    private static final long FETCH_MAP_MILLIS = 3_000;

    @Spec
    private CommandSpec spec;

    @Option(
            names = "--config",
            paramLabel = "FILE",
            description = "The worker's JSON file. Variables such as TRIVET_NAME override its settings.")
    private Path settingsFile;

    @Option(names = "--yes", description = "Does not ask for confirmation.")
    private boolean confirmed;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Shows this help.")
    private boolean help;

    private Context loop;
    private Scheduler scheduler;
    private ClusterMembership membership;

    /** The exit closes all connections. Other nodes handle that like any exit of a node. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new RefillCommand()).setExpandAtFiles(false).execute(arguments));
    }

    @Override
    public Integer call() {
        WorkerSettings settings = readSettings();
        String name = settings.server().name();
        DatabaseEraser database;
        try {
            database = prepare(settings);
        } catch (IOException | RuntimeException refusal) {
            return fail("Nothing was deleted. Cannot refill " + name + ": " + WorkerExit.messageOf(refusal));
        }
        try {
            onLoop(database::erase);
        } catch (StoreException failure) {
            return fail("The database of " + name + " may not be empty yet: " + failure.getMessage()
                    + ". Run this command again");
        }
        print("Emptied the database. Now start " + name + ", and the other workers refill it."
                + " 'trivet status' shows the progress.");
        return 0;
    }

    private DatabaseEraser prepare(WorkerSettings settings) throws IOException {
        PostgresLogin login = new PostgresLogin(settings.postgres());
        Vertx vertx = Vertx.vertx(new VertxOptions().setPreferNativeTransport(true));
        loop = vertx.getOrCreateContext();
        DatabaseEraser database = onLoop(() -> {
            scheduler = VertxScheduler.forCurrentEventLoop(vertx);
            return DatabaseEraser.open(new StoreContext(vertx, login, settings.store(), scheduler));
        });
        print("Checking that the other workers have all keys.");
        onLoop(() -> observeCluster(settings, database).compose(joined -> awaitQuorum(settings, database)));
        if (!confirmed) {
            confirm(settings, login.get());
            // A worker may have failed while the question was open.
            onLoop(() -> awaitQuorum(settings, database));
        }
        return database;
    }

    private Future<Void> observeCluster(WorkerSettings settings, DatabaseEraser database) {
        membership = new ClusterMembership(
                loop.owner(),
                scheduler,
                settings.server().name(),
                settings.server().cluster(),
                ProcessExit::halt);
        membership.openEndpoint(
                () -> MessageBatch.SenderState.NONE, (from, request) -> Future.failedFuture("this is not a node"));
        // The saved map makes the membership ignore the workers of any other cluster.
        database.map().ifPresent(membership.maps()::offer);
        return membership.checkPorts().compose(free -> membership.observe());
    }

    private Future<Void> awaitQuorum(WorkerSettings settings, DatabaseEraser database) {
        long limit = settings.server().cluster().evictAfter().toMillis() + HEAR_ALL_MILLIS;
        return Future.future(result -> poll(database, scheduler.nowMillis() + limit, result));
    }

    private void poll(DatabaseEraser database, long deadline, Promise<Void> result) {
        RefillQuorumCheck check = new RefillQuorumCheck(
                database.identity(),
                membership.maps().newest(),
                membership.nodeList().liveNodes());
        Optional<String> objection = check.objection();
        if (objection.isEmpty()) {
            result.complete();
        } else if (scheduler.nowMillis() >= deadline) {
            result.fail(objection.get());
        } else {
            int otherNodes = membership.connection().memberCount() - 1;
            boolean hearsAll = otherNodes > 0 && check.live().size() >= otherNodes;
            long next = hearsAll ? Math.min(deadline, scheduler.nowMillis() + FETCH_MAP_MILLIS) : deadline;
            scheduler.schedule(POLL_MILLIS, () -> poll(database, next, result));
        }
    }

    private void confirm(WorkerSettings settings, PgConnectOptions server) throws IOException {
        String name = settings.server().name();
        print("They have a quorum for every partition. This deletes all keys in the schema '%s' of %s:%d/%s."
                .formatted(
                        settings.store().database().schema(),
                        server.getHost(),
                        server.getPort(),
                        server.getDatabase()));
        print("Type " + name + " to continue:");
        String answer = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
        if (answer == null || !answer.strip().equals(name)) {
            throw new IllegalStateException("you did not confirm. Type the worker's name, or pass --yes");
        }
    }

    private <T> T onLoop(Supplier<Future<T>> step) {
        Promise<T> result = Promise.promise();
        loop.runOnContext(
                turn -> Future.succeededFuture().compose(now -> step.get()).onComplete(result));
        return result.future().await();
    }

    private WorkerSettings readSettings() {
        try {
            JsonObject json = settingsFile == null ? new JsonObject() : new JsonObject(Files.readString(settingsFile));
            return WorkerSettings.read(Configuration.read(json, System.getenv(), WorkerSettings.GROUPS));
        } catch (IOException e) {
            throw wrongUsage("Cannot read " + settingsFile + " (" + e + ").");
        } catch (DecodeException e) {
            // The parser's message can quote a password.
            throw wrongUsage(settingsFile + " is not a valid JSON object.");
        } catch (InvalidSettingsException invalid) {
            throw wrongUsage("The worker's settings are missing or invalid. Check --config.\n" + invalid.getMessage());
        }
    }

    private ParameterException wrongUsage(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    private void print(String line) {
        spec.commandLine().getOut().println(line);
    }

    private int fail(String message) {
        spec.commandLine().getErr().println(message.endsWith(".") ? message : message + ".");
        return 1;
    }
}
