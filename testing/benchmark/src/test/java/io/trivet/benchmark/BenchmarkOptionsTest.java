package io.trivet.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.tools.BenchArguments;
import io.trivet.local.tools.UserError;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class BenchmarkOptionsTest {
    private static BenchmarkOptions parse(String text) {
        BenchmarkOptions options = new BenchmarkOptions();
        BenchArguments.parse(new CommandLine(options), text.isEmpty() ? new String[0] : text.split(" "));
        options.validate();
        return options;
    }

    @Test
    void usesDefaultsWithoutOptions() {
        BenchmarkOptions options = parse("");
        assertEquals(3, options.rounds());
        assertEquals(Duration.ofSeconds(10), options.duration());
        assertTrue(options.json().endsWith("testing/benchmark/target/bench.json"));
        assertEquals(9, options.plan(List.of()).groups().size());
    }

    @Test
    void quickSkipsLongWorkloadsUnlessSelected() {
        assertEquals(1, parse("--quick").plan(List.of()).groups().size());
        assertFalse(parse("--quick").includesLocal());
        assertTrue(parse("--quick --only local").includesLocal());
        assertEquals(3, parse("--quick --only crud").plan(List.of()).count());
        assertEquals(3, parse("--only folder-mix,wait").plan(List.of()).count());
        assertEquals(4, parse("--quick --only transfer").plan(List.of()).count());
        assertEquals(
                4, parse("--only batch,list --connections 8,16").plan(List.of()).count());
    }

    @Test
    void quickDefaultsToOneRound() {
        assertEquals(1, parse("--quick").rounds());
        assertEquals(2, parse("--quick --rounds 2").rounds());
    }

    @Test
    void acceptsValuesAfterSpaceOrEqualsSign() {
        BenchmarkOptions options = parse("--only put,get --connections=64,256 --seconds 3 --json=~/a.json");
        assertEquals(20, options.plan(List.of()).groups().get(0).measurements().size());
        assertEquals(Duration.ofSeconds(3), options.duration());
        String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
        assertEquals(Path.of(home, "a.json"), options.json());
    }

    @Test
    void trivetOnlySkipsOtherSystems() {
        assertEquals(
                Set.of(Subject.TRIVET, Subject.TRIVET_CLIENT),
                parse("--trivet-only").plan(List.of()).subjects());
    }

    @Test
    void leavesOutAMissingProgram() {
        assertEquals(
                Set.of(Subject.TRIVET, Subject.TRIVET_CONSUL, Subject.CONSUL),
                parse("--only put").plan(Subject.OF_ETCD).subjects());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--fast",
                "put",
                "--only puts",
                "--connections 0",
                "--connections 64,,256",
                "--connections many",
                "--keys 9",
                "--keys 1000000001",
                "--seconds",
                "--rounds 0",
                "--port 80"
            })
    void rejectsInvalidOptions(String text) {
        assertEquals(
                UserError.EXIT_USAGE,
                assertThrows(UserError.class, () -> parse(text)).exitCode());
    }
}
