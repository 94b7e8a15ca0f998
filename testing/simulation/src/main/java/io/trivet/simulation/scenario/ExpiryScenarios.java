package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;
import static io.trivet.simulation.scenario.ScriptedCluster.isolate;

import io.trivet.core.consensus.protocol.ConsensusSettings.Maintenance;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.listing.LaneKeyListing;
import io.trivet.core.listing.LaneQuery;
import io.trivet.core.listing.SnapshotMark;
import io.trivet.fixture.SimWallClock;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The {@link Scenario}s in which a list leaves out several expired values, without a tombstone for each. */
final class ExpiryScenarios {
    private static final long TTL_MILLIS = 30_000;
    private static final long YEAR_MILLIS = 365 * 86_400_000L;
    private static final long SNAPSHOT = 1;
    private static final SnapshotMark MARK = new SnapshotMark(ScriptedWorker.allKeys(SNAPSHOT), SnapshotMark.Step.MARK);

    /** The scripts run between two passes of the maintenance, whose sweep would write the tombstones. */
    private static final long PASS_MILLIS = 2_000;

    private final ScriptedCluster cluster = new ScriptedCluster(Maintenance.withoutCooldown(PASS_MILLIS));
    private final List<String> keys = IntStream.range(0, 100)
            .mapToObj(i -> "k" + i)
            .filter(key -> cluster.map().partitionOf(Bytes.utf8(key).array()) == 0)
            .limit(3)
            .toList();
    private final String key = keys.get(0);

    private ExpiryScenarios() {
        cluster.lead(A);
        keys.forEach(this::putWithTtl);
        cluster.run(PASS_MILLIS + 200);
    }

    /** B's clock has not reached the expiry. B has loaded the key for a repair, but not yet the metadata. */
    static Optional<String> readUnderSlowerClock() {
        ExpiryScenarios script = new ExpiryScenarios();
        script.listLater(A, TTL_MILLIS);
        script.cluster.drop(isolate(A));
        script.cluster.stallVerifications();
        script.cluster.lead(B);
        script.cluster.worker(B).leader().cache().load(Bytes.utf8(script.key));
        script.cluster.run(20);
        return script.requireAbsent(B);
    }

    /** B's clock has not reached the expiry. */
    static Optional<String> listUnderSlowerClock() {
        ExpiryScenarios script = new ExpiryScenarios();
        script.listLater(A, TTL_MILLIS);
        if (script.cluster.worker(A).storedRow(script.key).orElseThrow().isTombstone()) {
            return Optional.of("a list has written a tombstone for each expired value");
        }
        script.cluster.drop(isolate(A));
        script.cluster.lead(B);
        List<String> values = script.listLater(B, 0);
        return List.of().equals(values) ? Optional.empty() : Optional.of("a later list has returned " + values);
    }

    /** A touch reaches only A. B lists the keys after their expiry, and then A leads again. */
    static Optional<String> renewalInOrphan() {
        ExpiryScenarios script = new ExpiryScenarios();
        ScriptedCluster cluster = script.cluster;
        cluster.drop(isolate(A));
        cluster.worker(A).execute(0, script.key, new Operation.Action.Touch(10 * TTL_MILLIS));
        cluster.run(10);
        cluster.worker(A).restart();
        cluster.lead(B);
        script.listLater(B, TTL_MILLIS);
        cluster.drop(isolate(B));
        // The first attempt only learns of B's ballot.
        cluster.lead(A);
        cluster.lead(A);
        return script.requireAbsent(A);
    }

    /** As above, but B has time to restamp the values. It then needs no tombstones, although A stays away. */
    static Optional<String> listWithoutAReplica() {
        ExpiryScenarios script = new ExpiryScenarios();
        ScriptedCluster cluster = script.cluster;
        cluster.drop(isolate(A));
        cluster.worker(A).execute(0, script.key, new Operation.Action.Touch(10 * TTL_MILLIS));
        cluster.run(10);
        cluster.worker(A).restart();
        cluster.lead(B);
        cluster.run(TTL_MILLIS / 2);
        List<String> values = script.listLater(B, TTL_MILLIS);
        if (!List.of().equals(values)
                || cluster.worker(B).storedRow(script.key).orElseThrow().isTombstone()) {
            return Optional.of("a list has written a tombstone for each expired value, or has returned " + values);
        }
        cluster.drop(isolate(B));
        cluster.lead(A);
        cluster.lead(A);
        return script.requireAbsent(A);
    }

    /** A leads between two ballots of B, and its touch reaches only A. B lists the keys, and then A leads again. */
    static Optional<String> orphanBetweenBallots() {
        ExpiryScenarios script = new ExpiryScenarios();
        ScriptedCluster cluster = script.cluster;
        cluster.lead(B);
        cluster.run(2 * PASS_MILLIS);
        cluster.drop(isolate(B));
        cluster.lead(A);
        cluster.worker(A).get(script.key);
        cluster.run(20);
        cluster.drop(isolate(A));
        cluster.worker(A).execute(0, script.key, new Operation.Action.Touch(10 * TTL_MILLIS));
        cluster.run(10);
        cluster.worker(A).restart();
        cluster.worker(B).leader().leadership().renewBallot();
        cluster.run(100);
        List<String> values = script.listLater(B, TTL_MILLIS);
        if (!List.of().equals(values)) {
            return Optional.of("the list has returned " + values);
        }
        cluster.drop(isolate(B));
        cluster.lead(A);
        cluster.lead(A);
        return script.requireAbsent(A);
    }

    /** Purges renew the ballot, and the next comparison may take long. Lists must stay cheap meanwhile. */
    static Optional<String> listAfterBallotRenewal() {
        ExpiryScenarios script = new ExpiryScenarios();
        script.cluster.drop(isolate(B));
        script.cluster.worker(A).leader().leadership().renewBallot();
        script.cluster.run(20);
        script.listLater(A, TTL_MILLIS);
        return script.cluster.worker(A).storedRow(script.key).orElseThrow().isTombstone()
                ? Optional.of("a list has written a tombstone for each expired value")
                : Optional.empty();
    }

    /** A lists while its clock is a year ahead. Some time after the correction, a new TTL must be exact again. */
    static Optional<String> expiryFromTheFuture() {
        ExpiryScenarios script = new ExpiryScenarios();
        ScriptedCluster cluster = script.cluster;
        script.listLater(A, YEAR_MILLIS);
        cluster.worker(A).clock().jump(-YEAR_MILLIS);
        cluster.run(65_000);
        long expected = SimWallClock.START + cluster.time().now() + TTL_MILLIS;
        script.putWithTtl(script.key);
        cluster.run(50);
        long error =
                cluster.worker(A).storedRow(script.key).orElseThrow().state().expiresAt() - expected;
        return Math.abs(error) < 50 ? Optional.empty() : Optional.of("a TTL is wrong by " + error + " ms");
    }

    /** Another list leaves out the values between two marks. Its client may then write in another lane. */
    static Optional<String> expiryBetweenMarks() {
        ExpiryScenarios script = new ExpiryScenarios();
        LaneKeyListing listing = script.cluster.worker(A).newListing();
        listing.mark(MARK);
        script.listLater(A, TTL_MILLIS);
        return listing.mark(MARK).result().unchanged()
                ? Optional.of("a snapshot has values that a list has left out before its moment")
                : Optional.empty();
    }

    /** Another list meets the expired values during a hold. A flood of such lists must not starve the snapshot. */
    static Optional<String> listDuringHold() {
        ExpiryScenarios script = new ExpiryScenarios();
        ScriptedWorker worker = script.cluster.worker(A);
        LaneKeyListing listing = worker.newListing();
        listing.mark(new SnapshotMark(MARK.query(), SnapshotMark.Step.HOLD));
        worker.clock().jump(TTL_MILLIS);
        ScriptedWorker.list(worker.newListing(), LaneQuery.NO_SNAPSHOT);
        script.cluster.run(10);
        return listing.mark(MARK).result().unchanged()
                ? Optional.empty()
                : Optional.of("a list has changed a mark during its hold");
    }

    /** Another list leaves out the values between the moment of a snapshot and its page, and may cache the rest. */
    static Optional<String> expiryAfterMarks(boolean caches) {
        ExpiryScenarios script = new ExpiryScenarios();
        LaneKeyListing listing = script.cluster.worker(A).newListing();
        listing.mark(MARK);
        listing.mark(MARK);
        script.listLater(A, TTL_MILLIS);
        script.cluster.worker(B).clock().jump(TTL_MILLIS);
        for (int i = 0; caches && i < 2; i++) {
            listing.list(ScriptedWorker.allKeysIfSmall(LaneQuery.NO_SNAPSHOT));
            script.cluster.run(20);
        }
        Future<List<String>> values = ScriptedWorker.list(listing, SNAPSHOT);
        script.cluster.run(50);
        return List.of("v", "v", "v").equals(values.result())
                ? Optional.empty()
                : Optional.of("a snapshot has returned " + values.result());
    }

    /** The values have expired before the marks, and a read deletes one of them afterwards. */
    static Optional<String> expiryBeforeMarks() {
        ExpiryScenarios script = new ExpiryScenarios();
        ScriptedWorker leader = script.cluster.worker(A);
        leader.clock().jump(TTL_MILLIS);
        leader.listing().mark(MARK);
        leader.listing().mark(MARK);
        leader.get(script.key);
        script.cluster.run(20);
        Future<List<String>> values = ScriptedWorker.list(leader.listing(), SNAPSHOT);
        script.cluster.run(50);
        return List.of().equals(values.result())
                ? Optional.empty()
                : Optional.of("a snapshot has returned " + values.result());
    }

    private void putWithTtl(String name) {
        cluster.worker(A).execute(0, name, new Operation.Action.Put(Bytes.utf8("v"), "", TTL_MILLIS));
    }

    /** Sets the worker's clock forward, and lists the values. */
    private List<String> listLater(int worker, long millis) {
        cluster.worker(worker).clock().jump(millis);
        Future<List<String>> values = ScriptedWorker.list(cluster.worker(worker).newListing(), LaneQuery.NO_SNAPSHOT);
        cluster.run(100);
        return values.otherwise(cause -> List.of("a failure: " + cause.getMessage()))
                .result();
    }

    private Optional<String> requireAbsent(int worker) {
        Future<OperationResponse> read = cluster.worker(worker).get(key);
        cluster.run(50);
        Optional<String> value = ScriptedWorker.valueOf(read);
        return value.equals(Optional.of("absent"))
                ? Optional.empty()
                : Optional.of("a read of a key that a list has left out has returned " + value);
    }
}
