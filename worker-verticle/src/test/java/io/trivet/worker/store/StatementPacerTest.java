package io.trivet.worker.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.Scheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StatementPacerTest {
    private static final int MAX_INTERVAL_MILLIS = 6;
    private static final int MANY = 10;

    private final Clock clock = new Clock();
    private final StatementPacer pacer = new StatementPacer(clock, MAX_INTERVAL_MILLIS);
    private int retries;

    private boolean mayStart() {
        return pacer.mayStart(() -> retries++);
    }

    private void statement(int requests, long millis) {
        pacer.onStarted(requests);
        clock.now += millis;
        pacer.onFinished(TimeUnit.MILLISECONDS.toNanos(millis));
    }

    @Test
    void smallBatchesAreNotDelayed() {
        statement(1, 3);
        pacer.onStarted(2);
        assertTrue(mayStart());
        assertEquals(List.of(), clock.timers);
    }

    @Test
    void aBusyLaneWaitsTwiceTheLastDuration() {
        statement(MANY, 2);
        pacer.onStarted(MANY);
        assertFalse(mayStart());
        assertFalse(mayStart());
        assertEquals(List.of(4L), clock.timers, "one timer for both");
        clock.now += 4;
        clock.fire();
        assertEquals(1, retries);
        assertTrue(mayStart());
    }

    @Test
    void theDelayIsCapped() {
        statement(MANY, 1_000);
        pacer.onStarted(MANY);
        assertFalse(mayStart());
        assertEquals(List.of((long) MAX_INTERVAL_MILLIS), clock.timers);
    }

    @Test
    void roundsDurationsUpToAMillisecond() {
        pacer.onStarted(MANY);
        pacer.onFinished(TimeUnit.MICROSECONDS.toNanos(200));
        pacer.onStarted(MANY);
        assertFalse(mayStart());
        assertEquals(List.of(2L), clock.timers);
    }

    /** A clock that the test advances. */
    private static final class Clock implements Scheduler {
        private final List<Long> timers = new ArrayList<>();
        private final List<Runnable> tasks = new ArrayList<>();
        private long now = -1_000;

        void fire() {
            tasks.forEach(Runnable::run);
        }

        @Override
        public long nowMillis() {
            return now;
        }

        @Override
        public long wallClockMillis() {
            return now;
        }

        @Override
        public Cancellable schedule(long millis, Runnable task) {
            timers.add(millis);
            tasks.add(task);
            return () -> tasks.remove(task);
        }

        @Override
        public void runAtEndOfTurn(Runnable task) {
            throw new UnsupportedOperationException();
        }
    }
}
