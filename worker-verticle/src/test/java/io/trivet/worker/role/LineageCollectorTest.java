package io.trivet.worker.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.membership.InMemoryNetwork;
import io.trivet.membership.InMemoryNode;
import io.trivet.membership.MembershipSamples;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcEndpoint;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Runs as worker 0. Each test sets the lineage that other workers have seen of it. */
final class LineageCollectorTest {
    private static final DatabaseLineage OWN = MembershipSamples.lineage(0, 5, 100);

    private final InMemoryNetwork network = new InMemoryNetwork();
    private final InMemoryNode here = network.addNode("w0", 0);
    private final RpcEndpoint endpoint =
            here.openEndpoint("main", (from, request) -> Future.failedFuture("unexpected request"));
    private final Map<UUID, String> addresses = new HashMap<>();
    private DatabaseLineage announced = OWN;
    private ClusterMap newest = MembershipSamples.map(4);
    private Set<UUID> declaredLost = Set.of();

    private void addWorker(int number, Optional<DatabaseLineage> seen) {
        addWorker(number, Future.succeededFuture(seen));
    }

    private void addWorker(int number, Future<Optional<DatabaseLineage>> seen) {
        InMemoryNode other = network.addNode("w" + number, 40_000L * number);
        other.openEndpoint("main", (from, request) -> {
            assertEquals(new RpcRequest.GetLineage(OWN.identity()), request);
            return seen.map(RpcResponse.Lineage::new);
        });
        addresses.put(MembershipSamples.identity(number), other.address("main"));
    }

    private void remove(int... workers) {
        for (int worker : workers) {
            newest = newest.withWorker(newest.worker(worker).orElseThrow().withState(WorkerInfo.State.REMOVED));
        }
    }

    private Future<Void> startCheck() {
        return new LineageCollector(
                        () -> announced,
                        endpoint,
                        here.scheduler(),
                        new FakeDirectory(addresses),
                        () -> newest,
                        identity -> declaredLost.contains(identity),
                        LineageCollector.MAP_WAIT_MILLIS)
                .run();
    }

    private Future<Void> runCheck() {
        Future<Void> result = startCheck();
        network.advance(2_000);
        return result;
    }

    /** One response is enough: together with this worker, it makes a majority of three. */
    private Future<Void> checkAgainst(DatabaseLineage seen) {
        addWorker(1, Optional.of(seen));
        return runCheck();
    }

    private void assertRejected(DatabaseLineage seen, String reason) {
        String message = assertInstanceOf(
                        LineageCollector.RejectedException.class,
                        checkAgainst(seen).cause())
                .getMessage();
        assertTrue(message.contains(reason), message);
        assertTrue(message.contains("'trivet refill'"), message);
    }

    @Test
    void passesIfOthersSawAnEarlierStart() {
        assertTrue(checkAgainst(MembershipSamples.lineage(0, 4, 100)).succeeded());
    }

    @Test
    void passesIfOthersNeverSawTheDatabase() {
        addWorker(1, Optional.empty());
        assertTrue(runCheck().succeeded());
    }

    @Test
    void rejectsIfOthersSawMoreCommits() {
        assertRejected(MembershipSamples.lineage(0, 4, 101), "restored from a backup");
    }

    @Test
    void rejectsABackupEvenIfOthersHaveSeenItsCurrentStart() {
        DatabaseLineage before = MembershipSamples.lineage(0, 4, 150);
        assertRejected(DatabaseLineage.merge(before, OWN), "restored from a backup");
    }

    @Test
    void acceptsCommitsAnnouncedByTheCurrentRun() {
        announced = MembershipSamples.lineage(0, 5, 170);
        assertTrue(checkAgainst(MembershipSamples.lineage(0, 5, 170)).succeeded());
    }

    @Test
    void rejectsIfOthersSawALaterStart() {
        assertRejected(MembershipSamples.lineage(0, 6, 90), "with a copy of its database");
    }

    @Test
    void rejectsTheSameStartWithAnotherNonce() {
        assertRejected(new DatabaseLineage(OWN.identity(), 5, OWN.nonce() + 1, 90), "with a copy of its database");
    }

    /** The backup dates from a time when the cluster had no other workers. */
    @Test
    void waitsForANewerMapBeforeTrustingThatItIsAlone() {
        ClusterMap present = newest;
        remove(1, 2);
        addWorker(1, Optional.of(MembershipSamples.lineage(0, 4, 150)));
        Future<Void> result = startCheck();
        network.advance(600);
        assertFalse(result.isComplete());
        newest = present;
        network.advance(2_000);
        assertInstanceOf(LineageCollector.RejectedException.class, result.cause());
    }

    @Test
    void retriesUntilEnoughWorkersRespond() {
        Future<Void> result = runCheck();
        assertFalse(result.isComplete());
        addWorker(2, Optional.empty());
        network.advance(1_000);
        assertTrue(result.succeeded());
    }

    @Test
    void rejectsIfOnlyTheSlowerWorkerSawMoreCommits() {
        Promise<Optional<DatabaseLineage>> late = Promise.promise();
        addWorker(1, Optional.empty());
        addWorker(2, late.future());
        Future<Void> result = startCheck();
        network.advance(700);

        late.complete(Optional.of(MembershipSamples.lineage(0, 4, 150)));
        network.advance(100);

        assertInstanceOf(LineageCollector.RejectedException.class, result.cause());
    }

    @Test
    void passesIfOneWorkerHasAnAddressButNeverResponds() {
        addWorker(1, Optional.empty());
        addWorker(2, Promise.<Optional<DatabaseLineage>>promise().future());

        assertTrue(runCheck().succeeded());
    }

    @Test
    void skipsRemovedWorkers() {
        remove(1, 2);
        assertTrue(runCheck().succeeded());
    }

    @Test
    void skipsWorkersRemovedDuringTheCheck() {
        Future<Void> result = runCheck();
        assertFalse(result.isComplete());
        remove(1, 2);
        network.advance(1_000);
        assertTrue(result.succeeded());
    }

    @Test
    void ignoresResponsesOfWorkersRemovedDuringTheCheck() {
        newest = newest.nextVersion()
                .worker(MembershipSamples.worker(3))
                .worker(MembershipSamples.worker(4))
                .partition(0, PartitionConfig.of(1, WorkerSet.of(0, 3, 4)), 0)
                .build();
        addWorker(1, Optional.empty());
        Future<Void> result = runCheck();
        assertFalse(result.isComplete(), "needs two of the other four workers");
        remove(1, 2);
        network.advance(1_000);
        assertFalse(result.isComplete(), "needs one of the other two workers");
        addWorker(3, Optional.empty());
        network.advance(1_000);
        assertTrue(result.succeeded());
    }

    /** Such a worker may be down for a long time without an operator removing it. */
    @Test
    void skipsWorkersWithoutReplicas() {
        newest = newest.nextVersion()
                .worker(MembershipSamples.worker(3))
                .worker(MembershipSamples.worker(4))
                .build();
        addWorker(1, Optional.empty());
        assertTrue(runCheck().succeeded());
    }

    @Test
    void skipsWorkersDeclaredLost() {
        Future<Void> result = runCheck();
        declaredLost = Set.of(MembershipSamples.identity(1));
        network.advance(1_000);
        assertFalse(result.isComplete(), "worker 2 may still respond");
        declaredLost = Set.of(MembershipSamples.identity(1), MembershipSamples.identity(2));
        network.advance(1_000);
        assertTrue(result.succeeded());
    }

    @Test
    void asksReachableWorkersEvenIfDeclaredLost() {
        declaredLost = Set.of(MembershipSamples.identity(1), MembershipSamples.identity(2));
        assertRejected(MembershipSamples.lineage(0, 6, 90), "with a copy of its database");
    }
}
