package io.trivet.benchmark.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.benchmark.faults.FaultTarget.EntryPoint;
import io.trivet.benchmark.tools.BenchArguments;
import io.trivet.local.tools.UserError;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** Tests the options of {@code testing/bench faults}, and how they select faults and keys. */
class AvailabilityOptionsTest {
    private static AvailabilityOptions parse(String... arguments) {
        AvailabilityOptions options = new AvailabilityOptions();
        BenchArguments.parse(new CommandLine(options), arguments);
        options.validate();
        return options;
    }

    private static void assertUsageError(String words, String... arguments) {
        UserError error = assertThrows(UserError.class, () -> parse(arguments));
        assertEquals(UserError.EXIT_USAGE, error.exitCode());
        assertTrue(error.getMessage().contains(words), error.getMessage());
    }

    @Test
    void hasDefaults() {
        assertEquals(List.of(8000, 8001, 8002, 8003, 8004), parse().ports());
        assertEquals(2, parse().clients());
        assertEquals(Duration.ofSeconds(1), parse().timeout());
        assertEquals(Optional.empty(), parse().faultCount());
    }

    @Test
    void parsesValues() {
        AvailabilityOptions options =
                parse("--ports=9100,9102-9104", "--fault", "pause w2", "--fault=kill w1", "--seconds", "3,4,5");
        assertEquals(List.of(9100, 9102, 9103, 9104), options.ports());
        assertEquals(List.of("pause w2", "kill w1"), options.faults());
        assertEquals(
                new AvailabilityOptions.Phases(Duration.ofSeconds(3), Duration.ofSeconds(4), Duration.ofSeconds(5)),
                options.phases());
    }

    @Test
    void rejectsInvalidOptions() {
        assertUsageError("Unknown option: '--what'", "--what");
        assertUsageError("Missing required parameter", "--ports");
        assertUsageError("start their own cluster", "--etcd", "--data", "x");
        assertUsageError("cannot be combined", "--etcd", "--transfers");
        assertUsageError("cannot be combined", "--etcd", "--consul");
        assertUsageError("start their own cluster", "--consul", "--ports", "8500");
        assertUsageError("three numbers", "--seconds", "3,4");
        assertUsageError("from 1 to 26", "--clients", "0");
        assertUsageError("needs a number", "--ports", "a-b");
        assertUsageError("1 to 100 ports", "--ports", "9000-8000");
    }

    @Test
    void groupsFaultsByRole() {
        assertEquals("pause worker", TrivetFaults.kind(List.of("pause", "w2")));
        assertEquals("kill worker and PostgreSQL", TrivetFaults.kind(List.of("kill", "w2", "pg2")));
    }

    @Test
    void aFaultTakesOnlyItsOwnNodesOffline() {
        EntryPoint w2 = new EntryPoint("w2", 8002);
        TrivetFaults faults = new TrivetFaults(parse(), List.of(new EntryPoint("c1", 8000), w2));
        assertEquals(Set.of(w2), faults.fault("pause w2").offline());
        assertEquals(Set.of(), faults.fault("pause pg2").offline());
        assertThrows(UserError.class, () -> faults.fault("pause"));
        assertThrows(UserError.class, () -> faults.fault("remove w2"));
    }

    @Test
    void spreadsKeysOverAllLeaders() {
        Map<String, String> leaders = Map.of("a", "w1", "b", "w1", "c", "w2", "d", "w3", "e", "w1");
        assertEquals(List.of("a", "c", "d", "b"), TrivetTarget.spreadKeys(leaders, 4));
        assertEquals(5, TrivetTarget.spreadKeys(leaders, 9).size());
    }
}
