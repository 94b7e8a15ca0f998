package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;
import static io.trivet.simulation.scenario.ScriptedCluster.C;
import static io.trivet.simulation.scenario.ScriptedCluster.D;
import static io.trivet.simulation.scenario.ScriptedCluster.isolate;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.RowDamage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Row;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The {@link Scenario}s in which a leader must tell a damaged replica from an orphan or a lost purge. */
final class DamageScenarios {
    static final String KEY = "k";
    static final long REPAIR_MILLIS = 3_000;
    static final String IN_DOUBT = "in doubt";
    static final ConsensusSettings.Maintenance RARE_MAINTENANCE = ConsensusSettings.Maintenance.withoutCooldown(1_000);

    enum Damage {
        LOST,
        REVERTED,
        /** The lost write is a delete. */
        UNDELETED,
        /** The lost write is a delete whose tombstone is purged. */
        REVIVED,
        /** The purge of another key has raised the watermark above the lost row. */
        LOST_BELOW_WATERMARK,
        ALTERED,
        BAD_PAGE;

        String value() {
            return this == UNDELETED || this == REVIVED ? "absent" : "new";
        }
    }

    private DamageScenarios() {}

    /** All replicas settle two writes. Then the disk of one worker damages the key's row. */
    static ScriptedCluster withDamage(int worker, Damage damage) {
        boolean purges = damage == Damage.REVIVED || damage == Damage.LOST_BELOW_WATERMARK;
        ScriptedCluster cluster = purges ? new ScriptedCluster(RARE_MAINTENANCE) : new ScriptedCluster();
        cluster.leadAndPut(A, KEY, "old");
        Optional<Row> old = cluster.worker(worker).storedRow(KEY);
        if (damage.value().equals("absent")) {
            cluster.worker(A).execute(0, KEY, new Operation.Action.Delete());
        } else {
            cluster.worker(A).put(KEY, "new");
        }
        if (purges) {
            deleteAndPurgeAnotherKey(cluster);
        }
        cluster.run(REPAIR_MILLIS);
        switch (damage) {
            case LOST, LOST_BELOW_WATERMARK -> cluster.worker(worker).damage(KEY, Optional.empty());
            case ALTERED, BAD_PAGE -> cluster.worker(worker).alter(KEY, damage == Damage.BAD_PAGE);
            default -> cluster.worker(worker).damage(KEY, old);
        }
        return cluster;
    }

    static void deleteAndPurgeAnotherKey(ScriptedCluster cluster) {
        cluster.worker(A).put("other", "v");
        cluster.worker(A).execute(0, "other", new Operation.Action.Delete());
        cluster.run(cluster.settings().times().retention().purgeGraceMillis() * 3 / 2);
    }

    static Optional<String> forEach(Function<Damage, Optional<String>> check, Damage... kinds) {
        return Stream.of(kinds)
                .flatMap(damage -> check.apply(damage).map(failure -> damage + ": " + failure).stream())
                .findFirst();
    }

    /** The first read must be right. It also leads to a report, and to a repair where the page allows one. */
    static Optional<String> damagedLeader() {
        return forEach(
                damage -> {
                    ScriptedCluster cluster = withDamage(A, damage);
                    return expectRead(cluster, A, damage.value())
                            .or(() -> expectBlamed(cluster, A))
                            .or(() -> {
                                cluster.run(REPAIR_MILLIS);
                                cluster.drop(isolate(C));
                                return expectRead(cluster, B, damage == Damage.BAD_PAGE ? IN_DOUBT : damage.value());
                            });
                },
                Damage.values());
    }

    /** A and B cannot tell who is right. They must change nothing and serve the other keys, until C is back. */
    static Optional<String> keyInDoubt() {
        return forEach(
                damage -> {
                    ScriptedCluster cluster = withDamage(A, damage);
                    Optional<Row> good = cluster.worker(B).storedRow(KEY);
                    cluster.drop(isolate(C));
                    Optional<String> doubted = expectRead(cluster, A, IN_DOUBT);
                    Future<OperationResponse> write = cluster.worker(A).put("healthy", "v");
                    cluster.run(REPAIR_MILLIS);
                    cluster.drop(message -> false);
                    return doubted.or(() -> expect(true, ScriptedWorker.isDone(write), "another key is written"))
                            .or(() -> expect(good, cluster.worker(B).storedRow(KEY), "the row of B"))
                            .or(() -> expectRead(cluster, A, damage.value()));
                },
                Damage.REVIVED,
                Damage.LOST_BELOW_WATERMARK,
                Damage.ALTERED);
    }

    /** C is only late, so even an operator must not let A keep a deleted value. */
    static Optional<String> doubtWithLateVoter() {
        ScriptedCluster cluster = withDamage(A, Damage.REVIVED);
        cluster.drop(isolate(C));
        cluster.lead(A);
        cluster.worker(A).leader().leadership().setResolvesDoubts(true);
        cluster.worker(A).get(KEY);
        cluster.run(300);
        cluster.drop(message -> false);
        return expectRead(cluster, A, "absent");
    }

    /** C never returns, so the change waits until an operator lets A keep the newest row. */
    static Optional<String> resolvedDoubt() {
        ScriptedCluster cluster = withDamage(A, Damage.LOST_BELOW_WATERMARK);
        cluster.worker(C).markAsDown();
        cluster.drop(isolate(C));
        cluster.change(cluster.config().beginChange(WorkerSet.of(A, B, D)), A, A, B, D);
        cluster.run(REPAIR_MILLIS);
        boolean syncedInDoubt = cluster.worker(A).hasSynced();
        cluster.worker(A).leader().leadership().setResolvesDoubts(true);
        cluster.run(REPAIR_MILLIS);
        return expect(false, syncedInDoubt, "A has filled D in doubt")
                .or(() -> expect(true, cluster.worker(A).hasSynced(), "A has filled D"))
                .or(() -> expectRead(cluster, A, "new"));
    }

    /** C never returns, and A fills D. The row must reach D, although only one voter has it. */
    static Optional<String> replacedVoter(int damaged) {
        return forEach(
                damage -> {
                    ScriptedCluster cluster = withDamage(damaged, damage);
                    return replaceC(cluster).or(() -> expectRead(cluster, D, damage.value()));
                },
                Damage.LOST,
                Damage.UNDELETED,
                Damage.ALTERED,
                Damage.BAD_PAGE);
    }

    /** The keys in doubt must not fill the cache, or the leader would reject the healthy keys too. */
    static Optional<String> manyKeysInDoubt() {
        ScriptedCluster cluster = new ScriptedCluster();
        List<String> keys = IntStream.range(
                        0, 3 * cluster.settings().limits().cache().keys())
                .mapToObj(i -> "bad" + i)
                .toList();
        cluster.lead(A);
        cluster.worker(A).put(KEY, "new");
        for (String key : keys) {
            cluster.worker(A).put(key, "v");
            cluster.run(10);
        }
        cluster.run(REPAIR_MILLIS);
        keys.forEach(key -> cluster.worker(A).alter(key, false));
        cluster.worker(C).markAsDown();
        cluster.drop(isolate(C));
        cluster.lead(A);
        for (String key : keys) {
            cluster.worker(A).get(key);
            cluster.run(10);
        }
        return expectRead(cluster, A, "new");
    }

    /** C has learned that it is removed, and has dropped its rows. A has not, and must not take C for a witness. */
    static Optional<String> removedWitness() {
        ScriptedCluster cluster = new ScriptedCluster(RARE_MAINTENANCE);
        cluster.lead(A);
        cluster.worker(A).put(KEY, "new");
        cluster.change(cluster.config().beginChange(WorkerSet.of(A, B, D)), A, A, B, C, D);
        cluster.worker(A).restart();
        cluster.lead(A);
        cluster.change(cluster.config().completeChange(), A, C);
        cluster.worker(A).damageWhileRunning(KEY, Optional.empty());
        cluster.drop(message -> message.to() == B && message.isRequest(ReplicaRequest.ReadStamp.class));
        Future<OperationResponse> read = cluster.worker(A).get(KEY);
        cluster.run(50);
        cluster.drop(message -> false);
        cluster.run(300);
        return expect(Optional.of("new"), ScriptedWorker.valueOf(read), "the read");
    }

    /** A read finds one lost row. No later list may lack the other one, even if A is elected again. */
    static Optional<String> listAfterDamage(boolean resigns) {
        ScriptedCluster cluster = new ScriptedCluster(RARE_MAINTENANCE);

        cluster.lead(A);
        List.of(KEY, "next").forEach(key -> cluster.worker(A).put(key, "new"));
        cluster.run(2 * REPAIR_MILLIS);
        List.of(KEY, "next").forEach(key -> cluster.worker(A).damage(key, Optional.empty()));
        cluster.worker(A).onMap(cluster.map());
        cluster.lead(A);
        cluster.worker(A).get(KEY).onSuccess(read -> {
            if (resigns) {
                cluster.worker(A).replica().resign("the script says so");
            }
        });
        cluster.run(50);
        cluster.lead(A);
        Future<List<String>> list = cluster.worker(A).list(() -> {}, () -> {});
        cluster.run(50);
        return expect(2, list.succeeded() ? list.result().size() : 0, "the keys of the list");
    }

    /** B has missed a write, and cannot be repaired for a long time. That must not look like damage when A fails. */
    static Optional<String> missedWriteBeforePurge() {
        ScriptedCluster cluster = new ScriptedCluster(RARE_MAINTENANCE);
        cluster.lead(A);
        cluster.drop(message -> message.to() == B
                && message.request() instanceof ReplicaRequest.Accept accept
                && accept.entries().get(0).key().equals(Bytes.utf8(KEY)));
        cluster.worker(A).put(KEY, "new");
        deleteAndPurgeAnotherKey(cluster);
        cluster.drop(isolate(A));
        return expectRead(cluster, C, "new");
    }

    /** B misses a purge, and then A fails. The tombstone that only B has must not put the key in doubt. */
    static Optional<String> lostPurge() {
        ScriptedCluster cluster = new ScriptedCluster(RARE_MAINTENANCE);
        cluster.leadAndPut(A, KEY, "old");
        cluster.drop(message -> message.to() == B && message.isRequest(ReplicaRequest.Purge.class));
        cluster.worker(A).execute(0, KEY, new Operation.Action.Delete());
        long limitMillis = 2 * cluster.settings().times().retention().purgeGraceMillis();
        for (int i = 0; i < limitMillis && cluster.worker(C).storedRow(KEY).isPresent(); i++) {
            cluster.run(1);
        }
        cluster.drop(isolate(A));
        return expect(Optional.empty(), cluster.worker(C).storedRow(KEY), "the row of C")
                .or(() -> expectRead(cluster, B, "absent"));
    }

    /** Completes the change as soon as A allows it, before a scrub can run. */
    static Optional<String> replaceC(ScriptedCluster cluster) {
        cluster.worker(C).markAsDown();
        cluster.drop(isolate(C).or(isolate(D)));
        cluster.change(cluster.config().beginChange(WorkerSet.of(A, B, D)), A, A, B, D);
        cluster.drop(isolate(C));
        for (int i = 0; i < REPAIR_MILLIS && !cluster.worker(A).hasSynced(); i++) {
            cluster.run(1);
        }
        cluster.change(cluster.config().completeChange(), A, A, B, D);
        cluster.run(REPAIR_MILLIS);
        return expect(true, cluster.worker(A).hasSynced(), "A has filled D");
    }

    static Optional<String> expectRead(ScriptedCluster cluster, int leader, String value) {
        cluster.lead(leader);
        Future<OperationResponse> read = cluster.worker(leader).get(KEY);
        cluster.run(300);
        boolean inDoubt = read.succeeded()
                && read.result().outcome().equals(OperationOutcome.Rejected.because(OperationOutcome.Reason.DAMAGED));
        return expect(Optional.of(value), inDoubt ? Optional.of(IN_DOUBT) : ScriptedWorker.valueOf(read), "the read");
    }

    static Optional<String> expectBlamed(ScriptedCluster cluster, Integer... workers) {
        List<Integer> blamed = cluster.worker(A).damageReports().stream()
                .map(RowDamage::worker)
                .distinct()
                .toList();
        return expect(List.of(workers), blamed, "the workers that A reports as damaged");
    }

    static <T> Optional<String> expect(T expected, T actual, String subject) {
        return expected.equals(actual)
                ? Optional.empty()
                : Optional.of(subject + ": expected " + expected + ", but found " + actual);
    }
}
