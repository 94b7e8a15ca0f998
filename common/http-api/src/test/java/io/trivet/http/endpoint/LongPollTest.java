package io.trivet.http.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import io.trivet.core.data.Bytes;
import io.trivet.http.endpoint.LongPollEndpoint.LongPoll;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests a long poll that times out while its read is queued or running. */
@ExtendWith(VertxExtension.class)
class LongPollTest {
    private static final long LONG = 100_000;

    private static Future<ApiResponse> timeOutDuring(Vertx vertx, Function<BooleanSupplier, Future<ApiResponse>> read) {
        LongPoll wait = new LongPoll(vertx, read, Bytes.utf8("a"), false);
        Future<ApiResponse> response = wait.respondWithin(LONG);
        wait.readKey();
        wait.timeOut();
        return response;
    }

    @Test
    void failsIfTheReadIsStillQueued(Vertx vertx) {
        Future<ApiResponse> response =
                timeOutDuring(vertx, late -> Promise.<ApiResponse>promise().future());
        assertEquals(
                ProblemType.OVERLOADED,
                assertInstanceOf(ProblemException.class, response.cause()).type());
    }

    @Test
    void waitsForARunningRead(Vertx vertx) {
        Promise<ApiResponse> read = Promise.promise();
        Future<ApiResponse> response = timeOutDuring(vertx, late -> {
            assertFalse(late.getAsBoolean());
            return read.future();
        });
        assertFalse(response.isComplete());
        read.fail("a reason");
        assertEquals("a reason", response.cause().getMessage());
    }
}
