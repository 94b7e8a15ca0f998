package io.trivet.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.ConditionFailedException;
import io.trivet.api.KeyHistory;
import io.trivet.api.ListOptions;
import io.trivet.api.NotDoneException;
import io.trivet.api.UndoPlan;
import io.trivet.blocking.AsyncTrivet;
import io.trivet.blocking.Trivet;
import io.trivet.client.Batch;
import io.trivet.client.TrivetClient;
import io.trivet.fixture.Waits;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.WithTrivet;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@WithTrivet(workers = 3, controllers = 1)
@Timeout(180)
class CliUndoIT {

    private final TrivetCluster cluster;

    /** Each test has its own rule. In a command, {@code ~/} stands for this prefix. */
    private final String prefix = UUID.randomUUID() + "/";

    private TrivetClient client;

    CliUndoIT(TrivetCluster cluster) {
        this.cluster = cluster;
    }

    @BeforeEach
    void keep(TrivetClient ofTest) {
        client = ofTest;
        trivet("put ~/limit 10").exits(0);
        trivet("history keep --yes ~/ --versions 4 --for 90m").exits(0);
    }

    @AfterEach
    void stop() {
        cluster.heal();
        trivet("history stop --yes ~/").exits(0);
        trivet("history erase --yes --prefix ~/").exits(0);
    }

    private CliRun trivet(String line) {
        return run("", "", line);
    }

    private CliRun run(String terminals, String input, String line) {
        byte[] typed = input.getBytes(StandardCharsets.UTF_8);
        return CliRun.of(cluster.url("w1"), terminals, typed, "--timeout 30s " + line.replace("~/", prefix));
    }

    private void assertSays(CliRun run, String text) {
        assertTrue(run.err().replace(prefix, "~/").contains(text), run.err());
    }

    /** Returns a time between the earlier and the later writes. The nodes have the clock of this machine. */
    private static String now() {
        Instant time = Instant.now();
        Waits.awaitThat(() -> Instant.now().isAfter(time.plusMillis(1)));
        return time.toString();
    }

    private List<String> state() {
        return client.list(prefix, new ListOptions().setSnapshot(true)).await().entries().stream()
                .map(entry -> List.of(entry.key(), entry.text(), entry.contentType(), entry.expiresAt())
                        .toString())
                .toList();
    }

    private void putMany(int count, String value) {
        Batch batch = client.batch();
        IntStream.range(0, count).forEach(i -> batch.put(prefix + i, value));
        assertEquals(Map.of(), batch.execute().await());
    }

    @Test
    void anUndoReturnsToTheExactStateAndCanBeUndone() {
        trivet("txn put ~/limit 20 put ~/obsolete x").exits(0);
        trivet("put ~/new {} --ttl 1h --content-type application/json").exits(0);
        trivet("delete ~/obsolete").exits(0);
        List<String> good = state();
        String undo = "undo --prefix ~/ --to " + now();
        trivet("put ~/limit 0").exits(0);
        trivet("delete --yes --prefix ~/").exits(0);
        trivet("put ~/stray x").exits(0);
        List<String> bad = state();
        String redo = "undo --prefix ~/ --to " + now();

        assertEquals(
                3,
                trivet(undo + " --dry-run -o json").json().getJsonArray("steps").size());
        run("012", "no\n", undo).exits(5);
        assertEquals(bad, state());
        assertSays(run("012", "undo\n", undo).exits(0), "3, in one transaction");
        assertEquals(good, state());
        assertSays(trivet(undo + " --yes").exits(0), "nothing to undo");
        trivet(redo + " --yes").exits(0);
        assertEquals(bad, state());
    }

    @Test
    void theHistoryShowsWhatChanged() {
        trivet("put ~/limit a\nb\nc\nd").exits(0);
        trivet("put ~/limit b\nc\nx\nd").exits(0);
        trivet("undo --yes ~/limit").exits(0);
        assertEquals(
                """
                T  undo
                  + a
                  - x
                T  put
                  - a
                  + x
                T  put
                  - 10
                  + a
                  + b
                  + c
                  + d
                T  earlier
                  + 10
                The history has every change since T.
                """, trivet("history ~/limit").out().replaceAll("\\S+Z", "T").replace(" by (anonymous)", ""));
        assertTrue(trivet("history rules").out().matches("(?s).*" + prefix + " +4 +90m .*"));
        trivet("history keep --yes ~/ --versions 5").exits(0);
        assertTrue(trivet("history rules").out().matches("(?s).*" + prefix + " +5 +90m .*"));
        trivet("history keep --yes !/").exits(0);
        assertTrue(trivet("history rules").out().matches("(?s).*\n!/ .*" + prefix + ".*"), "sorted by prefix");
        trivet("history stop --yes !/").exits(0);
    }

    @Test
    void refusesWhatItCannotDo() {
        assertSays(trivet("history other").exits(5), "trivet history keep");
        trivet("undo --yes --prefix ~/ --to 1h").exits(5);
        trivet("undo --yes --prefix ~/").exits(2);
        assertSays(trivet("undo --yes ~/limi --to " + now()).exits(3), "Check the spelling");
        trivet("undo --yes --prefix ~/typo/ --to " + now()).exits(3);
        trivet("delete ~/limit").exits(0);
        assertSays(trivet("undo --yes ~/limit --to " + now()).exits(0), "nothing to undo");
        assertSays(trivet("history stop --yes typo/").exits(3), "'trivet history rules' has no prefix 'typo/'");
        trivet("quota remove typo/").exits(3);
        trivet("history keep").exits(2);
        trivet("history erase --yes ~/limit --versions 1").exits(2);
    }

    @Test
    void anUnknownStateStopsTheUndoUnlessItIsSkipped() {
        String time = now();
        IntStream.range(0, 6).forEach(i -> trivet("increment ~/limit").exits(0));
        trivet("put ~/stray x").exits(0);
        assertSays(trivet("undo --yes --prefix ~/ --to " + time).exits(5), "unknown: ~/limit");
        UndoPlan plan = client.planUndo(prefix, true, time).await();
        assertThrows(NotDoneException.class, client.undo(plan, done -> {})::await);
        trivet("get ~/stray").exits(0);
        assertSays(trivet("undo --yes --prefix ~/ --skip-unknown --to " + time).exits(4), "not undone: ~/limit");
        assertEquals(prefix + "limit\t16\n", trivet("list ~/ --values").out());
    }

    @Test
    void halfATransactionNeedsForce() {
        String time = now();
        trivet("txn put ~/limit 10 put ~/b 1 delete ~/absent").exits(0);
        assertSays(
                trivet("undo --yes ~/b").exits(5),
                "covers only 1 of them. It leaves out a key that was written together");
        assertEquals(List.of(), client.planUndo(prefix, true, time).await().warnings());
        UndoPlan half =
                client.planUndo(prefix + "b", false, null).await().onlyWrites().inBatches();
        assertThrows(NotDoneException.class, client.undo(half, done -> {})::await);
        assertEquals(newest("limit").time(), newest("b").time());
        trivet("undo --yes ~/b --force").exits(0);
        trivet("get ~/b").exits(3);
    }

    private KeyHistory.Version newest(String key) {
        return client.history(prefix + key).await().versions().get(0);
    }

    @Test
    void namesSkippedLocksAndKeysThatMayHaveAnOwner() {
        String time = now();
        trivet("put ~/held x --content-type application/octet-stream;consul-session=" + UUID.randomUUID())
                .exits(0);
        trivet("put ~/owned x --ttl 1h").exits(0);
        client.touch(prefix + "limit", Duration.ofHours(1)).await();
        assertEquals("touch", newest("limit").change());
        assertSays(trivet("undo --yes --prefix ~/ --to " + time).exits(4), "'~/owned' has an expiry");
        UndoPlan plan = client.planUndo(prefix, true, time).await();
        assertEquals(List.of(prefix + "held"), client.undo(plan, done -> {}).await());
    }

    @Test
    void aNewRuleDoesNotBringBackTheVersionsOfAStoppedOne() {
        trivet("put ~/limit secret").exits(0);
        trivet("put ~/limit public").exits(0);
        UndoPlan plan = client.planUndo(prefix + "limit", false, null).await();
        trivet("history stop --yes ~/").exits(0);
        trivet("history keep --yes ~/").exits(0);
        assertFalse(trivet("history ~/limit -o json").out().contains("secret"));
        assertThrows(ConditionFailedException.class, client.undo(plan, done -> {})::await);
    }

    @Test
    void usageCountsTheHistoriesOfPresentAndDeletedKeys() throws IOException {
        putMany(2, "x".repeat(10_000));
        trivet("txn put ~/0 small delete ~/1").exits(0);
        JsonObject usage = trivet("usage ~/ -o json").json();
        assertEquals(2, usage.getInteger("keys"));
        assertEquals(20_500, usage.getInteger("bytes"), 500);
        URI count = URI.create(cluster.url("w1") + "/v1/count?histories=true&prefix=" + prefix);
        try (InputStream body = count.toURL().openStream()) {
            JsonObject counted = new JsonObject(Buffer.buffer(body.readAllBytes()));
            assertEquals(JsonObject.of("count", 2, "bytes", usage.getInteger("bytes")), counted);
        }
    }

    @Test
    void largeValuesGetAWarningAndGoInBatches() {
        List<String> good = state();
        String time = now();
        putMany(9, "x".repeat(1_000_000));
        CliRun undo = trivet("undo --yes --prefix ~/ --to " + time).exits(0);
        assertSays(undo, "'~/0' is too large to keep");
        assertSays(undo, "too large to be atomic");
        assertEquals(good, state());
    }

    @Test
    void aChangeAfterThePlanIsNeverOverwritten() {
        String time = now();
        trivet("txn put ~/limit 0 put ~/stray x").exits(0);
        try (Trivet blocking = Trivet.builder(cluster.url("w1"))
                .timeout(Duration.ofSeconds(30))
                .build()) {
            UndoPlan plan = blocking.planUndo(prefix, true, time);
            blocking.put(prefix + "limit", "30");
            assertThrows(ConditionFailedException.class, () -> blocking.undo(plan));
            trivet("get ~/stray").exits(0);
            assertEquals(List.of(prefix + "limit"), blocking.undo(plan.inBatches()));
            trivet("get ~/stray").exits(3);
            KeyHistory.Version present =
                    blocking.history(prefix + "limit").versions().get(0);
            assertEquals("30", present.entry().orElseThrow().text());
        }
    }

    @Test
    void theAsyncClientUndoesAChange() {
        trivet("put ~/limit 0").exits(0);
        try (Trivet blocking = Trivet.builder(cluster.url("w1"))
                .timeout(Duration.ofSeconds(30))
                .build()) {
            AsyncTrivet async = blocking.async();
            UndoPlan plan = async.planUndo(prefix + "limit", false, null).join();
            assertEquals(List.of(), async.undo(plan).join());
            KeyHistory history = async.history(prefix + "limit").join();
            assertEquals("10", history.versions().get(0).entry().orElseThrow().text());
        }
    }

    @Test
    void aLargeUndoOutlastsAPausedWorker() {
        putMany(600, "good");
        List<String> good = state();
        String time = now();
        trivet("delete --yes --prefix ~/").exits(0);
        UndoPlan plan = client.planUndo(prefix, true, time).await();
        assertFalse(plan.atomic());
        List<Integer> progress = new CopyOnWriteArrayList<>();
        IntConsumer afterBatch = done -> {
            progress.add(done);
            cluster.pause("w3");
        };
        assertEquals(List.of(), client.undo(plan, afterBatch).await());
        assertEquals(List.of(250, 500, 601), progress);
        assertEquals(good, state());
    }

    @Test
    void erasingAPrefixAlsoReachesDeletedKeys() {
        putMany(60, "secret");
        trivet("put ~/0 public").exits(0);
        trivet("delete ~/9").exits(0);
        assertTrue(trivet("history ~/9 -o json").out().contains("secret"));
        assertSays(trivet("history erase --yes ~/misspelt").exits(0), "no history to erase");
        assertSays(trivet("history erase --yes --prefix ~/misspelt").exits(0), "no history to erase");
        trivet("delete ~/8").exits(0);
        assertTrue(trivet("history erase --yes ~/8 -o json").json().getBoolean("had_history"));
        assertSays(trivet("history erase --yes ~/8").exits(0), "no history to erase");
        assertTrue(trivet("history erase --yes --prefix ~/ -o json").json().getBoolean("had_history"));
        assertFalse(trivet("history ~/9 -o json").out().contains("secret"));
        assertFalse(trivet("history ~/0 -o json").out().contains("secret"));
        assertEquals("public", trivet("get ~/0").out());
    }
}
