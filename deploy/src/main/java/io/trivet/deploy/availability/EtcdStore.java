package io.trivet.deploy.availability;

import io.trivet.deploy.availability.Connections.NotSent;
import io.trivet.deploy.availability.LocalHttpClient.Request;
import io.trivet.deploy.availability.LocalHttpClient.Response;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;

/** etcd, by the JSON that it takes in place of gRPC. Reads are linearizable, as they are unless asked otherwise. */
record EtcdStore(LocalHttpClient http) implements CounterStore {
    /** That of a key that is not there. */
    private static final String NO_REVISION = "0";

    private Future<Response> call(FaultTarget.EntryPoint entryPoint, String path, JsonObject body) {
        Map<String, String> headers =
                Map.of("Grpc-Timeout", http.timeout().toMillis() + "m", "Content-Type", "application/json");
        return http.send(entryPoint, new Request(HttpMethod.POST, path, headers, body.toBuffer()));
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String decoded(String text) {
        return new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8);
    }

    @Override
    public Future<CounterStore.Counter> read(FaultTarget.EntryPoint entryPoint, String key) {
        return call(entryPoint, "/v3/kv/range", new JsonObject().put("key", encoded(key)))
                .recover(failure -> Future.failedFuture(new NoAnswerException(failure.toString())))
                .compose(response -> response.isOk()
                        ? Future.succeededFuture(parseCounter(response.json()))
                        : Future.failedFuture(new NoAnswerException("status " + response.status())));
    }

    static CounterStore.Counter parseCounter(JsonObject json) {
        JsonArray found = json.getJsonArray("kvs", new JsonArray());
        if (found.isEmpty()) {
            return CounterStore.Counter.ABSENT;
        }
        JsonObject entry = found.getJsonObject(0);
        return new CounterStore.Counter(
                Long.parseLong(decoded(entry.getString("value"))),
                Long.parseLong(entry.getString("version")),
                entry.getString("mod_revision"));
    }

    @Override
    public Future<CounterStore.WriteOutcome> write(
            FaultTarget.EntryPoint entryPoint, String key, CounterStore.Counter current) {
        return call(entryPoint, "/v3/kv/txn", transaction(key, current))
                .map(EtcdStore::outcome)
                .otherwise(failure -> failure instanceof NotSent
                        ? CounterStore.WriteOutcome.NOT_DONE
                        : CounterStore.WriteOutcome.UNKNOWN);
    }

    static JsonObject transaction(String key, CounterStore.Counter current) {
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

    /** Its errors do not say whether anything was done. */
    static CounterStore.WriteOutcome outcome(Response response) {
        if (!response.isOk()) {
            return CounterStore.WriteOutcome.UNKNOWN;
        }
        return response.json().getBoolean("succeeded", false)
                ? CounterStore.WriteOutcome.DONE
                : CounterStore.WriteOutcome.REJECTED;
    }
}
