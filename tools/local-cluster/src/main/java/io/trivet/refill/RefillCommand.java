package io.trivet.refill;

import io.trivet.cli.terminal.CliFailure;
import io.trivet.cli.terminal.CommandPlan;
import io.trivet.cli.terminal.Confirmation;
import io.trivet.cli.terminal.StandardStreams;
import io.trivet.core.upgrade.Release;
import io.trivet.membership.ClusterMembership;
import io.trivet.membership.ProcessExit;
import io.trivet.postgres.OwnPostgres;
import io.trivet.scheduler.VertxScheduler;
import io.trivet.server.ControllerProvider;
import io.trivet.server.NodeMain;
import io.trivet.settings.Configuration;
import io.trivet.settings.InvalidSettingsException;
import io.trivet.transport.cluster.ClusterConnection;
import io.trivet.transport.rpc.MessageBatch;
import io.trivet.worker.WorkerSettings;
import io.trivet.worker.WorkerVerticle;
import io.trivet.worker.role.RefillQuorumCheck;
import io.trivet.worker.role.WorkerExit;
import io.trivet.worker.store.DatabaseEraser;
import io.trivet.worker.store.SavedMap;
import io.trivet.worker.store.connection.PostgresLogin;
import io.trivet.worker.store.connection.StoreContext;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.pgclient.PgConnectOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
            "%nUse it after the database was restored, has failed over or is damaged. Run it where the worker runs,"
                    + " with the worker's settings. It refuses unless the other workers have a quorum for every"
                    + " partition, and no damage.",
            "%nIn DATA_DIR, the old database is kept under another name. The new database uses the newest"
                    + " installed PostgreSQL, so this command also upgrades to a new major version."
        },
        sortOptions = false,
        footer = {
            "%nExamples:",
            "  sudo trivet refill --config /etc/trivet/node.json --unit trivet",
            "  docker compose run --rm --no-deps w1 refill",
            "%nExit codes: 0 done, 1 refused or failed, 2 wrong usage, 3 wrong release."
        })
public final class RefillCommand implements Callable<Integer> {
    private static final long POLL_MILLIS = 100;

    /**
     * Hazelcast may have to evict the killed worker first, and then merge with this process. So this command waits this
     * much longer than {@code EVICT_AFTER}.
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

    @Option(
            names = "--unit",
            paramLabel = "NAME",
            description = "Stops this systemd unit first, starts it again, and waits until the refill is complete.")
    private String unit;

    @Option(names = "--force", description = "Goes on although other workers are damaged. This can lose keys.")
    private boolean force;

    @Mixin
    private Confirmation confirmation;

    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Shows this help.")
    private boolean help;

    private boolean confirmed;
    private WorkerSettings settings;
    private StoreContext store;
    private Optional<SavedMap> saved = Optional.empty();
    private Optional<String> clusterId = Optional.empty();
    private Context loop;
    private VertxScheduler scheduler;
    private ClusterConnection connection;
    private ClusterMembership membership;

    /** The exit closes all connections. Other nodes handle that like any exit of a node. */
    public static void main(String[] arguments) {
        System.exit(new CommandLine(new RefillCommand()).setExpandAtFiles(false).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        settings = readSettings();
        String name = settings.server().name();
        boolean stoppedUnit = false;
        try {
            connect();
            stoppedUnit = unit != null && stopUnit();
            settings.postgres().dataDir().ifPresentOrElse(this::setAside, this::erase);
        } catch (EraseFailedException failure) {
            return fail("The database of " + name + " may not be empty yet: " + failure.getMessage()
                    + ". Run this command again");
        } catch (CliFailure unconfirmed) {
            spec.commandLine().getErr().println(unconfirmed.getMessage());
            return unconfirmed.exitCode() == CliFailure.DRY_RUN ? 0 : 1;
        } catch (IOException | RuntimeException refusal) {
            int code = fail("Nothing was deleted. Cannot refill " + name + ": " + WorkerExit.messageOf(refusal));
            if (stoppedUnit) {
                startUnit();
            }
            return code;
        }
        if (unit == null) {
            print("Now start " + name + ", and the other workers refill it. 'trivet status' shows the progress.");
            return 0;
        }
        if (!startUnit() || !new RefillProgress(this::readSavedMap, this::print).await(loop.owner())) {
            return fail("The refill of " + name + " has stalled. Do not refill another worker. Run 'trivet doctor'");
        }
        print("The refill of " + name + " is complete.");
        return 0;
    }

    private void connect() {
        PostgresLogin login = new PostgresLogin(settings.postgres());
        Vertx vertx = Vertx.vertx(new VertxOptions().setPreferNativeTransport(true));
        loop = vertx.getOrCreateContext();
        scheduler = onLoop(() -> Future.succeededFuture(VertxScheduler.forCurrentEventLoop(vertx)));
        store = new StoreContext(vertx, login, settings.store(), scheduler);
    }

    private Optional<SavedMap> readSavedMap() {
        return Optional.ofNullable(onLoop(() -> SavedMap.read(store).otherwiseEmpty()));
    }

    /** Returns whether the unit was running. */
    private boolean stopUnit() throws IOException, InterruptedException {
        saved = readSavedMap();
        boolean running = new SystemdUnit(unit).isStarted();
        if (running
                && saved.flatMap(SavedMap::map)
                        .filter(map -> map.replicationFactor() == 1)
                        .isPresent()) {
            throw new IllegalStateException(RefillQuorumCheck.ONE_REPLICA);
        }
        // The node must not stay stopped while the question is open.
        confirm("This stops " + unit + ", and checks the other workers. If they have all keys, it " + describeEffect());
        print("Stopping " + unit + ".");
        new SystemdUnit(unit).stop(loop.owner());
        return running;
    }

    private boolean startUnit() throws IOException, InterruptedException {
        // The worker needs its cluster ports back.
        onLoop(() -> membership == null
                ? Future.succeededFuture()
                : connection.stop().otherwiseEmpty());
        print("Starting " + unit + ".");
        return new SystemdUnit(unit).start();
    }

    /** Does not open the database, which may be damaged, or of a version that is no longer installed. */
    private void setAside(Path dataDir) {
        if (!Files.isDirectory(OwnPostgres.home(dataDir))) {
            throw new IllegalStateException(dataDir + " has no database, or you may not read it. If the settings are"
                    + " right, start the worker, and the other workers will fill it");
        }
        try (OwnPostgres postgres = OwnPostgres.lock(dataDir)) {
            clusterId = postgres.clusterId();
            checkAndConfirm();
            print("Kept the old database in " + postgres.setAside("") + ". Delete it after the refill.");
        }
    }

    private void erase() {
        DatabaseEraser database = onLoop(() -> DatabaseEraser.open(store));
        saved = database.saved();
        checkAndConfirm();
        onLoop(() -> database.erase().recover(cause -> Future.failedFuture(new EraseFailedException(cause))));
        print("Emptied the database.");
    }

    private String describeEffect() {
        PgConnectOptions server = store.server().get();
        String schema = settings.store().database().schema();
        return settings.postgres().dataDir().isPresent()
                ? "moves the database " + server.getHost() + " aside."
                : "deletes all keys in the schema '%s' of %s:%d/%s."
                        .formatted(schema, server.getHost(), server.getPort(), server.getDatabase());
    }

    private void checkAndConfirm() {
        print("Checking that the other workers have all keys.");
        onLoop(() -> observeCluster().compose(joined -> awaitQuorum()));
        confirm("They have a quorum for every partition. This " + describeEffect());
        // A worker may have failed while the question was open.
        onLoop(this::awaitQuorum);
    }

    private Future<Void> observeCluster() {
        String name = settings.server().name();
        connection = new ClusterConnection(loop.owner(), name, settings.server().cluster());
        membership = new ClusterMembership(name, Release.OWN, scheduler, connection, ProcessExit::halt);
        membership.openEndpoint(
                () -> MessageBatch.SenderState.NONE, (from, request) -> Future.failedFuture("this is not a node"));
        // The saved map makes the membership ignore the workers of any other cluster.
        saved.flatMap(SavedMap::map).ifPresent(membership.maps()::offer);
        return connection.checkPorts().compose(free -> membership.observe());
    }

    private Future<Void> awaitQuorum() {
        long limit = settings.server().cluster().evictAfter().toMillis() + HEAR_ALL_MILLIS;
        return Future.future(result -> poll(scheduler.nowMillis() + limit, result));
    }

    private void poll(long deadline, Promise<Void> result) {
        RefillQuorumCheck check = new RefillQuorumCheck(
                worker -> saved.map(own -> own.identity().equals(worker.identity()))
                        .orElse(worker.name().equals(settings.server().name())),
                clusterId,
                membership.maps().newest(),
                membership.nodeList().liveNodes());
        Optional<String> objection = check.objection().or(() -> force ? Optional.empty() : check.objectionForDamage());
        if (objection.isEmpty()) {
            result.complete();
        } else if (scheduler.nowMillis() >= deadline) {
            result.fail(objection.get());
        } else {
            int otherNodes = connection.memberCount() - 1;
            boolean hearsAll = otherNodes > 0 && check.live().size() >= otherNodes;
            long next = hearsAll ? Math.min(deadline, scheduler.nowMillis() + FETCH_MAP_MILLIS) : deadline;
            scheduler.schedule(POLL_MILLIS, () -> poll(next, result));
        }
    }

    private void confirm(String effect) {
        if (!confirmed) {
            String name = settings.server().name();
            String risk = force ? " With --force, keys that are damaged on the other workers can be lost." : "";
            CommandPlan plan = CommandPlan.of(true, effect, name + " then joins as a new worker." + risk);
            confirmation.require(StandardStreams.ofProcess(), name, () -> plan);
            confirmed = true;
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
            JsonObject json = NodeMain.readSettingsFile(spec.commandLine(), settingsFile);
            boolean bothRoles = json.containsKey("MAP_VOTERS") || System.getenv("TRIVET_MAP_VOTERS") != null;
            WorkerVerticle node = bothRoles ? new WorkerVerticle(ControllerProvider.load()) : new WorkerVerticle();
            return WorkerSettings.read(Configuration.read(json, System.getenv(), node.settingGroups()));
        } catch (InvalidSettingsException invalid) {
            String advice = "The worker's settings are missing or invalid. Check --config.\n";
            throw new ParameterException(spec.commandLine(), advice + invalid.getMessage());
        }
    }

    private void print(String line) {
        spec.commandLine().getOut().println(line);
    }

    private int fail(String message) {
        spec.commandLine().getErr().println(message.endsWith(".") ? message : message + ".");
        return 1;
    }

    /** The outcome of the erasure is unknown. */
    private static final class EraseFailedException extends RuntimeException {
        EraseFailedException(Throwable cause) {
            super(cause.getMessage(), cause);
        }
    }
}
