package io.trivet.backup;

import static io.trivet.backup.FrameSpoolTest.entries;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.NotDoneException;
import io.trivet.backup.BackupException.Kind;
import io.trivet.backup.RestoreOptions.Existing;
import io.trivet.backup.format.BackupEntry;
import io.trivet.backup.storage.BackupLocation;
import io.trivet.client.TrivetClient;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Checks the failures that a real cluster cannot produce on demand, with a node that follows a script. */
@ExtendWith(VertxExtension.class)
class ScriptedBackupIT implements ProgressListener {
    private final Queue<Handler<HttpServerRequest>> script = new ConcurrentLinkedQueue<>();
    private final List<String> notes = new ArrayList<>();
    private Vertx vertx;
    private TrivetClient client;
    private BackupLocation file;
    private volatile JsonObject user = JsonObject.of();

    @TempDir
    Path directory;

    @BeforeEach
    void start(Vertx testVertx) {
        vertx = testVertx;
        int port = vertx.createHttpServer()
                .requestHandler(this::serve)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        client = TrivetClient.create(vertx, "http://127.0.0.1:" + port);
        file = BackupLocation.parse(directory.resolve("a").toString(), Map.of());
    }

    private void serve(HttpServerRequest request) {
        switch (request.path()) {
            case "/v1/backup" -> script.remove().handle(request);
            case "/v1/backup/done", "/v1/batch" -> refuse(request);
            case "/v1/restore" -> request.response().end("{\"time\":\"2027-01-05T02:58:00Z\"}");
            case "/v1/whoami" -> request.response().end(user.encode());
            default -> request.response().end("{\"keys\":[]}");
        }
    }

    @Test
    void startsAgainAfterABrokenStreamAndDropsExpiredKeys() {
        script.add(request -> start(request, "stale=1")
                .onComplete(sent -> request.connection().close()));
        script.add(request -> {
            start(request, "kept=1");
            request.response().write(entriesFrame(new BackupEntry("old", 1, 1, "a/b", new byte[0]).encode()));
            finish(request);
        });
        backUp();
        List<String> keys = new ArrayList<>();
        BackupSource.of(file, "").read(entry -> keys.add(entry.key()));
        assertEquals(List.of("kept"), keys);
        assertTrue(notes.get(0).startsWith("Starting again"), notes::toString);
        assertTrue(notes.get(1).startsWith("The backup is saved, but"), notes::toString);
    }

    @Test
    void aFailureLeavesTheEarlierBackup() throws IOException {
        Files.writeString(directory.resolve("a"), "earlier");
        Handler<HttpServerRequest> givesUp = request -> {
            start(request, "a=1");
            request.response().end(frame('F', Buffer.buffer("{\"detail\":\"No quorum.\"}")));
        };
        script.addAll(List.of(givesUp, givesUp, ScriptedBackupIT::refuse));
        BackupException failure = assertThrows(BackupException.class, this::backUp);
        assertEquals(Kind.CLUSTER, failure.kind());
        assertTrue(failure.getMessage().contains("No quorum."), failure::getMessage);
        assertEquals(403, assertThrows(NotDoneException.class, this::backUp).status());
        assertEquals(List.of("a"), file.folder().list());
        assertEquals("earlier", Files.readString(directory.resolve("a")));
    }

    @Test
    void aSecondPassRefusesAReplacedFileBeforeItsFirstKey() {
        backUpOneKey("a=1");
        BackupSource source = BackupSource.of(file, "");
        source.read(entry -> {});
        backUpOneKey("b=1");
        List<BackupEntry> seen = new ArrayList<>();
        BackupException failure = assertThrows(BackupException.class, () -> source.read(seen::add));
        assertTrue(failure.getMessage().endsWith("the file has changed since it was verified."), failure::getMessage);
        assertEquals(List.of(), seen);
    }

    @Test
    void aRestoreRefusesAClusterWhoseClockIsBeforeTheBackup() {
        backUpOneKey("a=1");
        RestoreJob job = new RestoreJob(vertx, client, new RestoreOptions("", List.of(), Existing.FAIL, false), this);
        BackupException failure = assertThrows(BackupException.class, () -> job.run(file, plan -> {}));
        assertEquals(Kind.CLUSTER, failure.kind());
        assertTrue(failure.getMessage().contains("correct the clocks"), failure::getMessage);
    }

    @Test
    void aDryRunOfALinkedSitesBackupRefusesAnOperatorWhoLacksSomeKeys() {
        RestoreJob job = new RestoreJob(vertx, client, new RestoreOptions("", List.of("a"), Existing.FAIL, true), this);
        user = JsonObject.of("role", "operator", "read", List.of(""), "write", List.of("a"));
        backUpOneKey("a=1");
        assertEquals(1, job.run(file, plan -> {}).counts().total());

        Buffer end = JsonObject.of("moment", "2027-01-05T03:00:00Z", "plan_version", 2)
                .toBuffer();
        script.add(request ->
                start(request, "a=1").onComplete(sent -> request.response().end(frame('E', end))));
        backUp();
        BackupException failure = assertThrows(BackupException.class, () -> job.run(file, plan -> {}));
        assertTrue(failure.getMessage().contains("an operator with all keys"), failure::getMessage);

        user = user.copy().put("write", List.of(""));
        assertEquals(1, job.run(file, plan -> {}).counts().total());
    }

    @Test
    void aRestoreNamesTheNewestIntactBackup() throws IOException {
        backUpOneKey("a=1");
        Files.move(directory.resolve("a"), directory.resolve("trivet-20270101T000000Z.backup"));
        Files.writeString(directory.resolve("trivet-20270102T000000Z.backup"), "text");
        BackupLocation folder = BackupLocation.parse(directory.toString(), Map.of());
        RestoreJob job = new RestoreJob(vertx, client, new RestoreOptions("", List.of(), Existing.FAIL, false), this);
        String message = assertThrows(BackupException.class, () -> job.run(folder, plan -> {}))
                .getMessage();
        assertTrue(message.endsWith("01T000000Z.backup is the newest intact backup. No key was changed."), message);
    }

    private void backUpOneKey(String entry) {
        script.add(request -> start(request, entry).onComplete(sent -> finish(request)));
        backUp();
    }

    private void backUp() {
        new BackupJob(vertx, client, "", this).run(file, directory, 0);
    }

    private static Future<Void> start(HttpServerRequest request, String entry) {
        return request.response()
                .setChunked(true)
                .putHeader("Content-Type", "application/vnd.trivet.backup-stream")
                .write(frame('H', Buffer.buffer("{\"partitions\":1}")).appendBuffer(entriesFrame(entries(entry))));
    }

    private static void finish(HttpServerRequest request) {
        request.response().end(frame('E', Buffer.buffer("{\"moment\":\"2027-01-05T03:00:00Z\"}")));
    }

    private static void refuse(HttpServerRequest request) {
        request.response().setStatusCode(403).end("{\"type\":\"urn:trivet:problem:role-not-allowed\",\"status\":403}");
    }

    private static Buffer entriesFrame(byte[] entries) {
        return frame('C', Buffer.buffer().appendInt(0).appendBytes(entries));
    }

    private static Buffer frame(char type, Buffer payload) {
        return Buffer.buffer()
                .appendByte((byte) type)
                .appendInt(payload.length())
                .appendBuffer(payload);
    }

    @Override
    public void update(String step, long done, long total, String unit) {}

    @Override
    public void note(String message) {
        notes.add(message);
    }
}
