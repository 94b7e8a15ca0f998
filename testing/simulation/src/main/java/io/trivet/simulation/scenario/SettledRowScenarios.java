package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;
import static io.trivet.simulation.scenario.ScriptedCluster.C;
import static io.trivet.simulation.scenario.ScriptedCluster.D;
import static io.trivet.simulation.scenario.ScriptedCluster.E;

import io.trivet.core.consensus.protocol.ConsensusSettings.Cooldown;
import io.trivet.core.consensus.protocol.ConsensusSettings.Maintenance;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The {@link Scenario}s in which a bug would settle rows that the replicas do not share. */
final class SettledRowScenarios {
    private SettledRowScenarios() {}

    /** A scrub would repair the damage before the script can see it. */
    static ScriptedCluster withoutScrub() {
        Cooldown never = new Cooldown(Integer.MAX_VALUE, Long.MAX_VALUE);
        return new ScriptedCluster(new Maintenance(20, 0, never, never));
    }

    /**
     * A has compared its rows with B. Unnoticed by A, B becomes leader and stores a write that is never chosen. A
     * renews its ballot, and must compare again before it settles. Otherwise B would later take that write for chosen.
     */
    static Optional<String> settledOrphan() {
        ScriptedCluster cluster = withoutScrub();
        cluster.lead(A);
        cluster.worker(A).put("k", "old");
        cluster.run(500);

        cluster.drop(ScriptedCluster.isolate(A).or(message -> message.isRequest(ReplicaRequest.Accept.class)));
        cluster.lead(B);
        cluster.worker(B).put("k", "unchosen");
        cluster.run(10);
        cluster.drop(ScriptedCluster.isolate(B));
        cluster.change(cluster.config().withNextEpoch(), A, A, C);
        cluster.worker(B).replica().resign("the script says so");
        cluster.drop(message -> false);
        cluster.run(2_000);

        cluster.lead(B);
        Future<OperationResponse> read = cluster.worker(B).get("k");
        cluster.run(50);
        return ScriptedWorker.valueOf(read)
                .filter("unchosen"::equals)
                .map(value -> "a read returned an unchosen write");
    }

    /**
     * A's own replica misses more writes than A can record. A must store these rows from its cache before it settles.
     * Otherwise it would not find them when it leads again.
     */
    static Optional<String> leaderMissesWrites() {
        ScriptedCluster cluster = withoutScrub();
        List<String> keys = IntStream.rangeClosed(0, cluster.settings().limits().missedKeys())
                .mapToObj(i -> "k" + i)
                .toList();
        cluster.lead(A);
        cluster.run(500);
        cluster.dropOwn(ReplicaRequest.Accept.class::isInstance);
        keys.forEach(key -> cluster.worker(A).put(key, "new"));
        cluster.run(50);
        cluster.dropOwn(request -> false);
        cluster.run(2_000);
        return takeOverAndRead(cluster, A, keys);
    }

    /**
     * Five replicas vote. While A waits in a comparison with B, B writes with D and E. A renews its ballot, and its
     * pass continues with C. A and C are equal, but both lack the write, so that comparison must not count.
     */
    static Optional<String> unverifiedComparison() {
        ScriptedCluster cluster = withoutScrub();
        cluster.lead(A);
        cluster.change(cluster.config().beginChange(WorkerSet.of(A, B, C, D, E)), A, A, B, C, D, E);
        cluster.change(cluster.config().completeChange(), A, A, B, C, D, E);
        cluster.run(500);
        cluster.drop(message -> message.to() == B && message.isRequest(ReplicaRequest.ListKeys.class));
        cluster.change(cluster.config().withNextEpoch(), A, A, B, C, D, E);

        cluster.drop(ScriptedCluster.isolate(A).or(ScriptedCluster.isolate(C)));
        cluster.lead(B);
        cluster.worker(B).put("k", "new");
        cluster.run(10);
        cluster.worker(B).replica().resign("the script says so");

        // A learns the row from B, D and E alone. So it has no reason to write the row again, which would repair C.
        cluster.dropOwn(ReplicaRequest.Read.class::isInstance);
        cluster.drop(message -> message.to() == C && message.isRequest(ReplicaRequest.Read.class));
        cluster.change(cluster.config().withNextEpoch(), A, A, B, C, D, E);
        cluster.dropOwn(request -> false);
        cluster.drop(message -> false);
        cluster.run(2_000);
        return takeOverAndRead(cluster, C, List.of("k"));
    }

    /**
     * A write reaches only A, and keeps running for several rounds of settling. A leads again and lists the write, so B
     * and C must have it too.
     */
    static Optional<String> settlingDuringWrite() {
        ScriptedCluster cluster = withoutScrub();
        cluster.leadAndPut(A, "k", "old");
        cluster.drop(message -> message.isRequest(ReplicaRequest.Accept.class));
        cluster.worker(A).put("k", "new");
        cluster.run(250);
        cluster.worker(A).replica().resign("the script says so");
        cluster.drop(message -> false);
        cluster.lead(A);
        Future<List<String>> list = cluster.worker(A).list(() -> {}, () -> {});
        cluster.run(50);
        cluster.drop(ScriptedCluster.isolate(A));
        return DamageScenarios.expect(List.of("new"), list.result(), "the list")
                .or(() -> DamageScenarios.expectRead(cluster, B, "new"));
    }

    private static Optional<String> takeOverAndRead(ScriptedCluster cluster, int leader, List<String> keys) {
        cluster.worker(A).replica().resign("the script says so");
        cluster.lead(leader);
        List<Future<OperationResponse>> reads =
                keys.stream().map(cluster.worker(leader)::get).toList();
        cluster.run(50);
        return reads.stream()
                .map(ScriptedWorker::valueOf)
                .filter(value -> !value.equals(Optional.of("new")))
                .findFirst()
                .map(value -> "a read of an acknowledged write returned " + value.orElse("nothing"))
                // The witness corrects such a read, but a list would have been wrong.
                .or(() -> cluster.worker(leader).damageReports().stream()
                        .findFirst()
                        .map(damage -> "a healthy disk counts as damaged: " + damage));
    }
}
