package io.trivet.benchmark.faults;

import io.trivet.benchmark.faults.FaultTarget.EntryPoint;
import io.trivet.benchmark.tools.Base64Text;
import io.trivet.support.LocalHttpClient;
import io.trivet.support.LocalHttpClient.Response;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;

/** Accesses counters in Consul, with consistent reads. Consul counts no versions, so the value stands in for them. */
record ConsulStore(LocalHttpClient http) implements CounterStore {
    @Override
    public Future<Counter> read(EntryPoint entryPoint, String key) {
        return http.get(entryPoint.port(), "/v1/kv/" + key + "?consistent")
                .expecting(response -> response.isOk() || response.status() == 404)
                .recover(failure -> Future.failedFuture(new NoAnswerException(failure.toString())))
                .map(response -> response.isOk() ? parseCounter(response) : Counter.ABSENT);
    }

    static Counter parseCounter(Response response) {
        JsonObject entry = response.body().toJsonArray().getJsonObject(0);
        long value = Long.parseLong(Base64Text.decoded(entry.getString("Value")));
        return new Counter(value, value, entry.getString("ModifyIndex"));
    }

    @Override
    public Future<WriteOutcome> write(EntryPoint entryPoint, String key, Counter current) {
        String path = "/v1/kv/" + key + "?cas=" + (current.exists() ? current.token() : "0");
        return http.put(entryPoint.port(), path, Buffer.buffer(Long.toString(current.value() + 1)))
                .expecting(Response::isOk)
                .map(response -> response.text().startsWith("true") ? WriteOutcome.DONE : WriteOutcome.REJECTED)
                .otherwise(WriteOutcome::of);
    }
}
