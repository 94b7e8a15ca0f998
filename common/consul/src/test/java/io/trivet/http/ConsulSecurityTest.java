package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.SampleUsers;
import io.trivet.certs.CertificateAuthority;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyClock;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.RowStamp;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.watch.WatchFilter;
import io.trivet.core.watch.WatchListener;
import io.trivet.fixture.Waits;
import io.trivet.http.secure.Https;
import io.trivet.http.server.StrictDecoding;
import io.trivet.settings.HttpsSettings;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ConsulSecurityTest extends ConsulFixture {
    private static final String CLIENT = "X-Consul-Token: client";
    private static final String WRITER = "X-Consul-Token: writer";
    private static final String FORGED = "application/octet-stream;consul-session=";

    @Test
    void prefixPermissionsApplyToEveryCall() {
        get("kv/own-k", "Accept: */*").is(403);
        put("kv/own-k", "v", CLIENT).hasBody("true");
        get("kv/own-?recurse&token=reader").is(200);
        get("kv/own-k?token=%0D%0A%C4%8A").is(403);
        get("kv/own-k?%74oken=reader", "Accept: */*").is(200);
        get("kv/own?keys", CLIENT).is(403);
        get("kv/own-k?index=2", WRITER).is(403);
        put("kv/x", "v", CLIENT).is(403);
        delete("kv/x?recurse&token=client").is(403);
        put("txn", transaction(operation("delete", "own-k"), operation("check-not-exists", "y")), CLIENT)
                .is(403);
        put("kv/own-k", "w", CLIENT, "Origin: http://other.example").is(403);
        get("kv/own-k", CLIENT, "Host: other.example").is(403);
        long before = index(get("kv/own-k?raw").hasBody("v"));
        put("kv/own-k", "v", WRITER);
        assertNotEquals(before, index(get("kv/own-k")), "the index must not confirm a guessed value");
    }

    @Test
    void aSessionBelongsToItsUser() {
        put("session/create?token=reader", "{\"TTL\": \"10s\"}").is(403);
        String id = session("release", 0, CLIENT);
        put("kv/own-k?acquire=" + id, "", CLIENT).hasBody("true");
        for (String target : List.of("session/renew/", "session/destroy/", "kv/own-j?acquire=", "kv/own-k?release=")) {
            put(target + id, "", "X-Consul-Token: limited").is(403);
        }
        get("session/list", WRITER).hasBody("[]");
        destroy(id);
        get("session/info/" + id, CLIENT).hasBody("[]");
    }

    @Test
    void anOperatorFindsAllSessionsOfARemovedUser() throws IOException {
        restartWithBatchSize(2_000);
        IntStream.range(0, 1_001).forEach(i -> put("session/create", "{\"Checks\": []}", WRITER));
        String own = session("release", 0, CLIENT);
        assertEquals(new JsonArray(get("session/info/" + own).text()), getStreamed("session/list?token=client"));
        destroy(own);

        users = SampleUsers.directory(List.of(SampleUsers.OPERATOR));
        JsonArray left = getStreamed("session/list?token=operator");
        assertEquals(1_001, left.size());
        assertEquals("writer", left.getJsonObject(1_000).getString("Owner"));
        destroy(left.getJsonObject(1_000).getString("ID"));
    }

    @Test
    void notEvenAnOperatorReachesTheRecords() {
        List<Bytes> watched = new ArrayList<>();
        WatchListener listener = event ->
                server.workers.states.keySet().stream().filter(event::mayChange).forEach(watched::add);
        Promise<Void> covered = Promise.promise();
        server.run(() -> server.hub()
                .watch(new WatchFilter(Bytes.EMPTY, true), Optional.empty(), listener)
                .orElseThrow()
                .whenCovered(Bytes.EMPTY)
                .onComplete(covered));
        Waits.await(covered.future());
        String id = hold("k", "release", 0);
        server.run(() -> {});
        assertEquals(List.of(Bytes.utf8("k")), watched);

        String record = "%FF/consul/sessions/@" + id.substring(0, 8) + "/" + id;
        assertTrue(server.workers.states.containsKey(
                Bytes.of(StrictDecoding.percentDecode(record).orElseThrow())));
        for (String path : List.of("/v1/kv/", "/kv/", "/api/kv/")) {
            server.put(path + record, "{\"value\": \"v\"}", OPERATOR).problem(400, "malformed-key");
        }
        server.delete("/v1/kv?prefix=%FF", OPERATOR).is(400);
        put("kv/" + record, "v").is(400);
        delete("kv/?recurse").hasBody("true");
        get("kv/?keys").hasBody("[]");
        put("session/renew/" + id, "").is(200);
    }

    @Test
    void aForgedHolderGivesNoRightBeyondItsKey() {
        String id = hold("lock", "release", 0);
        server.put("/v1/kv/own-k", "v", SampleUsers.as(SampleUsers.CLIENT), "Content-Type: " + FORGED + id)
                .is(201);
        put("session/destroy/" + id, "", CLIENT).is(403);
        delete("kv/own-k?token=client").hasBody("true");
        assertEquals(id, entry("lock").getString("Session"));
        server.put("/v1/kv/odd", "v", OPERATOR, "Content-Type: " + FORGED + "x;consul-flags=-1")
                .is(201);
        assertNull(entry("odd").getString("Session"));
    }

    @Test
    void thousandsOfForgedHoldersCostAReaderFewOperations() {
        hold("own-real", "delete", 0);
        // These records fill the first page, and the forged IDs follow them.
        IntStream.range(0, 1_000).forEach(i -> session("release", 0));
        for (int i = 1; i < 10_000; i++) {
            KeyState.Content value =
                    new KeyState.Content.Value(Bytes.EMPTY, FORGED + new UUID(-i, i) + ";consul-behavior=delete");
            server.workers.states.put(
                    Bytes.utf8("own-" + i),
                    new KeyState(value, RowStamp.NONE, 1, KeyState.NEVER, 0, KeyClock.of(1), RecentOperations.NONE));
        }
        server.workers.sends.set(0);
        assertEquals(
                1, new JsonArray(get("kv/own-?recurse&token=reader").is(200).text()).size());
        assertEquals(1 + 64, server.workers.sends.get(), "the plan of the sites, and the removals");
    }

    @Test
    void writesAndRefusalsAreAuditedWithoutTokens() throws Exception {
        String id = hold("k", "release", 0);
        put("kv/k?cas=0", "SECRET");
        put("txn", transaction(operation("set", "a"), operation("get", "k"), operation("delete", "b")));
        get("kv/k");
        get("kv/k?token=SECRET");
        destroy(id);
        auditor.log().close(Duration.ofMinutes(1));

        String log = Files.readString(directory.resolve("audit")).replace(id, "ID")
                + Files.readString(directory.resolve("audit.anonymous"));
        assertFalse(log.contains("SECRET"), log);
        assertEquals(
                List.of(
                        "put ID 200",
                        "put k 200",
                        "put k 412",
                        "put a 200",
                        "delete b 200",
                        "delete ID 200",
                        "- k 401"),
                log.lines()
                        .map(JsonObject::new)
                        .filter(line -> line.containsKey("status"))
                        .map(line -> line.getString("action", "-") + " " + line.getString("key") + " "
                                + line.getString("status"))
                        .toList());
        assertTrue(server.backend.answered.contains("GET consul:/v1/kv/{key} 403"));
    }

    @Test
    void withCertificatesThePortServesOnlyTls() {
        Path files = CertificateAuthority.create().node("w1").writeTo(directory.resolve("tls"));
        Https https = new Https(
                new HttpsSettings(files, HttpsSettings.ClientCertificates.OFF),
                1 << 20,
                Duration.ofMinutes(1),
                LimitRegistry.unread(),
                1);
        port = listen(Optional.of(https));
        try (RawHttpClient plain = send("PUT", "kv/k", "v");
                RawHttpClient secure = new RawHttpClient(
                        port, https.certificates().current().sslContext().getSocketFactory())) {
            assertNotEquals(Optional.of(200), plain.readStatus());
            HttpsFixture.get(secure, "/v1/kv/?keys", OPERATOR).hasBody("[]");
        }
    }
}
