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
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class WatchLoadTest {
    private final Vertx vertx = Vertx.vertx();
    private final List<HttpServerRequest> watches = new CopyOnWriteArrayList<>();

    private record StreamingStore(Vertx vertx, HttpClient client, int port, Consumer<String> onPut)
            implements WatchLoad.WatchStore {
        @Override
        public Future<?> put(int node, String key, String value) {
            onPut.accept(key);
            return Future.succeededFuture();
        }

        @Override
        public Future<HttpClientResponse> watch(int node, String prefix) {
            return Future.future(
                    opened -> vertx.runOnContext(ignored -> client.request(HttpMethod.GET, port, "127.0.0.1", "/")
                            .compose(HttpClientRequest::send)
                            .map(HttpClientResponse::pause)
                            .onComplete(opened)));
        }
    }

    @AfterEach
    void close() {
        vertx.close().await();
    }

    private LoadSample putOnceWithTwoWatchers(Consumer<String> onPut) {
        int port = vertx.createHttpServer()
                .requestHandler(request -> {
                    watches.add(request);
                    request.response().setChunked(true).write("ready\n");
                })
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        StreamingStore store = new StreamingStore(vertx, vertx.createHttpClient(), port, onPut);
        Measurement measurement = new Measurement(Workload.WATCH, DataSet.DEFAULT, 2, Subject.TRIVET);
        return new WatchLoad(store, measurement, 0, new Cancellation()).run(Duration.ZERO);
    }

    @Test
    void findsAKeyThatArrivesInTwoChunks() {
        LoadSample sample = putOnceWithTwoWatchers(key -> watches.forEach(watch -> {
            watch.response().write(key.substring(0, 3));
            watch.response().write(key.substring(3) + "\n");
        }));
        assertEquals(1, sample.operations());
    }

    @Test
    void failsIfOneWatcherMissesThePut() {
        Consumer<String> twiceToTheFirst = key -> {
            watches.get(0).response().write((key + "\n").repeat(2));
            HttpServerRequest second = watches.get(1);
            second.response()
                    .write("another key\n")
                    .onComplete(ignored -> second.connection().close());
        };
        UserError error = assertThrows(UserError.class, () -> putOnceWithTwoWatchers(twiceToTheFirst));
        assertTrue(error.getMessage().contains("delivering a put to all watchers"), error.getMessage());
    }
}
