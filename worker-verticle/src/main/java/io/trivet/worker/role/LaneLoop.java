package io.trivet.worker.role;

import io.trivet.core.backup.BackupRequestHandler;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.data.Ballot;
import io.trivet.core.listing.LaneKeyListing;
import io.trivet.core.quota.counting.LaneQuotas;
import io.trivet.core.routing.Gateway;
import io.trivet.core.routing.LeaderSearch;
import io.trivet.core.topology.WorkerSet;
import io.trivet.node.ClusterNode;
import io.trivet.node.RpcLeaderClient;
import io.trivet.scheduler.NodeLoop;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.rpc.MessageBatch;
import io.trivet.transport.rpc.RpcEndpoint;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs a {@link Lane} on its own event loop, with its own RPC endpoint, and reports its status to the worker. */
public final class LaneLoop {
    private static final long REPORT_INTERVAL_MILLIS = 200;
    private static final long PROBE_INTERVAL_MILLIS = 1_000;

    private final int index;
    private final ClusterNode node;
    private final BiFunction<NodeLoop, LaneEvents.Counters, LaneEnvironment> environmentFactory;
    private final Consumer<LaneStatus> statusListener;
    private final Supplier<Future<Void>> beforeStop;
    private final LaneEvents.Counters counters = new LaneEvents.Counters();
    private LaneEnvironment environment;
    private Lane lane;
    private LaneRpcHandler handler;
    private RpcLeaderClient otherLanes;
    private boolean stopped;

    LaneLoop(
            int index,
            ClusterNode node,
            BiFunction<NodeLoop, LaneEvents.Counters, LaneEnvironment> environmentFactory,
            Consumer<LaneStatus> statusListener,
            Supplier<Future<Void>> beforeStop) {
        this.index = index;
        this.node = node;
        this.environmentFactory = environmentFactory;
        this.statusListener = statusListener;
        this.beforeStop = beforeStop;
    }

    public int index() {
        return index;
    }

    LaneEvents.Counters counters() {
        return counters;
    }

    /** Call this on the given loop. */
    public RpcEndpoint start(NodeLoop loop) {
        environment = environmentFactory.apply(loop, counters);
        LaneReplicaClient replicaClient =
                new LaneReplicaClient(node.membership().directory(), node.view()::quotas, node.limits(), loop);
        lane = new Lane(environment, replicaClient);
        handler = new LaneRpcHandler(
                lane,
                new LaneKeyListing(
                        lane::replicas,
                        () -> otherLanes,
                        loop,
                        node.limits(),
                        environment.tuning().consensus(),
                        environment.tuning().listPageBytes()),
                new LaneQuotas(loop),
                environment.events().watchFeed(),
                new BackupRequestHandler(
                        loop,
                        node.limits(),
                        lane::replicas,
                        environment.tuning().backupKeyBytes()),
                environment.tuning().links());
        environment.events().watchFeed().attach(lane::replicas);
        RpcEndpoint endpoint =
                node.membership().openEndpoint(EventBusAddresses.laneEndpoint(index), loop, this::senderState, handler);
        replicaClient.setEndpoint(endpoint);
        // This gateway resolves intents. It is apart from the clients' gateway, so that their load cannot shut it out.
        Gateway gateway = node.openGateway(loop, endpoint);
        lane.setStepClient(gateway::sendStep);
        otherLanes =
                new RpcLeaderClient(endpoint, node.view(), node.membership().directory(), new LeaderSearch(gateway));
        repeat(REPORT_INTERVAL_MILLIS, () -> statusListener.accept(status()));
        repeat(PROBE_INTERVAL_MILLIS, lane::probe);
        return endpoint;
    }

    /** Ends with the lane, because other nodes would take the report of a stopped lane for a failed database. */
    private void repeat(long millis, Runnable task) {
        environment.loop().schedule(millis, () -> {
            if (!stopped) {
                repeat(millis, task);
                task.run();
            }
        });
    }

    /** {@code beforeStop} completes on another event loop. Pending requests must be answered on the lane's loop. */
    public Future<Void> stop() {
        Promise<Void> closed = Promise.promise();
        beforeStop
                .get()
                .onComplete(done -> execute(running -> {
                    stopped = true;
                    running.stop().onComplete(closed);
                }));
        return closed.future();
    }

    /** Reports only durable commits. A higher count would make the database look restored after a crash. */
    private MessageBatch.SenderState senderState() {
        lane.store().ifPresent(store -> environment.commitCounter().update(index, store.commitCount()));
        return new MessageBatch.SenderState(
                Optional.of(environment.commitCounter().lineage()),
                node.membership().maps().version());
    }

    private LaneStatus status() {
        Map<Integer, Ballot> leaderships =
                lane.replicas().map(replicas -> replicas.leaderBallots()).orElse(Map.of());
        List<Leader> leaders = leaderships.keySet().stream()
                .flatMap(partition -> lane.replicas().flatMap(replicas -> replicas.activeLeader(partition)).stream())
                .toList();
        return new LaneStatus(
                lane.status(),
                lane.problem(),
                leaderships,
                environment.events().syncedEpochs(),
                (int) leaders.stream()
                        .filter(each -> each.leadership().isVerified())
                        .count(),
                leaders.stream().mapToInt(Leader::missedKeyCount).sum(),
                leaders.stream().map(Leader::replicasBehind).reduce(WorkerSet.empty(), WorkerSet::union),
                leaders.stream()
                        .mapToInt(each -> each.cache().keysInDoubt().size())
                        .sum(),
                leaders.stream().mapToLong(Leader::tombstoneCount).sum(),
                lane.store().map(store -> store.stats()),
                handler.drainSeenLineages());
    }

    /** Runs the task on the lane's event loop. Any thread may call this. */
    void execute(Consumer<Lane> task) {
        environment.loop().execute(() -> task.accept(lane));
    }
}
