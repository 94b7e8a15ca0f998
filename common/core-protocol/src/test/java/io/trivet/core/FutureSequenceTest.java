package io.trivet.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertx.core.Future;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FutureSequenceTest {
    private static final int STEPS = 100_000;

    @Test
    void manyStepsDoNotOverflowTheStack() {
        ArrayDeque<Runnable> pending = new ArrayDeque<>();
        Future<Void> all = FutureSequence.repeat(0, step -> {
            Optional<Integer> next = Optional.of(step + 1).filter(number -> number < STEPS);
            return step < STEPS / 2
                    ? Future.future(later -> pending.add(() -> later.complete(next)))
                    : Future.succeededFuture(next);
        });
        while (!pending.isEmpty()) {
            pending.remove().run();
        }
        assertTrue(all.succeeded());
    }

    @Test
    void anExceptionFailsTheSequenceAndEndsIt() {
        List<Integer> visited = new ArrayList<>();
        Future<Void> all = FutureSequence.forEach(List.of(1, 0, 2), divisor -> {
            visited.add(1 / divisor);
            return Future.succeededFuture();
        });
        assertInstanceOf(ArithmeticException.class, all.cause());
        assertEquals(List.of(1), visited);
    }
}
