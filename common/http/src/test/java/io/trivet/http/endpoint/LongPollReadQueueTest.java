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
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the reads of long polls. */
class LongPollReadQueueTest {
    private static final int MAX = 64;

    private final Vertx vertx = Vertx.vertx();
    private final LongPollReadQueue reads = new LongPollReadQueue(vertx);
    private final List<Promise<ApiResponse>> open = new ArrayList<>();

    @AfterEach
    void close() throws Exception {
        vertx.close().await(20, TimeUnit.SECONDS);
    }

    private Future<ApiResponse> startSlowRead() {
        return reads.read(() -> {
            Promise<ApiResponse> answer = Promise.promise();
            open.add(answer);
            return answer.future();
        });
    }

    private <T> T onLoop(java.util.concurrent.Callable<Future<T>> task) throws Exception {
        Promise<T> done = Promise.promise();
        vertx.getOrCreateContext()
                .runOnContext(turn -> Future.succeededFuture()
                        .compose(now -> {
                            try {
                                return task.call();
                            } catch (Exception e) {
                                return Future.failedFuture(e);
                            }
                        })
                        .onComplete(done));
        return done.future().await(20, TimeUnit.SECONDS);
    }

    /** The stack would overflow if each read started the next one recursively. */
    @Test
    void handlesManyReadsThatFailImmediately() throws Exception {
        AtomicInteger answered = new AtomicInteger();
        onLoop(() -> {
            for (int i = 0; i < MAX; i++) {
                startSlowRead();
            }
            for (int i = 0; i < 100_000; i++) {
                reads.read(LongPoll::notReadInTime).onFailure(late -> answered.incrementAndGet());
            }
            assertEquals(0, answered.get());
            open.get(0).complete(ApiResponse.of(200));
            return Future.succeededFuture();
        });
        assertEquals(100_000, answered.get());
    }

    /** Vert.x timer ids start at 0, so 0 cannot stand for "no timer". */
    @Test
    void aLongPollCancelsOnlyItsOwnTimers() throws Exception {
        long first = vertx.setPeriodic(60_000, tick -> {});
        onLoop(() -> {
            LongPoll wait =
                    new LongPoll(vertx, late -> Future.succeededFuture(ApiResponse.of(200)), Bytes.utf8("k"), false);
            Future<ApiResponse> answer = wait.respondWithin(60_000);
            wait.readKey();
            return answer;
        });
        assertTrue(vertx.cancelTimer(first));
    }

    /** The awaited change may be among the missed ones. */
    @Test
    void aLongPollRereadsAfterMissedChanges() throws Exception {
        ApiResponse response = onLoop(() -> {
            LongPoll wait =
                    new LongPoll(vertx, late -> Future.succeededFuture(ApiResponse.of(200)), Bytes.utf8("k"), false);
            Future<ApiResponse> answer = wait.respondWithin(60_000);
            wait.onEvent(new WatchEvent.Gap());
            return answer;
        });
        assertEquals(200, response.status());
    }

    @Test
    void slowReadsDoNotBlockOthers() throws Exception {
        ApiResponse response = onLoop(() -> {
            for (int i = 0; i < MAX; i++) {
                startSlowRead();
            }
            Future<ApiResponse> other = reads.read(() -> Future.succeededFuture(ApiResponse.of(200)));
            assertFalse(other.isComplete());
            return other;
        });
        assertEquals(200, response.status());
        assertEquals(MAX, open.size());
    }
}
