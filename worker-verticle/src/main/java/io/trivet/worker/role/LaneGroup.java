package io.trivet.worker.role;

import io.trivet.core.watch.WatchFeed;
import io.trivet.node.ClusterNode;
import io.trivet.scheduler.NodeLoop;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.worker.store.connection.StoreException;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Deploys the lanes of a worker and passes tasks to their event loops. Use it only on the main event loop. */
final class LaneGroup {
    private final Worker.Settings settings;
    private final ClusterNode node;
    private final WorkerMachine machine;
    private final DamageReporter damage;
    private final Consumer<StoreException> fatalErrorHandler;
    private final List<LaneLoop> loops = new ArrayList<>();

    LaneGroup(
            Worker.Settings settings,
            ClusterNode node,
            WorkerMachine machine,
            DamageReporter damage,
            Consumer<StoreException> fatalErrorHandler) {
        this.settings = settings;
        this.node = node;
        this.machine = machine;
        this.damage = damage;
        this.fatalErrorHandler = fatalErrorHandler;
    }

    /** @param beforeStop must complete before any lane stops */
    Future<?> deploy(WorkerState state, Supplier<Future<Void>> beforeStop) {
        for (int index = 0; index < node.lanes(); index++) {
            loops.add(createLane(index, state, beforeStop));
        }
        return Future.all(loops.stream().map(machine::deploy).toList());
    }

    private LaneLoop createLane(int index, WorkerState state, Supplier<Future<Void>> beforeStop) {
        NodeLoop main = node.membership().loop();
        return new LaneLoop(
                index,
                node,
                (loop, counters) -> new LaneEnvironment(
                        index,
                        node.lanes(),
                        state.session(),
                        loop,
                        machine,
                        state.commitCounter(),
                        settings.tuning(),
                        new LaneEvents(
                                counters,
                                new WatchFeed(loop, node.limits(), settings.watchLimits()),
                                row -> main.execute(() -> damage.report(row)),
                                node::onViolation,
                                failure -> main.execute(() -> fatalErrorHandler.accept(failure)))),
                status -> main.execute(() -> updateLane(state, index, status)),
                beforeStop);
    }

    /** Announces a recovery at once. Otherwise gateways would still answer 503 while this worker is ready. */
    private void updateLane(WorkerState state, int index, LaneStatus status) {
        boolean wasUsable = state.isStoreUsable();
        state.updateLane(index, status);
        if (!wasUsable && state.isStoreUsable()) {
            node.membership().publishHeartbeat();
        }
    }

    void runOnAll(Consumer<Lane> task) {
        loops.forEach(lane -> lane.execute(task));
    }

    void runOnAllButFirst(Consumer<Lane> task) {
        loops.stream().skip(1).forEach(lane -> lane.execute(task));
    }

    /** The first lane also holds the partition of the cluster map. */
    void runOnFirst(Consumer<Lane> task) {
        loops.get(0).execute(task);
    }

    void tryToLead(int partition) {
        loops.get(EventBusAddresses.laneOf(partition, loops.size()))
                .execute(lane -> lane.replicas().ifPresent(replicas -> replicas.tryToLead(partition)));
    }
}
