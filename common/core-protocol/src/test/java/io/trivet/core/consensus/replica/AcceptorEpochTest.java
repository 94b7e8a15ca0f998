package io.trivet.core.consensus.replica;

import static io.trivet.core.consensus.replica.AcceptorFixture.JOINING;
import static io.trivet.core.consensus.replica.AcceptorFixture.REMOVED;
import static io.trivet.core.consensus.replica.AcceptorFixture.SESSION;
import static io.trivet.core.consensus.replica.AcceptorFixture.VOTER;
import static io.trivet.core.consensus.replica.AcceptorFixture.accepted;
import static io.trivet.core.consensus.replica.AcceptorFixture.entry;
import static io.trivet.core.consensus.replica.AcceptorFixture.refused;
import static io.trivet.core.consensus.replica.AcceptorFixture.wrongEpoch;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.consensus.protocol.ReplicaStorage.Write;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the acceptor during replica changes. */
class AcceptorEpochTest {
    private static final Ballot FIRST = Ballot.of(1, 1, 2);
    private static final Ballot SECOND = Ballot.of(2, 1, 2);
    private static final Ballot SECOND_HIGHER = Ballot.of(2, 2, 2);
    private static final Ballot THIRD = Ballot.of(3, 1, 2);

    private final AcceptorFixture replica = new AcceptorFixture();

    private void storeRowInFirstEpoch() {
        replica.prepare(FIRST, VOTER);
        replica.accept(FIRST, entry("k", FIRST, "old"));
    }

    @Test
    void rejectsAnAcceptFromAnUnknownEpoch() {
        assertEquals(new ReplicaResponse.WrongEpoch(Optional.empty()), replica.accept(FIRST, entry("k", FIRST, "v")));
        replica.applyConfig(VOTER);
        assertEquals(wrongEpoch(VOTER), replica.accept(SECOND, entry("k", SECOND, "v")));
        assertEquals(Ballot.NONE, replica.acceptor().promise());
    }

    @Test
    void rejectsAPrepareFromAnOldEpoch() {
        replica.applyConfig(JOINING);
        assertEquals(wrongEpoch(JOINING), replica.prepare(FIRST, VOTER));
        assertEquals(Ballot.NONE, replica.acceptor().promise());
    }

    @Test
    void rejectsAPrepareWhoseBallotAndConfigDisagree() {
        replica.applyConfig(VOTER);
        assertEquals(wrongEpoch(VOTER), replica.prepare(SECOND, VOTER));
    }

    @Test
    void learnsTheConfigFromAPrepare() {
        replica.prepare(SECOND, JOINING);
        assertEquals(Optional.of(JOINING), replica.acceptor().config());
        assertEquals(wrongEpoch(JOINING), replica.prepare(FIRST, VOTER));
    }

    @Test
    void anAcceptRaisesThePromiseIntoTheNewestEpochOnly() {
        PartitionConfig newest = VOTER.withNextEpoch().withNextEpoch();
        replica.applyConfig(VOTER);
        replica.accept(FIRST, entry("k", FIRST, "v"));
        replica.applyConfig(newest);
        assertEquals(wrongEpoch(newest), replica.accept(SECOND, entry("k", SECOND, "v")));
        assertEquals(accepted(true), replica.accept(THIRD, entry("k", THIRD, "v")));
        assertEquals(THIRD, replica.acceptor().promise());
    }

    @Test
    void aBallotOfAnOlderEpochIsServedWhileThePromiseIsInIt() {
        replica.prepare(FIRST, VOTER);
        replica.applyConfig(VOTER.withNextEpoch());
        assertEquals(accepted(true), replica.accept(FIRST, entry("k", FIRST, "v")));
        Ballot higher = Ballot.of(1, 2, 2);
        assertEquals(accepted(true), replica.accept(higher, entry("k", higher, "v")));
        assertTrue(replica.acceptor().hasPromised(higher));
        replica.prepare(SECOND, VOTER.withNextEpoch());
        assertEquals(refused(SECOND), replica.accept(higher, entry("k", higher, "v")));
    }

    @Test
    void aJoiningReplicaCannotEnterByAnAccept() {
        storeRowInFirstEpoch();
        replica.applyConfig(JOINING);
        assertEquals(wrongEpoch(JOINING), replica.accept(SECOND, entry("k", SECOND, "v")));
        assertEquals(FIRST, replica.acceptor().promise());
        replica.prepare(SECOND, JOINING);
        assertEquals(accepted(true), replica.accept(SECOND, entry("k", SECOND, "v")));
    }

    @Test
    void aJoiningReplicaClearsItsRowsOnTheFirstPrepare() {
        storeRowInFirstEpoch();
        assertEquals(new ReplicaResponse.Promised(FIRST), replica.prepare(SECOND, JOINING));
        assertEquals(Optional.empty(), replica.stored("k"));
        assertEquals(new AcceptorState(SECOND, SESSION, Optional.of(JOINING)), replica.durable());
    }

    @Test
    void aJoiningReplicaClearsOnlyOncePerEpoch() {
        storeRowInFirstEpoch();
        replica.prepare(SECOND, JOINING);
        replica.accept(SECOND, entry("k", SECOND, "new"));
        replica.prepare(SECOND, JOINING);
        assertTrue(replica.stored("k").isPresent(), "the same prepare again");
        replica.prepare(SECOND_HIGHER, JOINING);
        assertTrue(replica.stored("k").isPresent(), "a higher one");
        replica.restart();
        replica.prepare(Ballot.of(2, 3, 3), JOINING);
        assertTrue(replica.stored("k").isPresent(), "after a restart");
    }

    @Test
    void aJoiningReplicaClearsAgainInTheNextEpoch() {
        replica.prepare(SECOND, JOINING);
        replica.accept(SECOND, entry("k", SECOND, "v"));
        replica.prepare(THIRD, JOINING.redirectChange(WorkerSet.of(1, 2, 5)));
        assertEquals(Optional.empty(), replica.stored("k"));
    }

    @Test
    void aVoterKeepsItsRowsInANewEpoch() {
        storeRowInFirstEpoch();
        replica.prepare(SECOND, VOTER.beginChange(WorkerSet.of(1, 2, 4)));
        assertTrue(replica.stored("k").isPresent());
    }

    @Test
    void aRemovedReplicaDropsItsRowsAndKeepsItsPromise() {
        storeRowInFirstEpoch();
        replica.applyConfig(REMOVED);
        assertEquals(Optional.empty(), replica.stored("k"));
        assertEquals(new AcceptorState(FIRST, SESSION, Optional.of(REMOVED)), replica.durable());
        assertEquals(FIRST, replica.acceptor().promise());
        assertEquals(wrongEpoch(REMOVED), replica.prepare(SECOND, JOINING));
    }

    @Test
    void aRemovedReplicaRejectsDelayedAccepts() {
        storeRowInFirstEpoch();
        replica.applyConfig(REMOVED);
        assertEquals(wrongEpoch(REMOVED), replica.accept(FIRST, entry("k", FIRST, "late")));
        Ballot higher = Ballot.of(1, 2, 2);
        assertEquals(wrongEpoch(REMOVED), replica.accept(higher, entry("k", higher, "later")));
        replica.restart();
        assertEquals(wrongEpoch(REMOVED), replica.accept(FIRST, entry("k", FIRST, "after a restart")));
        assertEquals(Optional.empty(), replica.stored("k"));
        assertEquals(new AcceptorState(FIRST, SESSION, Optional.of(REMOVED)), replica.durable());
    }

    @Test
    void aMapVoterAcceptsRowsBeforeItKnowsItsNumber() {
        replica.prepare(THIRD, REMOVED);
        assertEquals(accepted(true), replica.accept(THIRD, entry("k", THIRD, "v")));
        replica.restart();
        assertEquals(accepted(true), replica.accept(THIRD, entry("l", THIRD, "v")));
    }

    @Test
    void aNewerConfigKeepsRowsAndPromise() {
        storeRowInFirstEpoch();
        replica.applyConfig(VOTER.withNextEpoch());
        assertTrue(replica.stored("k").isPresent());
        assertEquals(new AcceptorState(FIRST, SESSION, Optional.of(VOTER.withNextEpoch())), replica.durable());
    }

    @Test
    void ignoresAConfigThatIsNotNewer() {
        replica.applyConfig(JOINING);
        assertEquals(Optional.empty(), replica.acceptor().applyConfig(JOINING));
        assertEquals(Optional.empty(), replica.acceptor().applyConfig(VOTER));
        assertEquals(Optional.of(JOINING), replica.acceptor().config());
    }

    @Test
    void droppingRowsDoesNotMakeAPendingPromiseDurable() {
        int self = 0;
        PartitionConfig change = new PartitionConfig(1, WorkerSet.of(1, 2, 3), WorkerSet.of(self, 2, 3));
        Ballot durable = Ballot.of(0, 1, 1);
        Ballot pending = Ballot.of(1, 1, 2);

        Acceptor acceptor = new Acceptor(0, self, new AcceptorState(durable, 7, Optional.empty()));

        DurableAnswer decision = acceptor.decide(new ReplicaRequest.Prepare(0, pending, 9, change));
        assertInstanceOf(DurableAnswer.Commit.class, decision, "the test never executes this commit");

        Write drop = acceptor.applyConfig(change.abortChange()).orElseThrow();

        assertEquals(pending, drop.acceptorState().orElseThrow().promised(), "the promise is kept");
        DurableAnswer read = acceptor.decide(new ReplicaRequest.Read(0, pending, List.of(Bytes.utf8("k"))));
        assertEquals(new DurableAnswer.Reply(new ReplicaResponse.Refused(pending)), read);
    }
}
