package io.trivet.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.fixture.LimitAssertions;
import io.trivet.settings.InvalidSettingsException;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AuditLogTest {
    private static final int FILE_BYTES = 64 << 10;

    private final LimitRegistry limits = LimitRegistry.unread();

    @TempDir
    private Path directory;

    @Test
    void rotationKeepsTheNewestLinesInPrivateFiles() throws Exception {
        AuditLog log = started("audit.log");
        for (int i = 0; i < 5_000; i++) {
            log.add(log.newLine("write").with("number", i));
        }
        log.close(Duration.ofMinutes(1));

        List<JsonObject> lines = new ArrayList<>();
        for (String name : List.of("audit.log.2", "audit.log.1", "audit.log")) {
            assertTrue(Files.size(directory.resolve(name)) <= FILE_BYTES);
            assertEquals(
                    "rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(directory.resolve(name))));
            lines.addAll(read(name));
        }
        assertFalse(Files.exists(directory.resolve("audit.log.3")));
        assertEquals("stop", lines.remove(lines.size() - 1).getString("audit"));
        assertEquals(
                IntStream.range(5_000 - lines.size(), 5_000).boxed().toList(),
                lines.stream().map(line -> line.getInteger("number")).toList());
    }

    @Test
    void anAnonymousFloodIsCountedAndDisplacesNoWrite() throws Exception {
        AuditLog log = started("audit.log");
        log.add(log.newLine("write"));
        for (int i = 0; i < 10_000; i++) {
            log.addAnonymous(log.newLine("refusal").with("key", "k".repeat(1_000)));
        }
        log.add(log.newLine("admin"));
        log.close(Duration.ofMinutes(1));

        assertEquals(
                List.of("start", "write", "admin", "stop"),
                read("audit.log").stream().map(line -> line.getString("audit")).toList());
        assertTrue(log.lost(AuditLog.Loss.ANONYMOUS_LIMIT) > 9_000);
        assertEquals(
                log.lost(AuditLog.Loss.ANONYMOUS_LIMIT),
                read("audit.log.anonymous").stream()
                        .mapToLong(line -> line.getLong("count", 0L))
                        .sum());
    }

    @Test
    void lossesAreNotedOnceTheFileIsWritableAgain() throws IOException {
        AuditQueue queue = new AuditQueue(new RotatingFile(directory.resolve("gone/audit.log"), FILE_BYTES, 2), limits);
        Supplier<AuditLine> note = () -> new AuditLine("lost", "w1", 0);
        for (int i = 0; i < 11; i++) {
            queue.add(new byte[AuditQueue.MAX_BYTES / 8]);
        }
        queue.drain();
        LimitAssertions.assertReachedAndLeft(limits, LimitName.AUDIT_QUEUE);
        queue.noteLosses(note);

        Files.createDirectory(directory.resolve("gone"));
        queue.noteLosses(note);
        queue.noteLosses(note);

        assertEquals(
                List.of("queue_full 3", "write_failed 8"),
                read("gone/audit.log").stream()
                        .map(line -> line.getString("reason") + " " + line.getLong("count"))
                        .toList());
    }

    @Test
    void hostileTextStaysInOneShortLine() {
        String key = "\"}\r\n{\"user\":\"root\u001b[2J\u2028\u0085\u202e\ud800";
        String line = new String(
                new AuditLine("write", "w1", 0)
                        .with("key", key)
                        .with("method", "M".repeat(16_000))
                        .encode(),
                StandardCharsets.UTF_8);

        assertTrue(line.matches("[ -~]{1,1300}\n"), line);
        assertEquals(key, new JsonObject(line).getString("key"));
    }

    @Test
    void anUnusableFilePreventsTheStart() throws IOException {
        Files.createSymbolicLink(directory.resolve("link"), Files.createFile(directory.resolve("target")));

        for (String name : List.of("missing/audit.log", "link", ".")) {
            assertThrows(InvalidSettingsException.class, () -> started(name), name);
        }
    }

    private AuditLog started(String name) {
        AuditLog log = new AuditLog(new AuditSettings(directory.resolve(name), FILE_BYTES, 3), "w1", () -> 0, limits);
        log.start();
        return log;
    }

    private List<JsonObject> read(String name) throws IOException {
        return Files.readAllLines(directory.resolve(name)).stream()
                .map(JsonObject::new)
                .toList();
    }
}
