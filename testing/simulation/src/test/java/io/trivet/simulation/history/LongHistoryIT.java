package io.trivet.simulation.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.simulation.history.RandomHistory.Mixture;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks histories of 10,000 calls on one key, as a hot key in a chaos test produces. */
class LongHistoryIT {
    private static final int CALLS = 10_000;

    private static void check(Mixture mixture) {
        for (int seed = 0; seed < 5; seed++) {
            List<RecordedCall> calls = new RandomHistory(seed, mixture).calls(CALLS);
            assertEquals(Optional.empty(), Linearizability.check(calls, CheckerLimits.DEFAULT), "seed " + seed);
        }
    }

    @Test
    void decidesTheUsualMixture() {
        check(Mixture.DEFAULT);
    }

    @Test
    void decidesManyClients() {
        check(new Mixture(32, 50, 1, 1, 50, 3, 0, 0));
    }

    @Test
    void decidesManyUnknownOutcomesAndDeletes() {
        check(new Mixture(8, 20, 10, 2, 40, 20, 0, 0));
    }

    @Test
    void decidesValuesThatExpire() {
        check(new Mixture(8, 20, 3, 1, 40, 8, 20, 0));
    }

    @Test
    void findsTheOneStaleReadAtTheEnd() {
        Mixture withoutDeletes = new Mixture(8, 20, 1, 1, 40, 0, 0, 0);
        List<RecordedCall> calls = new ArrayList<>(new RandomHistory(1, withoutDeletes).calls(CALLS));
        RecordedCall first =
                calls.stream().filter(LongHistoryIT::found).findFirst().orElseThrow();
        RecordedCall last =
                calls.stream().filter(LongHistoryIT::found).reduce((a, b) -> b).orElseThrow();
        calls.set(calls.indexOf(last), last.withResult(first.result(), last.returned()));
        Optional<HistoryViolation> violation = Linearizability.check(calls, CheckerLimits.DEFAULT);
        assertEquals(Optional.of(HistoryViolation.Kind.NOT_LINEARIZABLE), violation.map(HistoryViolation::kind));
    }

    private static boolean found(RecordedCall call) {
        return call.result() instanceof CallResult.Read read && read.seen().isPresent();
    }
}
