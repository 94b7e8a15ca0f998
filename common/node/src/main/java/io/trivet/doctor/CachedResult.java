package io.trivet.doctor;

import io.trivet.core.Scheduler;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.function.Supplier;

/** Gives all callers the result of one run of a task, so that many requests cost no more than one in each second. */
final class CachedResult<T> {
    private static final long REUSE_MILLIS = 1_000;

    private final Scheduler scheduler;
    private final Supplier<Future<T>> task;
    private Optional<Future<T>> current = Optional.empty();

    /** @param task must complete on the scheduler's event loop, within a time limit */
    CachedResult(Scheduler scheduler, Supplier<Future<T>> task) {
        this.scheduler = scheduler;
        this.task = task;
    }

    Future<T> get() {
        if (current.isEmpty()) {
            current = Optional.of(task.get()
                    .andThen(done -> scheduler.schedule(REUSE_MILLIS, () -> current = Optional.empty())));
        }
        return current.get();
    }
}
