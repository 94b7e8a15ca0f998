package io.trivet.teams;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TeamsParserTest {
    private static List<String> errors(String text) {
        return assertThrows(IllegalArgumentException.class, () -> TeamsParser.parse("f", text))
                .getMessage()
                .lines()
                .toList();
    }

    @Test
    void namesTheLineOfEachError() {
        List<String> errors = errors("""
                users:
                  - name: a
                    role: client
                    reed: [a/]
                  - name: b
                    role: boss
                  - {name: c, role: client, oidc_groups: [g]}
                  - {name: d, role: client, oidc_groups: [g]}
                  - name: e
                quotas:
                  - prefix: a/
                    size: 1GB
                history:
                  - prefix: a/
                  - prefix: a/b/
                  - prefix: b/
                    for: 30s
                """);

        assertEquals(
                List.of(4, 6, 8, 9, 12, 15, 17),
                errors.stream()
                        .map(error -> Integer.valueOf(error.split("[ :]")[2]))
                        .toList(),
                errors::toString);
    }

    /** A semicolon stands for the end of a line. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ``                                                     | 1: expected the sections
            users: [];quota: []                                    | 2: expected the sections
            users:;quotas: []                                      | 1: 'users' must be a list
            users: [];users: []                                    | 2: Duplicate field 'users'
            users: [];---;users: []                                | 3: the file must have only one document
            users:;- name: a;  role: b: c                          | 3: mapping values are not allowed
            {"users": [;{"name": "a",};]}                          | 2: Unexpected character
            users: [shop]                                          | 1: an entry of 'users' must have fields
            users:;- {name: &n a, role: client, read: [*n]}        | 2: aliases are not supported
            quotas:;- {prefix: &n a, keys: 1};- {prefix: *n}       | 3: aliases are not supported
            users:;- {name: a, role: client, read: [a/*]}          | 2: 'read' has no wildcards
            users:;- name: a;  role: operator;  read:              | 4: 'read' must be an array
            users:;- {name: a, role: client, tokens: []}           | 2: 'tokens' do not belong
            users:;- {name: a, role: operator, emergency: true}    | 2: only the nodes' users file
            quotas:;- {prefix: a, keys: 1};- {prefix: a, keys: 2}  | 3: the quota a must appear only once
            quotas: [{prefix: a}]                                  | 1: a quota needs
            quotas: [{prefix: "", keys: 1}]                        | 1: 'prefix' must have 1 to
            quotas: [{prefix: a, keys: 1.5}]                       | 1: 'keys' must be a whole number
            quotas: [{prefix: a, size: 0B}]                        | 1: 'size' must be above 0
            quotas: [{prefix: a, size: 9000000000GiB}]             | 1: '9000000000GiB' is not a size
            history: [{prefix: a, versions: 101}]                  | 1: 'versions' must be at most 100
            """)
    void rejects(String text, String expected) {
        List<String> errors = errors(text.replace(';', '\n'));

        assertTrue(errors.size() == 1 && errors.get(0).startsWith("f, line " + expected), errors::toString);
    }

    /** The operator parses the file at each reconciliation. Comparing each user with all others would take minutes. */
    @Test
    @Timeout(30)
    void readsManyUsersQuickly() {
        String users = "- {name: u%1$d, role: client, oidc_groups: [g%1$d]}\n";
        assertEquals(
                20_000,
                TeamsParser.parse("f", "users:\n" + repeat(users, 20_000))
                        .users()
                        .size());
    }

    @Test
    void rejectsMoreQuotasAndRulesThanAClusterStores() {
        String limits = "a cluster has at most 100 quotas and 64 history rules.";
        assertEquals(
                List.of("f, line 102: " + limits), errors("quotas:\n" + repeat("- {prefix: %d/, keys: 1}\n", 101)));
        assertEquals(List.of("f, line 66: " + limits), errors("history:\n" + repeat("- {prefix: %d/}\n", 65)));
    }

    private static String repeat(String line, int times) {
        return IntStream.range(0, times).mapToObj(line::formatted).collect(Collectors.joining());
    }

    @Test
    void aBackupMayHaveAPrefixThatLooksLikeAWildcard() {
        JsonObject saved = new JsonObject("""
                {"users": [{"name": "a", "role": "client", "read": ["a/*"]}]}""");
        assertEquals(List.of("user a"), TeamsParser.parseSaved(saved).labels());
    }

    /** Backups and teams files of 2.0.0 have this form, so never change the sample. */
    @Test
    void readsAndWritesEveryField() {
        JsonObject sample = new JsonObject("""
                {"users": [{"name": "shop", "role": "client", "read": ["a/"], "write": ["b/"],
                            "common_name": "shop.example.com", "oidc_subjects": ["ann"], "oidc_groups": ["sales"]}],
                 "quotas": [{"prefix": "b/", "size": "1GiB", "keys": 100}],
                 "history": [{"prefix": "b/", "versions": 3, "for": "2d"}]}""");
        assertEquals(sample.encode(), TeamsParser.parseSaved(sample).toJson().encode());
    }

    @Test
    void readsWhatItPrints() {
        Teams teams = TeamsParser.parse("f", """
                users:
                  - {name: "007", role: operator, read: [], write: [], oidc_subjects: ["1e3", "no", "0x1F", "~"]}
                  - {name: all, role: operator}
                  - {name: odd, role: client, read: ["a: b", "\\e[1m", "ü/", "x\\ny", " #"]}
                quotas: [{prefix: a/, size: 5000000001B}, {prefix: b/, size: 1536MiB, keys: 5000000000}]
                history: [{prefix: a/}, {prefix: b/, versions: 3, for: 1h30m1ms}]
                """);

        assertEquals(teams, TeamsParser.parse("f", teams.toYaml()));
        assertEquals(
                teams, TeamsParser.parse("f", teams.toJson().encodePrettily().replace("  ", "\t")));
        assertTrue(teams.toYaml().contains("- {prefix: a/, versions: 10, for: 7d}"), teams::toYaml);
    }
}
