package io.trivet.deploy.walk;

import io.trivet.deploy.walk.ChaosFault.Kind;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;

/** Workers that come, go, and lose all they have. One change at a time: two losses at once may lose data for good. */
final class MembershipFaults {
    /** Orders are refused while those are away who would have to carry them out. */
    private static final Duration TIMEOUT = Duration.ofSeconds(180);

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

    private ChaosFault added() {
        return change(
                Kind.WORKER_ADDED,
                ChaosFault.MEMBERSHIP,
                "a worker added",
                () -> load.nodeUp(cluster.addWithRetries(TIMEOUT)));
    }

    private ChaosFault removed(String worker) {
        return change(Kind.WORKER_REMOVED, worker, worker + " removed", () -> {
            load.nodeRemoved(cluster.node(worker));
            cluster.retry(TIMEOUT, () -> cluster.remove(worker));
        });
    }

    private ChaosFault replaced(String worker) {
        return change(Kind.WORKER_REPLACED, worker, worker + " lost with all its data, and replaced", () -> {
            cluster.lose(worker);
            cluster.retry(TIMEOUT, () -> cluster.replace(worker));
        });
    }

    /** It is over when the cluster says so: until then there may be fewer copies than the next change needs. */
    private ChaosFault change(Kind kind, String target, String text, Runnable change) {
        return new ChaosFault(kind, target, text, () -> {
            change.run();
            // While others are harmed it may take longer than anybody waits.
            inspector.settlesWithin(SETTLE_TIMEOUT);
        });
    }
}
