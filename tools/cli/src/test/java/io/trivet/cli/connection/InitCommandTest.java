package io.trivet.cli.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.StoredToken;
import io.trivet.auth.UserEntry;
import io.trivet.auth.UsersJson;
import io.trivet.cli.terminal.StandardStreams;
import io.trivet.client.TrivetClientOptions;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Checks the files. The script package-test starts a real cluster from them. */
final class InitCommandTest {
    @TempDir
    static Path out;

    @TempDir
    static Path home;

    @BeforeAll
    static void createCluster() {
        run(0, out, "10.0.0.1 10.0.0.2 db3.example.com");
    }

    private static String run(int exitCode, Path directory, String line) {
        StringWriter output = new StringWriter();
        String[] arguments = Stream.concat(Stream.of(line.split(" ")), Stream.of("--out=" + directory))
                .toArray(String[]::new);
        int actual = new CommandLine(new InitCommand(Map.of("HOME", home.toString())))
                .setOut(new PrintWriter(output))
                .setErr(new PrintWriter(output))
                .execute(arguments);
        assertEquals(exitCode, actual, output::toString);
        return output.toString();
    }

    private static Map<String, String> files(Path directory) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                contents.put(directory.relativize(file).toString(), Files.readString(file));
            }
        }
        return contents;
    }

    private static String permissions(String file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(out.resolve(file)));
    }

    @Test
    void aHostGetsOnlyTheSecretsThatItNeeds() throws IOException {
        Map<String, String> host = files(out.resolve("db3.example.com"));

        assertEquals(
                "backup.token ca.crt client.json node.json tls.crt tls.key users.json",
                String.join(" ", host.keySet()));
        assertEquals("rwx------", permissions("."));
        for (String secret : List.of("backup.token", "tls.key")) {
            assertEquals("rw-r-----", permissions("db3.example.com/" + secret), secret);
        }
    }

    @ParameterizedTest
    @CsvSource({"admin, operator", "backup, backup", "prometheus, viewer"})
    void eachTokenBelongsToItsUser(String name, String role) throws IOException {
        Path users = out.resolve("10.0.0.2/users.json");
        UserEntry entry = UsersJson.parse(users, Files.readString(users)).entries().stream()
                .filter(candidate -> candidate.user().name().equals(name))
                .findFirst()
                .orElseThrow();

        assertEquals(role, entry.user().role().text());
        assertEquals(name.equals("admin"), entry.emergency());
        assertEquals(
                StoredToken.hash(files(out).get(name + ".token").strip()),
                entry.tokens().get(0).sha256());
    }

    @Test
    void anAddedHostGetsTheNextNameAndChangesOnlyTheClientFile() throws IOException {
        Map<String, String> before = files(out);

        run(0, out, "--add 10.0.0.4");

        Map<String, String> after = files(out);
        JsonObject added = new JsonObject(after.get("10.0.0.4/node.json"));
        assertEquals("w4", added.getString("NAME"));
        assertEquals("/var/log/trivet/audit.log", added.getString("AUDIT_FILE"));
        assertEquals(
                new JsonObject(before.get("10.0.0.2/node.json")).getJsonArray("SEED_NODES"),
                added.getJsonArray("SEED_NODES"));
        assertEquals(before.get("ca.crt"), after.get("10.0.0.4/ca.crt"));
        assertTrue(after.get("client.json").contains("https://10.0.0.4:8000"));
        before.remove("client.json");
        assertTrue(after.entrySet().containsAll(before.entrySet()));
    }

    @Test
    void theConsulPortIsOptionalAndPassesToAddedHosts(@TempDir Path other) throws IOException {
        assertNull(new JsonObject(files(out).get("10.0.0.1/node.json")).getValue("CONSUL_PORT"));
        run(0, other, "--consul a b c");
        run(0, other, "--add d");
        for (String host : List.of("a", "c", "d")) {
            assertEquals(8500, new JsonObject(files(other).get(host + "/node.json")).getInteger("CONSUL_PORT"));
        }
    }

    @Test
    void aNewClusterHasAnAuditLog() throws IOException {
        JsonObject settings = new JsonObject(files(out).get("10.0.0.1/node.json"));
        assertEquals("/var/log/trivet/audit.log", settings.getString("AUDIT_FILE"));
    }

    @Test
    void commandsUseTheClientFileOnlyForItsOwnUrls() throws IOException {
        String token = out.toRealPath().resolve("admin.token").toString();

        assertEquals("https://10.0.0.1:8000", optionsFor("").getAddresses().get(0));
        assertEquals(
                out.toRealPath().resolve("ca.crt").toString(), optionsFor("").getCaPath());
        assertEquals(token, optionsFor("").getTokenFile());
        assertEquals(token, optionsFor("https://10.0.0.2:8000").getTokenFile());
        assertNull(optionsFor("https://10.0.0.2:8000,https://other:8000").getTokenFile());
    }

    @Test
    void theVariablesOverrideTheTokenOfTheClientFile() {
        String file = out.resolve("backup.token").toString();
        Map<String, String> environment = new HashMap<>(Map.of("HOME", home.toString(), "TRIVET_TOKEN_FILE", file));
        assertEquals(
                file,
                new ClusterOptions()
                        .toClientOptions(environment, StandardStreams.ofProcess())
                        .getTokenFile());
        environment.put("TRIVET_TOKEN", "t");
        TrivetClientOptions options = new ClusterOptions().toClientOptions(environment, StandardStreams.ofProcess());
        assertEquals("t", options.getToken());
        assertNull(options.getTokenFile());
    }

    private static TrivetClientOptions optionsFor(String urls) {
        return new ClusterOptions()
                .toClientOptions(Map.of("HOME", home.toString(), "TRIVET_URL", urls), StandardStreams.ofProcess());
    }

    @ParameterizedTest
    @CsvSource({
        "., a b c, 1, is not empty",
        "., --add e 10.0.0.1, 1, exists already",
        "., --add e 10.0.0.256, 2, not a host name",
        "new, --add a, 1, has no cluster",
        "new, a b, 2, at least three",
        "new, a b a, 2, twice",
        "new, a b c:8000, 2, without a scheme or port"
    })
    void aMistakeWritesNothing(String directory, String line, int exitCode, String message) throws IOException {
        Map<String, String> before = files(out);

        String error = run(exitCode, out.resolve(directory), line);

        assertTrue(error.contains(message), error);
        assertEquals(before, files(out));
    }
}
