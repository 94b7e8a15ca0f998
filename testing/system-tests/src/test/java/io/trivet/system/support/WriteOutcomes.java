package io.trivet.system.support;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.NotDoneException;
import io.trivet.api.OutcomeUnknownException;
import io.vertx.core.Future;
import java.util.concurrent.atomic.AtomicLong;

/** Counts the writes that are confirmed, and those with an unknown outcome. This class is thread-safe. */
public final class WriteOutcomes {
    private final AtomicLong done = new AtomicLong();
    private final AtomicLong unknown = new AtomicLong();

    /** Waits for the write, and returns whether it is confirmed. */
    public boolean count(Future<?> write) {
        try {
            write.await();
            done.incrementAndGet();
            return true;
        } catch (OutcomeUnknownException mayHaveHappened) {
            unknown.incrementAndGet();
            return false;
        } catch (NotDoneException hasNotHappened) {
            return false;
        }
    }

    public void add(WriteOutcomes other) {
        done.addAndGet(other.done.get());
        unknown.addAndGet(other.unknown.get());
    }

    /** @param count a stored number that each write has raised by one */
    public void assertExplains(long count) {
        long confirmed = done.get();
        assertTrue(
                confirmed > 0 && confirmed <= count && count <= confirmed + unknown.get(),
                "The stored number is " + count + ", after these confirmed writes: " + this);
    }

    @Override
    public String toString() {
        return done + " (" + unknown + " unknown)";
    }
}
