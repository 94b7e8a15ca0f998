package io.trivet.membership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.trivet.core.topology.WorkerSet;
import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import io.trivet.fixture.VirtualTime;
import io.trivet.scheduler.NodeClock;
import io.vertx.core.Future;
import java.util.Arrays;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs as worker 0 of three. */
final class ClockComparisonTest {
    private static final long MINUTE = 60_000;

    private final VirtualTime time = new VirtualTime();
    private final SimScheduler scheduler = new SimScheduler(time, 0, SimWallClock.exact());
    private final long[] errors = new long[3];
    private final NodeClock clock = new NodeClock(() -> systemClockOf(0), scheduler::nowMillis);
    private WorkerSet workers = WorkerSet.of(0, 1, 2);
    private Set<Integer> silent = Set.of();
    private long responseMillis = 1;

    private long systemClockOf(int worker) {
        return scheduler.wallClockMillis() + errors[worker];
    }

    private void start() {
        new ClockComparison(
                        clock,
                        scheduler,
                        () -> workers,
                        worker -> silent.contains(worker)
                                ? Future.failedFuture("silent")
                                : scheduler.delay(responseMillis).map(systemClockOf(worker)))
                .start();
        pass(1_000);
    }

    private void pass(long millis) {
        time.runUntil(time.now() + millis);
    }

    private void assertClock(long error, boolean wrong) {
        assertEquals(error, clock.millis() - scheduler.wallClockMillis());
        assertEquals(wrong, clock.isWrong());
    }

    @ParameterizedTest
    @ValueSource(longs = {MINUTE, -MINUTE})
    void aJumpIsIgnoredAtOnceAndThenFoundWrong(long jump) {
        start();
        errors[0] = jump;
        assertClock(0, false);
        pass(500);
        assertClock(0, true);
        assertEquals(jump, clock.errorMillis());
        errors[0] = 0;
        assertClock(0, false);
    }

    @Test
    void aNodeThatStartsWithAWrongClockUsesTheTimeOfTheMajority() {
        errors[0] = MINUTE;
        assertEquals(0, clock.agreedMillis());
        start();
        assertClock(0, true);
        assertEquals(clock.millis(), clock.agreedMillis());
    }

    @Test
    void withoutAnAgreementThingsEndByTheTimeThatAMajorityHasReached() {
        errors[0] = 3_000;
        errors[1] = 1_500;
        silent = Set.of(1, 2);
        start();
        assertEquals(0, clock.agreedMillis());
        silent = Set.of(1);
        pass(1_000);
        assertEquals(systemClockOf(2), clock.agreedMillis());
        silent = Set.of();
        pass(1_000);
        assertEquals(systemClockOf(1), clock.agreedMillis());
    }

    @Test
    void anotherWorkersClockChangesNothing() {
        errors[1] = MINUTE;
        start();
        assertClock(0, false);
        silent = Set.of(2);
        pass(MINUTE);
        assertClock(0, false);
    }

    @Test
    void aJumpStaysIgnoredWithoutAMajority() {
        start();
        silent = Set.of(2);
        errors[0] = MINUTE;
        pass(MINUTE);
        assertClock(0, false);
        assertEquals(MINUTE, clock.errorMillis());
    }

    @Test
    void aSingleWorkerFollowsItsClock() {
        workers = WorkerSet.of(0);
        start();
        errors[0] = MINUTE;
        pass(500);
        assertClock(MINUTE, false);
    }

    /** The monotonic clock of a suspended machine stands still, so all system clocks seem to jump. */
    @Test
    void aSuspensionDuringAComparisonIsNotAWrongClock() {
        responseMillis = ClockComparison.MAX_READING_MILLIS;
        start();
        pass(4_500);
        Arrays.fill(errors, MINUTE);
        assertNeverWrong();
        assertClock(MINUTE, false);
    }

    @ParameterizedTest
    @ValueSource(longs = {999, 5_000, 30_000})
    void aDelayIsNotAWrongClock(long millis) {
        responseMillis = millis;
        start();
        assertNeverWrong();
        assertClock(0, false);
    }

    private void assertNeverWrong() {
        for (long passed = 0; passed < MINUTE; passed += 100) {
            pass(100);
            assertFalse(clock.isWrong());
        }
    }
}
