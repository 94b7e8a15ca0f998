package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.DamageScenarios.RARE_MAINTENANCE;
import static io.trivet.simulation.scenario.DamageScenarios.REPAIR_MILLIS;
import static io.trivet.simulation.scenario.DamageScenarios.expect;
import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;
import static io.trivet.simulation.scenario.ScriptedCluster.C;
import static io.trivet.simulation.scenario.ScriptedCluster.D;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Row;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.listing.LaneKeyListing;
import io.trivet.core.listing.LanePage;
import io.trivet.core.listing.LaneQuery;
import io.trivet.core.listing.SnapshotMark;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The {@link Scenario}s for cached folders, for the witnesses of lists, and for small snapshots. A leads at first. */
final class FolderScenarios {
    private static final KeySpan ALL_KEYS = KeySpan.of(Bytes.EMPTY, Bytes.EMPTY);
    private static final LaneQuery SMALL_QUERY =
            new LaneQuery(List.of(0), ALL_KEYS, 10, true, LaneQuery.NO_SNAPSHOT, true);
    private static final Operation.Action DELETE = new Operation.Action.Delete();

    private final ScriptedCluster cluster = new ScriptedCluster(RARE_MAINTENANCE);
    private final ScriptedWorker leader = cluster.worker(A);
    private final LaneKeyListing listing = leader.newListing();

    /** A list finds a key's leader by its hash, so the keys must really belong to partition 0. */
    private final List<String> keys = IntStream.range(10, 100)
            .mapToObj(number -> "k" + number)
            .filter(key -> cluster.map().partitionOf(Bytes.utf8(key).array()) == 0)
            .toList();

    private final String first = keys.get(0);
    private final String second = keys.get(1);

    FolderScenarios() {
        cluster.leadAndPut(A, first, "old");
        cluster.run(2 * REPAIR_MILLIS);
    }

    /** A write is chosen after both queries of the load, and is stored before their results arrive. */
    Optional<String> writeDuringLoad(boolean deletes) {
        list();
        cluster.hold(message -> message.isResponse(ReplicaResponse.SpanPage.class));
        ScriptedWorker.list(listing, SMALL_QUERY);
        cluster.run(5);
        if (deletes) {
            leader.execute(0, first, DELETE);
        } else {
            leader.put(first, "new");
        }
        cluster.run(5);
        cluster.release();
        return expectList(deletes ? List.of() : List.of("new"));
    }

    /** A has not noticed that B became leader with C and wrote. A must not list its cached row. */
    Optional<String> replacedLeader() {
        cache();
        writeUnnoticedByA();
        return expect(true, list().failed(), "the list is refused");
    }

    /** B writes, and A learns of that only when it renews its ballot. A then leads on. */
    Optional<String> leaderInBetween() {
        cache();
        writeUnnoticedByA();
        cluster.change(cluster.config().withNextEpoch(), A, A);
        cluster.run(REPAIR_MILLIS);
        return expectList(List.of("new"));
    }

    /** A list starts under the new ballot, before A learns of B. Its query outlasts the next verification. */
    Optional<String> listDuringRenewal() {
        leader.letWitnessesAgree();
        writeUnnoticedByA();
        cluster.hold(message -> message.isResponse(ReplicaResponse.Promised.class));
        leader.leader().leadership().reconfigure(cluster.config().withNextEpoch());
        cluster.run(5);
        Future<List<String>> list = leader.list(() -> {}, () -> {
            cluster.release();
            cluster.run(REPAIR_MILLIS);
        });
        cluster.run(50);
        return expect(List.of("new"), list.otherwise(List.of("new")).result(), "the list");
    }

    /** The transaction may commit at any time, so the list must wait for it. */
    Optional<String> intentInCachedFolder() {
        cache();
        writeIntent(first);
        return expect(false, list().succeeded(), "the list has passed an intent");
    }

    /** Only the witness has the intent of a new key, and a new leader looks for intents in its own replica. */
    Optional<String> lostIntent() {
        writeIntent(second);
        cluster.run(2 * REPAIR_MILLIS);
        lose(second);
        return expect(false, list().succeeded(), "the list has passed a lost intent");
    }

    /** The leader has lost a new key, a change or a deletion. No read has noticed that. */
    Optional<String> damagedLeader() {
        Operation.Action put = new Operation.Action.Put(Bytes.utf8("new"), "", Operation.Action.NO_TTL);
        return loseWrite(second, put, List.of("old", "new"))
                .or(() -> loseWrite(first, put, List.of("new", "new")))
                .or(() -> loseWrite(second, DELETE, List.of("new")));
    }

    private Optional<String> loseWrite(String key, Operation.Action write, List<String> values) {
        Optional<Row> before = leader.storedRow(key);
        leader.execute(0, key, write);
        cluster.run(2 * REPAIR_MILLIS);
        leader.damageWhileRunning(key, before);
        restart();
        return expectList(values);
    }

    /** B has missed a deletion, so its page is full before the key that A has lost. */
    Optional<String> shortPageOfWitness() {
        leader.put(second, "lost");
        Optional<Row> deleted = leader.storedRow(first);
        leader.execute(0, first, DELETE);
        cluster.run(2 * REPAIR_MILLIS);
        lose(second);
        cluster.worker(B).damageWhileRunning(first, deleted);
        Future<LanePage> page = listing.list(new LaneQuery(List.of(0), ALL_KEYS, 1, true, LaneQuery.NO_SNAPSHOT));
        cluster.run(100);
        return expect(false, page.succeeded() && page.result().items().isEmpty(), "the page lacks the lost key");
    }

    /** C has learned that it is removed, and has dropped its rows. A has not, and must not take C for a witness. */
    Optional<String> removedWitness() {
        cluster.change(cluster.config().beginChange(WorkerSet.of(A, B, D)), A, A, B, C, D);
        restart();
        cluster.change(cluster.config().completeChange(), A, C);
        leader.damageWhileRunning(first, Optional.empty());
        cluster.drop(message -> message.to() == B && message.isRequest(ReplicaRequest.ListSpan.class));
        Future<List<String>> list = list();
        cluster.drop(message -> false);
        return expect(false, List.of().equals(list.result()), "the list lacks the lost key");
    }

    /** A learns that it is removed before the others do, and drops its rows. */
    Optional<String> removedLeader() {
        leader.letWitnessesAgree();
        cluster.change(cluster.config().beginChange(WorkerSet.of(B, C, D)), A, A, B, C, D);
        cluster.change(cluster.config().completeChange(), B, A);
        Future<LanePage> page = listing.list(ScriptedWorker.allKeys(LaneQuery.NO_SNAPSHOT));
        cluster.run(100);
        return expect(
                false, page.succeeded() && page.result().unservedPartitions().isEmpty(), "A has listed");
    }

    /** The preferred witness is frozen, and no detector has noticed that yet. */
    Optional<String> frozenWitness() {
        cluster.drop(ScriptedCluster.isolate(B));
        return expect(true, list().succeeded(), "the list has ended");
    }

    /** A write is chosen between the two rounds. Another lane may show a later write of the same client. */
    Optional<String> writeDuringSmallSnapshot() {
        listing.mark(new SnapshotMark(ScriptedWorker.allKeys(1), SnapshotMark.Step.MARK));
        leader.put(first, "new");
        cluster.run(50);
        Future<LanePage> page = listing.list(new LaneQuery(List.of(0), ALL_KEYS, 10, true, 1, true));
        cluster.run(50);
        return expect(true, page.failed(), "the snapshot is refused");
    }

    private void writeUnnoticedByA() {
        cluster.drop(ScriptedCluster.isolate(A));
        cluster.leadAndPut(B, first, "new");
        cluster.drop(message -> false);
    }

    private void writeIntent(String key) {
        TransactionStep.Query nothing = TransactionStep.Query.NOTHING;
        leader.execute(0, key, new TransactionStep.WriteIntent(1, 60_000, Optional.empty(), Optional.empty(), nothing));
        cluster.run(10);
    }

    private void lose(String key) {
        leader.damageWhileRunning(key, Optional.empty());
        restart();
    }

    /** Afterwards, no cache hides the damage. */
    private void restart() {
        leader.restart();
        leader.onMap(cluster.map());
        cluster.lead(A);
    }

    /** The second list loads the folder. */
    private void cache() {
        list();
        list();
    }

    private Future<List<String>> list() {
        Future<List<String>> list = ScriptedWorker.list(listing, SMALL_QUERY);
        cluster.run(100);
        return list;
    }

    /** A list that finds damage fails, and its gateway repeats it. */
    private Optional<String> expectList(List<String> values) {
        Future<List<String>> list = list();
        cluster.run(REPAIR_MILLIS);
        return expect(values, list.failed() ? list().result() : list.result(), "the list");
    }
}
