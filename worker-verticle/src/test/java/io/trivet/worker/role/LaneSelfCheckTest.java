package io.trivet.worker.role;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.consensus.protocol.ReplicaStorage.Write;
import io.trivet.core.consensus.replica.ConsensusFixtures.DelayedStorage;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.consensus.replica.InMemoryRows;
import io.trivet.core.consensus.replica.InMemoryStorage;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.watch.WatchFeed;
import io.trivet.membership.VirtualLoop;
import io.trivet.scheduler.NodeLoop;
import io.trivet.settings.Configuration;
import io.trivet.worker.WorkerSettings;
import io.trivet.worker.WorkerVerticle;
import io.trivet.worker.store.LaneStore;
import io.trivet.worker.store.PostgresStore;
import io.trivet.worker.store.connection.StoreException;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests how a lane reacts to a promise that falls. */
final class LaneSelfCheckTest {
    private static final PartitionConfig CONFIG = PartitionConfig.of(1, WorkerSet.of(1, 2, 3));
    private static final Ballot LOW = Ballot.of(1, 1, 2);
    private static final Ballot HIGH = Ballot.of(1, 2, 2);
    private static final Write LOWER_PROMISE =
            Write.acceptorState(0, new AcceptorState(LOW, 7, Optional.of(CONFIG)), false);

    private final ManualScheduler time = new ManualScheduler();
    private final InMemoryRows database = new InMemoryRows(0);
    private final List<String> violations = new ArrayList<>();
    private final List<StoreException.Kind> fatalErrors = new ArrayList<>();
    private Store store;
    private Lane lane;

    @BeforeEach
    void serve() {
        WorkerSettings settings = WorkerSettings.read(
                Configuration.read(JsonObject.of("NAME", "w1"), Map.of(), WorkerVerticle.settings()));
        NodeLoop loop = new VirtualLoop(time, new SplittableRandom(1));
        LaneEvents events = new LaneEvents(
                new LaneEvents.Counters(),
                new WatchFeed(loop, LimitRegistry.unread(), settings.watchLimits()),
                damage -> {},
                violations::add,
                failure -> fatalErrors.add(failure.kind()));
        WorkerState.CommitCounter commits =
                new WorkerState.CommitCounter(new DatabaseLineage(new UUID(0, 1), 1, 1, 0), List.of(0L));
        lane = new Lane(
                new LaneEnvironment(0, 1, 1, loop, new Machine(), commits, settings.tuning(), events),
                new LaneReplicaClient(new FakeDirectory(Map.of()), List::of, LimitRegistry.unread(), loop));
        lane.serve(1);
    }

    private LaneReplicas replicas() {
        return lane.replicas().orElseThrow();
    }

    private Future<ReplicaResponse> prepare(Ballot ballot) {
        return replicas().handle(new ReplicaRequest.Prepare(0, ballot, 7, CONFIG));
    }

    private void reconnect() {
        store.fail();
        lane.probe();
        time.advance(1_000);
    }

    @Test
    void aPromiseThatFallsInMemoryIsNotStoredAndTheLaneReloads() {
        prepare(HIGH);
        LaneReplicas before = replicas();
        assertTrue(before.storage().commit(LOWER_PROMISE).failed());
        assertEquals(List.of("the promise of partition 0 was about to fall from e1.2.2 to e1.1.2"), violations);
        assertEquals(Optional.empty(), lane.replicas());

        time.advance(1_000);
        assertNotSame(before, replicas());
        assertEquals(new ReplicaResponse.Refused(HIGH), prepare(LOW).result());
        assertEquals(List.of(), fatalErrors);
    }

    @Test
    void faultsInMemoryNeverCostTheDatabase() {
        prepare(HIGH);
        for (int i = 0; i < 2 * DiskErrors.LIMIT; i++) {
            lane.replicas().ifPresent(replicas -> replicas.storage().commit(LOWER_PROMISE));
            time.advance(DiskErrors.PAUSE_MILLIS);
        }
        assertEquals(2 * DiskErrors.LIMIT, violations.size());
        assertEquals(List.of(), fatalErrors);
    }

    @Test
    void aDatabaseThatHasLostAPromiseIsDamaged() {
        prepare(HIGH);
        database.settle(0, database.settle(0, 0));
        database.apply(LOWER_PROMISE);
        reconnect();
        assertEquals(1, violations.size());
        assertEquals(List.of(StoreException.Kind.DAMAGED), fatalErrors);
        assertEquals(Optional.empty(), lane.replicas());

        assertEquals(HIGH, database.acceptorState(0).promised(), "a restarted worker keeps the promise");
        assertEquals(
                ReplicaResponse.KeyPage.ALL_UNSETTLED,
                database.listKeys(0, new KeySelection.Unsettled(Bytes.EMPTY), 1));
    }

    @Test
    void aPromiseThatWasNeverDurableMayBeLost() {
        prepare(LOW);
        store.hold();
        prepare(HIGH);
        database.apply(LOWER_PROMISE);
        reconnect();
        assertEquals(new ReplicaResponse.Promised(Ballot.NONE), prepare(LOW).result());
        assertEquals(List.of(), violations);
    }

    private final class Machine implements WorkerMachine {
        @Override
        public Future<LaneStore> connect(Scheduler loop, int index, DatabaseLineage known) {
            store = new Store();
            return Future.succeededFuture(store);
        }

        @Override
        public Future<?> deploy(LaneLoop loop) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void rememberCluster(UUID id) {}

        @Override
        public Future<Optional<String>> checkRefill() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<?> setDatabaseAside() {
            throw new UnsupportedOperationException();
        }

        @Override
        public boolean keepsDamagedDatabase() {
            return false;
        }
    }

    private final class Store extends DelayedStorage implements LaneStore {
        Store() {
            super(new InMemoryStorage(database));
        }

        @Override
        public long commitCount() {
            return 0;
        }

        @Override
        public PostgresStore.Stats stats() {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<Void> saveLastSeen(Optional<ClusterMap> map, Collection<DatabaseLineage> seen) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<Void> queryFence() {
            return checkFence();
        }

        @Override
        public Future<ListPage> listUnexpired(List<Integer> partitions, Bytes after, int limit, boolean values) {
            throw new UnsupportedOperationException();
        }

        @Override
        public Future<Void> close() {
            fail();
            return Future.succeededFuture();
        }
    }
}
