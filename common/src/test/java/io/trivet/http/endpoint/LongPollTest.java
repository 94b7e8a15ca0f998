package io.trivet.http.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trivet.core.data.Bytes;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Too many wait for keys, so that a read has to wait for its turn. */
class LongPollTest {
    private static final long LONG = 100_000;

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() throws Exception {
        vertx.close().await(20, TimeUnit.SECONDS);
    }

    private Future<ApiResponse> overWhile(Function<BooleanSupplier, Future<ApiResponse>> read) {
        KeyWaitEndpoint.LongPoll wait = new KeyWaitEndpoint.LongPoll(vertx, read, Bytes.utf8("a"), false);
        Future<ApiResponse> answer = wait.respondWithin(LONG);
        wait.readKey();
        wait.timeOut();
        return answer;
    }

    @Test
    void whoNeverHadItIsAnsweredWhenTheTimeIsOver() {
        Future<ApiResponse> answer =
                overWhile(late -> Promise.<ApiResponse>promise().future());
        assertEquals(
                ProblemType.OVERLOADED,
                assertInstanceOf(ProblemException.class, answer.cause()).type());
    }

    @Test
    void whoHasItGetsWhatIsRead() {
        Promise<ApiResponse> read = Promise.promise();
        Future<ApiResponse> answer = overWhile(late -> {
            assertFalse(late.getAsBoolean());
            return read.future();
        });
        assertFalse(answer.isComplete());
        read.fail("a reason");
        assertEquals("a reason", answer.cause().getMessage());
    }
}
