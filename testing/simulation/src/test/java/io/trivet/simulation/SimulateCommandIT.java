package io.trivet.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the output and exit codes of testing/simulate. */
final class SimulateCommandIT {
    private static final String MUTANT = "refuse-lower-ballots: an acceptor takes a lower ballot";

    private final StringWriter out = new StringWriter();

    private int run(String... arguments) {
        out.getBuffer().setLength(0);
        PrintWriter writer = new PrintWriter(out);
        return SimulateCommand.commandLine().setOut(writer).setErr(writer).execute(arguments);
    }

    private List<String> lines() {
        return out.toString().lines().toList();
    }

    private String lastLine() {
        return lines().get(lines().size() - 1);
    }

    @Test
    void runsTheRequestedRange() {
        assertEquals(0, run("--seeds", "10", "--from", "77", "--threads", "2"));
        assertTrue(lines().contains("seeds 77..86, on 2 threads"), lines()::toString);
        assertTrue(
                lastLine().matches("10 histories, \\d+ operations, 0 violations, .* histories/s, .* per core"),
                lastLine());
    }

    @Test
    void stopsWhenTheTimeIsUp() {
        assertEquals(0, run("--minutes", "0.005", "--from", "1", "--threads", "1"));
        assertTrue(lastLine().matches("\\d+ histories, .*"), lastLine());
    }

    @Test
    void replaysOneSeed() {
        assertEquals(0, run("--seed", "5"));
        assertEquals("no violation", lastLine());
    }

    @Test
    void replaysAViolationWithAFilteredTrace() {
        // This bug shows late in a run, when the leaders have learned several keys.
        String mutant = "finish-every-write: a restamp is abandoned halfway";
        run("--mutant", mutant, "--from", "1");
        String seed = lines().get(0).replaceAll("caught after +(\\d+) seeds.*", "$1");
        assertEquals(1, run("--seed", seed, "--mutant", mutant));
        assertTrue(lastLine().startsWith("violation: invariant "), lastLine());
        assertEquals(keysAfter("knows"), keysAfter("learns"));
        assertTrue(lines().stream().anyMatch(line -> line.contains(" leads p")), out::toString);

        assertEquals(1, run("--seed", seed, "--mutant", mutant, "--all"));
        assertTrue(keysAfter("learns").size() > 1, out::toString);
    }

    /** Returns the clients' keys that follow this word in the output. */
    private Set<String> keysAfter(String word) {
        return Pattern.compile(word + " p\\d+/(k\\S+)")
                .matcher(out.toString())
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toSet());
    }

    @Test
    void checksOneMutant() {
        assertEquals(0, run("--mutant", MUTANT, "--from", "1", "--seeds", "20"));
        assertTrue(lines().get(0).matches("caught after +\\d+ seeds: " + MUTANT + " -- .*"), lines()::toString);
    }

    @Test
    void aMutantThatIsNotCaughtFails() {
        assertEquals(1, run("--mutant", "a gateway returns the first decline", "--from", "1", "--seeds", "1"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--sedes 5",
                "--seeds",
                "--seeds x",
                "--seeds 0",
                "--minutes x",
                "--seeds 1 --minutes 1",
                "--mutant nonsense",
                "--healing --sites",
                "--threads 0"
            })
    void rejectsInvalidOptions(String arguments) {
        assertEquals(2, run(arguments.split(" ")));
        assertTrue(lastLine().contains("testing/simulate --help"), lastLine());
    }
}
