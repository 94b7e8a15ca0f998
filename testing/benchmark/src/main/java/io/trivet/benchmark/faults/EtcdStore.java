package io.trivet.benchmark.faults;

import static io.trivet.benchmark.tools.Base64Text.decoded;
import static io.trivet.benchmark.tools.Base64Text.encoded;

import io.trivet.benchmark.faults.FaultTarget.EntryPoint;
import io.trivet.support.LocalHttpClient;
import io.trivet.support.LocalHttpClient.Request;
import io.trivet.support.LocalHttpClient.Response;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Map;

/** Accesses counters through etcd's JSON gateway. Reads are linearizable, which is etcd's default. */
record EtcdStore(LocalHttpClient http) implements CounterStore {
    /** The revision of a key that does not exist. */
    private static final String NO_REVISION = "0";

    private Future<Response> call(EntryPoint entryPoint, String path, JsonObject body) {
        Map<String, String> headers =
                Map.of("Grpc-Timeout", http.timeout().toMillis() + "m", "Content-Type", "application/json");
        return http.send(entryPoint.port(), new Request(HttpMethod.POST, path, headers, body.toBuffer()));
    }

    @Override
    public Future<Counter> read(EntryPoint entryPoint, String key) {
        return call(entryPoint, "/v3/kv/range", new JsonObject().put("key", encoded(key)))
                .expecting(Response::isOk)
                .recover(failure -> Future.failedFuture(new NoAnswerException(failure.toString())))
                .map(response -> parseCounter(response.json()));
    }

    static Counter parseCounter(JsonObject json) {
        JsonArray found = json.getJsonArray("kvs", new JsonArray());
        if (found.isEmpty()) {
            return Counter.ABSENT;
        }
        JsonObject entry = found.getJsonObject(0);
        return new Counter(
                Long.parseLong(decoded(entry.getString("value"))),
                Long.parseLong(entry.getString("version")),
                entry.getString("mod_revision"));
    }

    @Override
    public Future<WriteOutcome> write(EntryPoint entryPoint, String key, Counter current) {
        return call(entryPoint, "/v3/kv/txn", transaction(key, current))
                .map(EtcdStore::outcome)
                .otherwise(WriteOutcome::of);
    }

    static JsonObject transaction(String key, Counter current) {
        JsonObject condition = new JsonObject()
                .put("key", encoded(key))
                .put("target", "MOD")
                .put("result", "EQUAL")
                .put("mod_revision", current.exists() ? current.token() : NO_REVISION);
        JsonObject put = new JsonObject().put("key", encoded(key)).put("value", encoded("" + (current.value() + 1)));
        return new JsonObject()
                .put("compare", new JsonArray().add(condition))
                .put("success", new JsonArray().add(new JsonObject().put("request_put", put)));
    }

    /** An error from etcd does not tell whether the write was applied. */
    static WriteOutcome outcome(Response response) {
        if (!response.isOk()) {
            return WriteOutcome.UNKNOWN;
        }
        return response.json().getBoolean("succeeded", false) ? WriteOutcome.DONE : WriteOutcome.REJECTED;
    }
}
