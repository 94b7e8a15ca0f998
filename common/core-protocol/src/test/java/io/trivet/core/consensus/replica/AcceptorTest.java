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

import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.consensus.protocol.ReplicaStorage.Write;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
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

    private final AcceptorFixture replica = new AcceptorFixture();

    @BeforeEach
    void promiseTheMiddle() {
        assertEquals(new ReplicaResponse.Promised(Ballot.NONE), replica.prepare(MIDDLE, VOTER));
    }

    @Test
    void aPromiseIsDurableWithItsSessionAndConfig() {
        assertEquals(new AcceptorState(MIDDLE, SESSION, Optional.of(VOTER)), replica.durable());
    }

    @Test
    void aPromiseReportsThePreviousBallot() {
        assertEquals(new ReplicaResponse.Promised(MIDDLE), replica.prepare(HIGH, VOTER));
    }

    @Test
    void theSameBallotOfTheSameSessionGetsTheSameAnswer() {
        replica.prepare(HIGH, VOTER);
        assertEquals(new ReplicaResponse.Promised(MIDDLE), replica.prepare(HIGH, VOTER));
    }

    @Test
    void theSameBallotOfAnotherSessionIsRefused() {
        assertEquals(refused(MIDDLE), replica.prepare(MIDDLE, OTHER_SESSION, VOTER));
        replica.restart();
        assertEquals(refused(MIDDLE), replica.prepare(MIDDLE, OTHER_SESSION, VOTER));
        assertEquals(new ReplicaResponse.Promised(Ballot.NONE), replica.prepare(MIDDLE, SESSION, VOTER));
    }

    @Test
    void aLowerBallotIsRefused() {
        assertEquals(refused(MIDDLE), replica.prepare(LOW, VOTER));
        assertEquals(refused(MIDDLE), replica.accept(LOW, entry("k", LOW, "v")));
        assertEquals(Optional.empty(), replica.stored("k"));
    }

    @Test
    void refusesLowerBallotsBeforeThePromiseIsDurable() {
        replica.store().hold();
        Future<ReplicaResponse> promise = replica.send(new ReplicaRequest.Prepare(P, HIGH, SESSION, VOTER));
        assertFalse(promise.isComplete(), "the promise is not durable yet");
        assertEquals(refused(HIGH), replica.accept(MIDDLE, entry("k", MIDDLE, "v")));
        replica.store().release();
        assertEquals(new ReplicaResponse.Promised(MIDDLE), promise.result());
    }

    @Test
    void anAcceptTellsWhichRowsAreStored() {
        replica.accept(MIDDLE, entry("k", MIDDLE, "v"));
        Row.Entry older = entry("k", LOW, "older");
        assertEquals(accepted(false, true), replica.accept(MIDDLE, older, entry("other", LOW, "v")));
        assertEquals(accepted(true), replica.accept(MIDDLE, entry("k", MIDDLE, "v")), "a repeat");
        assertEquals(Optional.of(entry("k", MIDDLE, "v").row()), replica.stored("k"));
    }

    @Test
    void acknowledgesAnAcceptOnlyWhenItIsDurable() {
        replica.store().hold();
        Future<ReplicaResponse> answer =
                replica.send(new ReplicaRequest.Accept(P, MIDDLE, List.of(entry("k", MIDDLE, "v"))));
        assertFalse(answer.isComplete());
        replica.store().release();
        assertEquals(accepted(true), answer.result());
    }

    @Test
    void anAcceptRaisesThePromiseWithoutASession() {
        assertEquals(accepted(true), replica.accept(HIGH, entry("k", HIGH, "v")));
        assertEquals(new AcceptorState(HIGH, Write.NO_SESSION, Optional.of(VOTER)), replica.durable());
        assertEquals(refused(HIGH), replica.accept(MIDDLE, entry("k", MIDDLE, "v")));
    }

    @Test
    void aPrepareOfABallotThatAnAcceptRaisedIsRefused() {
        replica.accept(HIGH, entry("k", HIGH, "v"));
        assertEquals(refused(HIGH), replica.prepare(HIGH, VOTER));
        assertTrue(replica.acceptor().hasPromised(HIGH));
    }

    @Test
    void onlyThePromisedBallotIsAnswered() {
        replica.accept(MIDDLE, entry("k", MIDDLE, "v"));
        ReplicaResponse found = new ReplicaResponse.Rows(
                List.of(Optional.of(entry("k", MIDDLE, "v").row())));
        assertEquals(found, replica.call(read(MIDDLE, "k")));
        assertTrue(replica.acceptor().hasPromised(MIDDLE));
        for (Ballot other : List.of(LOW, HIGH)) {
            assertFalse(replica.acceptor().hasPromised(other));
            for (ReplicaRequest<?> query : queries(other)) {
                assertEquals(refused(MIDDLE), replica.call(query));
            }
        }
        assertEquals(MIDDLE, replica.acceptor().promise(), "queries do not raise the promise");
    }

    private static List<ReplicaRequest<?>> queries(Ballot ballot) {
        return List.of(
                read(ballot, "k"),
                new ReplicaRequest.Digest(P, ballot, Bytes.EMPTY, 10),
                new ReplicaRequest.ReadRange(P, ballot, Bytes.EMPTY, 10),
                new ReplicaRequest.Settle(P, ballot, 0),
                new ReplicaRequest.ListKeys(P, ballot, new KeySelection.All(Bytes.EMPTY), 10));
    }

    @Test
    void refusesAQueryIfThePromiseChangesMeanwhile() {
        for (ReplicaRequest<?> query : queries(MIDDLE)) {
            AcceptorFixture moved = new AcceptorFixture();
            moved.prepare(MIDDLE, VOTER);
            moved.store().hold();
            Future<ReplicaResponse> answer = moved.send(query);
            moved.send(new ReplicaRequest.Prepare(P, HIGH, SESSION, VOTER));
            assertFalse(answer.isComplete());
            moved.store().release();
            assertEquals(refused(HIGH), answer.result());
        }
    }

    @Test
    void aBallotIsNotConfirmedBeforeItsPromiseIsDurable() {
        replica.store().hold();
        replica.send(new ReplicaRequest.Prepare(P, HIGH, SESSION, VOTER));
        assertFalse(replica.acceptor().hasPromised(HIGH));
        replica.store().release();
        assertTrue(replica.acceptor().hasPromised(HIGH));
    }

    @Test
    void purgesOnlyTheExactStampUnderThePromisedBallot() {
        replica.accept(MIDDLE, entry("k", MIDDLE, "v"));
        RowStamp stamp = new RowStamp(MIDDLE, 1);
        assertEquals(refused(MIDDLE), replica.call(purge(LOW, "k", stamp)));
        assertEquals(refused(MIDDLE), replica.call(purge(HIGH, "k", stamp)));
        assertEquals(new ReplicaResponse.Purged(), replica.call(purge(MIDDLE, "k", new RowStamp(MIDDLE, 2))));
        assertTrue(replica.stored("k").isPresent());
        assertEquals(new ReplicaResponse.Purged(), replica.call(purge(MIDDLE, "k", stamp)));
        assertEquals(Optional.empty(), replica.stored("k"));
    }

    @Test
    void refusesEverythingButPreparesAfterConflictingRows() {
        replica.accept(MIDDLE, entry("k", MIDDLE, "v"));
        assertEquals(refused(MIDDLE), replica.accept(MIDDLE, entry("k", MIDDLE, "conflicting")));
        assertEquals(Optional.of(Bytes.utf8("k")), replica.acceptor().conflictingKey());
        assertEquals(refused(MIDDLE), replica.accept(MIDDLE, entry("other", MIDDLE, "v")));
        assertFalse(replica.acceptor().hasPromised(MIDDLE));
        assertEquals(refused(MIDDLE), replica.call(read(MIDDLE, "k")));
        assertEquals(refused(MIDDLE), replica.call(purge(MIDDLE, "k", new RowStamp(MIDDLE, 1))));
        assertEquals(new ReplicaResponse.Promised(MIDDLE), replica.prepare(HIGH, VOTER));
        assertFalse(replica.acceptor().hasPromised(HIGH));
    }
}
