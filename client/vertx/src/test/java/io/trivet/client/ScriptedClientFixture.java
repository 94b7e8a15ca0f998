package io.trivet.client;

import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.junit5.VertxExtension;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.ExtendWith;

/** Gives each test its own Vert.x, which closes the test's nodes and clients. */
@ExtendWith(VertxExtension.class)
abstract class ScriptedClientFixture {
    final TrivetClientOptions options = new TrivetClientOptions().setTimeout(Duration.ofSeconds(30));
    Vertx vertx;

    @BeforeEach
    void useVertx(Vertx vertx) {
        this.vertx = vertx;
    }

    @SafeVarargs
    @SuppressWarnings("varargs")
    final ScriptedNode node(Handler<HttpServerRequest>... script) {
        return new ScriptedNode(vertx, List.of(script));
    }

    TrivetClient clientOf(ScriptedNode node) {
        return TrivetClient.create(vertx, options.addAddress(node.url()));
    }

    static void awaitThat(Callable<Boolean> condition) {
        Awaitility.await()
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollInterval(Duration.ofMillis(2))
                .atMost(Duration.ofSeconds(30))
                .until(condition);
    }
}
