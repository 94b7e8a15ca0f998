package io.trivet.http.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpHeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests when a request starts, waits or is refused. */
class RequestQueueTest {
    private static final int LIMIT = AdaptiveRequestLimit.IDLE_LIMIT;
    private static final int PLACES = 10;
    private static final ProblemException OVERLOADED = new ProblemException(ProblemType.OVERLOADED, "overloaded");

    private final ManualScheduler scheduler = new ManualScheduler();
    private final List<ApiRequest> started = new ArrayList<>();
    private final List<Promise<ApiResponse>> results = new ArrayList<>();
    private RequestQueue queue = newQueue(LIMIT, PLACES);

    private RequestQueue newQueue(int maxRequests, int places) {
        return new RequestQueue(
                scheduler,
                new RequestQueue.Size(maxRequests, places - 1, (long) places * RequestQueue.BYTES_PER_REQUEST),
                request -> Long.parseLong(request.query().get("timeout").orElse("5000")),
                () -> OVERLOADED);
    }

    private static ApiRequest request(String query, int bodyBytes) {
        return new ApiRequest(
                HttpHeaders.headers().add(HttpHeaders.IF_MATCH, "*"),
                "",
                QueryParameters.parse(query),
                new byte[bodyBytes],
                Optional.empty(),
                Optional.empty(),
                null,
                ApiRequest.Waiting.JUST_STARTED);
    }

    private Future<ApiResponse> serve(ApiRequest request) {
        started.add(request);
        return Future.future(results::add);
    }

    private Future<ApiResponse> submit(String query) {
        return queue.run(this::serve, request(query, 0), () -> true);
    }

    private void takeAllSlots() {
        IntStream.range(0, LIMIT).forEach(i -> submit(""));
        started.clear();
    }

    @Test
    void requestsStartInTheirOrderAndKnowHowLongTheyHaveWaited() {
        takeAllSlots();
        submit("first");
        submit("second");
        scheduler.advance(300);
        assertEquals(0, started.size());

        results.get(0).fail("a failure makes room too");

        assertEquals(1, started.size());
        assertTrue(started.get(0).query().has("first"));
        assertEquals(300, started.get(0).waiting().queuedMillis());
    }

    @Test
    void aRequestIsRefusedOnlyWhenItsTimeIsNearlyUp() {
        takeAllSlots();
        Future<ApiResponse> patient = submit("timeout=5000");
        Future<ApiResponse> hurried = submit("timeout=1000");

        scheduler.advance(750);
        assertFalse(hurried.isComplete());
        scheduler.advance(150);

        assertSame(OVERLOADED, hurried.cause());
        assertFalse(patient.isComplete());
        assertEquals(0, started.size());
    }

    @Test
    void theQueueIsBoundedInBytes() {
        takeAllSlots();
        int bytes = (PLACES - 2) * RequestQueue.BYTES_PER_REQUEST;

        assertFalse(queue.run(this::serve, request("", bytes), () -> true).isComplete());
        assertFalse(submit("").isComplete());
        assertSame(OVERLOADED, submit("").cause());

        results.get(0).complete();
        assertFalse(submit("").isComplete());
    }

    @Test
    void theQueueIsBoundedInNumber() {
        takeAllSlots();
        IntStream.range(0, PLACES - 1).forEach(i -> assertFalse(submit("").isComplete()));

        assertSame(OVERLOADED, submit("").cause());
    }

    @Test
    void aFloodKeepsTheQueueShortUntilItEnds() {
        queue = newQueue(LIMIT, 2 * RequestQueue.MAX_WAITING_IN_FLOOD);
        takeAllSlots();
        IntStream.range(0, 2 * RequestQueue.MAX_WAITING_IN_FLOOD).forEach(i -> submit(""));
        IntStream.range(0, LIMIT).forEach(i -> results.get(i).complete());

        assertSame(OVERLOADED, submit("").cause());
        scheduler.advance(RequestQueue.PERIOD_MILLIS);
        assertFalse(submit("").isComplete());
    }

    @Test
    void aRequestWhoseClientHasLeftNeverStarts() {
        takeAllSlots();
        queue.run(this::serve, request("", 0), () -> false);
        results.get(0).complete();

        assertEquals(0, started.size());
    }

    @Test
    void onlyAFewRenewalsPassTheQueue() {
        takeAllSlots();
        IntStream.rangeClosed(0, RequestQueue.RESERVED_FOR_RENEWALS).forEach(i -> submit("touch"));

        assertEquals(RequestQueue.RESERVED_FOR_RENEWALS, started.size());
        assertEquals(1, queue.waiting());
    }

    @Test
    void stuckRequestsGiveUpTheirSlots() {
        queue = newQueue(2 * LIMIT, PLACES);
        takeAllSlots();
        submit("");

        scheduler.advance(3 * RequestQueue.PERIOD_MILLIS);

        assertEquals(1, started.size());
    }
}
