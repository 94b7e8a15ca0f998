package io.trivet.simulation.model;

import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.data.RestoredDatabaseCheck;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.upgrade.Release;
import io.trivet.fixture.SimScheduler;
import io.trivet.transport.message.EventBusAddresses;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** Models a worker process: its start, lineage check, lanes and heartbeats. */
public final class SimWorkerProcess {
    private static final int HEARTBEAT_MILLIS = 200;

    private final SimCluster cluster;
    private final SimWorker node;
    private final SimScheduler time;
    private final long session;
    private final Release release;
    private final List<SimLane> lanes = new ArrayList<>();
    private final Map<UUID, DatabaseLineage> seenLineages = new TreeMap<>();
    private Optional<ClusterMap> map = Optional.empty();
    private long incarnation;
    private long reportedCommits;
    private boolean serving;

    SimWorkerProcess(SimCluster cluster, SimWorker node, SimScheduler time, long session) {
        this.cluster = cluster;
        this.node = node;
        this.time = time;
        this.session = session;
        this.release = node.installed();
        for (int lane = 0; lane < cluster.profile().shape().lanes(); lane++) {
            lanes.add(new SimLane(cluster, this, lane));
        }
    }

    void start() {
        lanes.get(0).connect(this::runStartTransaction);
    }

    /**
     * Raises all fences, counts the start and reads the stored state in one transaction. With separate transactions, a
     * previous process could retake a fence in between and keep committing.
     */
    private void runStartTransaction(SimLane first) {
        first.store()
                .<Optional<DatabaseLineage>>transaction(database -> {
                    if (!release.fits(database.node().clusterVersion)) {
                        return Optional.empty();
                    }
                    if (database.node().usesNewTable && !release.equals(UpgradeWorkload.NEXT)) {
                        cluster.invariants().report(node + " starts the previous release, which overlooks a table");
                    }
                    lanes.forEach(lane -> database.raiseFence(lane.index()));
                    database.node().incarnation++;
                    database.node().nonce = session;
                    seenLineages.putAll(database.node().seenLineages);
                    map = database.node().map;
                    incarnation = database.node().incarnation;
                    return Optional.of(database.lineage(session));
                })
                .onSuccess(own -> own.ifPresentOrElse(this::checkLineage, this::exitAsMisfit))
                .onFailure(cause -> time.schedule(20, this::start));
    }

    /** The worker serves nothing until a majority of the others has reported what it saw of this database. */
    private void checkLineage(DatabaseLineage own) {
        if (map.isEmpty() || map.get().workers().size() < 2) {
            serve();
            return;
        }
        requestLineages(new TreeMap<>(), own);
    }

    private void requestLineages(Map<Integer, Optional<DatabaseLineage>> responses, DatabaseLineage own) {
        if (serving || !time.isAlive()) {
            return;
        }
        WorkerSet asked = map.orElseThrow().workersWithReplicas().without(node.number());
        int others = asked.size();
        cluster.workers().stream()
                .filter(other -> asked.contains(other.number()))
                .forEach(other -> cluster.call(
                                node.number(),
                                other.number(),
                                time,
                                process -> process.lastSeenLineage(node.identity()))
                        .onSuccess(response -> {
                            responses.putIfAbsent(other.number(), response);
                            decide(own, List.copyOf(responses.values()), others);
                        }));
        time.schedule(60, () -> requestLineages(responses, own));
    }

    /** Ignores late reports, because they may include commits that this process has made since. */
    private void decide(DatabaseLineage own, List<Optional<DatabaseLineage>> responses, int others) {
        if (serving) {
            return;
        }
        RestoredDatabaseCheck.Verdict verdict = RestoredDatabaseCheck.checkAtStart(own, responses, others);
        if (verdict instanceof RestoredDatabaseCheck.Verdict.Serve) {
            serveUnlessUndetectable(own);
        } else if (node.database().node().incarnation != own.incarnation()) {
            // Another process started on this database during the check and has replaced this one.
            exit();
        } else if (verdict instanceof RestoredDatabaseCheck.Verdict.Mismatch rejected && time.isAlive()) {
            cluster.trace().add(() -> node + " fails the lineage check: " + rejected.reason());
            time.kill();
            node.startAsNew();
        }
    }

    /** The check for restored databases has a known limit. Beyond it, the operator must refill the worker. */
    private void serveUnlessUndetectable(DatabaseLineage own) {
        if (node.wasRestored() && !RestorePolicy.isDetectable(cluster, node, map.orElseThrow(), own.commitCount())) {
            cluster.counters().undetectableRestores++;
            time.kill();
            node.startAsNew();
        } else {
            serve();
        }
    }

    private void serve() {
        if (!serving) {
            serving = true;
            lanes.forEach(lane -> lane.connect(SimLane::checkLineage));
            time.schedule(1, this::heartbeat);
        }
    }

    Future<ReplicaResponse> handle(ReplicaRequest<?> request) {
        return serving ? lane(request.partition()).handle(request) : Future.failedFuture("not serving");
    }

    Future<OperationResponse> execute(OperationRequest request) {
        return serving
                ? lane(request.partition()).execute(request)
                : Promise.<OperationResponse>promise().future();
    }

    /** Does not respond before the start transaction, because it would wrongly report that it has seen nothing. */
    Future<Optional<DatabaseLineage>> lastSeenLineage(UUID identity) {
        return incarnation == 0
                ? Promise.<Optional<DatabaseLineage>>promise().future()
                : Future.succeededFuture(Optional.ofNullable(seenLineages.get(identity)));
    }

    void onLineage(DatabaseLineage other) {
        seenLineages.merge(other.identity(), other, DatabaseLineage::merge);
    }

    void onMap(ClusterMap newer) {
        boolean sameCluster = map.isEmpty() || map.get().clusterId().equals(newer.clusterId());
        if (!release.fits(newer.clusterVersion())) {
            exitAsMisfit();
        } else if (sameCluster && map.map(ClusterMap::version).orElse(0L) < newer.version()) {
            map = Optional.of(newer);
            lanes.forEach(SimLane::applyMap);
        }
    }

    private void heartbeat() {
        time.schedule(HEARTBEAT_MILLIS, this::heartbeat);
        lanes.get(0).saveLastSeen();
        Map<Integer, Ballot> leads = new TreeMap<>();
        lanes.forEach(lane -> leads.putAll(lane.leads()));
        DatabaseLineage now = reportLineage();
        cluster.sendHeartbeat(this, now, leads, map);
    }

    /** Returns the lineage to send with a heartbeat or replica response, and remembers how far it went. */
    DatabaseLineage reportLineage() {
        reportedCommits = Math.max(reportedCommits, node.database().node().commits);
        return new DatabaseLineage(node.identity(), incarnation, session, reportedCommits);
    }

    /** Exits if the database no longer matches the lineage that this process has reported. */
    void onReconnected(SimLane lane, DatabaseLineage found) {
        DatabaseLineage known = new DatabaseLineage(node.identity(), incarnation, session, reportedCommits);
        if (RestoredDatabaseCheck.checkOnReconnect(known, found).isPresent()) {
            exit();
        } else {
            lane.open();
        }
    }

    public SimLane lane(int partition) {
        return lanes.get(EventBusAddresses.laneOf(partition, lanes.size()));
    }

    List<SimLane> lanes() {
        return lanes;
    }

    Map<UUID, DatabaseLineage> seenLineages() {
        return seenLineages;
    }

    public Optional<ClusterMap> map() {
        return map;
    }

    boolean isServing() {
        return serving;
    }

    SimScheduler time() {
        return time;
    }

    long session() {
        return session;
    }

    SimWorker node() {
        return node;
    }

    Release release() {
        return release;
    }

    /** The operator then installs the next release. */
    private void exitAsMisfit() {
        cluster.trace().add(() -> node + " does not fit the cluster");
        cluster.counters().misfits++;
        node.install(UpgradeWorkload.NEXT);
        exit();
    }

    /** The machine starts a new process, unless another one is already running. */
    private void exit() {
        kill();
        node.onProcessExit(this);
    }

    void kill() {
        time.kill();
        lanes.forEach(SimLane::abandon);
    }
}
