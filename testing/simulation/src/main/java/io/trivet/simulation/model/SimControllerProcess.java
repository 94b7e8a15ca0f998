package io.trivet.simulation.model;

import io.trivet.core.consensus.election.BallotGenerator;
import io.trivet.core.consensus.leader.ReplicatedClusterMap;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Ballot;
import io.trivet.core.planning.AdminCommand;
import io.trivet.core.planning.UpgradePlanner;
import io.trivet.core.planning.UpgradePlanner.LiveNode;
import io.trivet.core.topology.BootstrapSafetyCheck;
import io.trivet.core.topology.BootstrapSafetyCheck.DiscoveredWorker;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterMapCodec;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.upgrade.Release;
import io.trivet.fixture.SimScheduler;
import io.trivet.simulation.workload.RandomPlanner;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.UUID;

/** Models a controller process: bootstraps the cluster, changes replicas at random and publishes the maps. */
final class SimControllerProcess implements RandomPlanner.Workers {
    private static final long DOWN_AFTER_MILLIS = 400;

    private final SimCluster cluster;
    private final SimController node;
    private final SimScheduler time;
    private final int number;
    private final Release release;
    private final BallotGenerator ballots;
    private final RandomPlanner planner;
    private final Map<UUID, LastHeartbeat> heartbeats = new TreeMap<>();
    private Optional<ClusterMap> map = Optional.empty();
    private Optional<ReplicatedClusterMap> replicatedMap = Optional.empty();
    private long publishedAt;
    private boolean changing;

    /**
     * @param map the newest cluster map that the worker has seen
     */
    private record LastHeartbeat(SimWorker worker, Release release, long at, Optional<ClusterMap> map) {}

    SimControllerProcess(SimCluster cluster, SimController node, SimScheduler time) {
        this.cluster = cluster;
        this.node = node;
        this.time = time;
        this.release = node.installed();
        this.number = WorkerSet.CONTROLLER_BIT | cluster.random().below(WorkerSet.CONTROLLER_BIT);
        this.ballots = new BallotGenerator(number, Ballot.NONE);
        this.planner = new RandomPlanner(cluster, this, cluster.random().fork());
    }

    void start() {
        time.schedule(cluster.random().below(100), this::tick);
    }

    void onHeartbeat(SimWorker worker, Release running, Optional<ClusterMap> known) {
        heartbeats.put(worker.identity(), new LastHeartbeat(worker, running, time.nowMillis(), known));
        known.ifPresent(this::onMap);
    }

    void onMap(ClusterMap newer) {
        if (!release.fits(newer.clusterVersion())) {
            exitAsMisfit();
        } else if (map.map(ClusterMap::version).orElse(0L) < newer.version()) {
            map = Optional.of(newer);
            replicatedMap.ifPresent(present -> present.reconfigure(newer.mapVoters()));
        }
        publishedAt = time.nowMillis();
    }

    /** The operator then installs the next release. */
    private void exitAsMisfit() {
        cluster.counters().misfits++;
        node.kill();
        node.install(UpgradeWorkload.NEXT);
        node.start();
    }

    void onSynced(int partition, int epoch) {
        planner.onSynced(partition, epoch);
    }

    private void tick() {
        time.schedule(40 + cluster.random().below(80), this::tick);
        replicatedMap = replicatedMap.filter(present -> !present.leadership().hasEnded());
        if (replicatedMap.isEmpty()) {
            boolean noActiveController = time.nowMillis() - publishedAt > 300;
            if (noActiveController || cluster.random().oneIn(20)) {
                tryToBecomeActive();
            }
        } else if (replicatedMap.get().leadership().isLeading() && map.isPresent()) {
            maintainMap();
        }
    }

    private void tryToBecomeActive() {
        if (map.isPresent()) {
            spreadLostMap(map.get());
            prepare(map.get().mapVoters(), Optional.empty());
            return;
        }
        List<String> mapVoters =
                cluster.initialMapVoters().stream().map(String::valueOf).toList();
        Map<String, DiscoveredWorker> byName = new TreeMap<>();
        heartbeats
                .values()
                .forEach(beat -> byName.put(
                        String.valueOf(beat.worker().number()),
                        new DiscoveredWorker(
                                String.valueOf(beat.worker().number()),
                                beat.worker().identity(),
                                beat.map().map(ClusterMap::clusterId))));
        if (BootstrapSafetyCheck.decide(mapVoters, byName) instanceof BootstrapSafetyCheck.Verdict.Bootstrap) {
            int[] numbers = cluster.initialMapVoters().stream().mapToInt(i -> i).toArray();
            PartitionConfig config = PartitionConfig.of(0, WorkerSet.of(numbers));
            prepare(config, Optional.of(initialMap(config)));
        }
    }

    /** Real workers fetch a newer map from any controller. Here, they do so only after the faults. */
    private void spreadLostMap(ClusterMap own) {
        boolean lost = heartbeats.values().stream()
                .flatMap(beat -> beat.map().stream())
                .noneMatch(known -> known.version() >= own.version());
        if (lost && cluster.isHealed()) {
            publish();
        }
    }

    private ClusterMap initialMap(PartitionConfig mapVoters) {
        List<WorkerInfo> workers = new ArrayList<>();
        while (cluster.isInitial(workers.size())) {
            SimWorker next = cluster.workers().get(workers.size());
            if (!mapVoters.isReplica(next.number()) && !heartbeats.containsKey(next.identity())) {
                break;
            }
            workers.add(describe(next));
        }
        return planner.firstMap(workers, mapVoters);
    }

    private static WorkerInfo describe(SimWorker worker) {
        return RandomPlanner.activeWorker(worker.number(), worker.identity(), worker.toString());
    }

    @Override
    public Optional<WorkerInfo> newWorker(ClusterMap known) {
        return cluster.workers().stream()
                .filter(worker ->
                        worker.number() == known.nextWorkerNumber() && heartbeats.containsKey(worker.identity()))
                .map(SimControllerProcess::describe)
                .findFirst();
    }

    @Override
    public boolean isUp(int worker) {
        LastHeartbeat heartbeat = heartbeats.get(cluster.worker(worker).identity());
        return heartbeat != null && time.nowMillis() - heartbeat.at() < DOWN_AFTER_MILLIS;
    }

    @Override
    public boolean isRetired(int worker) {
        return cluster.worker(worker).isRetired();
    }

    private void prepare(PartitionConfig mapVoters, Optional<ClusterMap> first) {
        ReplicaEnvironment environment = new ReplicaEnvironment(
                number,
                cluster.random().nextLong() | 1,
                this::send,
                time,
                cluster.random()::nextLong,
                cluster.profile().settings(),
                new SimulationListener(cluster, node));
        ReplicatedClusterMap attempt = ReplicatedClusterMap.prepare(environment, mapVoters, ballots, release);
        replicatedMap = Optional.of(attempt);
        attempt.elected()
                .compose(elected -> attempt.update(known -> known.isPresent() ? Optional.empty() : first))
                .onSuccess(chosen -> chosen.ifPresent(this::onMapChosen))
                .onFailure(cause -> {
                    if (cause instanceof ClusterMapCodec.LaterVersionException) {
                        exitAsMisfit();
                    }
                });
    }

    /** As in production, a voter gets no prepare before it has the map that names the epoch. */
    private Future<ReplicaResponse> send(int worker, ReplicaRequest<?> request) {
        int epoch = request instanceof ReplicaRequest.Prepare prepare
                ? prepare.config().epoch()
                : 0;
        return cluster.call(
                node.address(),
                worker,
                time,
                process -> process.map().map(known -> known.mapVoters().epoch()).orElse(0) < epoch
                        ? Future.failedFuture("the voter lacks the map")
                        : process.handle(request));
    }

    private void onMapChosen(ClusterMap newest) {
        cluster.invariants().onMapChosen(newest);
        cluster.countMap(newest);
        onMap(newest);
        publish();
    }

    private void maintainMap() {
        if (time.nowMillis() - publishedAt > 120) {
            publish();
        }
        if (!changing) {
            changing = true;
            Optional<ClusterMap> planned = planner.plan(map.orElseThrow(), ClusterMap.MAP_PARTITION);
            planned.map(next -> replicatedMap
                            .get()
                            .update(known -> follows(known, next) ? Optional.of(next) : Optional.empty()))
                    .orElse(Future.succeededFuture(Optional.empty()))
                    .onComplete(done -> {
                        changing = false;
                        if (done.succeeded()) {
                            done.result().ifPresent(this::onMapChosen);
                        }
                    });
        }
    }

    /** Runs the operator's command, if this controller is active. A refusal changes nothing. */
    void finalizeUpgrade() {
        replicatedMap
                .filter(active -> active.leadership().isLeading())
                .ifPresent(active -> active.update(known -> known.flatMap(this::finalized))
                        .onSuccess(chosen -> chosen.ifPresent(this::onMapChosen)));
    }

    private Optional<ClusterMap> finalized(ClusterMap known) {
        List<LiveNode> live = new ArrayList<>(List.of(new LiveNode(node.toString(), OptionalInt.empty(), release)));
        heartbeats.values().stream()
                .filter(beat -> isUp(beat.worker().number()))
                .forEach(beat -> live.add(new LiveNode(
                        beat.worker().toString(), OptionalInt.of(beat.worker().number()), beat.release())));
        try {
            ClusterMap next = new UpgradePlanner(known, live).finalizeUpgrade();
            if (next != known
                    && !known.workers().stream()
                            .allMatch(worker -> cluster.worker(worker.number()).wasEverUpgraded())) {
                cluster.invariants().report("a finalization shuts out a worker that never had the next release");
            }
            return next == known ? Optional.empty() : Optional.of(next);
        } catch (AdminCommand.RefusedException refused) {
            return Optional.empty();
        }
    }

    private static boolean follows(Optional<ClusterMap> known, ClusterMap next) {
        return known.filter(map -> map.version() + 1 == next.version()).isPresent();
    }

    private void publish() {
        publishedAt = time.nowMillis();
        map.ifPresent(newest -> cluster.publish(node.address(), newest));
    }

    Optional<ClusterMap> map() {
        return map;
    }

    SimScheduler time() {
        return time;
    }
}
