package io.trivet.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.local.tools.UserError;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LocalOptionsTest {
    private static LocalOptions parse(String... arguments) {
        return LocalOptions.parse(List.of(arguments));
    }

    private static void assertUsageError(String expected, Runnable action) {
        UserError error = assertThrows(UserError.class, action::run);
        assertEquals(UserError.EXIT_USAGE, error.exitCode());
        assertTrue(error.getMessage().contains(expected), error.getMessage());
    }

    @Test
    void defaultsToUp() {
        assertEquals("up", parse().command());
        assertEquals(ClusterSpec.DEFAULT, parse().overrides().applyTo(ClusterSpec.DEFAULT));
    }

    @Test
    void acceptsOptionsAnywhereAndWithAnEqualsSign() {
        LocalOptions options =
                parse("-d", "--workers", "3", "up", "--data=/tmp/a=b", "--port=9000", "--controllers", "2");
        assertTrue(options.background());
        assertEquals(Optional.of(Path.of("/tmp/a=b")), options.data());
        assertEquals(new ClusterSpec(3, 2, 9000), options.overrides().applyTo(ClusterSpec.DEFAULT));
        assertEquals(
                List.of("w1", "pg2"), parse("kill", "w1", "--data", "x", "pg2").operands());
    }

    @Test
    void quotesTheDirectoryInHints() {
        assertEquals("deploy/local", parse("up").commandPrefix("deploy/local"));
        assertEquals("local --data /tmp/a=b", parse("--data", "/tmp/a=b").commandPrefix("local"));
        assertEquals(
                "local --data '/tmp/it'\\''s here'",
                parse("--data", "/tmp/it's here").commandPrefix("local"));
        assertEquals("local --data '~/t'", parse("--data", "~/t").commandPrefix("local"));
    }

    @Test
    void expandsATildeAfterAnEqualsSign() {
        String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        assertEquals(Optional.of(Path.of(home, "t")), parse("--data=~/t").data());
        assertEquals(Optional.of(Path.of("~t")), parse("--data=~t").data());
    }

    @Test
    void passesArgumentsToPsqlAndTail() {
        LocalOptions options = parse("--data", "x", "psql", "w1", "-c", "select 1");
        assertEquals(List.of("w1", "-c", "select 1"), options.operands());
        assertEquals(List.of("c1", "-f"), parse("logs", "c1", "-f").operands());
    }

    @Test
    void restrictsOptionsToTheirCommand() {
        assertEquals(1, parse("add").count());
        assertEquals(3, parse("add", "-n", "3").count());
        assertEquals(
                List.of("w1", "w2"), parse("recover", "--lost=w1,w2", "--yes").lost());
        assertEquals(
                List.of("w1", "w2"),
                parse("recover", "--lost", "w1,", "w2", "w1").lost());
        assertTrue(parse("recover", "--lost", "w1", "--yes").confirmed());
        assertFalse(parse("recover", "--lost", "w1").confirmed());
        assertEquals(List.of("c1", "-n", "5"), parse("logs", "c1", "-n", "5").operands());
        assertUsageError("-n is only valid with 'add'", () -> parse("up", "-n", "3"));
        assertUsageError("--yes is only valid with 'recover'", () -> parse("remove", "w1", "--yes"));
        assertUsageError("--port is only valid with 'up'", () -> parse("down", "--port", "9000"));
        assertEquals("help", parse("help", "--port", "9000").command());
        assertUsageError("-n needs a number, not 'two'", () -> parse("add", "-n", "two"));
        assertUsageError("--lost w1,w2", () -> parse("recover", "--lost", ",").lost());
    }

    @Test
    void rejectsInvalidOptions() {
        assertUsageError("Unknown option --wrokers", () -> parse("--wrokers", "3"));
        assertUsageError("--port needs a value", () -> parse("--port"));
        assertUsageError("needs a number, not 'many'", () -> parse("--workers", "many"));
        assertUsageError(
                "1 to 99 workers, not 0",
                () -> parse("--workers", "0").overrides().applyTo(ClusterSpec.DEFAULT));
        assertUsageError(
                "1 to 9 controllers",
                () -> parse("--controllers", "10").overrides().applyTo(ClusterSpec.DEFAULT));
        assertUsageError(
                "from 1024 to 44000", () -> parse("--port", "80").overrides().applyTo(ClusterSpec.DEFAULT));
        assertUsageError("needs a name", () -> parse("kill").names());
        assertUsageError("'down' applies to the whole cluster", () -> parse("down", "w2"));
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
}
