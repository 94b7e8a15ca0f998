package io.trivet.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.LockOptions;
import io.trivet.client.TrivetClient;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.TrivetExtension;
import io.vertx.core.http.HttpServer;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(TrivetExtension.class)
@Timeout(120)
class CliKeysIT {
    private final String url;

    CliKeysIT(TrivetCluster cluster) {
        url = cluster.url("w1");
    }

    private CliRun trivet(String line) {
        return CliRun.of(url, "", new byte[0], "--timeout 30s " + line);
    }

    private CliRun onTerminal(String line) {
        return CliRun.of(url, "012", new byte[0], line);
    }

    @Test
    void keepsEveryByteOfAValue() {
        byte[] value = new byte[100_000];
        new Random(1).nextBytes(value);
        CliRun.of(url, "", value, "put ä/../b --ttl 1h --content-type image/png --timeout 30s")
                .exits(0);
        assertArrayEquals(value, trivet("get ä/../b").exits(0).bytes());
        JsonObject json = trivet("get ä/../b -o json").json();
        assertArrayEquals(
                value, Base64.getDecoder().decode(json.getJsonObject("value").getString("base64")));
        assertEquals("image/png", json.getString("type"));
        assertTrue(json.containsKey("expires_at"));
        trivet("put a @pom.xml").exits(0);
        assertEquals("@pom.xml", trivet("get a").out());
    }

    @Test
    void usageAddsUpEachFolder() {
        trivet("txn put a/x/1 12345 put a/x/2 1 put a/y 1 put ä 1").exits(0);
        assertEquals("""
                BYTES  KEYS  NAME
                20 B   3     a/
                3 B    1     ä
                23 B   4     (total)
                """, trivet("usage").out());
        assertEquals(
                JsonObject.of("name", "a/x/", "keys", 2, "bytes", 16),
                trivet("usage a/ -o json").json().getJsonArray("largest").getJsonObject(0));
    }

    @Test
    void exitCodesTellOutcomesApart() {
        trivet("get a").exits(3);
        trivet("delete a").exits(3);
        String etag = trivet("put a x --if-absent -o json").json().getString("etag");
        assertEquals(
                "The key 'a' already exists. Nothing was changed.\n",
                trivet("put a y --if-absent").exits(4).err());
        assertTrue(trivet("put b y --if-match *").exits(4).err().contains("'b' does not exist"));
        trivet("increment a").exits(5);
        trivet("put a 7 --if-match " + etag.replace("\"", "")).exits(0);
        assertTrue(trivet("delete a --if-match " + etag).exits(4).err().contains("has another ETag"));
        assertEquals("2\n", trivet("increment a -5").out());
    }

    @Test
    void aMinimumStopsAWholeTransfer() {
        trivet("put ann 30").exits(0);
        String transfer = "txn increment ann -20 min 0 increment bob 20";
        trivet(transfer).exits(0);
        trivet(transfer).exits(4);
        trivet("increment ann -11 --min 0").exits(4);
        assertEquals("ann\t10\nbob\t20\n", trivet("txn get ann get bob").out());
    }

    private CliRun importing(String text, String options) {
        return CliRun.of(url, "", text.getBytes(StandardCharsets.UTF_8), "--timeout 30s import --yes to/" + options);
    }

    @Test
    void exportsAndImportsAPrefix() {
        CliRun.of(url, "", new byte[] {-1, -2}, "--timeout 30s put from/b --content-type image/png")
                .exits(0);
        trivet("txn put from/a grün\n put from/brief 1 ttl 1h put to/a 1 put to/c 2 put to/brief 3 ttl 1h")
                .exits(0);
        String export = """
                [
                {"key":"a","type":"text/plain","text":"grün\\n"},
                {"key":"b","type":"image/png","base64":"//4="}
                ]
                """;
        CliRun exported = trivet("export from/");
        assertEquals(export, exported.out());
        assertEquals("Left out 1 key with a TTL or a lease.\n", exported.err());
        assertEquals("""
                - {"key":"a","type":"text/plain","text":"1"}
                + {"key":"a","type":"text/plain","text":"grün\\n"}
                + {"key":"b","type":"image/png","base64":"//4="}
                - {"key":"c","type":"text/plain","text":"2"}
                """, importing(export, " --delete --dry-run").out());
        Map.of(
                        "",
                        "not a complete JSON array",
                        export.replace("]", ""),
                        "not a complete JSON array",
                        export.replace("\"b\"", "\"a\""),
                        "Entry 2 (key 'a') repeats the key",
                        export.replace("//4=", "?"),
                        "Entry 2 (key 'b') has invalid 'base64'",
                        "[1]",
                        "Entry 1 needs exactly three strings")
                .forEach((wrong, reason) ->
                        assertTrue(importing(wrong, " --delete").exits(2).err().contains(reason), reason));
        importing(export.replace("image/png", "png"), " --delete").exits(2);
        importing("[]", "c --delete").exits(2);
        assertTrue(importing("[\n{},\n{oops}\n]", "").exits(2).err().endsWith("Nothing was changed. Check line 3.\n"));
        assertEquals(2, importing(export, " -o json").json().getInteger("changed"));
        assertEquals(1, importing(export, " -o json --delete").json().getInteger("changed"));
        assertEquals(export, trivet("export to/").out());
        assertEquals("3", trivet("get to/brief").out());
    }

    @Test
    void runsTransactions() {
        String order = "txn if-absent order put order put ttl 1h content-type text/csv increment stock -1 get order";
        assertEquals("stock\t-1\norder\n", trivet(order).out());
        assertEquals(
                "The condition 'if-absent order' has failed. Nothing was changed.\n",
                trivet(order).exits(4).err());
        trivet("txn delete order increment stock 9 max 5").exits(4);
        trivet("txn delete stock increment order 1").exits(5);
        trivet("txn put stock 1 delete stock").exits(2);
        assertEquals(
                "order\tput\nstock\t-1\n", trivet("txn get order get stock").out());

        JsonObject stored = trivet("txn get order -o json").json();
        assertEquals("text/csv", stored.getString("type"));
        assertTrue(stored.containsKey("expires_at"));
        String etag = stored.getString("etag").replace("\"", "");
        assertEquals(
                """
                {"op":"delete","key":"order","deleted":true}
                {"op":"get","key":"b","absent":true}
                """,
                trivet("txn -o json if-match order " + etag + " if-version stock 1 if-present stock delete order get b")
                        .out());
    }

    @Test
    void aReplayedTransactionPrintsNoGets() {
        UUID key = new UUID(System.currentTimeMillis() << 16 | 0x7000, Long.MIN_VALUE);
        String line = "txn --idempotency-key " + key + " increment a 1 get b";
        trivet(line).exits(0);
        assertEquals(0, trivet(line).exits(9).bytes().length);
        assertEquals("1", trivet("get a").out());
    }

    @Test
    void limitsCountsAndDeletesByPrefix(TrivetClient client) {
        trivet("increment tmp/a --max 1 --ttl 1h").exits(0);
        trivet("increment tmp/a --max 1").exits(4);
        trivet("put tmp/b x").exits(0);
        client.lock("job", new LockOptions().setOwner("Ann")).tryAcquire().await();

        assertEquals(
                "tmp/a\ntmp/b\n",
                trivet("delete --prefix tmp/ --dry-run").exits(0).out());
        assertEquals("2\n", trivet("count tmp/").out());
        assertEquals("1\n", trivet("count tmp/ --end tmp/b").out());
        assertEquals(
                "tmp/\nlocks/\n",
                trivet("list --delimiter / --reverse --snapshot").out());
        assertEquals(
                0,
                trivet("delete --prefix tmp/ --start tmp/c --yes -o json")
                        .json()
                        .getInteger("deleted"));
        assertEquals(2, trivet("delete --prefix tmp/ --yes -o json").json().getInteger("deleted"));
        assertEquals("1\n", trivet("count").out());
        assertEquals("Ann", trivet("locks -o json").json().getString("owner"));
    }

    @Test
    void findsTheLockOfATeamOrSaysWhereItLooked(TrivetClient client) throws IOException {
        trivet("put shop/a x").exits(0);
        assertTrue(trivet("locks").exits(0).err().contains("only under locks/, shop/locks/."));

        client.lock("job", new LockOptions().setPrefix("shop/locks/"))
                .tryAcquire()
                .await();
        JsonObject lock = trivet("locks -o json").json();
        assertEquals("shop/locks/", lock.getString("prefix"));
        String host = InetAddress.getLocalHost().getHostName();
        assertEquals(ProcessHandle.current().pid() + "@" + host, lock.getString("owner"));
    }

    @Test
    void aPersonConfirmsADeletionByPrefix() {
        trivet("txn put app/a 1 put app/b 1 put apple 1 put pear 1 put plum 1").exits(0);

        String question = onTerminal("delete --prefix app").exits(5).err();
        assertTrue(question.contains("'app': 3\n  app/...\n  apple\n"), question);
        assertEquals("5\n", trivet("count").out());

        CliRun.of(url, "012", "delete\n".getBytes(StandardCharsets.UTF_8), "delete --prefix app/")
                .exits(0);
        onTerminal("delete --prefix pe --yes").exits(0);
        CliRun.of(url, "01", new byte[0], "delete --prefix pl").exits(5);
        assertEquals("apple\nplum\n", trivet("list").out());
    }

    @Test
    void explainsHttpsToAPlainPort() {
        String err;
        // On a busy machine, the timeout can pass before the handshake fails.
        do {
            err = trivet("get a --timeout 500ms --url " + url.replace("http:", "https:"))
                    .exits(5)
                    .err();
        } while (!err.contains("TLS"));
        assertTrue(err.contains("(TLS failed: the port does not use TLS; its URL may need http://)"), err);
    }

    @Test
    void aLostResponseIsAnUnknownOutcome() {
        HttpServer server = CliRun.RUNTIME
                .vertx()
                .createHttpServer()
                .requestHandler(request -> request.connection().close())
                .listen(0, "127.0.0.1")
                .await();
        CliRun run;
        // On a busy machine, the timeout can pass before anything is sent.
        do {
            run = trivet("increment a --timeout 400ms --url http://127.0.0.1:" + server.actualPort());
        } while (run.code() == 5);
        server.close().await();
        String retry = "increment a "
                + run.exits(6)
                        .err()
                        .substring(run.err().indexOf("--idempotency-key"))
                        .strip();
        assertEquals("1\n1\n", trivet(retry).out() + trivet(retry).out());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "gett a",
                "get",
                "put a",
                "put a 1 --ttl 5",
                "put a 1 -f b",
                "put a -f /missing",
                "get a --url ftp://x",
                "get \uFFFD",
                "list -0",
                "list --limit 0",
                "delete a --dry-run",
                "delete a --end b",
                "list --snapshot --limit 1",
                "delete --prefix a --if-match *",
                "lock a --permits 0 -- true",
                "locks --prefix a",
                "lock a true",
                "lock a ls -- b",
                "lock a --lease 3s --kill-after 301ms -- true",
                "completion fish",
                "certs",
                "-o json"
            })
    void rejectsWrongUsage(String line) {
        assertEquals(0, onTerminal(line).exits(2).bytes().length);
    }

    @Test
    void escapesControlCharacters() {
        String hostile = "a\033[2J\u009b\u202e";
        String escaped = "a\\u001b[2J\\u009b\\u202e";
        assertTrue(trivet("get " + hostile).err().contains(escaped));
        trivet("put " + hostile + "\n " + hostile).exits(0);
        assertEquals(escaped + "\\n\t" + escaped + "\n", trivet("list --values").out());
        assertEquals(
                escaped + "\n",
                onTerminal("get --timeout 30s " + hostile + "\n").out());
        assertTrue(trivet("watch --existing --keys-only --limit 1").out().endsWith("put\t" + escaped + "\\n\n"));
        assertEquals(hostile + "\n\0", trivet("list -0").out());
        assertEquals(hostile + "\n", trivet("list -o json").json().getString("key"));
        assertTrue(trivet("list -o json").out().matches("[ -~]+\n"));
    }

    @Test
    void listsAcrossPages(TrivetClient client) {
        for (String key : List.of("a", "b", "c", "d")) {
            client.put(key, "x".repeat(600_000)).await();
        }
        assertEquals(4, trivet("list --values").out().lines().count());
        assertEquals(3, trivet("list --values --limit 3").out().lines().count());
    }

    @Test
    void usesColoursOnlyOnATerminal() {
        assertTrue(onTerminal("workers --timeout 30s").out().contains("\033["));
        assertFalse(trivet("workers").out().contains("\033["));
    }

    @Test
    void offersCertificatesAndCompletion(@TempDir Path directory) {
        onTerminal("certs create w1 --out " + directory).exits(0);
        assertTrue(Files.exists(directory.resolve("w1/tls.crt")));
        assertTrue(onTerminal("completion bash").out().contains("--if-absent"));
    }
}
