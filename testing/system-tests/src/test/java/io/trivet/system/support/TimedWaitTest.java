package io.trivet.system.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trivet.fixture.Waits;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The system tests tell a broken guarantee from other failures by the type of the error, so waits must keep it. */
class TimedWaitTest {
    private static final Duration LONG = Duration.ofSeconds(30);

    private static AssertionError failureOf(Executable wait) {
        return assertThrows(AssertionError.class, wait);
    }

    @Test
    void anAssertionErrorPassesUnchanged() {
        AssertionError violation = new AssertionError("lost write");
        assertSame(violation, failureOf(() -> Waits.await("reading", LONG, Future.failedFuture(violation))));
        assertSame(
                violation,
                failureOf(() -> TimedWait.until("reading", LONG, () -> {
                    throw violation;
                })));
    }

    @Test
    void aTimeoutSaysWhatIsMissing() {
        assertEquals(
                "healing: timed out after 0 s. w1 is down",
                failureOf(() -> TimedWait.untilPromptly("healing", Duration.ZERO, () -> Optional.of("w1 is down")))
                        .getMessage());
        assertEquals(
                "reading: timed out after 0 s",
                failureOf(() -> Waits.await(
                                "reading",
                                Duration.ofMillis(1),
                                Promise.promise().future()))
                        .getMessage());
    }

    @Test
    void anAttemptRunsOnTheCallersThreadAndMaySucceedAfterTheLimit() {
        Thread caller = Thread.currentThread();
        TimedWait.untilPromptly("a slow command", Duration.ZERO, () -> {
            assertSame(caller, Thread.currentThread());
            TimedWait.sleep(Duration.ofMillis(50));
            return Optional.empty();
        });
    }
}
