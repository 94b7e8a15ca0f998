package io.trivet.system;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.KeyValue;
import io.trivet.api.ListOptions;
import io.trivet.api.LockOptions;
import io.trivet.api.WriteOptions;
import io.trivet.backup.BackupSource;
import io.trivet.backup.format.BackupEntry;
import io.trivet.backup.format.BackupHeader;
import io.trivet.backup.format.BackupWriter;
import io.trivet.backup.storage.BackupLocation;
import io.trivet.client.Batch;
import io.trivet.client.Lease;
import io.trivet.client.TrivetClient;
import io.trivet.client.TrivetClientOptions;
import io.trivet.fixture.TestRun;
import io.trivet.fixture.Waits;
import io.trivet.system.backup.MinioServer;
import io.trivet.system.backup.ShellRun;
import io.trivet.system.backup.SlidingWriter;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * Backs up and restores a real cluster with the installed command, and runs the commands of docs/how-to/recover.md.
 * The tests share the cluster, and each disaster is worse than the one before.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BackupIT {
    private static final int BULK_KEYS = TestRun.LONG ? 100_000 : 15_000;

    /** Together, these values need two parts in S3, and two blocks for reading. */
    private static final int LARGE_VALUES = 9;

    private final Map<String, String> environment = new HashMap<>();
    private Path directory;
    private ClusterFixture fixture;
    private TrivetClient client;
    private long highestFencingNumber;

    @BeforeAll
    void startAndFill(@TempDir Path temporary) throws IOException {
        directory = temporary;
        startCluster();
        for (int first = 0; first < BULK_KEYS; first += 1_000) {
            Batch batch = client.batch();
            IntStream.range(first, first + 1_000).forEach(i -> batch.put("bulk/" + i, "value " + i));
            assertEquals(Map.of(), batch.execute().await());
        }
        Random random = new Random(1);
        for (int i = 0; i < LARGE_VALUES; i++) {
            byte[] value = new byte[1 << 20];
            random.nextBytes(value);
            client.put("large/" + i, Buffer.buffer(value), new WriteOptions()).await();
        }
    }

    private void startCluster() throws IOException {
        fixture = new ClusterFixture(1, 3, Path.of("target", "backup-logs"));
        fixture.run(() -> fixture.start("Starting a new cluster"));
        environment.put("TRIVET_URL", urlOf("c1"));
        client = TrivetClient.create(
                fixture.loop().vertx(),
                new TrivetClientOptions().addAddress(urlOf("c1")).setTimeout(Duration.ofSeconds(30)));
    }

    @AfterAll
    void stopCluster() {
        fixture.close();
    }

    @Test
    @Order(1)
    @Tag("not-short")
    void keepsTheNewestBackupsInS3() throws IOException {
        try (MinioServer minio = new MinioServer(directory)) {
            environment.putAll(minio.awaitReady());
            String to = "'s3://backups/a b+c/'";
            String backUp = "trivet backup --prefix large/ --keep 1 -o json --to " + to;
            String first = run(backUp).json().getString("file");
            byte[] value = get("large/0").value();
            ShellRun second = run(backUp).exits(0).says("Deleted " + first);
            assertTrue(second.json().getLong("file_bytes") > LARGE_VALUES << 20);
            assertFalse(minio.hasUnfinishedUploads());

            client.delete("large/0").await();
            JsonObject restored =
                    run("trivet restore --prefix large/ -o json " + to).json();
            assertEquals(second.json(), restored.getJsonObject("backup"));
            assertEquals(List.of(1, LARGE_VALUES - 1), counts(restored, "created", "unchanged"));
            assertArrayEquals(value, get("large/0").value());
            run("AWS_SECRET_ACCESS_KEY=wrong " + backUp).exits(1).says("SignatureDoesNotMatch");
        }
    }

    @Test
    @Order(2)
    void aWrongDelete() throws IOException {
        WriteOptions json = new WriteOptions().setContentType("application/json; charset=utf-8");
        client.put("shop/deleted", "1").await();
        client.put("shop/deleted", "2", json.setTtl(Duration.ofHours(1))).await();
        KeyValue deleted = get("shop/deleted");
        client.put("shop/changed", "old").await();
        client.put("shop/cache/a", "old").await();
        Lease lease = client.lock("job", new LockOptions().setPrefix("shop/locks/"))
                .acquire(Duration.ofSeconds(30))
                .await();
        client.put("shop/brief", "1", new WriteOptions().setTtl(Duration.ofSeconds(5)))
                .await();
        run("trivet backup --to backups/").exits(0);
        lease.release().await();
        client.delete("shop/deleted").await();
        client.delete("shop/cache/a").await();
        client.put("shop/changed", "new").await();
        client.put("shop/added", "new").await();

        run("head -c -1 backups/* >cut.backup; trivet restore cut.backup --existing overwrite")
                .exits(1)
                .says("it ends too early. No key was changed.");
        run("""
                mkdir mixed
                cp backups/* mixed/trivet-20200101T000000Z.backup
                cp backups/* mixed/trivet-20200102T000000Z.backup
                cp cut.backup mixed/trivet-20200103T000000Z.backup
                echo text >mixed/trivet-20200104T000000Z.backup
                trivet backup verify mixed/""")
                .exits(1)
                .says("20200104T000000Z.backup: the file is not a Trivet backup")
                .says("20200102T000000Z.backup is the newest intact backup.");
        run("trivet restore backups/ --prefix shop/").exits(4).says("'shop/changed'");
        Waits.awaitInCluster(() -> client.get("shop/brief").await().isEmpty());
        String overwrite =
                "trivet restore backups/ --prefix shop/ --existing overwrite --skip shop/cache/ --yes -o json";
        JsonObject planned = run(overwrite + " --dry-run").json();
        assertEquals(List.of(1, 1, 1, 1), counts(planned, "created", "overwritten", "locks", "skipped"));
        assertEquals(List.of("shop/added", "shop/changed"), keys("shop/"));

        documented("A wrong delete").exits(0);
        assertEquals(List.of("shop/added", "shop/cache/a", "shop/changed", "shop/deleted"), keys("shop/"));
        assertEquals("new", get("shop/changed").text());
        KeyValue back = get("shop/deleted");
        assertEquals(List.of("2", deleted.contentType()), List.of(back.text(), back.contentType()));
        assertEquals(List.of(2L, deleted.expiresAt()), List.of(back.version(), back.expiresAt()));

        assertEquals(List.of(1, 1), counts(run(overwrite).json(), "overwritten", "unchanged"));
        assertEquals("old", get("shop/changed").text());
    }

    /** A backup of release 1.0.0 can have such rows from a linked site. */
    @Test
    @Order(2)
    void aRestoreGoesOnAfterRejectedKeys() throws IOException {
        try (OutputStream out = Files.newOutputStream(directory.resolve("odd.backup"))) {
            BackupWriter writer = new BackupWriter(out, new BackupHeader("c", Instant.EPOCH, "odd/", "1.0.0", 0));
            writer.write(new BackupEntry("odd/a", 1, 0, "a/b", new byte[1]));
            writer.write(new BackupEntry("odd/bad-expiry", 1, Long.MAX_VALUE - 1, "a/b", new byte[1]));
            writer.write(new BackupEntry("odd/bad-type", 1, 0, "", new byte[1]));
            writer.write(new BackupEntry("odd/b", 1, 0, "a/b", new byte[1]));
            writer.write(new BackupEntry("odd/bad-size", 1, 0, "a/b", new byte[2 << 20]));
            writer.write(new BackupEntry("odd/c", 1, 0, "a/b", new byte[1]));
            writer.finish();
        }

        run("trivet restore odd.backup")
                .exits(6)
                .says("rejected 3 keys")
                .says("'odd/bad-expiry'")
                .says("'odd/bad-type'")
                .says("'odd/bad-size'");

        assertEquals(List.of("odd/a", "odd/b", "odd/c"), keys("odd/"));
    }

    @Test
    @Order(3)
    void oneDatabaseIsLostDuringABackup() throws IOException {
        fixture.run(() -> {
            List<SlidingWriter> writers = IntStream.range(0, 4)
                    .mapToObj(i -> new SlidingWriter(client, "writer" + i + "/"))
                    .toList();
            try {
                Waits.awaitInCluster(() -> writers.stream().allMatch(SlidingWriter::hasDeleted));
                backUpWhileLosingW2(writers);
            } finally {
                writers.forEach(SlidingWriter::stop);
            }
            fixture.cluster().run("kill", "pg2");
            documented("One database is lost").exits(0);
            fixture.inspector().awaitSettled();
        });
    }

    private void backUpWhileLosingW2(List<SlidingWriter> writers) throws IOException {
        List<Integer> before = writers.stream().map(SlidingWriter::confirmed).toList();
        ShellRun backup = run("trivet backup --to backups/ --keep 1").awaitMessage("Copying");
        fixture.cluster().killDirectly("w2");
        backup.exits(0);
        Map<String, BackupEntry> saved = newestBackup();
        assertEquals(
                BULK_KEYS,
                saved.keySet().stream().filter(key -> key.startsWith("bulk/")).count());
        for (int i = 0; i < writers.size(); i++) {
            writers.get(i).assertOneMomentIn(saved.keySet(), before.get(i));
        }
        assertEquals(1, directory.resolve("backups").toFile().list().length);
    }

    @Test
    @Order(4)
    void twoOfThreeDatabasesAreLost() throws IOException {
        fixture.run(() -> {
            client.delete("bulk/1").await();
            long before = client.put("not-in-the-backup", "1").await().fencingNumber();
            fixture.cluster().lose("w1");
            fixture.cluster().lose("w2");
            Waits.awaitInCluster(
                    () -> fixture.inspector().status().partitions().outage().isPresent());
            documented("Two of three databases are lost").exits(0);
            assertEquals("value 1", get("bulk/1").text());
            highestFencingNumber = Math.max(
                    client.put("not-in-the-backup", "2").await().fencingNumber(),
                    get("bulk/1").fencingNumber().orElseThrow());
            assertTrue(highestFencingNumber > before);
        });
    }

    @Test
    @Order(5)
    void allDatabasesAreLostAndTheRestoreIsInterrupted() throws IOException {
        stopCluster();
        startCluster();
        fixture.run(() -> {
            ShellRun interrupted = run("trivet restore backups/").awaitMessage("Restoring");
            Waits.awaitInCluster(() -> !keys("bulk/").isEmpty());
            interrupted.kill();

            ShellRun continued = documented("All databases are lost").awaitMessage("Restoring");
            fixture.cluster().killDirectly("w3");
            assertTrue(continued.output().contains("Already as in the backup"), continued.output());

            run("trivet backup --to restored.backup").exits(0);
            Map<String, BackupEntry> saved = newestBackup();
            Map<String, BackupEntry> restored = read("restored.backup");
            assertEquals(saved.keySet(), restored.keySet());
            saved.forEach((key, entry) ->
                    assertArrayEquals(entry.encode(), restored.get(key).encode(), key));
            assertTrue(get("bulk/1").fencingNumber().orElseThrow() > highestFencingNumber);
            long fresh = client.put("not-in-the-backup", "3").await().fencingNumber();
            assertTrue(fresh > highestFencingNumber && fresh < 1L << 53, "fencing number " + fresh);
        });
    }

    /** Runs the commands of one section. The function points them to this cluster, and confirms a recovery. */
    private ShellRun documented(String heading) throws IOException {
        String page = Files.readString(TestRun.ROOT.resolve("docs/how-to/recover.md"));
        String section = page.split("\n## " + heading + "\n")[1].split("\n## ")[0];
        String commands = section.split("```sh\n")[1].split("```")[0];
        environment.put("data", fixture.cluster().data().toString());
        environment.put("id", client.admin().cluster().await().getString("cluster_id"));
        return run("""
                trivet() {
                  case $1 in
                    local) command trivet "$@" --yes --data "$data" ;;
                    recover) command trivet "$@" --confirm "$id" ;;
                    *) command trivet "$@" ;;
                  esac
                }
                """ + commands);
    }

    private ShellRun run(String script) throws IOException {
        fixture.log(
                "Running: %s", script.lines().reduce((earlier, later) -> later).orElseThrow());
        return new ShellRun(script, directory, environment);
    }

    private String urlOf(String node) {
        return "http://127.0.0.1:" + fixture.cluster().node(node).port();
    }

    private KeyValue get(String key) {
        return client.get(key).await().orElseThrow(() -> new AssertionError(key + " is missing"));
    }

    private List<String> keys(String prefix) {
        return client.list(prefix, new ListOptions()).await().entries().stream()
                .map(KeyValue::key)
                .toList();
    }

    private Map<String, BackupEntry> newestBackup() {
        return read("backups");
    }

    private Map<String, BackupEntry> read(String name) {
        Map<String, BackupEntry> entries = new HashMap<>();
        BackupSource.of(BackupLocation.parse(directory.resolve(name).toString(), Map.of()), "")
                .read(entry -> assertEquals(null, entries.put(entry.key(), entry), entry.key()));
        return entries;
    }

    private static List<Integer> counts(JsonObject result, String... names) {
        return Stream.of(names).map(result::getInteger).toList();
    }
}
