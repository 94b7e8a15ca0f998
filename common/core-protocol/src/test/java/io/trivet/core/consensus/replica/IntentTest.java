package io.trivet.core.consensus.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.key.ChosenRow;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.StepReply;
import io.trivet.core.consensus.protocol.StepReply.Observed;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.CommitInfo;
import io.trivet.core.data.Condition;
import io.trivet.core.data.Decision;
import io.trivet.core.data.IntentAndDecisions;
import io.trivet.core.data.Operation;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.TransactionStep.Decide;
import io.trivet.core.data.TransactionStep.Inspect;
import io.trivet.core.data.TransactionStep.Query;
import io.trivet.core.data.TransactionStep.WriteIntent;
import io.trivet.core.history.HistoryRule;
import io.trivet.core.history.HistoryRules;
import io.trivet.core.limit.LimitName;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the parts of transactions at a leader that the simulation does not use or cannot see. */
class IntentTest {
    private static final int PATIENCE_MILLIS = 200;
    private static final Bytes KEY = Bytes.utf8("k");

    private final ThreeReplicas cluster = new ThreeReplicas();
    private long ids;

    @BeforeEach
    void open() {
        cluster.open(ThreeReplicas.SELF);
    }

    private Future<OperationOutcome> send(Operation.Action action) {
        return send("k", action);
    }

    private Future<OperationOutcome> send(String key, Operation.Action action) {
        Future<OperationResponse> response = cluster.execute(key, ++ids, action, false);
        cluster.scheduler.advance(1);
        return response.map(OperationResponse::outcome);
    }

    private OperationOutcome claim(String key, Operation.Action write) {
        return send(key, new WriteIntent(ids, PATIENCE_MILLIS, Optional.empty(), Optional.of(write), Query.NOTHING))
                .result();
    }

    private static Operation.Action put(String value) {
        return new Operation.Action.Put(Bytes.utf8(value), "", Operation.Action.NO_TTL);
    }

    private boolean isHeldBy(UUID lease) {
        Query query = new Query(List.of(new Condition.Held(KEY, lease)), Query.NO_VALUE);
        return ((Observed) send(new Inspect(query, false)).result()).failedCondition() == Observed.NO_FAILURE;
    }

    @Test
    void aKeyWithAHistoryProposesTheTimeOfTheCommit() {
        send(put("1"));
        leader().cache().updateMetadata(new HistoryRules(1, List.of(HistoryRule.DEFAULT))::installIn);
        cluster.scheduler.advance(1);
        assertTrue(((Observed) claim("k", put("2"))).proposedTime() > CommitInfo.NO_TIME);
    }

    private Leader leader() {
        return cluster.replica().activeLeader(ThreeReplicas.P).orElseThrow();
    }

    @Test
    void onlyAHolderWhoseLeaseRunsHoldsALock() {
        UUID holder = new UUID(0, 1);
        UUID waiter = new UUID(0, 2);
        assertFalse(isHeldBy(holder));

        send(new Operation.Action.Acquire(holder, "", 1, 1_000, 0));
        send(new Operation.Action.Acquire(waiter, "", 1, 1_000, 10_000));
        assertTrue(isHeldBy(holder));
        assertFalse(isHeldBy(waiter));

        cluster.scheduler.advance(1_000);
        assertFalse(isHeldBy(holder));
    }

    @Test
    void aBlockedReadIsRejectedSoonAndSucceedsAfterThePatience() {
        claim("k", put("never"));

        Future<OperationOutcome> read = send(new Operation.Action.Get());
        assertFalse(read.isComplete());
        cluster.scheduler.advance(leader().leadership().timeLimits().blockedMillis());
        assertEquals(OperationOutcome.Rejected.BLOCKED, read.result());

        cluster.scheduler.advance(PATIENCE_MILLIS);
        assertEquals(
                new OperationOutcome.Found(Optional.empty()),
                send(new Operation.Action.Get()).result());
    }

    @Test
    void anIntentThatBlocksNothingOutlastsItsPatience() {
        RowStamp intent = ((Observed) claim("k", put("new"))).intent();
        cluster.scheduler.advance(5 * PATIENCE_MILLIS);

        OperationOutcome ended = send(new Decide(intent, Optional.of(Decision.COMMITTED), List.of()))
                .result();

        assertEquals(StepReply.Fate.REMOVED, ((StepReply.Ended) ended).fate());
    }

    @Test
    void aListDoesNotTrustTheStoredRowOfAClaimedKeyAndWaitsForItsIntent() {
        RowStamp intent = ((Observed) claim("k", put("new"))).intent();
        assertTrue(leader().cache().dirtyKeys().contains(KEY));

        Future<OperationOutcome> read = leader().execute(KEY, new Operation.Action.Get(), Long.MAX_VALUE);
        cluster.scheduler.advance(PATIENCE_MILLIS / 2);
        send(new Decide(intent, Optional.of(Decision.COMMITTED), List.of()));

        assertEquals(
                intent,
                ((OperationOutcome.Found) read.result())
                        .row()
                        .orElseThrow()
                        .state()
                        .etag());
        assertFalse(leader().cache().dirtyKeys().contains(KEY));
    }

    @Test
    void twoReadsDifferIfTheKeyIsCreatedAndDeletedBetweenThem() {
        Observed first = (Observed) send(new Inspect(Query.NOTHING, false)).result();
        send(put("briefly"));
        send(new Operation.Action.Delete());
        Observed second = (Observed) send(new Inspect(Query.NOTHING, false)).result();

        assertNotEquals(first.fencingNumber(), second.fencingNumber());
    }

    @Test
    void largeIntentsCannotFillTheCache() {
        String mebibyte = "v".repeat(1 << 20);
        long limit = ConsensusSettings.DEFAULT.limits().cache().laneBytes() >> 20;
        for (int i = 0; i <= limit; i++) {
            assertInstanceOf(Observed.class, claim("large" + i, put(mebibyte)));
        }
        assertEquals(OperationOutcome.Rejected.overloaded(LimitName.CACHED_VALUES), claim("more", put(mebibyte)));
        assertInstanceOf(Observed.class, claim("small", put("v")));

        cluster.scheduler.advance(
                2 * PATIENCE_MILLIS + leader().leadership().timeLimits().backgroundMillis());
        assertInstanceOf(Observed.class, claim("more", put(mebibyte)));
    }

    /** The leader believes that its replica lacks these rows, so it cannot evict them before a repair. */
    @Test
    void aLeaderRepairsItsReplicaToMakeRoomForLargeIntents() {
        long passMillis = 2 * ConsensusSettings.DEFAULT.times().maintenance().intervalMillis();
        // A new leader stores all its rows anyway, before it first compares the replicas.
        send(put("first"));
        cluster.scheduler.advance(3 * passMillis);
        String mebibyte = "v".repeat(1 << 20);
        long limit = ConsensusSettings.DEFAULT.limits().cache().laneBytes() >> 20;
        for (int i = 0; i <= limit; i++) {
            send("large" + i, put(mebibyte));
            ChosenRow chosen = leader().cache().get(Bytes.utf8("large" + i)).chosenRow();
            chosen.restore(chosen.row(), false);
        }
        assertEquals(OperationOutcome.Rejected.overloaded(LimitName.CACHED_VALUES), claim("more", put(mebibyte)));

        cluster.scheduler.advance(passMillis);
        assertInstanceOf(Observed.class, claim("more", put(mebibyte)));
    }

    @Test
    void aSingleWriteStoresNothingForTransactions() {
        send(put("plain"));

        assertEquals(
                IntentAndDecisions.NONE,
                leader().cache().knownRow(KEY).orElseThrow().state().transactions());
    }
}
