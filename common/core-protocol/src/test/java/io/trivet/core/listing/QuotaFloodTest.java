package io.trivet.core.listing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Row;
import io.trivet.core.limit.LimitName;
import io.trivet.core.quota.QuotaRule;
import io.trivet.core.quota.QuotaStatus;
import io.trivet.core.quota.QuotaTotal;
import io.trivet.core.quota.QuotaUse;
import io.trivet.core.quota.counting.LaneQuotas;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.routing.RequestTimeline;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.Quota;
import io.trivet.core.transaction.TransactionDriver;
import io.trivet.core.transaction.TransactionRequest;
import io.trivet.core.transaction.TransactionRequest.Item;
import io.trivet.fixture.LimitAssertions;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Floods a quota while databases fail, and checks that it bounds the stored rows and gets all its room back. */
class QuotaFloodTest {
    private static final int WORKERS = 3;
    private static final int PARTITIONS = 2;
    private static final int KEY_BYTES = 1_000;
    private static final int KEYS_PER_SECOND = 20;
    private static final int LOCKS_PER_ALLOWANCE = 8;
    private static final int PURGE_SECONDS = 60;
    private static final Quota QUOTA = new Quota(Bytes.utf8("q/"), 20 * KEY_BYTES, Quota.NO_LIMIT);
    private static final Action PUT = put(Action.NO_TTL);
    private static final Action DELETE = new Action.Delete();

    private final ListingCluster cluster = new ListingCluster(WORKERS, PARTITIONS, withEarlyPurges());
    private final List<LaneQuotas> lanes = Stream.generate(() -> new LaneQuotas(cluster.scheduler))
            .limit(WORKERS)
            .toList();
    private final QuotaTotal total = new QuotaTotal();
    private final List<Future<?>> requests = new ArrayList<>();
    private Random random;

    /** The ways to make the databases store a row. */
    private enum Flood {
        VALUES,
        SHORT_TTLS,
        EXPIRED_RESTORES,
        PUTS_AND_DELETES,
        ABSENT_DELETES,
        ABSENT_TRANSACTIONS,
        LOCKS
    }

    static IntStream seeds() {
        // In seed 118, a new leader gets many locks with long names at once.
        IntStream first = IntStream.range(0, Integer.getInteger("seeds", 3 * Flood.values().length));
        return IntStream.concat(first, IntStream.of(118));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aQuotaBoundsAnyFloodAndThenComesToRest(int seed) {
        random = new Random(new Random(seed).nextLong());
        ClusterMap map = cluster.map.nextVersion().quota(QUOTA).build();
        IntStream.range(0, WORKERS).forEach(worker -> cluster.lane(worker).applyMap(map));
        run(2);

        Flood flood = Flood.values()[seed % Flood.values().length];
        floodWhileDatabasesFail(flood);
        floodTheFullQuota(flood);
        deleteAllValues();
        failDatabasesDuringThePurges();
        assertAtRest();
        if (flood == Flood.LOCKS) {
            LimitAssertions.assertReachedAndLeft(cluster.limits, LimitName.QUOTA_ALLOWANCE);
        }
    }

    private void floodWhileDatabasesFail(Flood flood) {
        cluster.failsCount = () -> random.nextInt(30) == 0;
        send(flood, 30, () -> failADatabaseOnceIn(10 * KEYS_PER_SECOND));
        cluster.failsCount = () -> false;
        run(10);
        assertTrue(requests.stream().allMatch(Future::succeeded));
        assertEquals(QuotaRule.NO_GROWTH, status().rule());
        // A quota is soft, so it lets some seconds of the flood in. Each new leader also has a new allowance for locks.
        assertTrue(
                flood == Flood.LOCKS || storedUse().bytes() < 10 * KEYS_PER_SECOND * KEY_BYTES, storedUse()::toString);
    }

    private void floodTheFullQuota(Flood flood) {
        long before = storedRows().count();
        send(flood, 5, () -> {});
        long added = storedRows().count() - before;
        assertTrue(added <= (flood == Flood.LOCKS ? PARTITIONS * LOCKS_PER_ALLOWANCE : 0), added + " new rows");
        assertEquals(flood == Flood.LOCKS, cluster.limits.refusals(LimitName.QUOTA_ALLOWANCE) > 0);
        assertTrue(cluster.limits.named(LimitName.QUOTA_ALLOWANCE).allMatch(limit -> limit.stuckMillis() == 0));
        run(12);
        assertEquals(storedUse(), status().use());
    }

    private void send(Flood flood, int seconds, Runnable afterEachKey) {
        for (int second = 0; second < seconds; second++) {
            for (int key = 0; key < KEYS_PER_SECOND; key++) {
                requests.add(send(flood, newKey()));
                cluster.scheduler.advance(1_000 / KEYS_PER_SECOND);
                afterEachKey.run();
            }
            poll();
        }
    }

    private Future<?> send(Flood flood, Bytes key) {
        return switch (flood) {
            case VALUES -> write(key, PUT);
            case SHORT_TTLS -> write(key, put(1));
            case EXPIRED_RESTORES ->
                write(key, new Action.Put(Bytes.utf8("v"), "", Action.NO_TTL, Optional.of(new Action.Saved(1, 1))));
            case PUTS_AND_DELETES -> write(key, PUT).compose(written -> write(key, DELETE));
            case ABSENT_DELETES -> write(key, DELETE);
            case ABSENT_TRANSACTIONS -> commit(new Item(key, DELETE), new Item(Bytes.utf8("other"), PUT));
            case LOCKS -> write(key, new Action.Acquire(new UUID(1, 1), "owner", 1, 5_000, 0));
        };
    }

    private void deleteAllValues() {
        List<Future<GatewayResult>> deletes = storedRows()
                .filter(entry -> entry.row().state().isPresent())
                .map(entry -> write(entry.key(), DELETE))
                .toList();
        run(5);
        deletes.forEach(delete -> assertInstanceOf(GatewayResult.Done.class, delete.result()));
    }

    private void failDatabasesDuringThePurges() {
        cluster.isLost = message -> {
            if (message.request() instanceof ReplicaRequest.Purge) {
                failADatabaseOnceIn(100);
            }
            return false;
        };
        run(2 * PURGE_SECONDS);
        cluster.isLost = message -> false;
    }

    private void assertAtRest() {
        for (int round = 0; round < 100 && storedRows().findAny().isPresent(); round++) {
            run(10);
        }
        run(15);
        assertEquals(QuotaUse.NONE, storedUse());
        assertEquals(new QuotaStatus(QUOTA, QuotaUse.NONE, Optional.empty()), status());
        assertEquals(0, cluster.limits.named(LimitName.QUOTA_ALLOWANCE).count());
        for (LimitName name : LimitName.values()) {
            assertTrue(
                    name.use() != LimitName.Use.WORK
                            || cluster.limits.named(name).allMatch(limit -> limit.used() == 0),
                    name::label);
        }
        cluster.queries = 0;
        run(30);
        assertEquals(0, cluster.queries, "An idle prefix is not counted again.");
        Future<GatewayResult> write = write(newKey(), PUT);
        run(1);
        assertInstanceOf(GatewayResult.Done.class, write.result());
    }

    private void failADatabaseOnceIn(int calls) {
        if (random.nextInt(calls) == 0) {
            cluster.failDatabase(random.nextInt(WORKERS));
        }
    }

    private void run(int seconds) {
        for (int second = 0; second < seconds; second++) {
            cluster.scheduler.advance(1_000);
            poll();
        }
    }

    /** Does the work of a node's {@code QuotaMonitor}, and starts the elections that its heartbeats would start. */
    private void poll() {
        for (int worker = 0; worker < WORKERS; worker++) {
            lanes.get(worker)
                    .report(cluster.lane(worker))
                    .getOrDefault(QUOTA.prefix(), Map.of())
                    .forEach(total::set);
        }
        cluster.quotas = List.of(status());
        IntStream.range(0, PARTITIONS)
                .filter(partition -> leaderOf(partition).isEmpty())
                .forEach(partition -> cluster.lane(random.nextInt(WORKERS)).tryToLead(partition));
        cluster.messages.clear();
    }

    private QuotaStatus status() {
        return total.status(QUOTA, PARTITIONS);
    }

    private Optional<Integer> leaderOf(int partition) {
        return IntStream.range(0, WORKERS)
                .boxed()
                .filter(worker -> cluster.lane(worker).activeLeader(partition).isPresent())
                .findFirst();
    }

    private Stream<Row.Entry> storedRows() {
        return IntStream.range(0, PARTITIONS)
                .boxed()
                .flatMap(partition -> cluster.databases.get(leaderOf(partition).orElse(0)).entries(partition).stream())
                .filter(entry -> entry.key().startsWith(QUOTA.prefix()));
    }

    private QuotaUse storedUse() {
        return storedRows()
                .map(entry -> QuotaUse.of(entry.key(), entry.row().state()))
                .reduce(QuotaUse.NONE, QuotaUse::plus);
    }

    private Bytes newKey() {
        return Bytes.utf8(("q/" + random.nextLong() + "x".repeat(KEY_BYTES)).substring(0, KEY_BYTES));
    }

    private static Action put(long ttlMillis) {
        return new Action.Put(Bytes.utf8("v"), "", ttlMillis);
    }

    /** The leader must store a decline if the client has chosen the id. */
    private Future<GatewayResult> write(Bytes key, Action action) {
        OperationId id = OperationId.of(cluster.scheduler.wallClockMillis(), 1, random.nextInt(1 << 30));
        return cluster.gateway.submit(GatewayRequest.of(key, action).withId(id));
    }

    private Future<?> commit(Item... items) {
        TransactionRequest.StoredLimit any = TransactionRequest.StoredLimit.NONE;
        return TransactionDriver.run(
                cluster.gateway,
                new TransactionRequest(
                        List.of(), List.of(items), 100, any, 0, 5_000, Optional.empty(), RequestTimeline.NONE, ""));
    }

    private static ConsensusSettings withEarlyPurges() {
        ConsensusSettings.Retention retention = new ConsensusSettings.Retention(10_000, 10_000, PURGE_SECONDS * 1_000);
        ConsensusSettings.Times times = new ConsensusSettings.Times(
                100, 1_000, 25, 2_000, 5_000, 100, ConsensusSettings.Maintenance.DEFAULT, retention);
        return new ConsensusSettings(times, ConsensusSettings.Limits.DEFAULT);
    }
}
