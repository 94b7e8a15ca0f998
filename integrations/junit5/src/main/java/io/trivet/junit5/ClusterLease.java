package io.trivet.junit5;

import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The use of a cluster by one test class. Classes that run one after another reuse a cluster, and classes that run in
 * parallel get different clusters.
 */
final class ClusterLease implements AutoCloseable {
    private static final Map<String, Queue<TrivetCluster>> IDLE_BY_OPTIONS = new ConcurrentHashMap<>();
    private static final long TURN_TIMEOUT_MINUTES = 60;

    private final TrivetClusterOptions options;
    private final Queue<TrivetCluster> idle;
    private final Semaphore turn = new Semaphore(1, true);
    private TrivetCluster cluster;

    ClusterLease(TrivetClusterOptions options) {
        this.options = options;
        this.idle =
                IDLE_BY_OPTIONS.computeIfAbsent(options.toFields().toString(), key -> new ConcurrentLinkedQueue<>());
        this.cluster = Optional.ofNullable(idle.poll()).orElseGet(() -> TrivetCluster.start(options));
    }

    /** Replaces a cluster that was closed, so that one broken test does not fail all later tests. */
    synchronized TrivetCluster cluster() {
        if (!cluster.isOpen()) {
            cluster = TrivetCluster.start(options);
        }
        return cluster;
    }

    /** Waits until no other test of the class runs. Run the result to end the turn. */
    Runnable awaitTurn() throws InterruptedException {
        if (!turn.tryAcquire(TURN_TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
            throw new IllegalStateException("Other tests of this class have used the cluster for an hour.");
        }
        return turn::release;
    }

    /** Closes the cluster if the action fails, because the cluster is then unfit for other tests. */
    synchronized void restore(Consumer<TrivetCluster> action) {
        try {
            if (cluster.isOpen()) {
                action.accept(cluster);
            }
        } catch (RuntimeException e) {
            cluster.closeAfter(e);
            throw e;
        }
    }

    @Override
    public synchronized void close() {
        idle.add(cluster);
    }
}
