package io.trivet.simulation;

import io.trivet.cluster.Assignment;
import io.trivet.cluster.ClusterMap;
import io.trivet.cluster.PartitionConfig;
import io.trivet.cluster.Worker;
import io.trivet.cluster.WorkerSet;
import io.trivet.core.consensus.leader.BallotGenerator;
import io.trivet.core.consensus.leader.ReplicatedClusterMap;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Ballot;
import io.trivet.core.topology.BootstrapCheck;
import io.trivet.core.topology.BootstrapCheck.DiscoveredWorker;
import io.trivet.simulation.world.NodeTime;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** One run of a controller: founds the cluster, leads the map, changes replicas at random, publishes. */
final class ControllerProcess {
    private final Cluster cluster;
    private final ControllerNode node;
    private final NodeTime time;
    private final int number;
    private final BallotGenerator seen;
    private final Planner planner;
    private final Map<UUID, HeardWorker> heard = new TreeMap<>();
    private Optional<ClusterMap> map = Optional.empty();
    private Optional<ReplicatedClusterMap> register = Optional.empty();
    private long publishedAt;
    private boolean changing;

    /** @param map the newest chosen map that the worker has seen */
    record HeardWorker(WorkerNode worker, long at, Optional<ClusterMap> map) {}

    ControllerProcess(Cluster cluster, ControllerNode node, NodeTime time) {
        this.cluster = cluster;
        this.node = node;
        this.time = time;
        this.number = WorkerSet.CONTROLLER_BIT | cluster.dice().below(WorkerSet.CONTROLLER_BIT);
        this.seen = new BallotGenerator(number, Ballot.NONE);
        this.planner = new Planner(cluster, this);
    }

    void start() {
        time.schedule(cluster.dice().below(100), this::tick);
    }

    void heard(WorkerNode worker, Optional<ClusterMap> known) {
        heard.put(worker.identity(), new HeardWorker(worker, time.nowMillis(), known));
        known.ifPresent(this::see);
    }

    void see(ClusterMap newer) {
        if (map.map(ClusterMap::version).orElse(0L) < newer.version()) {
            map = Optional.of(newer);
            register.ifPresent(present -> present.reconfigure(newer.electors()));
        }
        publishedAt = time.nowMillis();
    }

    void synced(int partition, int epoch) {
        planner.synced(partition, epoch);
    }

    private void tick() {
        time.schedule(40 + cluster.dice().below(80), this::tick);
        register = register.filter(present -> !present.leader().hasEnded());
        if (register.isEmpty()) {
            boolean alone = time.nowMillis() - publishedAt > 300;
            if (alone || cluster.dice().oneIn(20)) {
                become();
            }
        } else if (register.get().leader().isLeading() && map.isPresent()) {
            act();
        }
    }

    private void become() {
        if (map.isPresent()) {
            prepare(map.get().electors(), Optional.empty());
            return;
        }
        List<String> electors =
                cluster.firstElectors().stream().map(String::valueOf).toList();
        Map<String, DiscoveredWorker> byName = new TreeMap<>();
        heard.values()
                .forEach(h -> byName.put(
                        String.valueOf(h.worker().number()),
                        new DiscoveredWorker(
                                String.valueOf(h.worker().number()),
                                h.worker().identity(),
                                h.map().map(ClusterMap::clusterId))));
        if (BootstrapCheck.decide(electors, byName) instanceof BootstrapCheck.Verdict.Bootstrap) {
            int[] numbers = cluster.firstElectors().stream().mapToInt(i -> i).toArray();
            PartitionConfig config = PartitionConfig.of(0, WorkerSet.of(numbers));
            prepare(config, Optional.of(first(config)));
        }
    }

    private ClusterMap first(PartitionConfig electors) {
        List<Worker> workers = new ArrayList<>();
        while (cluster.isInitial(workers.size())) {
            WorkerNode next = cluster.workers().get(workers.size());
            if (!electors.isMember(next.number()) && !heard.containsKey(next.identity())) {
                break;
            }
            workers.add(Planner.worker(next));
        }
        List<Assignment> partitions = new ArrayList<>();
        for (int p = 0; p < cluster.profile().shape().partitions(); p++) {
            PartitionConfig config = PartitionConfig.of(0, electors.voters());
            partitions.add(new Assignment(
                    config, config.voters().get(p % config.voters().size())));
        }
        UUID id = new UUID(cluster.dice().nextLong(), cluster.dice().nextLong());
        return ClusterMap.first(id, electors.voters().size(), workers, partitions, electors);
    }

    private void prepare(PartitionConfig electors, Optional<ClusterMap> first) {
        ReplicaEnvironment host = new ReplicaEnvironment(
                number,
                cluster.dice().nextLong() | 1,
                this::ask,
                time,
                cluster.dice()::nextLong,
                cluster.profile().settings(),
                cluster.rules(),
                new Witness(cluster, node));
        ReplicatedClusterMap attempt = ReplicatedClusterMap.prepare(host, electors, seen);
        register = Optional.of(attempt);
        attempt.elected()
                .compose(led -> attempt.update(known -> known.isPresent() ? Optional.empty() : first))
                .onSuccess(chosen -> chosen.ifPresent(this::chosen));
    }

    private Future<ReplicaResponse> ask(int worker, ReplicaRequest request) {
        return cluster.call(node.address(), worker, time, process -> process.answer(request));
    }

    private void chosen(ClusterMap newest) {
        cluster.invariants().map(newest);
        cluster.counters().maps++;
        see(newest);
        publish();
    }

    private void act() {
        if (time.nowMillis() - publishedAt > 120) {
            publish();
        }
        if (!changing) {
            changing = true;
            Optional<ClusterMap> planned = planner.plan(map.orElseThrow());
            planned.map(next ->
                            register.get().update(known -> follows(known, next) ? Optional.of(next) : Optional.empty()))
                    .orElse(Future.succeededFuture(Optional.empty()))
                    .onComplete(done -> {
                        changing = false;
                        if (done.succeeded()) {
                            done.result().ifPresent(this::chosen);
                        }
                    });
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

    Map<UUID, HeardWorker> heard() {
        return heard;
    }

    NodeTime time() {
        return time;
    }
}
