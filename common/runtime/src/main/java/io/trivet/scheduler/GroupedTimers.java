package io.trivet.scheduler;

import io.trivet.core.Scheduler.Cancellable;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;

/**
 * Lets tasks that are due at about the same time share one Vert.x timer. Every operation sets several timers and
 * cancels nearly all of them, so both must be cheap.
 */
final class GroupedTimers {
    /** Sharing postpones a task by at most its delay divided by this number, up to {@link #MAX_LATENESS_MILLIS}. */
    private static final int DELAY_DIVISOR = 32;

    private static final long MAX_LATENESS_MILLIS = 32;
    private static final int SPARE_ENTRIES = 1_000;

    private final Vertx vertx;
    private final Map<Long, Slot> slots = new HashMap<>();

    GroupedTimers(Vertx vertx) {
        this.vertx = vertx;
    }

    /** The delay is at least one millisecond, the minimum of a Vert.x timer. */
    Cancellable after(long now, long millis, Runnable task) {
        long delay = Math.max(1, millis);
        long granularity = Math.clamp(delay / DELAY_DIVISOR, 1, MAX_LATENESS_MILLIS);
        long due = Math.ceilDiv(now + delay, granularity) * granularity;
        return slots.computeIfAbsent(due, at -> new Slot(at, at - now)).add(task);
    }

    /** The tasks that share one timer. */
    private final class Slot {
        private final long due;
        private final long timer;
        private final Queue<Entry> entries = new ArrayDeque<>();
        private int pending;

        Slot(long due, long delay) {
            this.due = due;
            this.timer = vertx.setTimer(delay, fired -> fire());
        }

        Entry add(Runnable task) {
            Entry entry = new Entry(this, task);
            entries.add(entry);
            pending++;
            return entry;
        }

        /** If a task throws, the remaining tasks run in a later turn of the event loop. */
        private void fire() {
            slots.remove(due, this);
            try {
                while (!entries.isEmpty()) {
                    entries.remove().run();
                }
            } finally {
                if (!entries.isEmpty()) {
                    vertx.runOnContext(turn -> fire());
                }
            }
        }

        void entryCancelled() {
            if (--pending == 0 && slots.remove(due, this)) {
                vertx.cancelTimer(timer);
            } else if (entries.size() > 2 * pending + SPARE_ENTRIES) {
                // Overlapping long polls wait for the same distant expiry, so their slot never becomes empty.
                entries.removeIf(entry -> entry.task == Entry.NOTHING);
            }
        }
    }

    private static final class Entry implements Cancellable {
        private static final Runnable NOTHING = () -> {};

        private final Slot slot;
        private Runnable task;

        Entry(Slot slot, Runnable task) {
            this.slot = slot;
            this.task = task;
        }

        void run() {
            Runnable due = task;
            task = NOTHING;
            due.run();
        }

        @Override
        public void cancel() {
            if (task != NOTHING) {
                task = NOTHING;
                slot.entryCancelled();
            }
        }
    }
}
