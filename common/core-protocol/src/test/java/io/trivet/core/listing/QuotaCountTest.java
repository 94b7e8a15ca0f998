package io.trivet.core.listing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.WorkerHealth;
import io.trivet.core.consensus.replica.ConsensusFixtures;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.history.HistoryRule;
import io.trivet.core.history.HistoryRules;
import io.trivet.core.quota.PartitionUse;
import io.trivet.core.quota.QuotaStatus;
import io.trivet.core.quota.QuotaUse;
import io.trivet.core.quota.counting.LaneQuotas;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.topology.DiskLevel;
import io.trivet.core.topology.Quota;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Counts a quota at a real leader. The count is a list of the stored keys, so this test shares the lists' fixture. */
class QuotaCountTest {
    private static final Bytes PREFIX = Bytes.utf8("q/");

    private static final Quota QUOTA = new Quota(PREFIX, 1, 1);
    private static final UUID LEASE = new UUID(1, 1);
    private static final Action ACQUIRE = new Action.Acquire(LEASE, "me", 1, 60_000, 0);

    private final ListingCluster cluster = new ListingCluster(3, 1);
    private final LaneQuotas quotas = new LaneQuotas(cluster.scheduler);

    @BeforeEach
    void setQuota() {
        cluster.lane(0).applyMap(cluster.map.nextVersion().quota(QUOTA).build());
    }

    private PartitionUse report() {
        return quotas.report(cluster.lane(0)).get(PREFIX).get(0);
    }

    /** Asks as the nodes do, and returns the last answer. */
    private PartitionUse reportAfter(int seconds) {
        for (int i = 0; i < seconds; i++) {
            report();
            cluster.scheduler.advance(1_000);
        }
        return report();
    }

    private static PartitionUse counted(long keys, long bytes) {
        return counted(keys, bytes, 0);
    }

    /** Each deleted key has 3 bytes. */
    private static PartitionUse counted(long keys, long bytes, long deleted) {
        return new PartitionUse(new QuotaUse(keys, bytes + 3 * deleted, 0, deleted, 3 * deleted), true);
    }

    @Test
    void countsSeveralPagesAndThenRestsWhileOnlyOtherKeysChange() {
        IntStream.range(1_000, 3_500).forEach(i -> cluster.put("q/" + i, "abcd"));
        assertEquals(counted(2_500, 25_000), reportAfter(3));
        cluster.queries = 0;
        cluster.put("r/1", "other");
        assertEquals(counted(2_500, 25_000), reportAfter(60));
        assertEquals(0, cluster.queries);
    }

    @Test
    void eachWriteCountsAtOnceWithoutAQuery() {
        cluster.put("q/a", "1");
        cluster.put("q/b", "1");
        report();
        cluster.queries = 0;
        cluster.put("q/a", "12345");
        cluster.put("q/c", "12");
        cluster.write("q/b", new Action.Delete());
        assertEquals(counted(2, 13, 1), report());
        assertEquals(0, cluster.queries);
    }

    @Test
    void aKeyThatATransactionHasClaimedStillCounts() {
        cluster.put("q/a", "12345");
        TransactionStep.Query query = new TransactionStep.Query(List.of(), 0);
        cluster.send(
                0,
                new OperationRequest(
                        0,
                        ConsensusFixtures.operation(
                                ConsensusFixtures.id(9),
                                "q/a",
                                new TransactionStep.WriteIntent(
                                        9, 60_000, Optional.empty(), Optional.of(new Action.Delete()), query),
                                Precondition.NONE),
                        false,
                        false,
                        Long.MAX_VALUE,
                        2));
        cluster.scheduler.advance(10);
        assertTrue(cluster.lane(0)
                .activeLeader(0)
                .orElseThrow()
                .cache()
                .knownRow(Bytes.utf8("q/a"))
                .orElseThrow()
                .state()
                .intent()
                .isPresent());
        report();
        assertEquals(counted(1, 8), report());
    }

    @Test
    void anExpiredKeyLeavesTheCountOnlyOnce() {
        cluster.put("q/a", "1");
        cluster.write("q/b", new Action.Put(Bytes.utf8("1"), "", 5_000));
        assertEquals(counted(2, 8), reportAfter(2));
        assertEquals(counted(1, 4, 1), reportAfter(4));
        cluster.put("q/b", "12");
        assertEquals(counted(2, 9), report());
    }

    @Test
    void aMassExpiryDoesNotHoldUpTheCountsOfOtherQuotas() {
        // Each write takes a millisecond, so all values expire together.
        IntStream.range(0, 2_500).forEach(i -> cluster.write("q/" + i, new Action.Put(PREFIX, "", 2_500 - i)));
        Quota other = new Quota(Bytes.utf8("r/"), 1, 1);
        cluster.lane(0)
                .applyMap(cluster.lane(0)
                        .map()
                        .orElseThrow()
                        .nextVersion()
                        .quota(other)
                        .build());
        report();
        assertTrue(quotas.report(cluster.lane(0)).get(other.prefix()).get(0).counted(), "It waits for no delete.");

        cluster.write("r/a", new Action.Put(PREFIX, "", 1));
        long deletedFirst = 0;
        for (int millis = 0; millis < 1_000 && deletedKeys(other) == 0; millis++) {
            deletedFirst = deletedKeys(QUOTA);
            cluster.scheduler.advance(1);
        }
        assertEquals(1, deletedKeys(other));
        assertEquals(1_000, deletedFirst, "A later count waits for one page of deletes.");
        assertEquals(2_500, reportAfter(3).use().deletedKeys());
    }

    private long deletedKeys(Quota quota) {
        return quotas.report(cluster.lane(0)).get(quota.prefix()).get(0).use().deletedKeys();
    }

    @Test
    void overdueTombstonesDoNotCountWhileAReplicaIsDownAndTheDisksHaveRoom() {
        int graceSeconds = (int) (ConsensusSettings.DEFAULT.times().retention().purgeGraceMillis() / 1_000);
        reportAfter(1);
        loseWorker2(DiskLevel.OK);
        deleteNewKey("q/a");
        assertEquals(counted(0, 0, 1), reportAfter(graceSeconds / 2));
        deleteNewKey("q/b");
        assertEquals(counted(0, 0, 1), reportAfter(graceSeconds / 2 + 1), "Only q/b is recent.");

        loseWorker2(DiskLevel.LOW);
        assertEquals(counted(0, 0, 2), report());

        cluster.health = WorkerHealth.ALL_HEALTHY;
        assertEquals(counted(0, 0), reportAfter(graceSeconds), "The worker is back, but nothing is purged yet.");
    }

    @Test
    void theHistoryOfADeletedKeyAgesWhileAReplicaIsDown() {
        HistoryRules rules = new HistoryRules(1, List.of(new HistoryRule(PREFIX, 10, 60_000, 0, 60_000)));
        cluster.lane(0).activeLeader(0).orElseThrow().cache().updateMetadata(rules::installIn);
        reportAfter(1);
        loseWorker2(DiskLevel.OK);
        deleteNewKey("q/a");
        assertTrue(reportAfter(30).use().historyBytes() > 0);
        assertEquals(0, reportAfter(60).use().historyBytes());
    }

    private void loseWorker2(DiskLevel others) {
        cluster.isLost = message -> message.to() == 2;
        cluster.health = new WorkerHealth() {
            @Override
            public boolean hasDatabase(int worker) {
                return worker != 2;
            }

            @Override
            public DiskLevel disk(int worker) {
                return others;
            }
        };
    }

    private void deleteNewKey(String key) {
        cluster.put(key, "1");
        cluster.write(key, new Action.Delete());
    }

    @Test
    void aLockLoopDoesNotUseUpTheAllowance() {
        fillQuota();
        report();
        for (int cycle = 0; cycle < 1_000; cycle++) {
            cluster.write("q/lock", ACQUIRE);
            cluster.write("q/lock", new Action.Release(LEASE));
        }
    }

    @Test
    void locksWaitForTheAllowanceOfANewLeader() {
        fillQuota();
        List<Future<GatewayResult>> locks = IntStream.range(0, 100)
                .mapToObj(i -> cluster.gateway.submit(GatewayRequest.of(Bytes.utf8("q/" + i), ACQUIRE)))
                .toList();
        cluster.scheduler.advance(900);
        assertTrue(locks.stream().noneMatch(Future::isComplete));
        reportAfter(2);
        assertTrue(locks.stream().allMatch(Future::succeeded));
        assertEquals(
                16,
                locks.stream()
                        .filter(lock -> lock.result() instanceof GatewayResult.Done)
                        .count());
    }

    private void fillQuota() {
        cluster.quotas = List.of(new QuotaStatus(QUOTA, new QuotaUse(1, 1, 0, 0, 0), Optional.empty()));
    }

    @Test
    void aStalledQueryDoesNotDelayTheNextCountForLong() {
        cluster.stallMillis = 30_000;
        report();
        cluster.stallMillis = 0;
        cluster.put("q/a", "1");
        assertEquals(counted(0, 0), reportAfter(31), "The stalled count has missed the write.");
        assertEquals(counted(1, 4), reportAfter(12));
    }

    @Test
    void aNewLeaderCountsWhatAnotherLeaderHasWritten() {
        assertEquals(counted(0, 0), reportAfter(1));
        cluster.lane(0).transferLeadership(0, 1);
        cluster.lane(1).tryToLead(0);
        cluster.scheduler.advance(1_000);
        assertTrue(cluster.lane(1).activeLeader(0).isPresent());
        cluster.write(1, "q/a", new Action.Put(Bytes.utf8("1"), "", Action.NO_TTL));
        cluster.write(1, "q/b", new Action.Put(Bytes.utf8("1"), "", Action.NO_TTL));
        cluster.write(1, "q/b", new Action.Delete());
        cluster.write(1, "q/c", new Action.Put(Bytes.utf8("1"), "", 1));
        cluster.lane(1).transferLeadership(0, 0);
        cluster.lane(0).tryToLead(0);
        cluster.scheduler.advance(1_000);
        assertEquals(counted(1, 4, 2), reportAfter(2));
    }
}
