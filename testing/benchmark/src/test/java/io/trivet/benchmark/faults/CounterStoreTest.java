package io.trivet.benchmark.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.benchmark.faults.CounterStore.Counter;
import io.trivet.benchmark.faults.CounterStore.WriteOutcome;
import io.trivet.support.LocalHttpClient.Response;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests how the responses of Trivet, etcd and Consul are interpreted. */
class CounterStoreTest {
    private static Response response(int status, String content) {
        return new Response(status, Optional.of("\"e\""), Optional.of("7"), Buffer.buffer(content));
    }

    @Test
    void parsesTrivetResponses() {
        assertEquals(
                new Counter(7, 7, "\"e\""),
                TrivetStore.parseCounter(response(200, "7")).result());
        assertEquals(
                Counter.ABSENT, TrivetStore.parseCounter(response(404, "{}")).result());
        assertTrue(TrivetStore.parseCounter(response(503, "{}")).failed());
        assertEquals(WriteOutcome.DONE, TrivetStore.outcome(response(201, "")));
        assertEquals(WriteOutcome.REJECTED, TrivetStore.outcome(response(412, "")));
        assertEquals(WriteOutcome.NOT_DONE, TrivetStore.outcome(response(503, "")));
        assertEquals(WriteOutcome.UNKNOWN, TrivetStore.outcome(response(504, "")));
        assertEquals(WriteOutcome.UNKNOWN, TrivetStore.outcome(response(500, "")));
    }

    @Test
    void parsesEtcdResponses() {
        JsonObject entry = new JsonObject()
                .put("key", "aw==")
                .put("mod_revision", "12")
                .put("version", "7")
                .put("value", "Nw==");
        assertEquals(
                new Counter(7, 7, "12"),
                EtcdStore.parseCounter(new JsonObject().put("count", "1").put("kvs", new JsonArray().add(entry))));
        assertEquals(Counter.ABSENT, EtcdStore.parseCounter(new JsonObject()));
        assertEquals(WriteOutcome.DONE, EtcdStore.outcome(response(200, "{\"succeeded\":true}")));
        assertEquals(WriteOutcome.REJECTED, EtcdStore.outcome(response(200, "{\"header\":{}}")));
        assertEquals(WriteOutcome.UNKNOWN, EtcdStore.outcome(response(503, "{}")));
    }

    @Test
    void parsesConsulResponses() {
        assertEquals(
                new Counter(7, 7, "12"),
                ConsulStore.parseCounter(response(200, "[{\"Value\":\"Nw==\",\"ModifyIndex\":12}]")));
    }

    @Test
    void buildsEtcdTransactions() {
        JsonObject first = EtcdStore.transaction("k", Counter.ABSENT);
        assertEquals(
                new JsonObject("{\"key\":\"aw==\",\"target\":\"MOD\",\"result\":\"EQUAL\",\"mod_revision\":\"0\"}"),
                first.getJsonArray("compare").getJsonObject(0));
        JsonObject next = EtcdStore.transaction("k", new Counter(7, 7, "12"));
        assertEquals("12", next.getJsonArray("compare").getJsonObject(0).getString("mod_revision"));
        assertEquals(
                "OA==",
                next.getJsonArray("success")
                        .getJsonObject(0)
                        .getJsonObject("request_put")
                        .getString("value"));
    }
}
