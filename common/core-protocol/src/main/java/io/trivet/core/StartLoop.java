package io.trivet.core;

import java.util.function.BooleanSupplier;

/**
 * Starts the waiting work of a queue in a loop. Work that completes at once asks its queue to start the next work.
 * Thousands of such calls would overflow the stack, so a call from within the loop leaves the work to that loop.
 */
public final class StartLoop {
    private boolean running;

    public void runWhile(BooleanSupplier mayStart, Runnable startNext) {
        if (running) {
            return;
        }
        running = true;
        try {
            while (mayStart.getAsBoolean()) {
                startNext.run();
            }
        } finally {
            running = false;
        }
    }
}
