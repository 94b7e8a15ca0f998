package io.trivet.client;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Forwards HTTP to a real node. Its rules select requests by their line, such as {@code PUT /v1/kv/a}. */
public final class FaultyProxy implements AutoCloseable {
    final List<String> requests = new CopyOnWriteArrayList<>();
    volatile Predicate<String> holdsRequest = line -> false;
    public volatile Predicate<String> dropsResponse = line -> false;

    private final List<Supplier<Future<HttpClientResponse>>> held = new CopyOnWriteArrayList<>();
    private final String target;
    private final HttpClient http;
    private final HttpServer server;

    public FaultyProxy(Vertx vertx, String target) {
        this.target = target;
        http = vertx.createHttpClient(new PoolOptions().setHttp1MaxSize(100));
        server = vertx.createHttpServer()
                .requestHandler(request -> request.body().onSuccess(body -> serve(request, body)))
                .listen(0, "127.0.0.1")
                .await();
    }

    public TrivetClientOptions clientOptions() {
        return new TrivetClientOptions()
                .addAddress("http://127.0.0.1:" + server.actualPort())
                .setTimeout(Duration.ofSeconds(20))
                .setLoadBalancer(true);
    }

    private void serve(HttpServerRequest request, Buffer body) {
        String line = request.method() + " " + URLDecoder.decode(request.uri(), StandardCharsets.UTF_8);
        RequestOptions head = new RequestOptions()
                .setMethod(request.method())
                .setAbsoluteURI(target + request.uri().replaceAll("timeout=\\w+", "timeout=20s"))
                .setHeaders(request.headers());
        Supplier<Future<HttpClientResponse>> forward = () -> http.request(head).compose(open -> open.send(body));
        if (holdsRequest.test(line)) {
            held.add(forward);
        } else if (dropsResponse.test(line)) {
            forward.get()
                    .onSuccess(response -> request.response().setStatusCode(502).end());
        } else {
            forward.get().onSuccess(response -> {
                request.response()
                        .setStatusCode(response.statusCode())
                        .headers()
                        .setAll(response.headers());
                request.response().send(response);
            });
        }
        requests.add(line);
    }

    /** Delivers the held requests late, and waits for the node's responses. */
    void deliverHeld() {
        held.forEach(forward -> forward.get().await());
    }

    boolean hasSeen(String start) {
        return requests.stream().anyMatch(line -> line.startsWith(start));
    }

    @Override
    public void close() {
        Future.join(server.close(), http.close()).await();
    }
}
