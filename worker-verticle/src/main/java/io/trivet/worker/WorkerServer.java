package io.trivet.worker;

import io.trivet.core.Scheduler;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerInfo.State;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.ClusterMembership;
import io.trivet.membership.ProcessExit;
import io.trivet.server.AdminCommandHandler;
import io.trivet.server.GatewayServer;
import io.trivet.server.LineageSource;
import io.trivet.server.VertxScheduler;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.rpc.MessageBatch;
import io.trivet.worker.store.StoreContext;
import io.trivet.worker.store.StoreException;
import io.trivet.worker.store.WorkerDatabase;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One worker's process, from its database to its lanes:
 *
 * <ol>
 *   <li>it listens for HTTP, so that a port that is taken shows at once;
 *   <li>it is born: its database counts the start, and tells what it remembers;
 *   <li>it joins the cluster;
 *   <li>if the map knows it, others have to vouch for its database;
 *   <li>its lanes serve.
 * </ol>
 */
final class WorkerServer implements LineageSource {
    private static final Logger LOG = LoggerFactory.getLogger(WorkerServer.class);
    private static final Set<StoreException.Kind> FATAL =
            Set.of(StoreException.Kind.UNSUPPORTED, StoreException.Kind.DAMAGED);
    /** In no map yet: such a worker can only vote on the first one. */
    private static final int UNNUMBERED = WorkerSet.CONTROLLER_BIT - 1;

    private static final long OPEN_RETRY_MILLIS = 1_000;
    private static final long SAVE_INTERVAL_MILLIS = 2_000;
    private static final long MEASURE_INTERVAL_MILLIS = 10_000;

    private final Vertx vertx;
    private final WorkerSettings settings;
    private final Scheduler scheduler;
    private final WorkerExit exit;
    private final ClusterMembership membership;
    private final GatewayServer gateway;
    private final LaneGroup lanes;
    private Optional<WorkerDatabase> database = Optional.empty();
    private Optional<WorkerState> workerState = Optional.empty();
    private Optional<LeadershipManager> leadership = Optional.empty();
    private String lastOpenError = "";
    private int number = UNNUMBERED;
    private boolean lineageConfirmed;
    private Set<UUID> declaredLost = Set.of();
    private Optional<Future<Void>> leadershipsTransferred = Optional.empty();
    private boolean stopped;

    WorkerServer(Vertx vertx, WorkerSettings settings, ProcessExit processExit) {
        this.vertx = vertx;
        this.settings = settings;
        this.scheduler = VertxScheduler.forCurrentEventLoop(vertx);
        this.exit = new WorkerExit(processExit);
        this.membership = new ClusterMembership(
                vertx, scheduler, settings.server().name(), settings.server().cluster(), processExit);
        this.gateway = new GatewayServer(
                vertx,
                settings.server(),
                membership,
                Heartbeat.Role.WORKER,
                this,
                AdminCommandHandler::rejectAll,
                this::prepareShutdown);
        this.lanes = new LaneGroup(settings, membership, gateway, this::storeContext, exit::storeFailed);
        gateway.health().addReadinessCheck("postgres", this::storeProblem);
    }

    /** Completes when it listens; what comes after may have to wait for its PostgreSQL and for others. */
    Future<Void> start() {
        return membership.checkPorts().compose(free -> gateway.listen()).onSuccess(listening -> openDatabase());
    }

    // ---------------------------------------------------------------- birth

    private void openDatabase() {
        if (!stopped) {
            WorkerDatabase.open(
                            storeContext(scheduler),
                            settings.lanes(),
                            settings.identityToReset(),
                            exit::databaseTakenOver)
                    .onSuccess(this::onDatabaseOpened)
                    .onFailure(this::onOpenFailed);
        }
    }

    private StoreContext storeContext(Scheduler loopScheduler) {
        return new StoreContext(vertx, settings.postgres(), settings.store(), loopScheduler);
    }

    private void onOpenFailed(Throwable cause) {
        if (cause instanceof StoreException failure && FATAL.contains(failure.kind())) {
            exit.storeFailed(failure);
            return;
        }
        String why = WorkerExit.messageOf(cause);
        if (!why.equals(lastOpenError)) {
            lastOpenError = why;
            LOG.warn("cannot use PostgreSQL yet, and tries again every second: {}", why);
        }
        scheduler.schedule(OPEN_RETRY_MILLIS, this::openDatabase);
    }

    private void onDatabaseOpened(WorkerDatabase opened) {
        if (stopped) {
            opened.close();
            return;
        }
        database = Optional.of(opened);
        WorkerState state = new WorkerState(opened.startState());
        workerState = Optional.of(state);
        opened.startState().map().ifPresent(membership.maps()::offer);
        membership.onHeartbeat(
                (node, heartbeat) -> heartbeat.lineage().ifPresent(lineage -> heard(lineage, heartbeat, state)));
        WorkerMetrics.registerWorker(gateway.metrics(), state, membership);
        measureSizePeriodically(opened, state);
        lanes.deploy(vertx, state, this::transferLeadershipsOnce)
                .compose(deployed -> membership.join(session -> heartbeat(session, state)))
                .onSuccess(joined -> onJoined(state))
                .onFailure(this::onJoinFailed);
    }

    private void onJoinFailed(Throwable cause) {
        if (!stopped) {
            exit.joinFailed(cause);
        }
    }

    /** How much is stored, for those who look. */
    private void measureSizePeriodically(WorkerDatabase opened, WorkerState state) {
        if (!stopped) {
            opened.size().onSuccess(state::setSize);
            scheduler.schedule(MEASURE_INTERVAL_MILLIS, () -> measureSizePeriodically(opened, state));
        }
    }

    // ---------------------------------------------------------------- the map

    /** A worker that has seen no map can vote on the first one; any other serves when others have vouched for it. */
    private void onJoined(WorkerState state) {
        if (membership.maps().newest().isEmpty()) {
            lanes.runOnAll(lane -> lane.serve(UNNUMBERED));
        }
        leadership = Optional.of(
                new LeadershipManager(membership, gateway.endpoint(), state, settings.lanes(), lanes::lead));
        membership.maps().onNewer(map -> onNewMap(map, state));
        saveLastSeenPeriodically(state);
    }

    private void saveLastSeenPeriodically(WorkerState state) {
        if (!stopped) {
            saveLastSeen(state);
            scheduler.schedule(SAVE_INTERVAL_MILLIS, () -> saveLastSeenPeriodically(state));
        }
    }

    private void onNewMap(ClusterMap map, WorkerState state) {
        if (number == UNNUMBERED) {
            lanes.runOnAll(lane -> lane.pause("others have not vouched for its database yet"));
        }
        lanes.runOnAll(lane -> lane.updateMap(map));
        saveLastSeen(state);
        Optional<WorkerInfo> self = map.worker(state.identity());
        if (self.filter(known -> known.state() == State.REMOVED).isPresent()) {
            exit.removedFromCluster(state.identity());
            return;
        }
        self.filter(known -> known.number() != number).ifPresent(known -> checkLineageAndServe(known.number(), state));
    }

    private void checkLineageAndServe(int assignedNumber, WorkerState state) {
        number = assignedNumber;
        membership.serveAs(number, settings.lanes());
        LOG.info("is worker {} of the map: asking the others whether its database is the one they know", number);
        LineageCheck.run(
                        state.commitCounter()::lineage,
                        gateway.endpoint(),
                        scheduler,
                        membership.directory(),
                        () -> membership.maps().newest().orElseThrow(),
                        database -> declaredLost.contains(database))
                .onSuccess(confirmed -> {
                    LOG.info("serves");
                    lineageConfirmed = true;
                    leadership.ifPresent(present -> present.serveAs(assignedNumber));
                    lanes.runOnAll(lane -> lane.serve(assignedNumber));
                })
                .onFailure(exit::fatalError);
    }

    /** Writes down, now and then, what was seen: by the fenced connection of a lane. */
    private void saveLastSeen(WorkerState state) {
        Optional<ClusterMap> map = membership.maps().newest();
        Collection<DatabaseLineage> seen = state.seenLineages();
        lanes.runOnFirst(lane -> lane.saveLastSeen(map, seen));
        // One that writes nothing for long would not notice that its server has vanished.
        lanes.runOnAllButFirst(lane -> lane.saveLastSeen(Optional.empty(), List.of()));
    }

    // ---------------------------------------------------------------- what it tells

    @Override
    public MessageBatch.SenderState senderState() {
        return new MessageBatch.SenderState(
                workerState.map(state -> state.commitCounter().lineage()),
                membership.maps().version());
    }

    /** Nothing is said before its database was read: that nothing was seen would be a lie. */
    @Override
    public Future<Optional<DatabaseLineage>> latestLineage(UUID identity) {
        return workerState
                .map(state -> Future.succeededFuture(state.seenLineage(identity)))
                .orElseGet(() -> Future.failedFuture("not started yet"));
    }

    @Override
    public void recordLineage(DatabaseLineage lineage) {
        workerState.ifPresent(state -> state.recordLineage(lineage));
    }

    /** By the last order alone: whoever is not named in that is waited for again. */
    @Override
    public void markLost(List<UUID> databases) {
        Set<UUID> named = Set.copyOf(databases);
        if (!lineageConfirmed && !named.equals(declaredLost)) {
            LOG.warn("need not wait for the word of workers that are given up by order: {}", named);
            declaredLost = named;
        }
    }

    /** Others vouch only for the database that has lived longest, and only then it tells its number. */
    private void heard(DatabaseLineage lineage, Heartbeat heartbeat, WorkerState state) {
        if (state.isSupersededBy(lineage) && heartbeat.node().number().isPresent()) {
            exit.databaseTakenOver("another process serves over it, or over a copy of it");
        }
        state.recordLineage(lineage);
    }

    /** Why it does not serve from its own database, if so. */
    private Optional<String> storeProblem() {
        return workerState.map(WorkerState::problem).orElse(Optional.of("its PostgreSQL cannot be used yet"));
    }

    /** The number is told once it serves: nobody is to ask a database that nobody has vouched for. */
    private Heartbeat heartbeat(String session, WorkerState state) {
        OptionalInt known = lineageConfirmed ? OptionalInt.of(number) : OptionalInt.empty();
        return new Heartbeat(
                gateway.describeNode(session, known, settings.lanes()),
                membership.maps().newest().map(ClusterMap::clusterId),
                Optional.of(state.commitCounter().lineage()),
                membership.maps().version(),
                state.leadershipReport(),
                state.storeReport(),
                0,
                scheduler.nowMillis());
    }

    // ---------------------------------------------------------------- the end

    /** What does not serve yet is missed by nobody. */
    private Future<Void> prepareShutdown() {
        return leadership.map(LeadershipManager::prepareShutdown).orElse(Future.succeededFuture());
    }

    /** Hands over what it leads, once for all lanes. They call from loops of their own. */
    private Future<Void> transferLeadershipsOnce() {
        Promise<Void> done = Promise.promise();
        gateway.runOnMainLoop(() -> {
            stopped = true;
            if (leadershipsTransferred.isEmpty()) {
                leadershipsTransferred =
                        Optional.of(leadership.map(LeadershipManager::stop).orElse(Future.succeededFuture()));
            }
            leadershipsTransferred.get().onComplete(done);
        });
        return done.future();
    }

    /**
     * Leaves the cluster before it closes anything else, so that nobody is told what cannot be done any more. Vert.x
     * has ended the lanes by then, after the farewell; without lanes there is nothing to hand over.
     */
    Future<Void> stop() {
        stopped = true;
        return gateway.close()
                .eventually(membership::leave)
                .eventually(() -> database.map(WorkerDatabase::close).orElse(Future.succeededFuture()));
    }
}
