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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the reads of long polls. */
@ExtendWith(VertxExtension.class)
class LongPollReadQueueTest {
    private static final int MAX = 64;

    private final List<Promise<ApiResponse>> open = new ArrayList<>();
    private Vertx vertx;
    private LongPollReadQueue reads;

    @BeforeEach
    void createQueue(Vertx vertx) {
        this.vertx = vertx;
        reads = new LongPollReadQueue(vertx);
    }

    private void startSlowReads() {
        for (int i = 0; i < MAX; i++) {
            reads.read(() -> Future.future(open::add));
        }
    }

    private LongPoll newLongPoll() {
        return new LongPoll(vertx, late -> Future.succeededFuture(ApiResponse.of(200)), Bytes.utf8("k"), false);
    }

    private void onLoop(VertxTestContext test, VertxTestContext.ExecutionBlock steps) {
        vertx.runOnContext(turn -> test.verify(steps));
    }

    /** The stack would overflow if each read started the next one recursively. */
    @Test
    void handlesManyReadsThatFailImmediately(VertxTestContext test) {
        onLoop(test, () -> {
            AtomicInteger answered = new AtomicInteger();
            startSlowReads();
            for (int i = 0; i < 100_000; i++) {
                reads.read(LongPoll::notReadInTime).onFailure(late -> answered.incrementAndGet());
            }
            assertEquals(0, answered.get());
            open.get(0).complete(ApiResponse.of(200));
            assertEquals(100_000, answered.get());
            test.completeNow();
        });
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

    @Test
    void slowReadsDoNotBlockOthers(VertxTestContext test) {
        onLoop(test, () -> {
            startSlowReads();
            Future<ApiResponse> other = reads.read(() -> Future.succeededFuture(ApiResponse.of(200)));
            assertFalse(other.isComplete());
            other.onComplete(test.succeeding(response -> test.verify(() -> {
                assertEquals(200, response.status());
                assertEquals(MAX, open.size());
                test.completeNow();
            })));
        });
    }
}
