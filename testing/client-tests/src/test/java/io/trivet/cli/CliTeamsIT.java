package io.trivet.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.Waits;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.TrivetClusterOptions;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Applies, prints, backs up and restores the teams of a cluster with authentication. */
@Timeout(180)
class CliTeamsIT {
    private static final String EMPTY = "users: []\nquotas: []\nhistory: []\n";
    private static final String TEAMS = """
            users:
              - {name: shop, role: client, read: [shop/], write: [shop/], oidc_groups: [shop]}
              - {name: boss, role: operator}
              - {name: nightly, role: backup}
            quotas:
              - {prefix: shop/, size: 1GiB, keys: 2}
            history:
              - {prefix: shop/config/, for: 30d}
            """;

    private static TrivetCluster cluster;

    @TempDir
    private Path directory;

    private TrivetCluster target = cluster;

    @BeforeAll
    static void start() {
        cluster = startCluster();
    }

    private static TrivetCluster startCluster() {
        return TrivetCluster.start(new TrivetClusterOptions().setSecure(true));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @BeforeEach
    void empty() throws IOException {
        apply(EMPTY, "--prune").exits(0);
        cluster.clear();
        awaitTeams(EMPTY);
    }

    /** In a command, {@code ~/} stands for the test's directory. A person types the input, unless it is empty. */
    private CliRun run(String token, String input, String line) throws IOException {
        Path tokenFile = Files.writeString(directory.resolve("token"), token);
        List<String> words = new ArrayList<>(
                List.of(line.replace("~/", directory + "/").strip().split(" ")));
        words.addAll(List.of("--timeout=30s", "--token-file=" + tokenFile));
        words.add("--cacert=" + target.clientOptions().getCaPath());
        return CliRun.of(target.url("w1"), input.isEmpty() ? "" : "012", input.getBytes(StandardCharsets.UTF_8), words);
    }

    private CliRun typing(String input, String line) throws IOException {
        return run(target.clientOptions().getToken(), input, line);
    }

    private CliRun trivet(String line) throws IOException {
        return typing("", line);
    }

    private CliRun apply(String file, String options) throws IOException {
        Files.writeString(directory.resolve("teams.yaml"), file);
        return trivet("apply -f ~/teams.yaml --yes " + options);
    }

    private String tokenOf(String user) throws IOException {
        String token = trivet("users token --cluster " + user).out().strip();
        Waits.awaitThat(() -> run(token, "", "whoami").code() == 0);
        return token;
    }

    /** A node learns of a change a moment after the controller has stored it. */
    private void awaitTeams(String file) {
        Waits.awaitThat(() -> apply(file, "--prune --dry-run").code() == 0);
    }

    private static String printed(CliRun run) {
        return new String(run.bytes(), StandardCharsets.UTF_8);
    }

    private static void assertSays(CliRun run, String text) {
        assertTrue(run.err().contains(text), run.err());
    }

    @Test
    void changesOnlyWhatDiffersAndKeepsTheTokens() throws IOException {
        assertEquals(5, printed(apply(TEAMS, "--dry-run").exits(10)).lines().count());
        assertSays(
                apply(TEAMS + "  - {prefix: shop/}", "").exits(2), "teams.yaml, line 9: the history rule shop/ over");
        assertEquals(EMPTY, trivet("teams").out());

        apply(TEAMS, "").exits(0);
        awaitTeams(TEAMS);
        String shop = tokenOf("shop");
        String changed = TEAMS.replace("read: [shop/]", "read: [shop/, ads/]").replace("1GiB", "2048MiB");
        assertEquals("""
                change user shop: read ["shop/"] -> ["shop/","ads/"] (also for its 1 token)
                change quota shop/: size "1GiB" -> "2GiB"
                """, apply(changed, "").out());

        awaitTeams(changed);
        run(shop, "", "list ads/").exits(0);
        run(shop, "", "teams").exits(5);
        assertEquals("", apply(trivet("teams").out(), "--prune").out());
        assertEquals("", apply(trivet("teams -o json").out(), "--prune").out());
        run(tokenOf("nightly"), "", "apply -f ~/teams.yaml --prune --dry-run").exits(0);
    }

    @Test
    void theFileDecidesTheOrderOfTheUsers() throws IOException {
        apply("users: [{name: a, role: viewer}, {name: b, role: viewer}]", "").exits(0);
        String swapped = "users: [{name: b, role: viewer}, {name: a, role: viewer}]";
        Waits.awaitThat(() -> printed(apply(swapped, "--dry-run")).equals("reorder the users: b, a\n"));

        apply(swapped, "").exits(0);

        awaitTeams(swapped);
    }

    @Test
    void pruningKeepsTheKeys() throws IOException {
        apply(TEAMS, "").exits(0);
        awaitTeams(TEAMS);
        String shop = tokenOf("shop");
        trivet("put shop/config/a 1").exits(0);

        assertTrue(apply(EMPTY, "").out().contains("keep user shop"));
        assertSays(apply("history: [{prefix: shop/}]", "").exits(5), "also has the history rule shop/config/");
        awaitTeams(TEAMS);

        apply("history: [{prefix: shop/}]", "--prune --dry-run").exits(10);
        typing("apply\n", "apply -f ~/teams.yaml --prune").exits(0);
        awaitTeams("history: [{prefix: shop/}]");
        run(shop, "", "whoami").exits(5);
        assertEquals("1", trivet("get shop/config/a").out());
    }

    @Test
    void neverLocksTheCallerOut() throws IOException {
        apply(TEAMS, "").exits(0);
        awaitTeams(TEAMS);
        String boss = tokenOf("boss");

        for (String file : List.of(EMPTY, "users: [{name: boss, role: operator, read: [a/]}]")) {
            Files.writeString(directory.resolve("teams.yaml"), file);
            assertSays(run(boss, "", "apply -f ~/teams.yaml --prune --yes").exits(5), "lock out your own user boss");
        }
        assertSays(apply("users: [{name: local, role: viewer}]", "").exits(5), "emergency operator");
        awaitTeams(TEAMS);
    }

    @Test
    void theSameCommandFinishesAfterARefusal() throws IOException {
        Files.writeString(directory.resolve("plan.json"), """
                {"sites": {"a": ["%s"]}, "prefixes": {"shop/config/": {}}}""".formatted(cluster.url("w1")));
        trivet("sites apply ~/plan.json --site a").exits(0);
        try {
            assertSays(apply(TEAMS, "").exits(6), "Only some changes are stored");
        } finally {
            trivet("sites leave --confirm a").exits(0);
        }

        Waits.awaitThat(() -> printed(apply(TEAMS, "--dry-run")).startsWith("add history rule"));
        apply(TEAMS, "").exits(0);
        awaitTeams(TEAMS);
    }

    private void backUpATeamAboveItsQuota() throws IOException {
        trivet("txn put shop/a 1 put shop/b 2 put shop/c 3 put shop/d 4").exits(0);
        apply(TEAMS, "").exits(0);
        awaitTeams(TEAMS);
        String nightly = tokenOf("nightly");
        assertSays(run(nightly, "", "backup --users --to ~/b").exits(5), "Only an operator");
        run(nightly, "", "backup --to ~/b").exits(0);
    }

    @Test
    void anEmptyClusterGetsTheUsersOnlyAfterAConfirmation() throws IOException {
        backUpATeamAboveItsQuota();
        empty();
        assertSays(trivet("restore ~/b --dry-run").exits(0), "add quota shop/");
        awaitTeams(EMPTY);

        assertSays(trivet("restore ~/b --yes").exits(0), "adds none of the backup's users");
        CliRun declined = typing("no\n", "restore ~/b --teams").exits(5);
        assertSays(declined, "add user boss: role \"operator\", read [\"\"], write [\"\"]");
        awaitTeams(TEAMS.substring(TEAMS.indexOf("quotas")));

        typing("restore\n", "restore ~/b --teams").exits(0);
        awaitTeams(TEAMS);
        assertFalse(trivet("users list --cluster").out().matches("(?s).*nightly.*token.*"));
    }

    @Test
    void aClusterInUseChangesOnlyOnRequest() throws IOException {
        backUpATeamAboveItsQuota();
        String later = "users: [{name: shop, role: viewer}]";
        apply(later, "--prune").exits(0);
        awaitTeams(later);

        assertSays(trivet("restore ~/b --yes").exits(0), "The cluster is in use");
        assertSays(trivet("restore ~/b --teams --dry-run").exits(0), "This was a dry run");
        awaitTeams(later);

        assertSays(trivet("restore ~/b --teams --yes").exits(0), "add user nightly");
        Waits.awaitThat(() -> trivet("teams").out().matches("(?s).*role: viewer.*nightly.*1GiB.*30d.*"));
    }

    @Test
    void aClusterWithOnlySkippedKeysIsInUse() throws IOException {
        backUpATeamAboveItsQuota();
        empty();
        trivet("put own/a 1").exits(0);
        assertSays(trivet("restore ~/b --skip own/").exits(0), "The cluster is in use");
        awaitTeams(EMPTY);
    }

    @Test
    void aBackupGivesNoRightsToAUserOfTheUsersFile() throws IOException {
        backUpATeamAboveItsQuota();
        try (TrivetCluster fresh = startCluster()) {
            target = fresh;
            Path usersFile =
                    Path.of(fresh.clientOptions().getCaPath()).getParent().resolveSibling("users.json");
            String boss = CliRun.of(
                            fresh.url("w1"),
                            "",
                            new byte[0],
                            List.of("users", "add", "boss", "--role=viewer", "--file=" + usersFile))
                    .out()
                    .strip();
            Waits.awaitThat(() -> run(boss, "", "whoami").code() == 0);

            trivet("restore ~/b --teams --yes").exits(0);

            awaitTeams(TEAMS.replace("  - {name: boss, role: operator}\n", ""));
            assertTrue(run(boss, "", "whoami").out().contains("viewer"));
        }
    }

    @Test
    void aNewClusterGetsItsQuotasAlsoAfterAnInterruptedRestore() throws IOException {
        backUpATeamAboveItsQuota();
        try (TrivetCluster fresh = startCluster()) {
            target = fresh;
            trivet("restore ~/b --prefix shop/a").exits(0);
            trivet("put own 1").exits(0);
            assertSays(trivet("restore ~/b --skip shop/d").exits(0), "The cluster is in use");
            trivet("delete own").exits(0);

            // A forged id would make a cluster that is in use look the same.
            assertSays(trivet("restore ~/b").exits(6), "No quota or history rule was added");
            awaitTeams(EMPTY);
            trivet("restore ~/b --yes").exits(0);
            assertEquals("4", trivet("count").out().strip());
            awaitTeams(TEAMS.substring(TEAMS.indexOf("quotas")));
            trivet("restore ~/b --teams --yes").exits(0);
            awaitTeams(TEAMS);
        }
    }
}
