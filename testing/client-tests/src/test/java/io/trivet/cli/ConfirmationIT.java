package io.trivet.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.cli.terminal.Confirmation;
import io.trivet.fixture.Waits;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.TrivetClusterOptions;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Holds the risky commands to the rule of {@link Confirmation}. */
@Timeout(180)
class ConfirmationIT {
    /** Each row has a command line, the word that it asks for, and a part of its plan. */
    static final String RISKY = """
            delete --prefix app/                   | delete  | Keys that start with 'app/': 2
            import app/ --delete --file ~/one.json | import  | Keys to delete: 1 ('app/b')
            import app/ --file ~/one.json          | import  | Keys to overwrite: 1 ('app/a')
            undo app/a                             | undo    | Keys to change: 1
            history keep app/ --versions 1         | drop    | will keep 1 versions for 7d, instead of 10
            history stop app/                      | drop    | 'app/a'
            history erase app/a                    | erase   | Keys with a history: 1 ('app/a')
            apply -f ~/rule.yaml --prune           | apply   | remove user shop, and end its 1 token for good
            apply -f ~/boss.yaml                   | apply   | add user boss: role "operator"
            apply -f ~/short.yaml                  | apply   | history rule app/ lose earlier versions
            restore ~/old --existing overwrite     | restore | Keys to overwrite: 1 ('app/a')
            restore ~/old --teams                  | restore | add user boss: role "operator"
            restore ~/old --users --existing overwrite | restore | store user boss: role "operator"
            users add boss --role operator --cluster   | add     | reads all keys, writes all keys
            users set shop --role operator --cluster   | set     | to shop: operator, reads all keys
            users remove shop --cluster                | remove  | token
            """;

    private static final String SHOP = "users: [{name: shop, role: client, read: [app/]}]\n";
    private static final String RULE = "history: [{prefix: app/}]\n";

    @TempDir
    private static Path directory;

    private static TrivetCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        cluster = TrivetCluster.start(new TrivetClusterOptions().setSecure(true));
        Map<String, String> files = Map.of(
                "token",
                cluster.clientOptions().getToken(),
                "one.json",
                "[{\"key\": \"a\", \"type\": \"text/plain\", \"text\": \"imported\"}]",
                "shop.yaml",
                SHOP + RULE,
                "rule.yaml",
                RULE,
                "boss.yaml",
                "users: [{name: boss, role: operator}]",
                "short.yaml",
                "history: [{prefix: app/, versions: 1}]");
        for (Map.Entry<String, String> file : files.entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), file.getValue());
        }
        trivet("put app/a old").exits(0);
        trivet("users add boss --role operator --cluster --yes").exits(0);
        Waits.awaitThat(() -> trivet("teams").out().contains("boss"));
        trivet("backup --users --to ~/old").exits(0);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    /** A node learns of a change of the users a moment after the controller has stored it. */
    @BeforeEach
    void reset() {
        for (String file : List.of("rule.yaml", "shop.yaml")) {
            trivet("apply -f ~/" + file + " --prune --yes").exits(0);
            Waits.awaitThat(
                    () -> trivet("apply -f ~/" + file + " --prune --dry-run").code() == 0);
        }
        trivet("users token shop --cluster").exits(0);
        Waits.awaitThat(() -> trivet("users list --cluster").out().matches("(?s).*shop.*token.*"));
        trivet("txn put app/a 1 put app/b 1").exits(0);
        trivet("put app/a 2").exits(0);
        trivet("put app/a 3").exits(0);
    }

    private static CliRun trivet(String line) {
        return run("", InputStream.nullInputStream(), line);
    }

    private static CliRun typing(String word, String line) {
        return run("012", new ByteArrayInputStream((word + "\n").getBytes(StandardCharsets.UTF_8)), line);
    }

    /** Types the word only after somebody else has changed the cluster. */
    private static CliRun typingAfter(Runnable change, String word, String line) {
        InputStream slowPerson = new ByteArrayInputStream((word + "\n").getBytes(StandardCharsets.UTF_8)) {
            @Override
            public int read() {
                if (pos == 0) {
                    change.run();
                }
                return super.read();
            }
        };
        return run("012", slowPerson, line);
    }

    private static CliRun run(String terminals, InputStream input, String line) {
        String options = " --timeout=30s --token-file=~/token --cacert="
                + cluster.clientOptions().getCaPath();
        String[] words = (line + options).replace("~/", directory + "/").split(" ");
        return CliRun.of(cluster.url("w1"), terminals, input, List.of(words));
    }

    private static List<String> state() {
        return Stream.of("list --values", "teams", "users list --cluster", "history app/a -o json")
                .map(line -> new String(trivet(line).bytes(), StandardCharsets.UTF_8))
                .map(text -> text.replaceFirst("\"complete_since\":\"[^\"]*\"", ""))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = RISKY)
    void aRiskyCommandShowsItsPlanAndChangesNothingWithoutAYes(String line, String word, String plan) {
        List<String> before = state();

        String refusal = trivet(line).exits(5).err();
        assertTrue(refusal.contains(plan) && refusal.contains("add --yes"), refusal);
        typing("y", line).exits(5);
        trivet(line + " --dry-run --yes").exits(line.startsWith("apply") ? 10 : 0);
        assertEquals(before, state());

        typing(word, line).exits(0);
        Waits.awaitThat(() -> !state().equals(before));
    }

    @Test
    void aCommandDoesOnlyWhatItHasShown() {
        Runnable newKey = () -> trivet("put app/c 1").exits(0);
        typingAfter(newKey, "import", "import app/ --delete --file ~/one.json").exits(5);
        trivet("delete app/c").exits(0);

        trivet("backup --to ~/new").exits(0);
        trivet("put app/a 4").exits(0);
        Runnable newValue = () -> trivet("put app/b 2").exits(0);
        typingAfter(newValue, "restore", "restore ~/new --existing overwrite").exits(6);
        assertEquals("app/a\t3\napp/b\t2\n", trivet("list --values").out());
    }

    @Test
    void aRestoreThatKeepsAnOutdatedKeyIsIncomplete() {
        trivet("backup --to ~/new").exits(0);
        trivet("delete app/a").exits(0);
        trivet("increment app/a").exits(0);
        trivet("put app/b 2").exits(0);

        String message = trivet("restore ~/new --existing keep").exits(6).err();
        assertTrue(message.contains("not newer than the backup's: 'app/a'. "), message);
        trivet("restore ~/new --existing keep-newer --yes").exits(0);
        assertEquals("app/a\t3\napp/b\t2\n", trivet("list --values").out());

        trivet("put app/b 1 --ttl 1h").exits(0);
        assertTrue(trivet("restore ~/new").exits(4).err().contains("earlier expiry than in the backup: 'app/b'"));
    }

    @Test
    void aMisspeltExportCannotEmptyAPrefix() throws IOException {
        assertEquals(0, trivet("export ap_p/").exits(3).bytes().length);
        Files.writeString(directory.resolve("empty.json"), "[]");
        trivet("import app/ --delete --yes --file ~/empty.json").exits(2);
    }
}
