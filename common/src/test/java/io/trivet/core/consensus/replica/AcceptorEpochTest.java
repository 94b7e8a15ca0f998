package io.trivet.core.consensus.replica;

import static io.trivet.core.consensus.replica.AcceptorFixture.GONE;
import static io.trivet.core.consensus.replica.AcceptorFixture.JOINER;
import static io.trivet.core.consensus.replica.AcceptorFixture.SESSION;
import static io.trivet.core.consensus.replica.AcceptorFixture.VOTER;
import static io.trivet.core.consensus.replica.AcceptorFixture.accepted;
import static io.trivet.core.consensus.replica.AcceptorFixture.entry;
import static io.trivet.core.consensus.replica.AcceptorFixture.refused;
import static io.trivet.core.consensus.replica.AcceptorFixture.wrongEpoch;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.data.Ballot;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerSet;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the acceptor during replica changes. */
class AcceptorEpochTest {
    private static final Ballot FIRST = Ballot.of(1, 1, 2);
    private static final Ballot SECOND = Ballot.of(2, 1, 2);
    private static final Ballot SECOND_HIGHER = Ballot.of(2, 2, 2);
    private static final Ballot THIRD = Ballot.of(3, 1, 2);

    private final AcceptorFixture member = new AcceptorFixture();

    private void storeUnderTheFirst() {
        member.prepare(FIRST, VOTER);
        member.accept(FIRST, entry("k", FIRST, "old"));
    }

    @Test
    void anAcceptOfAnEpochNotSeenYetIsOfTheWrongEpoch() {
        assertEquals(new ReplicaResponse.WrongEpoch(Optional.empty()), member.accept(FIRST, entry("k", FIRST, "v")));
        member.see(VOTER);
        assertEquals(wrongEpoch(VOTER), member.accept(SECOND, entry("k", SECOND, "v")));
        assertEquals(Ballot.NONE, member.acceptor().promise());
    }

    @Test
    void aPrepareOfAnEpochBeforeTheNewestSeenIsOfTheWrongEpoch() {
        member.see(JOINER);
        assertEquals(wrongEpoch(JOINER), member.prepare(FIRST, VOTER));
        assertEquals(Ballot.NONE, member.acceptor().promise());
    }

    @Test
    void aPrepareWhoseBallotIsOfAnotherEpochThanItsConfigIsOfTheWrongEpoch() {
        member.see(VOTER);
        assertEquals(wrongEpoch(VOTER), member.prepare(SECOND, VOTER));
    }

    @Test
    void aPrepareBringsItsConfig() {
        member.prepare(SECOND, JOINER);
        assertEquals(Optional.of(JOINER), member.acceptor().config());
        assertEquals(wrongEpoch(JOINER), member.prepare(FIRST, VOTER));
    }

    @Test
    void anAcceptRaisesThePromiseIntoTheNewestEpochOnly() {
        PartitionConfig newest = VOTER.withNextEpoch().withNextEpoch();
        member.see(VOTER);
        member.accept(FIRST, entry("k", FIRST, "v"));
        member.see(newest);
        assertEquals(wrongEpoch(newest), member.accept(SECOND, entry("k", SECOND, "v")));
        assertEquals(accepted(true), member.accept(THIRD, entry("k", THIRD, "v")));
        assertEquals(THIRD, member.acceptor().promise());
    }

    @Test
    void aBallotOfAnOlderEpochIsServedWhileThePromiseIsInIt() {
        member.prepare(FIRST, VOTER);
        member.see(VOTER.withNextEpoch());
        assertEquals(accepted(true), member.accept(FIRST, entry("k", FIRST, "v")));
        Ballot higher = Ballot.of(1, 2, 2);
        assertEquals(accepted(true), member.accept(higher, entry("k", higher, "v")));
        assertTrue(member.acceptor().hasPromised(higher));
        member.prepare(SECOND, VOTER.withNextEpoch());
        assertEquals(refused(SECOND), member.accept(higher, entry("k", higher, "v")));
    }

    @Test
    void noAcceptLetsAJoinerIn() {
        storeUnderTheFirst();
        member.see(JOINER);
        assertEquals(wrongEpoch(JOINER), member.accept(SECOND, entry("k", SECOND, "v")));
        assertEquals(FIRST, member.acceptor().promise());
        member.prepare(SECOND, JOINER);
        assertEquals(accepted(true), member.accept(SECOND, entry("k", SECOND, "v")));
    }

    @Test
    void aJoinerWipesWithThePrepareThatFirstEntersTheEpoch() {
        storeUnderTheFirst();
        assertEquals(new ReplicaResponse.Promised(FIRST), member.prepare(SECOND, JOINER));
        assertEquals(Optional.empty(), member.stored("k"));
        assertEquals(new AcceptorState(SECOND, SESSION, Optional.of(JOINER)), member.durable());
    }

    @Test
    void aJoinerWipesOnlyOnceAnEpoch() {
        storeUnderTheFirst();
        member.prepare(SECOND, JOINER);
        member.accept(SECOND, entry("k", SECOND, "new"));
        member.prepare(SECOND, JOINER);
        assertTrue(member.stored("k").isPresent(), "the same prepare again");
        member.prepare(SECOND_HIGHER, JOINER);
        assertTrue(member.stored("k").isPresent(), "a higher one");
        member.restart();
        member.prepare(Ballot.of(2, 3, 3), JOINER);
        assertTrue(member.stored("k").isPresent(), "after a restart");
    }

    @Test
    void aJoinerWipesAgainInTheNextEpoch() {
        member.prepare(SECOND, JOINER);
        member.accept(SECOND, entry("k", SECOND, "v"));
        member.prepare(THIRD, JOINER.redirectChange(WorkerSet.of(1, 2, 5)));
        assertEquals(Optional.empty(), member.stored("k"));
    }

    @Test
    void aVoterKeepsItsRowsInANewEpoch() {
        storeUnderTheFirst();
        member.prepare(SECOND, VOTER.beginChange(WorkerSet.of(1, 2, 4)));
        assertTrue(member.stored("k").isPresent());
    }

    @Test
    void whoIsAMemberNoMoreDropsItsRowsAndKeepsItsPromise() {
        storeUnderTheFirst();
        member.see(GONE);
        assertEquals(Optional.empty(), member.stored("k"));
        assertEquals(new AcceptorState(FIRST, SESSION, Optional.of(GONE)), member.durable());
        assertEquals(FIRST, member.acceptor().promise());
        assertEquals(wrongEpoch(GONE), member.prepare(SECOND, JOINER));
    }

    @Test
    void whoIsAMemberNoMoreStoresNothingThatIsStillUnderWay() {
        storeUnderTheFirst();
        member.see(GONE);
        assertEquals(wrongEpoch(GONE), member.accept(FIRST, entry("k", FIRST, "late")));
        Ballot higher = Ballot.of(1, 2, 2);
        assertEquals(wrongEpoch(GONE), member.accept(higher, entry("k", higher, "later")));
        member.restart();
        assertEquals(wrongEpoch(GONE), member.accept(FIRST, entry("k", FIRST, "after a restart")));
        assertEquals(Optional.empty(), member.stored("k"));
        assertEquals(new AcceptorState(FIRST, SESSION, Optional.of(GONE)), member.durable());
    }

    @Test
    void whoIsPreparedWithoutKnowingItsNumberStoresWhatItIsSent() {
        member.prepare(THIRD, GONE);
        assertEquals(accepted(true), member.accept(THIRD, entry("k", THIRD, "v")));
        member.restart();
        assertEquals(accepted(true), member.accept(THIRD, entry("l", THIRD, "v")));
    }

    @Test
    void aMemberThatSeesANewerConfigKeepsItsRowsAndItsPromise() {
        storeUnderTheFirst();
        member.see(VOTER.withNextEpoch());
        assertTrue(member.stored("k").isPresent());
        assertEquals(new AcceptorState(FIRST, SESSION, Optional.of(VOTER.withNextEpoch())), member.durable());
    }

    @Test
    void aConfigThatIsNotNewerIsPassedBy() {
        member.see(JOINER);
        assertEquals(Optional.empty(), member.acceptor().applyConfig(JOINER));
        assertEquals(Optional.empty(), member.acceptor().applyConfig(VOTER));
        assertEquals(Optional.of(JOINER), member.acceptor().config());
    }
}
