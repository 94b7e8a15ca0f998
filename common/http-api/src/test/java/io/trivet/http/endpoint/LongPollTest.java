package io.trivet.http.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.trivet.core.data.Bytes;
import io.trivet.core.watch.WatchEvent;
import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import io.trivet.fixture.VirtualTime;
import io.trivet.http.endpoint.LongPollEndpoint.LongPoll;
import io.trivet.http.server.ApiResponse;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the reads of long polls. */
class LongPollTest {
    private static final long WAIT_MILLIS = 60_000;

    private final VirtualTime time = new VirtualTime();
    private final List<Promise<ApiResponse>> reads = new ArrayList<>();
    private final LongPoll poll = new LongPoll(
            new SimScheduler(time, 0, SimWallClock.exact()), this::read, Bytes.utf8("k"), time::now, false);
    private final Future<ApiResponse> response = poll.respondWithin(WAIT_MILLIS);

    private Future<ApiResponse> read() {
        Promise<ApiResponse> read = Promise.promise();
        reads.add(read);
        return read.future();
    }

    @Test
    void aLongPollThatTimesOutWaitsForItsFirstRead() {
        time.runUntil(WAIT_MILLIS + 1);
        assertFalse(response.isComplete());

        reads.get(0).complete(ApiResponse.of(304));
        assertEquals(304, response.result().status());
    }

    @Test
    void aFailedReadEndsTheLongPollAndItsReads() {
        poll.onEvent(new WatchEvent.Gap());
        reads.get(0).fail("a reason");

        assertEquals("a reason", response.cause().getMessage());
        assertEquals(1, reads.size());
    }

    /** The awaited change may be among the missed ones. */
    @Test
    void aLongPollRereadsAfterMissedChanges() {
        reads.get(0).complete(ApiResponse.of(304));
        poll.onEvent(new WatchEvent.Gap());
        reads.get(1).complete(ApiResponse.of(200));

        assertEquals(200, response.result().status());
    }

    @Test
    void allEventsDuringAReadCauseOneMoreRead() {
        poll.onEvent(new WatchEvent.Gap());
        poll.onEvent(new WatchEvent.Gap());
        assertEquals(1, reads.size());

        reads.get(0).complete(ApiResponse.of(304));
        reads.get(1).complete(ApiResponse.of(304));
        assertEquals(2, reads.size());
    }
}
