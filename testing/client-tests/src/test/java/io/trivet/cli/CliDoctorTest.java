package io.trivet.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.KeyState;
import io.trivet.core.lock.LockCodec;
import io.trivet.core.lock.LockState;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the check {@code expiries} with scripted responses. */
@Timeout(120)
class CliDoctorTest {
    private static final int DAY_MILLIS = 86_400_000;

    private final Instant now = Instant.now();
    private final Instant tomorrow = now.plusMillis(DAY_MILLIS);
    private final LockState.Holder stuck = holder("stuck", 10_000);
    private volatile int listStatus = 200;
    private final HttpServer server = CliRun.RUNTIME
            .vertx()
            .createHttpServer()
            .requestHandler(this::answer)
            .listen(0, "127.0.0.1")
            .await();

    @AfterEach
    void stop() {
        server.close().await();
    }

    private LockState.Holder holder(String owner, int leaseMillis) {
        return new LockState.Holder(UUID.randomUUID(), owner, 2, 0, 1, leaseMillis, tomorrow.toEpochMilli(), true);
    }

    private JsonObject entry(String key, String type, Instant modified) {
        return JsonObject.of("key", key, "type", type, "size", 1, "etag", "\"1\"", "version", 1)
                .put("modified_at", modified.toString())
                .put("expires_at", tomorrow.toString());
    }

    private void answer(HttpServerRequest request) {
        if (request.path().equals("/v1/kv")) {
            JsonArray keys = JsonArray.of(
                    entry("correct-key", "text/plain", now),
                    entry("late", "text/plain", tomorrow.minusSeconds(1)),
                    entry("locks/a", LockCodec.MEDIA_TYPE, now));
            request.response()
                    .setStatusCode(listStatus)
                    .end(JsonObject.of("keys", keys).encode());
        } else if (request.path().startsWith("/v1/kv/")) {
            LockState lock = new LockState(List.of(stuck, holder("correct-lease", DAY_MILLIS)), List.of());
            KeyState.Content.Value value = (KeyState.Content.Value) LockCodec.encode(lock);
            request.response()
                    .putHeader("Content-Type", LockCodec.MEDIA_TYPE)
                    .putHeader("ETag", "\"1\"")
                    .putHeader("Trivet-Replica", "w1")
                    .putHeader("Trivet-Version", "1")
                    .end(Buffer.buffer(value.bytes().array()));
        } else {
            request.response().end("{\"status\": \"ok\", \"checks\": []}");
        }
    }

    private JsonObject doctor() {
        String line = "doctor --all-keys --load-balancer --timeout 30s -o json";
        return CliRun.of("http://127.0.0.1:" + server.actualPort(), "", new byte[0], line)
                .json();
    }

    @Test
    void namesOnlyTheLeasesAndExpiriesFromAWrongTime() {
        JsonObject diagnosis = doctor();
        String text = diagnosis.encode();
        assertEquals("warning", diagnosis.getString("status"), text);
        assertTrue(text.contains("The key late does not expire until " + tomorrow), text);
        assertTrue(text.contains("lease_id=" + stuck.leaseId()), text);
        assertFalse(text.contains("correct-"), text);
    }

    @Test
    void skipsTheCheckWithoutThePermissionToList() {
        listStatus = 403;
        assertEquals("skipped", doctor().getJsonArray("checks").getJsonObject(0).getString("status"));
    }
}
