package io.trivet.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.Credentials;
import io.trivet.auth.Identity;
import io.trivet.auth.KeyPrefixes;
import io.trivet.auth.Privilege;
import io.trivet.auth.User;
import io.trivet.auth.UserRole;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.http.server.RequestQueue.Work;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when a call starts, waits or is refused. */
class RequestQueueTest {
    private static final int LIMIT = AdaptiveRequestLimit.IDLE_LIMIT;
    private static final int PLACES = 9;
    private static final int WINDOW_BYTES = 1 << 20;
    private static final Work KEY = new Work(Work.Kind.ORDINARY, 1, 0, 0);
    private static final Work HEAVY = new Work(Work.Kind.ORDINARY, 2 * LIMIT, 0, 0);
    private static final ProblemException QUEUE_FULL = ProblemException.nodeOverloaded(LimitName.HTTP_QUEUE);

    private final LimitRegistry limits = LimitRegistry.unread();
    private final ManualScheduler scheduler = new ManualScheduler();
    private final List<String> started = new ArrayList<>();
    private final List<Promise<Void>> results = new ArrayList<>();
    private boolean hasSeveralUsers = true;
    private RequestQueue queue = newQueue(PLACES);
    private boolean connected = true;
    private Future<Void> access = Future.succeededFuture();

    private RequestQueue newQueue(int places) {
        long bytes = 2L * places * RequestQueue.BYTES_PER_REQUEST;
        return new RequestQueue(
                scheduler,
                limits,
                LimitName.HTTP_REQUESTS,
                new RequestQueue.Size(4 * LIMIT, WINDOW_BYTES, places, bytes),
                () -> hasSeveralUsers);
    }

    private long running() {
        return limits.named(LimitName.HTTP_REQUESTS).mapToLong(Limit::used).sum();
    }

    private Caller request(String name) {
        User user = new User(name, UserRole.OPERATOR, KeyPrefixes.ALL, KeyPrefixes.ALL);
        return new Caller(
                new Credentials.None(),
                new Identity(user, "none", Optional.empty()),
                Privilege.KEYS,
                new Caller.Origin(() -> connected, caller -> access));
    }

    /** Returns the time that the call had left. */
    private Future<Long> submit(Caller caller, Work work, long timeoutMillis) {
        return queue.run(
                caller,
                work,
                timeoutMillis,
                turn -> caller.takeTurn(turn).compose(allowed -> {
                    started.add(caller.user().name());
                    return Future.<Void>future(results::add).map(turn.millisLeft());
                }));
    }

    private Future<Long> submit(String user, Work work) {
        return submit(request(user), work, 5_000);
    }

    private void takeAllSlots() {
        IntStream.range(0, LIMIT).forEach(i -> submit("ann", KEY));
        started.clear();
    }

    @Test
    void aCallWaitsForRoomAndGetsTheTimeThatIsLeft() {
        takeAllSlots();
        Future<Long> first = submit("ann", KEY);
        submit("ann", KEY);
        scheduler.advance(300);
        assertEquals(0, started.size());

        results.get(0).fail("a failure makes room too");
        assertEquals(1, started.size());
        results.get(LIMIT).complete();

        assertEquals(4_700, first.result());
    }

    @Test
    void batchesShareTheLimit() {
        Work batch = new Work(Work.Kind.ORDINARY, 200, 0, 0);
        Caller first = request("ann");
        submit(first, batch, 5_000);
        assertEquals(LIMIT, first.turn().parallelism());
        first.turn().recordLatency(1, 5, 1_000);
        assertEquals(200, first.turn().parallelism());
        submit("bob", batch);
        assertEquals(queue.limit() / 2, first.turn().parallelism());
        IntStream.range(0, 1_000).forEach(i -> first.turn().recordUnavailable());
        assertEquals(LIMIT, queue.limit());
    }

    @Test
    void operationsAndBytesShareTheCapacity() {
        submit("ann", new Work(Work.Kind.ORDINARY, LIMIT / 2, 0, 0));
        submit("ann", new Work(Work.Kind.ORDINARY, 1, WINDOW_BYTES / 2, 0));
        submit("ann", KEY);

        assertEquals(2, started.size());
    }

    @Test
    void usersTakeTurnsByTheWeightOfTheirWork() {
        IntStream.range(0, 4).forEach(i -> submit("ann", HEAVY));
        IntStream.range(0, 4).forEach(i -> submit("bob", new Work(Work.Kind.ORDINARY, LIMIT, 0, 0)));

        IntStream.range(0, 6).forEach(i -> results.get(i).complete());

        assertEquals(List.of("ann", "ann", "bob", "bob", "ann", "bob", "bob"), started);
    }

    @Test
    void aFloodLeavesAPlaceAndTheNextTurnToAnotherUser() {
        takeAllSlots();
        IntStream.range(0, 2 * PLACES).forEach(i -> submit("ann", KEY));
        assertSame(QUEUE_FULL, submit("ann", KEY).cause());
        results.get(0).complete();

        submit("bob", KEY);
        results.get(1).complete();

        assertEquals(List.of("ann", "bob"), started);
    }

    @Test
    void theQueueCountsAsSharedForAMinuteAfterASecondUsersWork() {
        submit("ann", KEY);
        assertFalse(queue.isShared());
        submit("bob", KEY);
        assertTrue(queue.isShared());

        scheduler.advance(60_000);
        submit("bob", KEY);
        assertFalse(queue.isShared());
    }

    @Test
    void aCallIsRefusedOnlyWhenItsTimeIsNearlyUp() {
        takeAllSlots();
        Future<Long> patient = submit("ann", KEY);
        Future<Long> hurried = submit(request("ann"), KEY, 1_000);

        scheduler.advance(750);
        assertFalse(hurried.isComplete());
        scheduler.advance(150);

        assertSame(ProblemException.nodeOverloaded(LimitName.HTTP_REQUESTS), hurried.cause());
        assertFalse(patient.isComplete());
        assertEquals(0, started.size());
    }

    @Test
    void theQueueIsBoundedInNumber() {
        takeAllSlots();

        IntStream.range(0, 2 * PLACES).forEach(i -> submit("user" + i, KEY));

        assertEquals(PLACES, queue.waiting());
    }

    @Test
    void theQueueIsBoundedInBytes() {
        takeAllSlots();
        Work large = new Work(Work.Kind.ORDINARY, 1, 0, PLACES * RequestQueue.BYTES_PER_REQUEST);

        assertFalse(submit("ann", large).isComplete());
        assertSame(QUEUE_FULL, submit("bob", large).cause());
    }

    @Test
    void aUserWhoseQueueKeepsEmptyingGetsOnlyItsShare() {
        submit("ann", HEAVY);
        IntStream.range(0, 4).forEach(i -> submit("bob", HEAVY));
        for (int i = 0; i < 6; i++) {
            if (started.get(i).equals("ann")) {
                submit("ann", HEAVY);
            }
            scheduler.advance(150);
            results.get(i).complete();
        }

        assertEquals(3, Collections.frequency(started, "bob"));
    }

    @Test
    void aRequestThatLeavesMakesRoomAndOneThatWeighsMoreTakesIt() {
        Caller transaction = request("ann");
        submit(transaction, KEY, 5_000);
        transaction.turn().weigh(LIMIT);
        submit("bob", KEY);
        assertEquals(List.of("ann"), started);

        transaction.turn().leave();
        results.get(0).complete();

        assertEquals(List.of("ann", "bob"), started);
        assertEquals(1, running());
    }

    @Test
    void aFloodKeepsItsQueueShortUntilItEnds() {
        queue = newQueue(2 * RequestQueue.MAX_WAITING_IN_FLOOD);
        takeAllSlots();
        IntStream.range(0, 2 * RequestQueue.MAX_WAITING_IN_FLOOD).forEach(i -> submit("ann", KEY));
        IntStream.range(0, LIMIT).forEach(i -> results.get(i).complete());
        assertSame(QUEUE_FULL, submit("ann", KEY).cause());

        scheduler.advance(RequestQueue.FLOOD_MILLIS);

        assertFalse(submit("ann", KEY).isComplete());
    }

    @Test
    void aRequestWhoseClientHasLeftNeverStarts() {
        takeAllSlots();
        submit("ann", KEY);
        connected = false;

        results.get(0).complete();

        assertEquals(0, started.size());
        assertEquals(LIMIT - 1, running());
    }

    @Test
    void aUserWhoLosesItsAccessDuringALongWaitIsRefused() {
        takeAllSlots();
        Future<Long> revoked = submit("bob", KEY);
        access = Future.failedFuture("revoked");

        scheduler.advance(2 * CallerVerifier.RECHECK_MILLIS);

        assertEquals("revoked", revoked.cause().getMessage());
    }

    @Test
    void onlyAFewRenewalsPassTheQueue() {
        hasSeveralUsers = false;
        takeAllSlots();

        IntStream.rangeClosed(0, RequestQueue.RESERVED_FOR_RENEWALS)
                .forEach(i -> submit("ann", new Work(Work.Kind.RENEWAL, 1, 0, 0)));

        assertEquals(RequestQueue.RESERVED_FOR_RENEWALS, started.size());
        assertEquals(1, queue.waiting());
    }

    @Test
    void aFloodOfRenewalsLeavesPlacesForOtherUsers() {
        takeAllSlots();
        Work renewal = new Work(Work.Kind.RENEWAL, 1, 0, 0);

        IntStream.range(0, RequestQueue.RESERVED_FOR_RENEWALS).forEach(i -> submit("ann", renewal));
        submit("bob", renewal);

        assertEquals("bob", started.get(started.size() - 1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFloodOfWritesLeavesAPlaceForTheSameUsersRenewal(boolean several) {
        hasSeveralUsers = several;
        takeAllSlots();
        Work renewal = new Work(Work.Kind.RENEWAL, 1, 0, 0);
        IntStream.range(0, PLACES).forEach(i -> submit("ann", KEY));
        assertEquals(PLACES - 1, queue.waiting());

        for (int i = 0; queue.waiting() < PLACES && i <= RequestQueue.RESERVED_FOR_RENEWALS; i++) {
            assertFalse(submit("ann", renewal).failed());
        }
        assertEquals(PLACES, queue.waiting());
    }

    @Test
    void batchesOfRenewalsLeaveThePlacesOfLocksFree() {
        hasSeveralUsers = false;
        takeAllSlots();

        IntStream.range(0, RequestQueue.RESERVED_FOR_RENEWALS)
                .forEach(i -> submit("ann", new Work(Work.Kind.RENEWAL_BATCH, 1, 0, 0)));
        submit("bob", new Work(Work.Kind.RENEWAL, 1, 0, 0));

        assertEquals(RequestQueue.RESERVED_FOR_BATCHES, started.indexOf("bob"));
    }

    @Test
    void stuckCallsStopCountingAlsoAfterManyTimeouts() {
        for (int i = 0; i < 20; i++) {
            submit("ann", HEAVY);
            scheduler.advance(5_000);
            results.get(i).complete();
        }
        submit("ann", HEAVY);
        submit("ann", HEAVY);

        scheduler.advance(1_200);

        assertEquals(22, started.size());
    }

    /** The stack would overflow if each call started the next one recursively. */
    @Test
    void startsManyLongPollsThatEndImmediately() {
        takeAllSlots();
        Work read = new Work(Work.Kind.LONG_POLL, 1, 0, 0);
        IntStream.range(0, 100_000).forEach(i -> queue.run(request("ann"), read, 5_000, Future::succeededFuture));
        assertEquals(100_000, queue.waiting());

        results.get(0).complete();

        assertEquals(0, queue.waiting());
    }
}
