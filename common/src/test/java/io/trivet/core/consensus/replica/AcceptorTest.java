package io.trivet.core.consensus.replica;

import static io.trivet.core.consensus.replica.AcceptorFixture.OTHER_SESSION;
import static io.trivet.core.consensus.replica.AcceptorFixture.P;
import static io.trivet.core.consensus.replica.AcceptorFixture.SESSION;
import static io.trivet.core.consensus.replica.AcceptorFixture.VOTER;
import static io.trivet.core.consensus.replica.AcceptorFixture.accepted;
import static io.trivet.core.consensus.replica.AcceptorFixture.entry;
import static io.trivet.core.consensus.replica.AcceptorFixture.purge;
import static io.trivet.core.consensus.replica.AcceptorFixture.read;
import static io.trivet.core.consensus.replica.AcceptorFixture.refused;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.consensus.protocol.ReplicaStorage.Write;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests promises, accepts and queries within one epoch. */
class AcceptorTest {
    private static final Ballot LOW = Ballot.of(1, 1, 2);
    private static final Ballot MIDDLE = Ballot.of(1, 2, 2);
    private static final Ballot HIGH = Ballot.of(1, 3, 3);

    private final AcceptorFixture member = new AcceptorFixture();

    @BeforeEach
    void promiseTheMiddle() {
        assertEquals(new ReplicaResponse.Promised(Ballot.NONE), member.prepare(MIDDLE, VOTER));
    }

    @Test
    void aPromiseIsDurableWithItsSessionAndConfig() {
        assertEquals(new AcceptorState(MIDDLE, SESSION, Optional.of(VOTER)), member.durable());
    }

    @Test
    void aPromiseNamesTheBallotBefore() {
        assertEquals(new ReplicaResponse.Promised(MIDDLE), member.prepare(HIGH, VOTER));
    }

    @Test
    void theSameBallotOfTheSameSessionGetsTheSameAnswer() {
        member.prepare(HIGH, VOTER);
        assertEquals(new ReplicaResponse.Promised(MIDDLE), member.prepare(HIGH, VOTER));
    }

    @Test
    void theSameBallotOfAnotherSessionIsRefused() {
        assertEquals(refused(MIDDLE), member.prepare(MIDDLE, OTHER_SESSION, VOTER));
        member.restart();
        assertEquals(refused(MIDDLE), member.prepare(MIDDLE, OTHER_SESSION, VOTER));
        assertEquals(new ReplicaResponse.Promised(Ballot.NONE), member.prepare(MIDDLE, SESSION, VOTER));
    }

    @Test
    void aLowerBallotIsRefused() {
        assertEquals(refused(MIDDLE), member.prepare(LOW, VOTER));
        assertEquals(refused(MIDDLE), member.accept(LOW, entry("k", LOW, "v")));
        assertEquals(Optional.empty(), member.stored("k"));
    }

    @Test
    void nothingBelowIsAcceptedFromTheMomentOfThePrepareOn() {
        member.store().hold();
        Future<ReplicaResponse> promise = member.ask(new ReplicaRequest.Prepare(P, HIGH, SESSION, VOTER));
        assertFalse(promise.isComplete(), "a promise is told when it is durable");
        assertEquals(refused(HIGH), member.accept(MIDDLE, entry("k", MIDDLE, "v")));
        member.store().release();
        assertEquals(new ReplicaResponse.Promised(MIDDLE), promise.result());
    }

    @Test
    void anAcceptTellsWhichRowsAreStored() {
        member.accept(MIDDLE, entry("k", MIDDLE, "v"));
        Row.Entry older = entry("k", LOW, "older");
        assertEquals(accepted(false, true), member.accept(MIDDLE, older, entry("other", LOW, "v")));
        assertEquals(accepted(true), member.accept(MIDDLE, entry("k", MIDDLE, "v")), "a repeat");
        assertEquals(Optional.of(entry("k", MIDDLE, "v").row()), member.stored("k"));
    }

    @Test
    void anAcceptIsToldWhenItIsDurable() {
        member.store().hold();
        Future<ReplicaResponse> answer =
                member.ask(new ReplicaRequest.Accept(P, MIDDLE, List.of(entry("k", MIDDLE, "v"))));
        assertFalse(answer.isComplete());
        member.store().release();
        assertEquals(accepted(true), answer.result());
    }

    @Test
    void anAcceptRaisesThePromiseWithoutASession() {
        assertEquals(accepted(true), member.accept(HIGH, entry("k", HIGH, "v")));
        assertEquals(new AcceptorState(HIGH, Write.NO_SESSION, Optional.of(VOTER)), member.durable());
        assertEquals(refused(HIGH), member.accept(MIDDLE, entry("k", MIDDLE, "v")));
    }

    @Test
    void aPrepareOfABallotThatAnAcceptRaisedIsRefused() {
        member.accept(HIGH, entry("k", HIGH, "v"));
        assertEquals(refused(HIGH), member.prepare(HIGH, VOTER));
        assertTrue(member.acceptor().hasPromised(HIGH));
    }

    @Test
    void onlyThePromisedBallotIsAnswered() {
        member.accept(MIDDLE, entry("k", MIDDLE, "v"));
        ReplicaResponse found = new ReplicaResponse.Rows(
                List.of(Optional.of(entry("k", MIDDLE, "v").row())));
        assertEquals(found, member.say(read(MIDDLE, "k")));
        assertTrue(member.acceptor().hasPromised(MIDDLE));
        for (Ballot other : List.of(LOW, HIGH)) {
            assertFalse(member.acceptor().hasPromised(other));
            for (ReplicaRequest question : questions(other)) {
                assertEquals(refused(MIDDLE), member.say(question));
            }
        }
        assertEquals(MIDDLE, member.acceptor().promise(), "a question raises nothing");
    }

    private static List<ReplicaRequest> questions(Ballot ballot) {
        return List.of(
                read(ballot, "k"),
                new ReplicaRequest.Digest(P, ballot),
                new ReplicaRequest.ListKeys(P, ballot, ReplicaRequest.ListKeys.ALL_BUCKETS, Bytes.EMPTY, 10));
    }

    @Test
    void noQuestionIsAnsweredWhenThePromiseMovedMeanwhile() {
        for (ReplicaRequest question : questions(MIDDLE)) {
            AcceptorFixture moved = new AcceptorFixture();
            moved.prepare(MIDDLE, VOTER);
            moved.store().hold();
            Future<ReplicaResponse> answer = moved.ask(question);
            moved.ask(new ReplicaRequest.Prepare(P, HIGH, SESSION, VOTER));
            assertFalse(answer.isComplete());
            moved.store().release();
            assertEquals(refused(HIGH), answer.result());
        }
    }

    @Test
    void aBallotIsNotConfirmedBeforeItsPromiseIsDurable() {
        member.store().hold();
        member.ask(new ReplicaRequest.Prepare(P, HIGH, SESSION, VOTER));
        assertFalse(member.acceptor().hasPromised(HIGH));
        member.store().release();
        assertTrue(member.acceptor().hasPromised(HIGH));
    }

    @Test
    void onlyTheVeryStampIsPurgedAndOnlyForThePromisedBallot() {
        member.accept(MIDDLE, entry("k", MIDDLE, "v"));
        Stamp stamp = new Stamp(MIDDLE, 1);
        assertEquals(refused(MIDDLE), member.say(purge(LOW, "k", stamp)));
        assertEquals(refused(MIDDLE), member.say(purge(HIGH, "k", stamp)));
        assertEquals(new ReplicaResponse.Purged(), member.say(purge(MIDDLE, "k", new Stamp(MIDDLE, 2))));
        assertTrue(member.stored("k").isPresent());
        assertEquals(new ReplicaResponse.Purged(), member.say(purge(MIDDLE, "k", stamp)));
        assertEquals(Optional.empty(), member.stored("k"));
    }

    @Test
    void twoRowsOfOneStampEndEverythingButPromises() {
        member.accept(MIDDLE, entry("k", MIDDLE, "v"));
        assertEquals(refused(MIDDLE), member.accept(MIDDLE, entry("k", MIDDLE, "twin")));
        assertTrue(member.acceptor().hasConflictingRows());
        assertEquals(refused(MIDDLE), member.accept(MIDDLE, entry("other", MIDDLE, "v")));
        assertFalse(member.acceptor().hasPromised(MIDDLE));
        assertEquals(refused(MIDDLE), member.say(read(MIDDLE, "k")));
        assertEquals(refused(MIDDLE), member.say(purge(MIDDLE, "k", new Stamp(MIDDLE, 1))));
        assertEquals(new ReplicaResponse.Promised(MIDDLE), member.prepare(HIGH, VOTER));
        assertFalse(member.acceptor().hasPromised(HIGH));
    }
}
