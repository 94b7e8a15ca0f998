package io.trivet.http.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.core.watch.WatchEvent;
import io.trivet.http.endpoint.LongPollEndpoint.LongPoll;
import io.trivet.http.server.ApiResponse;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import io.vertx.junit5.VertxTestContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the reads of long polls. */
@ExtendWith(VertxExtension.class)
class LongPollTest {
    private Vertx vertx;

    @BeforeEach
    void keepVertx(Vertx vertx) {
        this.vertx = vertx;
    }

    private LongPoll newLongPoll() {
        return new LongPoll(vertx, () -> Future.succeededFuture(ApiResponse.of(200)), Bytes.utf8("k"), () -> 0, false);
    }

    private void onLoop(VertxTestContext test, VertxTestContext.ExecutionBlock steps) {
        vertx.runOnContext(turn -> test.verify(steps));
    }

    /** Vert.x timer ids start at 0, so 0 cannot stand for "no timer". */
    @Test
    void aLongPollCancelsOnlyItsOwnTimers(VertxTestContext test) {
        long first = vertx.setPeriodic(60_000, tick -> {});
        onLoop(test, () -> {
            LongPoll wait = newLongPoll();
            Future<ApiResponse> answer = wait.respondWithin(60_000);
            wait.readKey();
            answer.onComplete(test.succeeding(response -> test.verify(() -> {
                assertTrue(vertx.cancelTimer(first));
                test.completeNow();
            })));
        });
    }

    @Test
    void aLongPollThatTimesOutWaitsForItsFirstRead() {
        Promise<ApiResponse> read = Promise.promise();
        LongPoll wait = new LongPoll(vertx, read::future, Bytes.utf8("k"), () -> 0, false);
        Future<ApiResponse> response = wait.respondWithin(60_000);
        wait.readKey();
        wait.timeOut();
        assertFalse(response.isComplete());

        read.fail("a reason");

        assertEquals("a reason", response.cause().getMessage());
    }

    /** The awaited change may be among the missed ones. */
    @Test
    void aLongPollRereadsAfterMissedChanges(VertxTestContext test) {
        onLoop(test, () -> {
            LongPoll wait = newLongPoll();
            wait.respondWithin(60_000)
                    .expecting(response -> response.status() == 200)
                    .onComplete(test.succeedingThenComplete());
            wait.onEvent(new WatchEvent.Gap());
        });
    }
}
