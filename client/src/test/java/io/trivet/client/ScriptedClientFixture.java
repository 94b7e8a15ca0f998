package io.trivet.client;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;

/** Gives each test its own Vert.x, which closes the test's nodes and clients. */
abstract class ScriptedClientFixture {
    final Vertx vertx = Vertx.vertx();
    final TrivetClientOptions options = new TrivetClientOptions().setTimeout(Duration.ofSeconds(30));

    @AfterEach
    void closeVertx() {
        vertx.close().await();
    }

    @SafeVarargs
    @SuppressWarnings("varargs")
    final ScriptedNode node(Handler<HttpServerRequest>... script) {
        return new ScriptedNode(vertx, List.of(script));
    }

    TrivetClient clientOf(ScriptedNode node) {
        return TrivetClient.create(vertx, options.addAddress(node.url()));
    }

    void awaitThat(BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() < deadline, "The condition did not hold in time.");
            vertx.timer(5).await();
        }
    }
}
