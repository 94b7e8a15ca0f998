package io.trivet.client.impl.lock;

import io.trivet.client.impl.call.ResponseTimes;
import java.util.function.LongSupplier;

/**
 * The monotonic clock of {@link ResponseTimes}, plus the time for which this machine has been suspended since the
 * clock's creation. Only the wall clock shows that time. Create a clock before you ask for a lease or its renewal.
 */
final class LeaseClock {
    private final LongSupplier wallClock;
    private final long offset;
    private long suspendedMillis;

    LeaseClock() {
        this(System::currentTimeMillis);
    }

    LeaseClock(LongSupplier wallClock) {
        this.wallClock = wallClock;
        // Here and below, the order of the two readings keeps a stall between them from counting as a suspension.
        this.offset = -ResponseTimes.now() + wallClock.getAsLong();
    }

    /** Never goes back, even if the wall clock does. */
    synchronized long now() {
        suspendedMillis = Math.max(suspendedMillis, wallClock.getAsLong() - ResponseTimes.now() - offset);
        return ResponseTimes.now() + suspendedMillis;
    }
}
