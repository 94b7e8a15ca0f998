package io.trivet.local;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/**
 * A stub node that gives scripted responses and records admin commands. Tests PUT the script to {@code /script}. Its
 * {@code overviews} are served in order, and the last one repeats. Its {@code answers} map a method and path to a
 * {@code code} and {@code json}. The client calls any node, so a worker without a script refuses all requests.
 */
public final class ScriptedStubNode extends StubNodeVerticle {
    private static final JsonObject ACCEPTED =
            new JsonObject().put("code", 202).put("json", new JsonObject().put("map_version", 1));

    private final JsonArray commands = new JsonArray();
    private JsonArray overviews = new JsonArray().add(overview());
    private JsonObject answers = new JsonObject();
    private boolean hasScript;

    /** Returns the overview of a healthy, balanced cluster. */
    static JsonObject overview(JsonObject... workers) {
        JsonArray nodes = new JsonArray();
        for (JsonObject worker : workers) {
            nodes.add(worker);
        }
        return new JsonObject()
                .put("map_version", 1)
                .put("replicas", 3)
                .put("partitions", 8)
                .put("nodes", nodes);
    }

    static JsonObject worker(String name, int number, String status, int replicas) {
        return new JsonObject()
                .put("name", name)
                .put("role", "worker")
                .put("number", number)
                .put("status", status)
                .put("database", "ok")
                .put("replicas", replicas);
    }

    static JsonObject progress(int moving, int waiting, int underReplicated, int unavailable) {
        return new JsonObject()
                .put("moving", moving)
                .put("waiting", waiting)
                .put("under_replicated", underReplicated)
                .put("unavailable", unavailable)
                .put("done_per_second", 2.5)
                .put("seconds_left", 3);
    }

    static JsonObject overviews(JsonObject... each) {
        JsonArray all = new JsonArray();
        for (JsonObject overview : each) {
            all.add(overview);
        }
        return new JsonObject().put("overviews", all);
    }

    static JsonObject problem(int code, String type, String detail) {
        JsonObject json =
                new JsonObject().put("type", "urn:trivet:problem:" + type).put("detail", detail);
        return new JsonObject().put("code", code).put("json", json);
    }

    @Override
    void answer(HttpServerRequest request) {
        boolean serves = hasScript || config().getString("NAME").startsWith("c");
        if (request.path().equals("/v1/routing")) {
            request.response().setStatusCode(404).end();
        } else if (request.path().startsWith("/v1/") && !serves) {
            respond(request, problem(503, "unavailable", "This stub has no script."));
        } else if (request.path().equals("/v1/cluster")) {
            request.response().end(nextOverview());
        } else if (request.path().equals("/script")) {
            request.body().onSuccess(body -> request.response().end(script(request.method(), body)));
        } else if (request.path().startsWith("/v1/")) {
            request.body().onSuccess(body -> handleCommand(request, body));
        } else {
            super.answer(request);
        }
    }

    private Buffer nextOverview() {
        JsonObject overview = overviews.getJsonObject(0);
        if (overviews.size() > 1) {
            overviews.remove(0);
        }
        return overview.toBuffer();
    }

    private Buffer script(HttpMethod method, Buffer body) {
        if (method.equals(HttpMethod.PUT)) {
            JsonObject script = body.toJsonObject();
            overviews = script.getJsonArray("overviews", new JsonArray().add(overview()));
            answers = script.getJsonObject("answers", new JsonObject());
            hasScript = !script.isEmpty();
            commands.clear();
        }
        return new JsonObject().put("commands", commands).toBuffer();
    }

    private void handleCommand(HttpServerRequest request, Buffer body) {
        String command = request.method() + " " + request.path();
        commands.add((command + " " + body).strip());
        respond(request, answers.getJsonObject(command, ACCEPTED));
    }

    private static void respond(HttpServerRequest request, JsonObject answer) {
        request.response()
                .setStatusCode(answer.getInteger("code"))
                .end(answer.getJsonObject("json").toBuffer());
    }
}
