package io.trivet.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.worker.store.StoreFailure;
import io.trivet.worker.store.StoreFailure.Kind;
import org.junit.jupiter.api.Test;

class ReadErrorsTest {
    private static final StoreFailure ERROR = new StoreFailure(Kind.UNREADABLE, "Input/output error");

    private final ManualScheduler timing = new ManualScheduler();
    private final ReadErrors errors = new ReadErrors(timing);

    private Kind last(int times, long apart) {
        Throwable judged = ERROR;
        for (int i = 0; i < times; i++) {
            timing.advance(apart);
            judged = errors.judged(ERROR);
            assertTrue(judged.getMessage().contains("Input/output error"));
        }
        return ((StoreFailure) judged).kind();
    }

    @Test
    void aDiskThatIsAwayForAMomentIsNotDamaged() {
        assertEquals(Kind.UNREADABLE, last(ReadErrors.ENOUGH - 1, 2_500));
        timing.advance(ReadErrors.WITHIN);
        assertEquals(Kind.UNREADABLE, last(ReadErrors.ENOUGH - 1, 2_500));
    }

    @Test
    void oneThatGoesOnFailingIs() {
        assertEquals(Kind.DAMAGED, last(ReadErrors.ENOUGH, 2_500));
    }

    @Test
    void whatElseGoesWrongIsNoneOfIt() {
        StoreFailure other = new StoreFailure(Kind.REFUSED, "another reason");
        for (int i = 0; i < 2 * ReadErrors.ENOUGH; i++) {
            assertSame(other, errors.judged(other));
        }
    }
}
