package io.trivet.deploy.availability;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.deploy.availability.CounterChecker.Violation.Kind;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What may be read and acknowledged, and what not. */
class CounterCheckerTest {
    private final CounterChecker ledger = new CounterChecker("k");

    private static CounterStore.Counter seen(long value) {
        return new CounterStore.Counter(value, value, "t" + value);
    }

    private static void assertFound(Kind kind, Optional<CounterChecker.Violation> violation) {
        assertEquals(Optional.of(kind), violation.map(CounterChecker.Violation::kind), violation::toString);
    }

    private static void assertNone(Optional<CounterChecker.Violation> violation) {
        assertTrue(violation.isEmpty(), violation::toString);
    }

    private void countUpTo(long value) {
        for (long i = 1; i <= value; i++) {
            assertNone(ledger.checkRead(seen(i - 1)));
            assertNone(ledger.checkWrite(i, CounterStore.WriteOutcome.DONE));
        }
    }

    @Test
    void countingUpIsAsItShouldBe() {
        countUpTo(5);
        assertNone(ledger.checkFinalRead(seen(5)));
        assertEquals(5, ledger.reads());
        assertEquals(5, ledger.acknowledged());
    }

    @Test
    void aReadOlderThanWhatWasAcknowledgedIsStale() {
        countUpTo(5);
        assertFound(Kind.STALE, ledger.checkRead(seen(4)));
    }

    @Test
    void aReadOlderThanWhatWasReadBeforeIsStale() {
        assertNone(ledger.checkWrite(1, CounterStore.WriteOutcome.UNKNOWN));
        assertNone(ledger.checkRead(seen(1)));
        assertFound(Kind.STALE, ledger.checkRead(seen(0)));
    }

    @Test
    void aKeyThatIsNoMoreThereIsStale() {
        countUpTo(2);
        assertFound(Kind.STALE, ledger.checkRead(CounterStore.Counter.ABSENT));
    }

    @Test
    void anAcknowledgedWriteThatIsMissingAtTheEndIsLost() {
        countUpTo(5);
        assertFound(Kind.LOST, ledger.checkFinalRead(seen(4)));
    }

    @Test
    void aNumberThatIsAcknowledgedAgainWasLost() {
        countUpTo(5);
        assertFound(Kind.LOST, ledger.checkWrite(5, CounterStore.WriteOutcome.DONE));
    }

    @Test
    void aWriteOfUnknownOutcomeMayBeThereOrNot() {
        countUpTo(3);
        assertNone(ledger.checkWrite(4, CounterStore.WriteOutcome.UNKNOWN));
        assertNone(ledger.checkRead(seen(3)));
        assertNone(ledger.checkRead(seen(4)));
        assertNone(ledger.checkFinalRead(seen(4)));
        assertEquals(1, ledger.unknownWrites());
    }

    @Test
    void aWriteOfUnknownOutcomeThatWasReadStays() {
        countUpTo(3);
        assertNone(ledger.checkWrite(4, CounterStore.WriteOutcome.UNKNOWN));
        assertNone(ledger.checkRead(seen(4)));
        assertFound(Kind.LOST, ledger.checkFinalRead(seen(3)));
    }

    @Test
    void aWriteThatWasNotDoneMustNotBeRead() {
        countUpTo(3);
        assertNone(ledger.checkWrite(4, CounterStore.WriteOutcome.NOT_DONE));
        assertFound(Kind.WRONG, ledger.checkRead(seen(4)));
    }

    @Test
    void whatNobodyWroteIsWrong() {
        countUpTo(3);
        assertFound(Kind.WRONG, ledger.checkRead(seen(5)));
    }

    @Test
    void aWriteThatTookEffectTwiceIsWrong() {
        countUpTo(3);
        assertFound(Kind.WRONG, ledger.checkRead(new CounterStore.Counter(3, 4, "t")));
    }

    @Test
    void aConditionFailsOnlyBecauseOfAnOwnWriteOfUnknownOutcome() {
        countUpTo(3);
        assertNone(ledger.checkWrite(4, CounterStore.WriteOutcome.UNKNOWN));
        assertNone(ledger.checkWrite(4, CounterStore.WriteOutcome.REJECTED));
        assertNone(ledger.checkRead(seen(4)));
        assertFound(Kind.WRONG, ledger.checkWrite(5, CounterStore.WriteOutcome.REJECTED));
    }
}
