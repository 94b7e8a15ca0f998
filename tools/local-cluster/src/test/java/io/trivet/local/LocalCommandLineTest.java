package io.trivet.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.fixture.TestRun;
import io.trivet.local.AddWorkerCommands.Add;
import io.trivet.local.ClusterCommands.Up;
import io.trivet.local.ProcessCommands.Kill;
import io.trivet.local.ProcessCommands.Logs;
import io.trivet.local.ProcessCommands.Psql;
import io.trivet.local.cluster.ClusterDirectory;
import io.trivet.local.cluster.ClusterSpec;
import io.trivet.local.tools.UserError;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LocalCommandLineTest {
    private static LocalCommand parse(String... arguments) {
        return new LocalCommandLine("local")
                .parse(List.of(arguments), new PrintWriter(Writer.nullWriter()))
                .orElseThrow();
    }

    private static <T> T parse(Class<T> expected, String... arguments) {
        return assertInstanceOf(expected, parse(arguments));
    }

    static ClusterSpec.Overrides overrides(String... arguments) {
        return parse(Up.class, arguments).overrides();
    }

    private static String commandPrefix(String... arguments) {
        return new CommandContext(parse(arguments).data(), "local", null, null, null).commandPrefix();
    }

    private static String help(String... arguments) {
        LocalCli.Result result = LocalCli.runCaptured("my%dir/local", List.of(arguments));
        assertEquals(0, result.exitCode(), result.output());
        return result.output();
    }

    private static void assertUsageError(String expected, Runnable action) {
        UserError error = assertThrows(UserError.class, action::run);
        assertEquals(UserError.EXIT_USAGE, error.exitCode());
        assertTrue(error.getMessage().contains(expected), error.getMessage());
    }

    @Test
    void defaultsToUp() {
        assertEquals(ClusterSpec.DEFAULT, overrides().applyTo(ClusterSpec.DEFAULT));
        assertTrue(parse(Up.class, "--data", "down", "-d").background);
    }

    @Test
    void acceptsOptionsAnywhereAndWithAnEqualsSign() {
        Up up = parse(Up.class, "-d", "--workers", "3", "up", "--data=/tmp/a=b", "--port=9000", "--controllers", "2");
        assertTrue(up.background);
        assertEquals(Path.of("/tmp/a=b"), up.data());
        assertEquals(new ClusterSpec(3, 2, 9000), up.overrides().applyTo(ClusterSpec.DEFAULT));
        assertEquals(List.of("w1", "pg2"), parse(Kill.class, "kill", "w1", "--data", "x", "pg2", "-d").names);
    }

    @Test
    void quotesTheDirectoryInHints() {
        assertEquals("local", commandPrefix("up"));
        assertEquals("local --data /tmp/a=b", commandPrefix("--data", "/tmp/a=b"));
        assertEquals("local --data '/tmp/it'\\''s here'", commandPrefix("--data", "/tmp/it's here"));
        assertEquals("local --data '~t'", commandPrefix("--data", "~t"));
    }

    @Test
    void expandsATildeAfterAnEqualsSign() {
        String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        assertEquals(Path.of(home, "t"), parse("--data=~/t").data());
        assertEquals(Path.of("~t"), parse("--data=~t").data());
    }

    @Test
    void passesArgumentsToPsqlAndTail() {
        Psql psql = parse(Psql.class, "psql", "w1", "-d", "other", "-tAc", "select 1", "--data", "x");
        assertEquals(List.of("-d", "other", "-tAc", "select 1"), psql.arguments);
        assertEquals(Path.of("x"), psql.data());
        assertEquals(List.of("-f", "-n", "5"), parse(Logs.class, "logs", "c1", "-f", "-n", "5").arguments);
    }

    @Test
    void restrictsOptionsToTheirCommand() {
        assertEquals(1, parse(Add.class, "add").count);
        assertEquals(3, parse(Add.class, "-n", "3", "add").count);
        assertUsageError("-n is only valid with 'add'", () -> parse("up", "-n", "3"));
        assertUsageError("--port is only valid with 'up'", () -> parse("down", "--port", "9000"));
        assertUsageError("'-n': 'two' is not a 32-bit integer", () -> parse("add", "-n", "two"));
    }

    @Test
    void rejectsInvalidOptions() {
        assertUsageError("Unknown option '--wrokers'. Did you mean '--workers'?", () -> parse("up", "--wrokers", "3"));
        assertUsageError("Unknown option '--wrokers'", () -> parse("--wrokers", "3"));
        assertUsageError("Unknown command 'stauts'. Did you mean 'status'?", () -> parse("--data", "x", "stauts"));
        assertUsageError("Missing required parameter for option '--port'", () -> parse("--port"));
        assertUsageError("'many' is not a 32-bit integer", () -> parse("--workers", "many"));
        assertUsageError(
                "1 to 99 workers, not 0", () -> overrides("--workers", "0").applyTo(ClusterSpec.DEFAULT));
        assertUsageError(
                "0 to 9 controllers", () -> overrides("--controllers", "10").applyTo(ClusterSpec.DEFAULT));
        assertUsageError(
                "at most 5 controllers",
                () -> overrides("--controllers=6", "--consul").applyTo(ClusterSpec.DEFAULT));
        assertUsageError("from 1024 to 44000", () -> overrides("--port", "80").applyTo(ClusterSpec.DEFAULT));
        assertUsageError("'kill' needs a NAME. A controller, worker or", () -> parse("kill"));
        assertUsageError("pg2. To start the whole cluster, use 'up'.", () -> parse("start"));
        assertUsageError("'down' takes no names", () -> parse("down", "w2"));
    }

    @Test
    void hasHelpForAllCommandsAndForEach() {
        String all = help("help", "--port", "9000");
        assertTrue(all.startsWith("Usage: my%dir/local [COMMAND]"), all);
        assertTrue(all.contains("  replace WORKER [-d]") && all.contains("--workers"), all);
        assertTrue(
                all.replaceAll("\\s", "")
                        .contains(ClusterDirectory.defaultPath().toString().replace(" ", "")),
                all);
        assertEquals(all, help("-h"));

        String replace = help("help", "replace");
        assertTrue(replace.startsWith("Usage: my%dir/local replace WORKER [-d]"), replace);
        assertEquals(replace, help("replace", "--help"));
        assertEquals(replace, help("--data=x", "help", "replace"));
    }

    @Test
    void theScriptHasTheSameHelpWithoutABuild(@TempDir Path checkout) throws Exception {
        Files.createDirectories(checkout.resolve("deploy/distribution"));
        for (String file : List.of("local", "distribution/from-source.sh", "distribution/local-help.txt")) {
            Files.copy(TestRun.ROOT.resolve("deploy/" + file), checkout.resolve("deploy/" + file));
        }
        String expected = LocalCli.runCaptured("deploy/local", List.of("help"))
                .output()
                .replaceFirst("(?s)(directory\\.\\s+Default:).*?(\n +--site=)", "$1 ~/.local/share/trivet$2");
        for (String arguments : List.of("help", "--data x up --help")) {
            Process script = new ProcessBuilder("bash", "-c", "bash deploy/local " + arguments)
                    .directory(checkout.toFile())
                    .redirectErrorStream(true)
                    .start();
            String printed = new String(script.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertEquals(expected, printed.strip(), "Update deploy/distribution/local-help.txt.");
            assertEquals(0, script.waitFor());
        }
    }

    @Test
    void derivedPortsNeverCollide() {
        List<Integer> ports = new ClusterSpec(99, 9, 8000)
                .nodes().stream().flatMap(node -> node.ports().stream()).toList();
        Set<Integer> different = new HashSet<>(ports);
        assertEquals(ports.size(), different.size());
        assertTrue(new ClusterSpec(99, 9, 44_000)
                .nodes().stream().flatMap(node -> node.ports().stream()).allMatch(port -> port < 65_536));
    }

    @Test
    void refusesTheDirectoryOfAnInstalledNode(@TempDir Path data) throws Exception {
        Files.createDirectory(data.resolve("postgres"));
        Files.writeString(data.resolve("cluster.json"), "left over");
        for (String command : List.of("up -d", "start w1", "replace w1", "down")) {
            String output = LocalCli.runCaptured("local", List.of((command + " --data " + data).split(" ")))
                    .output();
            assertTrue(output.contains("belongs to an installed node"), output);
        }
        String output = LocalCli.runCaptured("local", List.of("status", "--data", "/var/lib/trivet/a"))
                .output();
        assertTrue(output.contains("belongs to an installed node"), output);
        assertNotEquals(Path.of("/var/lib/trivet"), ClusterDirectory.defaultPath());
    }
}
