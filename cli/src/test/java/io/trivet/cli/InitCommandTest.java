package io.trivet.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.StoredToken;
import io.trivet.auth.UserEntry;
import io.trivet.auth.UsersJson;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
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

    @BeforeAll
    static void createCluster() {
        run(0, out, "10.0.0.1 10.0.0.2 db3.example.com");
    }

    private static String run(int exitCode, Path directory, String line) {
        StringWriter output = new StringWriter();
        String[] arguments = Stream.concat(Stream.of(line.split(" ")), Stream.of("--out=" + directory))
                .toArray(String[]::new);
        int actual = new CommandLine(new InitCommand())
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
                "backup.token ca.crt postgres.password tls.crt tls.key users.json worker.json",
                String.join(" ", host.keySet()));
        assertNotEquals(files(out).get("10.0.0.1/postgres.password"), host.get("postgres.password"));
        assertEquals("rwx------", permissions("."));
        for (String secret : List.of("backup.token", "postgres.password", "tls.key")) {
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
        assertEquals(
                StoredToken.hash(files(out).get(name + ".token").strip()),
                entry.tokens().get(0).sha256());
    }

    @Test
    void anAddedHostGetsTheNextNameAndChangesNoOtherFile() throws IOException {
        Map<String, String> before = files(out);

        run(0, out, "--add 10.0.0.4");

        Map<String, String> after = files(out);
        JsonObject added = new JsonObject(after.get("10.0.0.4/worker.json"));
        assertEquals("w4", added.getString("NAME"));
        assertEquals(
                new JsonObject(before.get("10.0.0.2/controller.json")).getJsonArray("SEED_NODES"),
                added.getJsonArray("SEED_NODES"));
        assertEquals(before.get("ca.crt"), after.get("10.0.0.4/ca.crt"));
        assertTrue(after.entrySet().containsAll(before.entrySet()));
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
