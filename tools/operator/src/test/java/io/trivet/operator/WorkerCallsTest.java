package io.trivet.operator;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.TrivetException;
import io.trivet.client.TrivetClientOptions;
import io.trivet.operator.manifest.TestResources;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
final class WorkerCallsTest {
    @Test
    void oneClusterCannotFillTheHeapOfTheOperator(Vertx vertx) {
        int port = vertx.createHttpServer()
                .requestHandler(request -> request.response().end("{\"a\":\"" + "a".repeat(1 << 20) + "\"}"))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        WorkerCalls calls = new WorkerCalls(vertx, TestResources.demo("{http: {tls: false}}"), Map.of("token", "t"));
        TrivetClientOptions options =
                new TrivetClientOptions().addAddress("http://127.0.0.1:" + port).setLoadBalancer(true);
        TrivetException refusal = assertThrows(
                TrivetException.class,
                () -> calls.call(options, client -> client.admin().cluster()));
        assertTrue(refusal.getMessage().contains("The response exceeds"), refusal::getMessage);
    }
}
