package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;

import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.Operation;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.listing.LaneKeyListing;
import io.trivet.core.listing.LaneQuery;
import io.trivet.core.listing.SnapshotMark;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The {@link Scenario}s in which a leader's keys change during a list. */
final class ListScenarios {
    /** A list finds a key's leader by its hash, so the key must really belong to partition 0. */
    private static final String KEY = "e";

    private static final long SNAPSHOT = 1;

    private ListScenarios() {}

    /** B and C have stored a write. A's database gets it only after the query, but before A sees the result. */
    static Optional<String> lateOwnRow() {
        ScriptedCluster cluster = withValue("old");

        cluster.dropOwn(ReplicaRequest.Accept.class::isInstance);
        cluster.worker(A).put(KEY, "chosen");
        cluster.run(10);
        return check(cluster, cluster.worker(A).list(() -> {}, () -> {
            cluster.dropOwn(request -> false);
            cluster.worker(A).replica().activeLeader(0).orElseThrow().cache().storeAllLocally();
            cluster.run(10);
        }));
    }

    /** B has missed a write, and leads. It has loaded the metadata, but has not compared its rows yet. */
    static Optional<String> unverifiedLeader() {
        ScriptedCluster cluster = withValue("old");
        cluster.drop(ScriptedCluster.isolate(B));
        cluster.worker(A).put(KEY, "chosen");
        cluster.run(10);
        cluster.drop(ScriptedCluster.isolate(A));
        cluster.stallVerifications();
        cluster.lead(B);
        cluster.worker(B).leader().cache().load(PartitionMetadata.KEY);
        cluster.run(20);
        return check(cluster, cluster.worker(B).list(() -> {}, () -> {}).otherwise(List.of("chosen")));
    }

    /** A write starts after the list. It reaches only A's database, and does so before the query. */
    static Optional<String> earlyOwnRow() {
        ScriptedCluster cluster = withValue("chosen");

        cluster.drop(message -> message.isRequest(ReplicaRequest.Accept.class));
        return check(cluster, cluster.worker(A).list(() -> cluster.worker(A).put(KEY, "unchosen"), () -> {}));
    }

    /** A touch starts before the expiry, and is chosen after the marks. So the key has never been absent. */
    static Optional<String> renewalDuringMark() {
        ScriptedCluster cluster = withValue("chosen");
        cluster.worker(A).execute(0, KEY, new Operation.Action.Touch(20));
        cluster.run(10);
        cluster.hold(message -> message.isResponse(ReplicaResponse.Accepted.class));
        cluster.worker(A).execute(0, KEY, new Operation.Action.Touch(60_000));
        cluster.run(20);
        LaneKeyListing listing = marked(cluster);
        cluster.release();
        return checkUnlessRefused(cluster, listing);
    }

    /** A write starts after the marks. It is chosen after the query, while the list reads its key. */
    static Optional<String> writeDuringSnapshotRead() {
        ScriptedCluster cluster = withValue("chosen");

        LaneKeyListing listing = marked(cluster);
        cluster.hold(message -> message.isResponse(ReplicaResponse.Confirmed.class));
        cluster.worker(A).put(KEY, "later");
        Future<List<String>> list = ScriptedWorker.list(listing, SNAPSHOT);
        cluster.run(10);
        cluster.release();
        return check(cluster, list);
    }

    /** A client writes at A, and then at B. Both writes come after A's second mark, and before B's second mark. */
    static Optional<String> writesBetweenMarks() {
        ScriptedCluster cluster = withValue("old");
        String other = IntStream.range(0, 100)
                .mapToObj(i -> "k" + i)
                .filter(key -> cluster.map().partitionOf(Bytes.utf8(key).array()) == 1)
                .findFirst()
                .orElseThrow();
        cluster.worker(B).replica().tryToLead(1);
        cluster.run(500);
        LaneKeyListing first = cluster.worker(A).newListing();
        LaneKeyListing second = cluster.worker(B).newListing();
        LaneQuery query = new LaneQuery(List.of(1), KeySpan.of(Bytes.EMPTY, Bytes.EMPTY), 10, true, SNAPSHOT);
        boolean unchanged = false;
        for (int round = 1; round <= 5 && !unchanged; round++) {
            unchanged = isUnchanged(first, ScriptedWorker.allKeys(SNAPSHOT));
            if (round == 2) {
                cluster.worker(A).put(KEY, "new");
                cluster.run(50);
                cluster.worker(B).put(1, other, "new");
                cluster.run(50);
            }
            unchanged &= isUnchanged(second, query);
        }
        Future<List<String>> earlier = ScriptedWorker.list(first, SNAPSHOT);
        Future<Integer> later =
                second.list(query).map(page -> page.led().items().size());
        cluster.run(50);
        return List.of("new").equals(earlier.result()) || later.result() == 0
                ? Optional.empty()
                : Optional.of("a snapshot has a client's second write, but not its first");
    }

    private static boolean isUnchanged(LaneKeyListing listing, LaneQuery query) {
        SnapshotMark mark = new SnapshotMark(query, SnapshotMark.Step.MARK);
        return listing.mark(mark).result().unchanged();
    }

    /** Two writes are chosen and stored after the marks, and before the list. */
    static Optional<String> writesAfterMark() {
        ScriptedCluster cluster = withValue("chosen");
        LaneKeyListing listing = marked(cluster);
        for (String value : List.of("later", "latest")) {
            cluster.worker(A).put(KEY, value);
            cluster.run(50);
        }
        return check(cluster, ScriptedWorker.list(listing, SNAPSHOT));
    }

    /** B leads and writes after A's marks. A leads again before the list. */
    static Optional<String> failoverAfterMark() {
        ScriptedCluster cluster = withValue("chosen");
        LaneKeyListing listing = marked(cluster);
        cluster.lead(B);
        cluster.worker(B).put(KEY, "later");
        cluster.run(500);
        cluster.lead(A);
        cluster.run(500);
        return checkUnlessRefused(cluster, listing);
    }

    /** Ten readers ask for a hold all the time. */
    static Optional<String> endlessHolds() {
        ScriptedCluster cluster = withValue("v");
        LaneKeyListing listing = cluster.worker(A).newListing();
        List<Future<OperationResponse>> writes = new ArrayList<>();
        for (int i = 0; i < 2_000; i++) {
            listing.mark(new SnapshotMark(ScriptedWorker.allKeys(1 + i % 10), SnapshotMark.Step.HOLD));
            writes.add(cluster.worker(A).put(KEY, "v"));
            cluster.run(20);
        }
        long done = writes.stream().filter(ScriptedWorker::isDone).count();
        return done >= 1_400 && done < 2_000
                ? Optional.empty()
                : Optional.of(done + " of 2,000 writes have passed the holds");
    }

    /** A key has 500 ms left when a long hold starts. Its owner keeps sending touches. */
    static Optional<String> renewalDuringHold() {
        ScriptedCluster cluster = withValue("chosen");
        cluster.worker(A).execute(0, KEY, new Operation.Action.Touch(500));
        LaneKeyListing listing = cluster.worker(A).newListing();
        for (int i = 0; i < 60; i++) {
            cluster.run(20);
            listing.mark(new SnapshotMark(ScriptedWorker.allKeys(SNAPSHOT), SnapshotMark.Step.HOLD));
            cluster.worker(A).execute(0, KEY, new Operation.Action.Touch(500));
        }
        return check(cluster, ScriptedWorker.list(listing, LaneQuery.NO_SNAPSHOT));
    }

    /** A key expires during a hold, and a client reads it. */
    static Optional<String> expiryDuringHold() {
        ScriptedCluster cluster = withValue("v");
        cluster.worker(A).execute(0, KEY, new Operation.Action.Touch(20));
        cluster.run(10);
        LaneKeyListing listing = cluster.worker(A).newListing();
        listing.mark(new SnapshotMark(ScriptedWorker.allKeys(SNAPSHOT), SnapshotMark.Step.HOLD));
        cluster.run(15);
        Future<OperationResponse> read = cluster.worker(A).get(KEY);
        cluster.run(40);
        return read.isComplete() ? Optional.empty() : Optional.of("a hold has made the leader silent");
    }

    /** A patient transaction has claimed the key when a snapshot checks its size. */
    static Optional<String> estimateDuringIntent() {
        ScriptedCluster cluster = withValue("v");
        cluster.worker(A)
                .execute(
                        0,
                        KEY,
                        new TransactionStep.WriteIntent(
                                1, 1_000, Optional.empty(), Optional.empty(), TransactionStep.Query.NOTHING));
        cluster.run(10);
        Future<List<String>> estimate = ScriptedWorker.list(cluster.worker(A).newListing(), LaneQuery.ESTIMATE);
        cluster.run(50);
        return estimate.succeeded() ? Optional.empty() : Optional.of("the estimate has waited for an intent");
    }

    private static LaneKeyListing marked(ScriptedCluster cluster) {
        LaneKeyListing listing = cluster.worker(A).newListing();
        SnapshotMark mark = new SnapshotMark(ScriptedWorker.allKeys(SNAPSHOT), SnapshotMark.Step.MARK);
        listing.mark(mark);
        listing.mark(mark);
        return listing;
    }

    private static Optional<String> checkUnlessRefused(ScriptedCluster cluster, LaneKeyListing listing) {
        return check(cluster, ScriptedWorker.list(listing, SNAPSHOT).otherwise(List.of("chosen")));
    }

    private static ScriptedCluster withValue(String value) {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.lead(A);
        cluster.worker(A).put(KEY, value);
        cluster.run(500);
        return cluster;
    }

    private static Optional<String> check(ScriptedCluster cluster, Future<List<String>> list) {
        cluster.run(50);
        return List.of("chosen").equals(list.result())
                ? Optional.empty()
                : Optional.of("a list has returned " + list.result() + " instead of the chosen value");
    }
}
