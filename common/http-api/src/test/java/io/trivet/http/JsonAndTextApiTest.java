package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the APIs at {@code /kv} and {@code /api/kv}. */
class JsonAndTextApiTest {
    private static final HttpTestServer SERVER = new HttpTestServer();

    @AfterAll
    static void close() {
        SERVER.close();
    }

    @BeforeEach
    void reset() {
        SERVER.reset();
        SERVER.backend.holders = WorkerSet.of(0, 1, 2, 3);
    }

    @Test
    void putReturnsTheReplicas() {
        JsonObject mapping = SERVER.get("/mapping?key=a").is(200).json();
        JsonArray replicas = mapping.getJsonArray("replicas");
        int last = Integer.parseInt(replicas.getString(2).substring(1)) - 1;
        SERVER.backend.holders = WorkerSet.of(0, 1, 2, 3).minus(WorkerSet.of(last));
        JsonObject put = SERVER.put("/kv/a", "{\"value\":\"x\"}").is(201).json();
        assertEquals("a", put.getString("key"));
        assertEquals("x", put.getString("value"));
        assertEquals(1, put.getInteger("version"));
        assertEquals(new JsonObject().put("local", 1), put.getJsonObject("clock"));
        assertEquals(mapping.getString("primary"), put.getString("primary"));
        assertEquals(replicas, put.getJsonArray("replicas"));
        assertEquals(new JsonArray(replicas.getList().subList(0, 2)), put.getJsonArray("synchronous"));
        assertEquals(new JsonArray().add(replicas.getString(2)), put.getJsonArray("asynchronous"));
    }

    @Test
    void theKeyMayBeInTheBody() {
        SERVER.put("/kv", "{\"key\":\"a/b\",\"value\":1}").is(201);
        SERVER.put("/kv/a%2Fb", "{\"key\":\"a/b\",\"value\":2}").is(200);
        assertEquals(2, SERVER.get("/kv?key=a/b").is(200).json().getInteger("value"));
        SERVER.put("/kv/c", "{\"key\":\"a/b\",\"value\":2}").problem(400, "malformed-content");
        SERVER.put("/kv", "{\"value\":2}").problem(400, "malformed-content");
        SERVER.get("/kv").problem(400, "malformed-key");
        SERVER.get("/kv?key=").problem(400, "malformed-key");
    }

    @Test
    void getReturnsTheSource() {
        SERVER.put("/kv/a", "{\"value\":{\"b\":[1,2.50,1e400,null]}}").is(201);
        RawHttpResponse response = SERVER.get("/kv/a").is(200).has("content-type", "application/json");
        assertTrue(response.text().contains("\"value\":{\"b\":[1,2.50,1e400,null]}"), response::text);
        assertTrue(response.json().containsKey("source") && response.json().containsKey("clock"));
        assertEquals("application/json", response.json().getString("type"));
        SERVER.get("/kv/a?consistency=local&worker=w2").is(200);
        SERVER.get("/kv/b").problem(404, "no-such-key");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "{\"value\":\"x\"}; x; text/plain",
                "{\"value\":\"\\u20ac\\n\"}; '€\n'; text/plain",
                "{\"value\":\"\"}; ''; text/plain",
                "{\"value\":12345678901234567890.10}; 12345678901234567890.10; application/json",
                "{\"value\": { \"b\" : 1 , \"b\" : 2 } }; '{ \"b\" : 1 , \"b\" : 2 }'; application/json",
                "{\"value\":[ ]}; '[ ]'; application/json",
                "{\"value\":true}; true; application/json",
                "{\"value\":null}; null; application/json",
                "{\"value\":-0}; -0; application/json",
            })
    void stringsAreStoredAsTextAndOtherJsonAsItWasWritten(String content, String stored, String type) {
        SERVER.put("/kv/a", content).is(201);
        SERVER.get("/v1/kv/a").hasBody(stored).has("content-type", type);
        String value = content.substring(content.indexOf(':') + 1, content.length() - 1)
                .strip();
        String shown = SERVER.get("/kv/a").text();
        assertEquals(
                type.equals("text/plain") ? new JsonObject(content).getString("value") : value,
                type.equals("text/plain")
                        ? new JsonObject(shown).getString("value")
                        : shown.substring(shown.indexOf("\"value\":") + 8, shown.indexOf(",\"type\"")));
    }

    @Test
    void showsBinaryValuesAsBase64() {
        try (RawHttpClient client = SERVER.connect()) {
            client.send(HttpTestServer.request("PUT", "/v1/kv/a", new byte[] {(byte) 0xFF}))
                    .read()
                    .is(201);
            client.send(HttpTestServer.request("PUT", "/v1/kv/b", "{x".getBytes(), "Content-Type: application/json"))
                    .read()
                    .is(201);
        }
        assertEquals(
                new JsonObject().put("base64", "/w=="),
                SERVER.get("/kv/a").json().getJsonObject("value"));
        assertEquals("{x", SERVER.get("/kv/b").json().getString("value"));
        SERVER.get("/api/kv/a").hasBody("Value: {\"base64\":\"/w==\"} (Source: " + source("a") + ")");
    }

    private static String source(String key) {
        return SERVER.get("/kv/" + key).json().getString("source");
    }

    @Test
    void putRequiresTheNextVersion() {
        SERVER.put("/kv/a", "{\"value\":1,\"version\":2}").problem(409, "version-conflict");
        SERVER.put("/kv/a", "{\"value\":1,\"version\":1}").is(201);
        RawHttpResponse conflict =
                SERVER.put("/kv/a", "{\"value\":1,\"version\":1}").problem(409, "version-conflict");
        assertEquals(1, conflict.json().getInteger("version"));
        SERVER.put("/kv/a", "{\"value\":2,\"version\":2}").is(200);
        SERVER.put("/kv/a", "{\"value\":2,\"version\":0}").problem(400, "malformed-content");
    }

    @Test
    void returnsTheEtagInTheBodyOnly() {
        RawHttpResponse put = SERVER.put("/kv/a", "{\"value\":1}").is(201).hasNo("etag");
        RawHttpResponse get = SERVER.get("/kv/a").is(200).hasNo("etag").has("cache-control", "no-store");
        assertEquals(put.json().getString("etag"), get.json().getString("etag"));
        SERVER.put("/kv/a", "{\"value\":2}", "If-Match: " + get.json().getString("etag"))
                .is(200);
        SERVER.put("/kv/a", "{\"value\":2}", "If-Match: " + get.json().getString("etag"))
                .is(412);
    }

    @Test
    void deletingIsAnsweredInJson() {
        SERVER.put("/kv/a", "{\"value\":1}").is(201);
        JsonObject deleted = SERVER.delete("/kv/a").is(200).json();
        assertTrue(deleted.getBoolean("deleted"));
        SERVER.delete("/kv?key=a").problem(404, "no-such-key");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "x",
                "[]",
                "1",
                "{}",
                "{\"value\":1",
                "{\"value\":1}}",
                "{\"value\":1,\"value\":2}",
                "{\"value\":1,\"ttl\":\"1s\"}",
                "{\"value\":NaN}",
                "{\"value\":01}",
                "{'value':1}",
                "{\"value\":\"\\ud800\"}",
                "{\"value\":\"a\u0001\"}",
                "{\"value\":1,\"version\":\"1\"}",
                "{\"value\":1,\"version\":1.5}",
                "{\"value\":1,\"version\":99999999999999999999}",
                "{\"value\":1} // no comment",
            })
    void rejectsMalformedBodies(String content) {
        SERVER.put("/kv/a", content).problem(400, "malformed-content");
        assertTrue(SERVER.workers.states.isEmpty());
    }

    @Test
    void rejectsOtherEncodingsAndDeepNesting() {
        try (RawHttpClient client = SERVER.connect()) {
            byte[] utf16 = "{\"value\":1}".getBytes(StandardCharsets.UTF_16BE);
            client.send(HttpTestServer.request("PUT", "/kv/a", utf16)).read().problem(400, "malformed-content");
            byte[] latin1 = "{\"value\":\"é\"}".getBytes(StandardCharsets.ISO_8859_1);
            client.send(HttpTestServer.request("PUT", "/kv/a", latin1)).read().problem(400, "malformed-content");
        }
        SERVER.put("/kv/a", "{\"value\":" + "[".repeat(100_000)).problem(400, "malformed-content");
        SERVER.put("/kv/a", "{\"value\":\"" + "x".repeat((1 << 20) + 1) + "\"}").problem(413, "content-too-large");
        assertFalse(SERVER.workers.states.containsKey(Bytes.utf8("a")));
    }

    @Test
    void textApiRespondsInPlainText() {
        JsonArray replicas = SERVER.get("/map?key=a").json().getJsonArray("replicas");
        SERVER.call("POST", "/api/kv/a", "héllo")
                .is(200)
                .hasBody("Stored successfully. {Synchronous Replicas: [" + String.join(", ", names(replicas))
                        + "]}, {Asynchronous Replica: none}");
        int last = Integer.parseInt(replicas.getString(2).substring(1)) - 1;
        SERVER.backend.holders = WorkerSet.of(0, 1, 2, 3).minus(WorkerSet.of(last));
        SERVER.put("/api/kv/a", "again")
                .is(200)
                .hasBody("Stored successfully. {Synchronous Replicas: [" + replicas.getString(0) + ", "
                        + replicas.getString(1) + "]}, {Asynchronous Replica: " + replicas.getString(2) + "}");
        SERVER.get("/api/kv/a").is(200).hasBody("Value: again (Source: " + source("a") + ")");
        SERVER.get("/api/kv/b").problem(404, "no-such-key");
        SERVER.delete("/api/kv/a").problem(405, "method-not-allowed");
    }

    private static List<String> names(JsonArray replicas) {
        return replicas.stream().map(Object::toString).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"workers", "%77orkers", "worker/w1", "worker/", "worker/a/b", "worker%2Fw1"})
    void textApiRejectsReservedKeys(String key) {
        RawHttpResponse response = SERVER.put("/api/kv/" + key, "1").problem(400, "malformed-key");
        assertTrue(response.json().getString("detail").contains("/v1/kv/" + key));
        assertTrue(SERVER.workers.states.isEmpty());
    }

    @Test
    void textApiRejectsBinaryValues() {
        try (RawHttpClient client = SERVER.connect()) {
            client.send(HttpTestServer.request("PUT", "/api/kv/a", new byte[] {(byte) 0xFF}))
                    .read()
                    .problem(400, "malformed-content");
        }
    }
}
