package io.trivet.simulation.node;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.watch.WatchFilter;
import io.trivet.fixture.SimScheduler;
import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.SeededRandom;
import io.trivet.simulation.workload.TestedCluster;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Sends more requests at once than the {@link SmallLimits} admit. They have their own keys, which the invariants check
 * but the history leaves out. Any request may fail, but each must get an answer.
 */
final class Bursts {
    static final int KEYS = 36;

    private static final int BURSTS_DURING_FAULTS = 2;

    private final NodeCluster cluster;
    private final SeededRandom random;
    private final RunOptions options;
    private final SimCalls calls;
    private final List<Call> unanswered = new ArrayList<>();

    /** Only the death of its gateway excuses a missing answer. */
    private record Call(String name, SimScheduler gateway, Future<?> answer) {}

    Bursts(NodeCluster cluster, SeededRandom random, RunOptions options) {
        this.cluster = cluster;
        this.random = random;
        this.options = options;
        this.calls = new SimCalls(cluster, random);
    }

    /** Two thirds of the keys are in one group, and so in one partition. */
    static Bytes key(int number) {
        return Bytes.utf8(TestedCluster.BURST_PREFIX.text() + (number % 3 == 0 ? "" : "@g/") + number);
    }

    void sendDuringFaults() {
        for (int i = 0; i < BURSTS_DURING_FAULTS; i++) {
            cluster.time()
                    .schedule(random.below(3_000 * cluster.profile().times().stretch()), () -> {
                        if (!cluster.isHealed()) {
                            cluster.whenNotPaused(this::send);
                        }
                    });
        }
    }

    void send() {
        SimNode gateway = cluster.pickGateway(random);
        Action action = drawAction();
        int keys = random.oneIn(4) ? 3 : KEYS;
        cluster.trace()
                .add(() -> "burst at " + gateway + ": " + action.getClass().getSimpleName() + " on " + keys + " keys");
        if (random.oneIn(3)) {
            repeat(
                    KEYS / 3,
                    "a transaction",
                    gateway,
                    i -> calls.transact(
                            gateway, action, List.of(key(2 * i % keys), key((2 * i + 1) % keys)), drawTimeout()));
        } else {
            repeat(KEYS, "an operation", gateway, i -> calls.submit(gateway, action, key(i % keys), drawTimeout()));
        }
        if (random.oneIn(2)) {
            repeat(KEYS / 6, "a list", gateway, i -> calls.list(gateway, key(i), random.oneIn(2), drawTimeout()));
        }
        if (options.backedUp() && random.oneIn(2)) {
            repeat(3, "a backup", gateway, i -> calls.backUp(gateway));
        }
        if (options.watched() && cluster.isHealed()) {
            cluster.nodes().forEach(this::watchBriefly);
        }
    }

    private Action drawAction() {
        Bytes large = calls.largeValue();
        return random.pick(List.of(
                new Action.Get(),
                new Action.Delete(),
                new Action.Put(Bytes.EMPTY, "", Action.NO_TTL),
                new Action.Put(large, "", random.between(1, 200)),
                new Action.Put(large, "", Action.NO_TTL),
                new Action.Put(large, "", Action.NO_TTL)));
    }

    /** A short timeout abandons the request at some stage of its way. */
    private int drawTimeout() {
        return random.oneIn(3) ? random.between(1, 30) : calls.usualTimeoutMillis();
    }

    private void repeat(int times, String name, SimNode gateway, IntFunction<Future<?>> call) {
        for (int i = 0; i < times; i++) {
            unanswered.add(new Call(name + " at " + gateway, gateway.time(), call.apply(i)));
        }
    }

    private void watchBriefly(SimNode node) {
        node.time()
                .deliver(() -> node.process()
                        .watches()
                        .watch(
                                new WatchFilter(TestedCluster.BURST_PREFIX, random.oneIn(2)),
                                Optional.empty(),
                                event -> {})
                        .ifPresent(subscription -> node.time().schedule(random.below(500), subscription::cancel)));
    }

    Optional<String> findUnanswered() {
        unanswered.removeIf(call -> call.answer.isComplete() || !call.gateway.isAlive());
        return unanswered.stream()
                .map(call -> "stuck: " + call.name + " never gets an answer")
                .findFirst();
    }
}
