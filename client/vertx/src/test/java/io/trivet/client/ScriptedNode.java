package io.trivet.client;

import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** An HTTP server that answers calls from a script. The last answer repeats. */
final class ScriptedNode {
    static final Handler<HttpServerRequest> SILENCE = request -> {};
    static final Handler<HttpServerRequest> DISCONNECT =
            request -> request.connection().close();

    final List<HttpServerRequest> calls = new CopyOnWriteArrayList<>();
    final List<HttpServerRequest> probes = new CopyOnWriteArrayList<>();
    final List<Buffer> bodies = new CopyOnWriteArrayList<>();
    volatile boolean paused;
    volatile JsonObject routing = new JsonObject();
    private final List<Handler<HttpServerRequest>> script;
    private final int port;

    ScriptedNode(Vertx vertx, List<Handler<HttpServerRequest>> script) {
        this.script = script;
        port = vertx.createHttpServer()
                .requestHandler(request -> request.body().onSuccess(body -> serve(request, body)))
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
    }

    private void serve(HttpServerRequest request, Buffer body) {
        Handler<HttpServerRequest> answer;
        if (request.path().equals("/health/ready")) {
            probes.add(request);
            answer = probe ->
                    probe.response().putHeader("Trivet-Node", "id" + port).end();
        } else if (request.path().equals("/v1/routing")) {
            answer = status(200, routing.encode());
        } else {
            bodies.add(body);
            calls.add(request);
            answer = script.get(Math.min(calls.size(), script.size()) - 1);
        }
        (paused ? SILENCE : answer).handle(request);
    }

    String url() {
        return "http://127.0.0.1:" + port;
    }

    JsonObject advertisedAs(String name) {
        return JsonObject.of("name", name, "url", url(), "id", "id" + port);
    }

    List<String> distinct(String header) {
        return calls.stream().map(call -> call.getHeader(header)).distinct().toList();
    }

    static Handler<HttpServerRequest> sum(long sum, String leader) {
        return request -> request.response().putHeader("Trivet-Replica", leader).end(Long.toString(sum));
    }

    static Handler<HttpServerRequest> status(int status, String body) {
        return request -> request.response().setStatusCode(status).end(body);
    }

    static Handler<HttpServerRequest> problem(int status, String type) {
        return status(status, problemJson(status, type).encode());
    }

    static JsonObject problemJson(int status, String type) {
        return JsonObject.of("type", "urn:trivet:problem:" + type, "status", status, "detail", "Because of " + type);
    }
}
