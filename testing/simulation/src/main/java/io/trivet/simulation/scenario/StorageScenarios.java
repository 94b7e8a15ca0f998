package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;
import static io.trivet.simulation.scenario.ScriptedCluster.C;
import static io.trivet.simulation.scenario.ScriptedCluster.D;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.consensus.replica.Acceptor;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.TestRows;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import io.trivet.fixture.VirtualTime;
import io.trivet.simulation.world.SimDatabase;
import io.trivet.simulation.world.SimLatency;
import io.trivet.simulation.world.SimStore;
import io.trivet.simulation.world.SimStoreOptions;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;

/** The {@link Scenario}s that depend on a guarantee of a replica's database. */
final class StorageScenarios {
    private StorageScenarios() {}

    /** A purges a tombstone, and writes the key again. The purge reaches B and C only after that write. */
    static Optional<String> latePurge() {
        ScriptedCluster cluster = new ScriptedCluster(DamageScenarios.RARE_MAINTENANCE);
        cluster.leadAndPut(A, "k", "old");
        cluster.hold(message -> message.isRequest(ReplicaRequest.Purge.class));
        cluster.worker(A).execute(0, "k", new Operation.Action.Delete());
        cluster.run(cluster.settings().times().retention().purgeGraceMillis() * 3 / 2);
        cluster.leadAndPut(A, "k", "new");
        cluster.release();

        cluster.drop(ScriptedCluster.isolate(A));
        return DamageScenarios.expectRead(cluster, B, "new");
    }

    /**
     * The joining replica D has an old row, and gets a prepare twice. The first statement has the wipe, and fails. The
     * second must not store the promise, because D wipes its rows only with its first promise of the epoch.
     */
    static Optional<String> promiseAfterFailedWipe() {
        VirtualTime time = new VirtualTime();
        SimDatabase database = new SimDatabase(time, new UUID(0, 1));
        database.rows().apply(TestRows.write(0, TestRows.entry("k", 1, 1, "purged")));
        PartitionConfig change = PartitionConfig.of(1, WorkerSet.of(A, B, C)).beginChange(WorkerSet.of(A, B, D));
        ReplicaRequest.Prepare prepare = new ReplicaRequest.Prepare(0, Ballot.of(change.epoch(), 1, A), 1, change);

        SimStore failing = connect(time, database);
        failing.failNextCommit();
        Acceptor acceptor = new Acceptor(0, D, AcceptorState.INITIAL);
        acceptor.decide(prepare).execute(failing);
        acceptor.decide(prepare).execute(failing);
        time.runUntil(time.now() + 50);

        Acceptor reloaded = new Acceptor(0, D, database.rows().acceptorState(0));
        reloaded.decide(prepare).execute(connect(time, database));
        time.runUntil(time.now() + 50);
        return database.rows().row(0, Bytes.utf8("k")).map(row -> "a replica has joined with its old rows");
    }

    private static SimStore connect(VirtualTime time, SimDatabase database) {
        SimStore store = new SimStore(
                database,
                0,
                new SimScheduler(time, 0, SimWallClock.exact()),
                new SimLatency(new SplittableRandom(1), 0),
                SimStoreOptions.defaults(1).withMaxBatch(1));
        store.connect();
        time.runUntil(time.now() + 50);
        return store;
    }
}
