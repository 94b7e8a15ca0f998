package io.trivet;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/** Measures the heap that a task allocates. Unlike time, this does not depend on the load of the machine. */
public final class Allocation {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    private Allocation() {}

    /** A task that exceeds the limit runs a second time, because its first run may have loaded classes. */
    public static void assertAtMost(long maxBytes, Runnable task) {
        if (measure(task) > maxBytes) {
            long bytes = measure(task);
            assertTrue(bytes <= maxBytes, () -> "allocated " + bytes + " bytes; the limit is " + maxBytes);
        }
    }

    private static long measure(Runnable task) {
        long before = THREADS.getCurrentThreadAllocatedBytes();
        task.run();
        return THREADS.getCurrentThreadAllocatedBytes() - before;
    }
}
