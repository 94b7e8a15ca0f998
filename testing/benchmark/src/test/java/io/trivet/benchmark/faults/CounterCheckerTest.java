package io.trivet.benchmark.faults;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.benchmark.faults.CounterChecker.Violation;
import io.trivet.benchmark.faults.CounterChecker.Violation.Kind;
import io.trivet.benchmark.faults.CounterStore.Counter;
import io.trivet.benchmark.faults.CounterStore.WriteOutcome;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests which reads and writes count as consistency violations. */
class CounterCheckerTest {
    private final CounterChecker checker = new CounterChecker("k");

    private static Counter counter(long value) {
        return new Counter(value, value, "t" + value);
    }

    private static void assertFound(Kind kind, Optional<Violation> violation) {
        assertEquals(Optional.of(kind), violation.map(Violation::kind), violation::toString);
    }

    private static void assertNone(Optional<Violation> violation) {
        assertTrue(violation.isEmpty(), violation::toString);
    }

    private void countUpTo(long value) {
        for (long i = 1; i <= value; i++) {
            assertNone(checker.checkRead(counter(i - 1)));
            assertNone(checker.checkWrite(i, WriteOutcome.DONE));
        }
    }

    @Test
    void acceptsConsistentIncrements() {
        countUpTo(5);
        assertNone(checker.checkFinalRead(counter(5)));
        assertEquals(5, checker.reads());
        assertEquals(5, checker.acknowledged());
    }

    @Test
    void aReadOlderThanAnAcknowledgedWriteIsStale() {
        countUpTo(5);
        assertFound(Kind.STALE, checker.checkRead(counter(4)));
    }

    @Test
    void aReadOlderThanAnEarlierReadIsStale() {
        assertNone(checker.checkWrite(1, WriteOutcome.UNKNOWN));
        assertNone(checker.checkRead(counter(1)));
        assertFound(Kind.STALE, checker.checkRead(counter(0)));
    }

    @Test
    void aVanishedKeyIsStale() {
        countUpTo(2);
        assertFound(Kind.STALE, checker.checkRead(Counter.ABSENT));
    }

    @Test
    void anAcknowledgedWriteThatIsMissingAtTheEndIsLost() {
        countUpTo(5);
        assertFound(Kind.LOST, checker.checkFinalRead(counter(4)));
    }

    @Test
    void aNumberThatIsAcknowledgedAgainWasLost() {
        countUpTo(5);
        assertFound(Kind.LOST, checker.checkWrite(5, WriteOutcome.DONE));
    }

    @Test
    void aWriteOfUnknownOutcomeMayOrMayNotBeVisible() {
        countUpTo(3);
        assertNone(checker.checkWrite(4, WriteOutcome.UNKNOWN));
        assertNone(checker.checkRead(counter(3)));
        assertNone(checker.checkRead(counter(4)));
        assertNone(checker.checkFinalRead(counter(4)));
        assertEquals(1, checker.unknownWrites());
    }

    @Test
    void aWriteOfUnknownOutcomeThatWasReadStays() {
        countUpTo(3);
        assertNone(checker.checkWrite(4, WriteOutcome.UNKNOWN));
        assertNone(checker.checkRead(counter(4)));
        assertFound(Kind.LOST, checker.checkFinalRead(counter(3)));
    }

    @Test
    void aWriteThatWasNotDoneMustNotBeRead() {
        countUpTo(3);
        assertNone(checker.checkWrite(4, WriteOutcome.NOT_DONE));
        assertFound(Kind.WRONG, checker.checkRead(counter(4)));
    }

    @Test
    void aValueThatWasNeverWrittenIsWrong() {
        countUpTo(3);
        assertFound(Kind.WRONG, checker.checkRead(counter(5)));
    }

    @Test
    void aWriteThatTookEffectTwiceIsWrong() {
        countUpTo(3);
        assertFound(Kind.WRONG, checker.checkRead(new Counter(3, 4, "t")));
    }

    @Test
    void onlyAnUnknownWriteExplainsARejection() {
        countUpTo(3);
        assertNone(checker.checkWrite(4, WriteOutcome.UNKNOWN));
        assertNone(checker.checkWrite(4, WriteOutcome.REJECTED));
        assertNone(checker.checkRead(counter(4)));
        assertFound(Kind.WRONG, checker.checkWrite(5, WriteOutcome.REJECTED));
    }
}
