package io.trivet.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.benchmark.plan.BenchmarkPlan;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.plan.Measurement.Subject;
import io.trivet.benchmark.tools.BenchArguments;
import io.trivet.local.TlsMode;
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
        assertEquals(8, options.plan().groups().size());
    }

    @Test
    void quickSkipsLongWorkloadsUnlessSelected() {
        assertEquals(1, parse("--quick").plan().groups().size());
        assertFalse(parse("--quick").includesStart());
        assertTrue(parse("--quick --only start").includesStart());
        assertEquals(3, parse("--quick --only crud").plan().count());
        assertEquals(4, parse("--quick --only transfer").plan().count());
        assertEquals(4, parse("--only batch,list --connections 8,16").plan().count());
    }

    @Test
    void tlsComparisonAlternatesBetweenTheClusters() {
        BenchmarkPlan plan =
                parse("--quick --only put --trivet-only --compare-tls").plan();
        assertEquals(
                List.of(Subject.TRIVET, Subject.TRIVET_TLS, Subject.TRIVET, Subject.TRIVET_TLS),
                plan.groups().get(0).measurements().stream()
                        .map(Measurement::subject)
                        .toList());
    }

    @Test
    void quickDefaultsToOneRound() {
        assertEquals(1, parse("--quick").rounds());
        assertEquals(2, parse("--quick --rounds 2").rounds());
    }

    @Test
    void acceptsValuesAfterSpaceOrEqualsSign() {
        BenchmarkOptions options = parse("--only put,get --connections=64,256 --seconds 3 --json=~/a.json --tls all");
        assertEquals(12, options.plan().groups().get(0).measurements().size());
        assertEquals(Duration.ofSeconds(3), options.duration());
        assertEquals(Path.of(System.getProperty("user.home"), "a.json"), options.json());
        assertEquals(TlsMode.ALL, options.tls());
    }

    @Test
    void trivetOnlySkipsOtherSystems() {
        assertEquals(
                Set.of(Subject.TRIVET, Subject.TRIVET_CLIENT),
                parse("--trivet-only").plan().subjects());
    }

    @Test
    void recoveryRequiresFourWorkers() {
        assertEquals(4, parse("").workers());
        assertEquals(3, parse("--only put,get --workers 3").workers());
        assertThrows(UserError.class, () -> parse("--workers 3"));
        assertThrows(UserError.class, () -> parse("--only put --workers 2"));
    }

    @Test
    void quickSkipsRecoveryUnlessSelected() {
        assertTrue(parse("").includesRecovery());
        assertTrue(parse("--full --trivet-only").includesRecovery());
        assertFalse(parse("--quick").includesRecovery());
        assertFalse(parse("--only put").includesRecovery());
        assertTrue(parse("--quick --only heal").includesRecovery());
        assertTrue(parse("--only heal").plan().groups().isEmpty());
        assertEquals(new DataSet(135_000, 100), parse("--only heal").recoveryData());
        assertEquals(
                new DataSet(9_000, 50),
                parse("--only heal --keys 9000 --values 50").recoveryData());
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
                "--keys 1000000001",
                "--values 0",
                "--seconds",
                "--rounds 0",
                "--port 80",
                "--compare-tls --tls all",
                "--quick --full"
            })
    void rejectsInvalidOptions(String text) {
        assertEquals(
                UserError.EXIT_USAGE,
                assertThrows(UserError.class, () -> parse(text)).exitCode());
    }
}
