package io.trivet.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.backup.BackupRequest.Step;
import io.trivet.core.backup.BackupResponse;
import io.trivet.core.backup.BackupResponse.Status;
import io.trivet.core.backup.FencingFloor;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyMetadata;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.KeyState.Content.Value;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.RowStamp;
import io.trivet.core.limit.LimitName;
import io.trivet.core.sharing.SiteId;
import io.trivet.core.sharing.TestVersions;
import io.trivet.core.sharing.Version;
import io.trivet.fixture.Waits;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** Tests the bytes of a backup stream, its limits, and the preparation of a restore. */
final class BackupEndpointsTest {
    private static final HttpTestServer SERVER = new HttpTestServer();

    @AfterAll
    static void close() {
        SERVER.close();
    }

    private static Future<BackupResponse> respond(Status status) {
        return Future.succeededFuture(BackupResponse.of(status));
    }

    /** Returns the type and the payload of each frame, without the progress. Bytes that are not text are in hex. */
    private static List<String> frames(String target) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + SERVER.port() + target))
                .version(HttpClient.Version.HTTP_1_1)
                .build();
        ByteBuffer stream = ByteBuffer.wrap(HttpClient.newHttpClient()
                .send(request, HttpResponse.BodyHandlers.ofByteArray())
                .body());
        List<String> frames = new ArrayList<>();
        while (stream.hasRemaining()) {
            char type = (char) stream.get();
            byte[] payload = new byte[stream.getInt()];
            stream.get(payload);
            boolean binary = "CUR".indexOf(type) >= 0;
            frames.add(
                    type + (binary ? HexFormat.of().formatHex(payload) : new String(payload, StandardCharsets.UTF_8)));
        }
        frames.removeIf(frame -> frame.startsWith("P"));
        return frames;
    }

    private static ListedKey item(Bytes shared) {
        KeyMetadata metadata = new KeyMetadata(RowStamp.NONE, 3, 255, 0, "t", 1, 0);
        return new ListedKey(Bytes.utf8("k"), metadata, Optional.of(Bytes.utf8("v")), shared, 0);
    }

    @Test
    void streamsCopiesRestartsAndUpdatesAsDocumented() throws IOException, InterruptedException {
        ListedKey item = item(Bytes.EMPTY);
        Deque<BackupResponse> script = new ArrayDeque<>(List.of(
                BackupResponse.of(Status.DONE),
                BackupResponse.of(Status.START_AGAIN),
                BackupResponse.of(Status.DONE),
                new BackupResponse(Status.DONE, List.of(item), List.of()),
                new BackupResponse(Status.DONE, List.of(), List.of(Bytes.utf8("d")))));
        SERVER.backups = (request, timeout) -> request.partition() == 1 && !script.isEmpty()
                ? Future.succeededFuture(script.remove())
                : respond(Status.DONE);

        List<String> frames = frames("/v1/backup");

        assertTrue(frames.get(0).startsWith("H{\"cluster_id\":"), frames.get(0));
        assertEquals(
                List.of(
                        "R00000001",
                        "C00000001" + "00016b" + "0000000000000003" + "00000000000000ff" + "000174" + "0000000176",
                        "U00000001" + "000164" + "0000000000000000"),
                frames.subList(1, frames.size() - 1));
        assertTrue(frames.get(frames.size() - 1).matches("E\\{\"moment\":\".*Z\",\"holds\":1,.*}"), frames::toString);
    }

    @Test
    void streamsAllVersionsOfASharedKey() throws IOException, InterruptedException {
        Bytes shared = TestVersions.conflict(
                new Version(new SiteId("eu", 1), 4, 9, 255, new Value(Bytes.utf8("v"), "t")),
                new Version(new SiteId("us", 1), 2, 8, KeyState.NEVER, new Value(Bytes.utf8("w"), "u")));
        ListedKey item = item(shared);
        SERVER.backups = (request, timeout) -> request.partition() == 1 && request.step() instanceof Step.Copy
                ? Future.succeededFuture(new BackupResponse(Status.DONE, List.of(item), List.of()))
                : respond(Status.DONE);

        assertEquals(
                "C00000001" + "00016b" + "0000000000000003" + "00000000000000ff" + "800174" + "0000000176" + "0002"
                        + "000465752e31" + "0000000000000004" + "0000000000000009"
                        + "000475732e31" + "0000000000000002" + "0000000000000008" + "0000000000000000" + "000175"
                        + "0000000177",
                frames("/v1/backup").get(1));
    }

    @Test
    void limitsTheRunningBackupsAndEndsThoseWithoutAClient() {
        AtomicInteger ended = new AtomicInteger();
        SERVER.backups = (request, timeout) -> {
            ended.addAndGet(request.step() instanceof Step.End && request.partition() == 0 ? 1 : 0);
            return respond(Status.NOT_NOW);
        };
        byte[] request = HttpTestServer.request("GET", "/v1/backup", new byte[0]);
        try (RawHttpClient first = SERVER.connect();
                RawHttpClient second = SERVER.connect()) {
            first.send(request).readHead().is(200);
            second.send(request).readHead().is(200);
            SERVER.get("/v1/backup").is(503);
        }
        Waits.awaitThat(() -> ended.get() == 2);
        assertEquals(0, SERVER.used(LimitName.HTTP_BACKUPS));
    }

    @Test
    void theBackupOfARestoredClusterKeepsTheVersionOfThePlan() throws IOException, InterruptedException {
        SERVER.backups = (request, timeout) -> respond(Status.DONE);
        SERVER.post("/v1/restore?plan_version=5").is(200);
        List<String> frames = frames("/v1/backup");
        assertTrue(frames.get(frames.size() - 1).contains("\"plan_version\":5,"), frames::toString);
    }

    @Test
    void aReportSetsTheTimeOfTheLastBackup() {
        assertEquals(0, SERVER.metric("backup.last.success.timestamp.seconds"));
        SERVER.post("/v1/backup/done").is(204);
        assertEquals(SERVER.workers.wallClock() / 1e3, SERVER.metric("backup.last.success.timestamp.seconds"), 60);
    }

    @Test
    void aFastGatewayReportsNoTimeAtWhichLiveKeysLookExpired() throws IOException, InterruptedException {
        SERVER.backups = (request, timeout) -> respond(Status.DONE);
        // The backup reads the real clock.
        SERVER.workers.clockAhead.set(-3_600_000);
        SERVER.gatewayAheadMillis = 3_600_000;
        List<String> frames = frames("/v1/backup");
        String moment = new JsonObject(frames.get(frames.size() - 1).substring(1)).getString("moment");
        String time = SERVER.post("/v1/restore").json().getString("time");
        double expected = SERVER.workers.wallClock();
        SERVER.reset();
        assertEquals(expected, Instant.parse(moment).toEpochMilli(), 600_000);
        assertEquals(expected, Instant.parse(time).toEpochMilli(), 600_000);
    }

    @Test
    void aRestoreNeedsEveryPartitionAndAPlausibleClock() {
        Set<Integer> raised = ConcurrentHashMap.newKeySet();
        SERVER.backups = (request, timeout) -> respond(Status.DONE).onSuccess(done -> raised.add(request.partition()));
        long floor = SERVER.post("/v1/restore").is(200).json().getLong("fencing_floor");
        assertTrue(floor > 0 && floor < FencingFloor.LIMIT);
        assertEquals(FakeAdminCluster.MAP.partitions().size(), raised.size());

        SERVER.backups = (request, timeout) -> respond(request.partition() == 1 ? Status.NOT_NOW : Status.DONE);
        SERVER.post("/v1/restore?timeout=100ms").is(504);

        SERVER.workers.clockAhead.set(-System.currentTimeMillis());
        SERVER.post("/v1/restore").is(409);
        SERVER.reset();
    }
}
