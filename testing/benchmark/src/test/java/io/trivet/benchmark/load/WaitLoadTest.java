package io.trivet.benchmark.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.plan.Measurement.Workload;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.UserError;
import io.trivet.support.LocalHttpClient.Response;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import org.junit.jupiter.api.Test;

class WaitLoadTest implements WaitLoad.WaitStore {
    private static final int WAITERS = 3;

    private final Queue<Promise<Response>> waiting = new ArrayDeque<>();
    private int version;
    private boolean lastWaiterIsStale;

    @Override
    public Future<?> put(int node, String key, String value) {
        waiting.remove().complete(response(304, ""));
        version++;
        for (int number = 1; number <= WAITERS; number++) {
            waiting.remove().complete(response(200, lastWaiterIsStale && number == WAITERS ? "old" : value));
        }
        return Future.succeededFuture();
    }

    @Override
    public Future<Response> poll(int node, String prefix, Optional<String> etag) {
        Response current = response(200, "");
        return etag.equals(current.etag()) ? Future.future(waiting::add) : Future.succeededFuture(current);
    }

    private Response response(int status, String body) {
        return new Response(status, Optional.of("v" + version), Optional.empty(), Buffer.buffer(body));
    }

    private LoadSample run() {
        Measurement measurement = new Measurement(Workload.WAIT, DataSet.CONFIGURATION, WAITERS, Subject.TRIVET);
        return new WaitLoad(this, measurement, new Cancellation()).run(Duration.ZERO);
    }

    @Test
    void waitersAskAgainUntilTheRunEnds() {
        assertEquals(1, run().operations());
        assertTrue(waiting.isEmpty());
    }

    @Test
    void failsIfOneWaiterGetsAnOldValue() {
        lastWaiterIsStale = true;
        UserError error = assertThrows(UserError.class, this::run);
        assertTrue(error.getMessage().contains("lacks the put"), error.getMessage());
    }
}
