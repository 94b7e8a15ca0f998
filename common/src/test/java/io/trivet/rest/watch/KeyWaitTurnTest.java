package io.trivet.rest.watch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trivet.core.data.Bytes;
import io.trivet.rest.http.ProblemType;
import io.trivet.rest.http.Refusal;
import io.trivet.rest.http.Response;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Too many wait for keys, so that a read has to wait for its turn. */
class KeyWaitTurnTest {
    private static final long LONG = 100_000;

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() throws Exception {
        vertx.close().await(20, TimeUnit.SECONDS);
    }

    private Future<Response> overWhile(Function<BooleanSupplier, Future<Response>> read) {
        KeyWait wait = new KeyWait(vertx, read, Bytes.utf8("a"), false);
        Future<Response> answer = wait.answerWithin(LONG);
        wait.look();
        wait.timeIsOver();
        return answer;
    }

    @Test
    void whoNeverHadItIsAnsweredWhenTheTimeIsOver() {
        Future<Response> answer = overWhile(late -> Promise.<Response>promise().future());
        assertEquals(
                ProblemType.OVERLOADED,
                assertInstanceOf(Refusal.class, answer.cause()).type());
    }

    @Test
    void whoHasItGetsWhatIsRead() {
        Promise<Response> read = Promise.promise();
        Future<Response> answer = overWhile(late -> {
            assertFalse(late.getAsBoolean());
            return read.future();
        });
        assertFalse(answer.isComplete());
        read.fail("a reason");
        assertEquals("a reason", answer.cause().getMessage());
    }
}
