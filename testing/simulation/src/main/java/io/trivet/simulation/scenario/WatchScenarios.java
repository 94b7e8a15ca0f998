package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;
import static io.trivet.simulation.scenario.ScriptedCluster.C;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import java.util.Optional;

/** The {@link Scenario}s in which a watcher resumes after a change of leader. */
final class WatchScenarios {
    private static final String KEY = "watched";

    private WatchScenarios() {}

    /**
     * Unnoticed by A, B leads and writes. A renews its ballot, and answers a poll before it has compared its rows. The
     * watcher then resumes at C.
     */
    static Optional<String> interruptedLeader() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.lead(A);
        ScriptedWatcher watcher = new ScriptedWatcher(cluster, A, KEY);
        cluster.drop(ScriptedCluster.isolate(A));
        cluster.leadAndPut(B, KEY, "new");
        cluster.drop(message -> false);
        cluster.stallVerifications();
        cluster.change(cluster.config().withNextEpoch(), A, A, C);
        return pollAndFailOver(cluster, watcher, A);
    }

    /** B misses a write, leads, and answers a poll before it has compared its rows. The watcher then resumes at C. */
    static Optional<String> unverifiedLeader() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.lead(A);
        ScriptedWatcher watcher = new ScriptedWatcher(cluster, A, KEY);
        cluster.drop(ScriptedCluster.isolate(B));
        put(cluster, A, KEY, "new");
        cluster.worker(A).replica().resign("the script says so");
        cluster.drop(message -> message.from() != B && message.isRequest(ReplicaRequest.Accept.class));
        cluster.stallVerifications();
        cluster.lead(B);
        return pollAndFailOver(cluster, watcher, B);
    }

    private static Optional<String> pollAndFailOver(ScriptedCluster cluster, ScriptedWatcher watcher, int leader) {
        watcher.poll(leader);
        cluster.worker(leader).replica().resign("the script says so");
        cluster.drop(ScriptedCluster.isolate(leader));
        cluster.dropOwn(request -> false);
        cluster.lead(C);
        cluster.run(300);
        watcher.poll(C);
        return watcher.checkHasSeen("new");
    }

    /**
     * One watcher misses a write of A, and another starts at the next leader B. Both resume at C after a gap, and the
     * second watcher's scan runs first.
     */
    static Optional<String> scanOfLaterBallot() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.lead(A);
        ScriptedWatcher early = new ScriptedWatcher(cluster, A, KEY);
        put(cluster, A, KEY, "new");
        cluster.lead(B);
        ScriptedWatcher late = new ScriptedWatcher(cluster, B, KEY);
        overflowBuffer(cluster, B);
        cluster.lead(C);
        late.poll(C);
        early.poll(C);
        return early.checkHasSeen("new");
    }

    /**
     * Two watchers resume at B after a gap, and a write comes between their polls. If the buffer then overflows, it
     * drops that write.
     */
    static Optional<String> writeAfterScan(boolean overflows) {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.lead(A);
        ScriptedWatcher first = new ScriptedWatcher(cluster, A, KEY);
        ScriptedWatcher second = new ScriptedWatcher(cluster, A, KEY);
        overflowBuffer(cluster, A);
        cluster.lead(B);
        first.poll(B);
        put(cluster, B, KEY, "new");
        if (overflows) {
            overflowBuffer(cluster, B);
        }
        second.poll(B);
        return second.checkHasSeen("new");
    }

    private static void overflowBuffer(ScriptedCluster cluster, int leader) {
        for (int i = 0; i <= ScriptedWorker.WATCH_LIMITS.maxKeys(); i++) {
            put(cluster, leader, "other" + i, "v");
        }
    }

    private static void put(ScriptedCluster cluster, int leader, String key, String value) {
        cluster.worker(leader).put(key, value);
        cluster.run(20);
    }
}
