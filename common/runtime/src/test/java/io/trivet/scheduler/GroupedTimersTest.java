package io.trivet.scheduler;

import io.trivet.core.Scheduler;
import io.trivet.fixture.Waits;
import io.vertx.core.Vertx;
import io.vertx.junit5.VertxExtension;
import java.lang.ref.WeakReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
final class GroupedTimersTest {
    @Test
    void aDistantTimerDoesNotKeepTheCancelledTasksThatSharedIt(Vertx vertx) {
        GroupedTimers timers = new GroupedTimers(vertx);
        Supplier<Scheduler.Cancellable> inAnHour = () -> timers.after(0, 3_600_000, () -> {});
        inAnHour.get();
        WeakReference<Scheduler.Cancellable> early = new WeakReference<>(inAnHour.get());
        early.get().cancel();

        Stream.generate(inAnHour).limit(2_000).forEach(Scheduler.Cancellable::cancel);

        Waits.awaitInCluster(() -> {
            System.gc();
            return early.refersTo(null);
        });
    }
}
