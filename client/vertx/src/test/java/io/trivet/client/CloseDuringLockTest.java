package io.trivet.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.trivet.api.LockOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class CloseDuringLockTest extends ScriptedClientFixture {
    @ParameterizedTest
    @CsvSource({"true, PT30S", "false, PT1S"})
    void releasesTheLockOnlyIfItsWorkEnds(boolean workEnds, Duration timeout) {
        options.setTimeout(timeout);
        ScriptedNode node = node(request ->
                request.response().putHeader("Trivet-Replica", "w1").end("{\"fencing_number\":1,\"permit\":0}"));
        TrivetClient client = clientOf(node);
        Promise<Lease> started = Promise.promise();
        client.lock("a", new LockOptions().setLease(Duration.ofHours(1))).withLock(Duration.ofMinutes(1), held -> {
            Future<String> loss = Future.future(lost -> held.onLost(lost::complete));
            started.complete(held);
            return workEnds ? loss : Promise.<String>promise().future();
        });
        Lease lease = started.future().await();

        client.close().await();

        assertFalse(lease.isHeld());
        lease.release().await();
        assertEquals(
                workEnds, node.calls.stream().anyMatch(call -> call.method().equals(HttpMethod.DELETE)));
    }
}
