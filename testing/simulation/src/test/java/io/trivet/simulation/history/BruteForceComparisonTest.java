package io.trivet.simulation.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.simulation.history.RandomHistory.Mixture;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Compares the checker with {@link BruteForceChecker} on short histories, both valid and corrupted. */
class BruteForceComparisonTest {
    private static final int HISTORIES = Integer.getInteger("trivet.histories", 3_000);
    private static final CheckerLimits LIMITS = CheckerLimits.DEFAULT.withSkew(3);

    @Test
    void agreesOnShortHistories() {
        int valid = 0;
        int invalid = 0;
        for (int seed = 0; seed < HISTORIES; seed++) {
            Random random = new Random(seed);
            List<RecordedCall> calls = new RandomHistory(seed, mixture(random)).calls(1 + random.nextInt(6));
            assertEquals(Optional.empty(), Linearizability.check(calls, LIMITS), "a valid history, seed " + seed);
            for (int corruptions = 0; corruptions < 3; corruptions++) {
                calls = new HistoryCorruptor(random).corruptOneCall(calls);
                boolean expected = BruteForceChecker.isLinearizable(calls, LIMITS);
                Optional<HistoryViolation> found = Linearizability.check(calls, LIMITS);
                assertEquals(expected, found.isEmpty(), text(calls, found));
                valid += expected ? 1 : 0;
                invalid += expected ? 0 : 1;
            }
        }
        assertTrue(valid > HISTORIES / 4 && invalid > HISTORIES / 4, valid + " valid, " + invalid + " invalid");
    }

    /** {@link Linearizability} relies on this when it trusts the verdict of its first search. */
    @Test
    void risingEtagsSufficeForValidHistories() {
        for (int seed = 0; seed < HISTORIES; seed++) {
            Random random = new Random(seed);
            List<RecordedCall> calls = new RandomHistory(seed, mixture(random)).calls(random.nextInt(30));
            OrderSearch rising =
                    new OrderSearch(new IndexedHistory(calls, LIMITS), true, Integer.MAX_VALUE, LIMITS.maxStates());
            assertEquals(Optional.empty(), rising.run(), "seed " + seed);
        }
    }

    private static String text(List<RecordedCall> calls, Optional<HistoryViolation> found) {
        return found + " in\n"
                + String.join("\n", calls.stream().map(CallFormat::format).toList()) + "\n";
    }

    private static Mixture mixture(Random random) {
        return new Mixture(
                1 + random.nextInt(4),
                1 + random.nextInt(40),
                random.nextInt(70),
                random.nextInt(10),
                random.nextInt(70),
                random.nextInt(50),
                random.nextInt(3) * 40,
                random.nextInt(3));
    }
}
