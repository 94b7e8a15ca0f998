package io.trivet.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ConfigurationTest {
    private static final Setting<String> NAME = Setting.required("NAME", SettingType.NAME, "The node's name.");
    private static final Setting<Integer> REPLICAS =
            Setting.of("REPLICAS", SettingType.integer(1, 7), "3", "Replicas.");
    private static final Setting<Integer> QUORUM = Setting.of("WRITE_QUORUM", SettingType.integer(1, 7), "2", "Votes.");
    private static final Setting<Duration> PAUSE = Setting.of("PAUSE", SettingType.DURATION, "6s", "How long.");
    private static final Setting<List<HostPort>> SEED_NODES =
            Setting.of("SEED_NODES", SettingType.listOf(SettingType.HOST_PORT), "a:1", "Addresses.");
    private static final Setting<Optional<String>> TOKEN =
            Setting.optional("TOKEN", SettingType.TEXT, "A secret.").asSecret();

    private static final SettingGroup.Rule MAJORITY = new SettingGroup.Rule(
            List.of(REPLICAS, QUORUM),
            settings -> 2 * settings.get(QUORUM) > settings.get(REPLICAS),
            "WRITE_QUORUM is not a majority of REPLICAS: two writes could miss each other.");

    private static final List<SettingGroup> GROUPS = List.of(
            new SettingGroup("All", List.of(NAME, REPLICAS, QUORUM, PAUSE, SEED_NODES, TOKEN), List.of(MAJORITY)));

    private static Configuration read(JsonObject json, Map<String, String> environment) {
        return Configuration.read(json, environment, GROUPS);
    }

    private static List<String> problems(JsonObject json, Map<String, String> environment) {
        return assertThrows(InvalidSettingsException.class, () -> read(json, environment))
                .problems();
    }

    @Test
    void usesDefaultsForOmittedSettings() {
        Configuration configuration = read(new JsonObject().put("NAME", "w1"), Map.of());
        assertEquals("w1", configuration.get(NAME));
        assertEquals(3, configuration.get(REPLICAS));
        assertEquals(Duration.ofSeconds(6), configuration.get(PAUSE));
        assertEquals(List.of(new HostPort("a", 1)), configuration.get(SEED_NODES));
        assertEquals(Optional.empty(), configuration.get(TOKEN));
    }

    @Test
    void theEnvironmentWinsOverJson() {
        JsonObject json = new JsonObject().put("NAME", "w1").put("REPLICAS", 5).put("WRITE_QUORUM", 3);
        Configuration configuration = read(json, Map.of("TRIVET_NAME", "w2", "PATH", "/bin"));
        assertEquals("w2", configuration.get(NAME));
        assertEquals(5, configuration.get(REPLICAS));
    }

    @Test
    void aListIsAnArrayInJsonAndHasCommasInTheEnvironment() {
        List<HostPort> both = List.of(new HostPort("a", 1), new HostPort("b", 2));
        JsonObject json = new JsonObject().put("NAME", "w1").put("SEED_NODES", new JsonArray(List.of("a:1", "b:2")));
        assertEquals(both, read(json, Map.of()).get(SEED_NODES));
        assertEquals(both, read(json, Map.of("TRIVET_SEED_NODES", "a:1, b:2")).get(SEED_NODES));
    }

    @Test
    void anEmptyVariableCountsAsNotSet() {
        JsonObject json = new JsonObject().put("NAME", "w1").put("REPLICAS", 1);
        assertEquals(1, read(json, Map.of("TRIVET_REPLICAS", "")).get(REPLICAS));
    }

    @Test
    void reportsAllProblemsTogether() {
        JsonObject json = new JsonObject().put("PAUSE", 6).put("COLOUR", "red");
        List<String> problems = problems(json, Map.of("TRIVET_REPLICAS", "nine", "TRIVET_SEED_NODES", "a:1,b"));
        assertEquals(
                List.of(
                        "Unknown setting COLOUR.",
                        "NAME is required: The node's name.",
                        "PAUSE=6 is not a duration such as 300ms, 6s or 1m.",
                        "REPLICAS=nine is not a number from 1 to 7.",
                        "SEED_NODES=a:1,b is not a comma-separated list, each item a host:port address."),
                problems);
    }

    @Test
    void suggestsTheNameForATypo() {
        List<String> problems = problems(new JsonObject().put("NAME", "w1"), Map.of("TRIVET_REPLICA", "3"));
        assertEquals(List.of("Unknown setting TRIVET_REPLICA. Did you mean REPLICAS?"), problems);
    }

    @Test
    void reportsAViolatedRule() {
        List<String> problems = problems(new JsonObject().put("NAME", "w1").put("WRITE_QUORUM", 1), Map.of());
        assertEquals(List.of(MAJORITY.message()), problems);
    }

    @Test
    void skipsRulesAboutInvalidSettings() {
        List<String> problems = problems(new JsonObject().put("NAME", "w1").put("WRITE_QUORUM", "x"), Map.of());
        assertEquals(List.of("WRITE_QUORUM=x is not a number from 1 to 7."), problems);
    }

    @Test
    void rejectsAMisplacedSecretWithoutRepeatingIt() {
        for (String secret : List.of("-----BEGIN PRIVATE KEY-----\nabc", "trivet_" + "A".repeat(43))) {
            assertEquals(
                    List.of("PAUSE contains a private key or a token, but must be a duration such as 300ms, 6s or 1m."),
                    problems(
                            JsonObject.of("NAME", "trivet_" + "a".repeat(43), "PAUSE", secret, "TOKEN", secret),
                            Map.of()));
        }
    }

    @Test
    void hidesSecretsInLogsAndErrors() {
        Configuration configuration = read(new JsonObject().put("NAME", "w1").put("TOKEN", "abc"), Map.of());
        assertEquals(Map.of("NAME", "w1", "TOKEN", "(hidden)"), configuration.explicitValues());
        Setting<Integer> pin = Setting.of("PIN", SettingType.integer(0, 9), "0", "A secret number.")
                .asSecret();
        InvalidSettingsException refused = assertThrows(
                InvalidSettingsException.class,
                () -> Configuration.read(
                        new JsonObject().put("PIN", "4711"),
                        Map.of(),
                        List.of(new SettingGroup("Pin", List.of(pin), List.of()))));
        assertFalse(refused.getMessage().contains("4711"), refused.getMessage());
    }

    @Test
    void theTableNamesEverySettingWithItsDefault() {
        String table = SettingsTable.markdown(GROUPS);
        assertTrue(table.contains("| `NAME` | **required** | "), table);
        assertTrue(table.contains("| `REPLICAS` | `3` | a number from 1 to 7 | Replicas. |"), table);
        assertTrue(table.contains("| `TOKEN` | none | a string | A secret. |"), table);
    }
}
