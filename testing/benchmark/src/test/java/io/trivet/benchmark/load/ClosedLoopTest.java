package io.trivet.benchmark.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.benchmark.load.ClosedLoop.Verdict;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.UserError;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ClosedLoopTest {
    private static final Duration SHORT = Duration.ofMillis(500);

    private static CompletableFuture<Verdict> later(Verdict verdict) {
        return new CompletableFuture<Verdict>().completeOnTimeout(verdict, 1, TimeUnit.MILLISECONDS);
    }

    @Test
    void countsOperationsByVerdict() {
        AtomicInteger asked = new AtomicInteger();
        AtomicInteger unknown = new AtomicInteger();
        List<ClosedLoop.Client> clients = List.of(
                () -> {
                    asked.incrementAndGet();
                    return later(Verdict.APPLIED);
                },
                () -> {
                    unknown.incrementAndGet();
                    return later(Verdict.UNKNOWN);
                });
        ClosedLoop loop = new ClosedLoop(2, clients::get, new Cancellation());
        ClosedLoop.Outcome outcome = loop.run(SHORT);
        assertEquals(asked.get(), outcome.sample().operations());
        assertEquals(unknown.get(), outcome.unknown());
        assertEquals(unknown.get(), outcome.sample().errors());
        assertTrue(outcome.sample().latencies().percentileMillis(50) >= 1);
    }

    @Test
    void reportsAClientException() {
        ClosedLoop loop = new ClosedLoop(
                1,
                number -> () -> CompletableFuture.failedFuture(new IllegalStateException("broken")),
                new Cancellation());
        assertTrue(assertThrows(UserError.class, () -> loop.run(SHORT))
                .getMessage()
                .contains("broken"));
    }
}
