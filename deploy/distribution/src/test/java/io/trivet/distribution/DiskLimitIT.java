package io.trivet.distribution;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.Waits;
import io.trivet.local.SingleWorkerCluster;
import io.trivet.postgres.PostgresServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Fills a quota, and then the {@code POSTGRES_DISK_SIZE} of a node that cannot see its disk and is not a superuser. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DiskLimitIT {
    private static final String LARGE = "x".repeat(500_000);
    private static final int MAX_KEYS = 600;

    private final HttpClient client = HttpClient.newHttpClient();
    private final SingleWorkerCluster ports = SingleWorkerCluster.onFreePorts();
    private final PostgresServer postgres = PostgresServer.temporary(Map.of("max_wal_size", "64MB", "fsync", "off"));
    private final String api = "http://127.0.0.1:" + ports.httpPort(0) + "/v1/";
    private final String consul = "http://127.0.0.1:" + ports.httpPort(1) + "/v1/";
    private Process node;

    private Path directory;

    @BeforeAll
    void start(@TempDir Path temporary) throws IOException {
        directory = temporary;
        JsonObject settings = ports.worker(postgres.access())
                .mergeIn(ports.controller())
                .put("NAME", "w1")
                .put("CONSUL_PORT", ports.httpPort(1))
                .put("POSTGRES_ALLOW_DATA_LOSS", true)
                .put("POSTGRES_DISK_SIZE", "256MiB");
        Path file = Files.writeString(directory.resolve("settings.json"), settings.encode());
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder builder = new ProcessBuilder(
                        java,
                        "-Xmx256m",
                        "-cp",
                        System.getProperty("java.class.path"),
                        "io.trivet.server.NodeMain",
                        "--config=" + file)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("TRIVET_"));
        node = builder.start();
    }

    @AfterAll
    void stop() {
        node.destroyForcibly();
        postgres.close();
    }

    @Test
    @Order(1)
    void aFullQuotaStopsOnlyGrowthInItsPrefix() {
        await(() -> send("PUT", api + "history-rules?prefix=shop/config/", "").statusCode() == 200);
        String lease =
                new JsonObject(expect(200, "POST", api + "locks/job?prefix=shop/&lease=1h", "")).getString("lease_id");
        String session =
                new JsonObject(expect(200, "PUT", consul + "session/create", "{\"TTL\":\"1h\"}")).getString("ID");
        assertEquals("true", expect(200, "PUT", consul + "kv/shop/config/leader?acquire=" + session, "me"));
        expect(201, "PUT", api + "kv/shop/config/large", "x".repeat(20_000));
        expect(202, "PUT", api + "quotas?prefix=shop/&max_bytes=10240", "");
        awaitQuota("full");

        JsonObject refusal = new JsonObject(expect(507, "PUT", api + "kv/shop/new", "1"));
        assertEquals(
                List.of("urn:trivet:problem:disk-full", "Quota full", "shop/"),
                List.of(refusal.getString("type"), refusal.getString("title"), refusal.getString("quota")));
        assertTrue(expect(507, "PUT", consul + "kv/shop/new", "1").contains("'shop/' is full. It allows 10 KiB"));
        expect(200, "POST", api + "locks/other?prefix=shop/&lease=1h", "");
        assertEquals("true", expect(200, "PUT", consul + "kv/shop/cleaner?acquire=" + session, "me"));
        String absentKeys = """
                {"operations":[{"op":"delete","key":"shop/absent"},{"op":"delete","key":"ads/0"}]}""";
        assertTrue(expect(507, "POST", api + "txn", absentKeys).contains("quota"));
        String transaction = """
                {"operations":[{"op":"increment","key":"ads/1"},{"op":"increment","key":"shop/new"}]}""";
        assertTrue(expect(507, "POST", api + "txn", transaction).contains("quota"));
        expect(201, "PUT", api + "kv/ads/1", "1");
        expect(200, "PUT", api + "locks/job?prefix=shop/&lease_id=" + lease, "");
        assertEquals("true", expect(200, "PUT", consul + "kv/shop/config/leader?release=" + session, "me"));
        await(() -> expect(200, "GET", api + "diagnosis", "").contains("The quota of 'shop/' is full."));

        expect(204, "DELETE", api + "kv/shop/config/large", "");
        await(() -> expect(507, "PUT", api + "kv/shop/new", "1").contains("trivet history erase"));
        expect(200, "DELETE", api + "history/shop/config/large", "");
        long bytes = new JsonObject(expect(200, "GET", api + "count?prefix=shop/&histories=true", "")).getLong("bytes");
        JsonObject quota = awaitQuota("ok");
        assertEquals("shop/config/large".length(), quota.getLong("deleted_bytes"));
        assertEquals(bytes, quota.getLong("bytes") - quota.getLong("deleted_bytes"));
        expect(201, "PUT", api + "kv/shop/new", "1");
    }

    private JsonObject awaitQuota(String state) {
        await(() -> expect(200, "GET", api + "quotas", "").contains('"' + state + '"'));
        return new JsonObject(expect(200, "GET", api + "quotas", ""))
                .getJsonArray("quotas")
                .getJsonObject(0);
    }

    @Test
    @Order(2)
    void onlyGrowthStopsUntilKeysAreDeleted() {
        await(() -> send("PUT", api + "kv/owned?ttl=1h", "me").statusCode() < 300);
        String lease = new JsonObject(expect(200, "POST", api + "locks/job?lease=1h", "")).getString("lease_id");
        String session =
                new JsonObject(expect(200, "PUT", consul + "session/create", "{\"TTL\":\"1h\"}")).getString("ID");
        assertEquals("true", expect(200, "PUT", consul + "kv/leader?acquire=" + session, "me"));

        expect(200, "PUT", api + "history-rules?prefix=config/", "");
        expect(201, "PUT", api + "kv/config/token", "secret");
        expect(204, "DELETE", api + "kv/config/token", "");
        fill();
        eraseASecret();

        JsonObject refusal = new JsonObject(expect(507, "PUT", api + "kv/new", "1"));
        assertEquals("urn:trivet:problem:disk-full", refusal.getString("type"));
        assertEquals("not-done", refusal.getString("outcome"));
        expect(507, "PUT", consul + "kv/new", "1");
        expect(507, "POST", api + "txn", """
                {"operations":[{"op":"delete","key":"logs/0"},{"op":"increment","key":"new","by":1}]}""");
        expect(404, "GET", api + "kv/new", "");
        assertEquals(LARGE, expect(200, "GET", api + "kv/logs/0", ""));
        expect(200, "POST", api + "kv/owned?touch&ttl=1h", "");
        expect(200, "PUT", api + "locks/job?lease_id=" + lease, "");
        expect(200, "PUT", consul + "session/renew/" + session, "");
        assertEquals("true", expect(200, "PUT", consul + "kv/leader?release=" + session, "me"));
        await(() -> expect(200, "GET", api + "diagnosis", "").contains("The disk is full on w1."));

        expect(200, "DELETE", api + "kv?prefix=logs/&timeout=30s", "");
        await(() -> send("PUT", api + "kv/new", LARGE).statusCode() < 300);
    }

    private void eraseASecret() {

        assertTrue(
                expect(200, "GET", api + "history/config/token?timeout=30s", "").contains("secret"));
        expect(200, "DELETE", api + "history/config/token?timeout=30s", "");
        assertFalse(
                expect(200, "GET", api + "history/config/token?timeout=30s", "").contains("secret"));
        expect(204, "DELETE", api + "history-rules?prefix=config/", "");
    }

    private void fill() {
        AtomicInteger keys = new AtomicInteger();
        await(() -> {
            assertTrue(keys.get() < MAX_KEYS, "The values alone exceed the allowed size");
            return send("PUT", api + "kv/logs/" + keys.getAndIncrement() + "?timeout=30s", LARGE)
                            .statusCode()
                    == 507;
        });
    }

    private String expect(int status, String method, String url, String body) {
        HttpResponse<String> response = assertDoesNotThrow(() -> send(method, url, body));
        assertEquals(status, response.statusCode(), response.body());
        return response.body();
    }

    private HttpResponse<String> send(String method, String url, String body) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        return client.send(request, HttpResponse.BodyHandlers.ofString());
    }

    private void await(Callable<Boolean> condition) {
        Waits.within(VertxRunFixture.LIMIT)
                .pollInterval(Duration.ofMillis(20))
                .timeoutMessage(() -> assertDoesNotThrow(() -> Files.readString(directory.resolve("log"))))
                .ignoreExceptionsInstanceOf(IOException.class)
                .until(condition);
    }
}
