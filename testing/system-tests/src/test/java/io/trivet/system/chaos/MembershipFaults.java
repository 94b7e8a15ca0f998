package io.trivet.system.chaos;

import io.trivet.system.chaos.ChaosFault.Kind;
import io.trivet.system.cluster.ClusterInspector;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.cluster.NodeUnderTest;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/** Adds, removes and replaces random workers. Run one change at a time: losing two workers at once can lose data. */
final class MembershipFaults {
    /** Long, because other faults can make admin commands fail for a while. */
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(60);

    private final LocalTestCluster cluster;
    private final ChaosLoad load;
    private final ClusterInspector inspector;

    MembershipFaults(LocalTestCluster cluster, ChaosLoad load, ClusterInspector inspector) {
        this.cluster = cluster;
        this.load = load;
        this.inspector = inspector;
    }

    ChaosFault next(SplittableRandom random) {
        List<NodeUnderTest> workers = cluster.workers();
        String worker = workers.get(random.nextInt(workers.size())).name();
        boolean more = workers.size() <= 4 && cluster.hasRoom();
        return switch (random.nextInt(3)) {
            case 0 -> more ? added() : replaced(worker);
            case 1 -> workers.size() > 4 ? removed(worker) : replaced(worker);
            default -> replaced(worker);
        };
    }

    ChaosFault added() {
        return change(
                Kind.WORKER_ADDED,
                ChaosFault.MEMBERSHIP,
                "a worker added",
                () -> load.nodeUp(cluster.addWithRetries(TIMEOUT)));
    }

    ChaosFault removed(String worker) {
        return change(Kind.WORKER_REMOVED, worker, worker + " removed", () -> {
            load.nodeRemoved(cluster.node(worker));
            cluster.retry(TIMEOUT, () -> cluster.remove(worker));
        });
    }

    ChaosFault replaced(String worker) {
        return change(Kind.WORKER_REPLACED, worker, worker + " lost with all its data, and replaced", () -> {
            cluster.lose(worker);
            cluster.retry(TIMEOUT, () -> cluster.replace(worker));
        });
    }

    /** Waits for the cluster to settle. Until then there may be too few replicas for the next change. */
    private ChaosFault change(Kind kind, String target, String text, Runnable change) {
        return new ChaosFault(kind, target, text, () -> {
            change.run();
            // A timeout is not a failure here, because other faults can delay rebalancing.
            inspector.settlesWithin(SETTLE_TIMEOUT);
        });
    }
}
