package io.trivet.deploy.availability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.deploy.availability.LocalHttpClient.Response;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What the answers of the stores mean. */
class CounterStoreTest {
    private static Response answer(int status, String content) {
        return new Response(status, Optional.of("\"e\""), Optional.of("7"), Buffer.buffer(content));
    }

    @Test
    void whatTrivetSays() {
        assertEquals(
                new CounterStore.Counter(7, 7, "\"e\""),
                TrivetStore.parseCounter(answer(200, "7")).result());
        assertEquals(
                CounterStore.Counter.ABSENT,
                TrivetStore.parseCounter(answer(404, "{}")).result());
        assertTrue(TrivetStore.parseCounter(answer(503, "{}")).failed());
        assertEquals(CounterStore.WriteOutcome.DONE, TrivetStore.outcome(answer(201, "")));
        assertEquals(CounterStore.WriteOutcome.REJECTED, TrivetStore.outcome(answer(412, "")));
        assertEquals(CounterStore.WriteOutcome.NOT_DONE, TrivetStore.outcome(answer(503, "")));
        assertEquals(CounterStore.WriteOutcome.UNKNOWN, TrivetStore.outcome(answer(504, "")));
        assertEquals(CounterStore.WriteOutcome.UNKNOWN, TrivetStore.outcome(answer(500, "")));
    }

    @Test
    void whatEtcdSays() {
        JsonObject entry = new JsonObject()
                .put("key", "aw==")
                .put("mod_revision", "12")
                .put("version", "7")
                .put("value", "Nw==");
        assertEquals(
                new CounterStore.Counter(7, 7, "12"),
                EtcdStore.parseCounter(new JsonObject().put("count", "1").put("kvs", new JsonArray().add(entry))));
        assertEquals(CounterStore.Counter.ABSENT, EtcdStore.parseCounter(new JsonObject()));
        assertEquals(CounterStore.WriteOutcome.DONE, EtcdStore.outcome(answer(200, "{\"succeeded\":true}")));
        assertEquals(CounterStore.WriteOutcome.REJECTED, EtcdStore.outcome(answer(200, "{\"header\":{}}")));
        assertEquals(CounterStore.WriteOutcome.UNKNOWN, EtcdStore.outcome(answer(503, "{}")));
    }

    @Test
    void whatEtcdIsAsked() {
        JsonObject first = EtcdStore.transaction("k", CounterStore.Counter.ABSENT);
        assertEquals(
                new JsonObject("{\"key\":\"aw==\",\"target\":\"MOD\",\"result\":\"EQUAL\",\"mod_revision\":\"0\"}"),
                first.getJsonArray("compare").getJsonObject(0));
        JsonObject next = EtcdStore.transaction("k", new CounterStore.Counter(7, 7, "12"));
        assertEquals("12", next.getJsonArray("compare").getJsonObject(0).getString("mod_revision"));
        assertEquals(
                "OA==",
                next.getJsonArray("success")
                        .getJsonObject(0)
                        .getJsonObject("request_put")
                        .getString("value"));
    }
}
