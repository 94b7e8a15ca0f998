package io.trivet.server;

import io.trivet.core.Scheduler.Cancellable;
import io.vertx.core.Vertx;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Queue;

/**
 * The timers of one event loop. Each operation has several, and nearly all are called off before they are due: so those
 * that are due at about the same time share one of Vert.x, and setting one is putting it into a list.
 */
final class SharedTimers {
    /** A timer is late by no more than this part of its time, */
    private static final int DELAY_DIVISOR = 32;
    /** and by no more than so many milliseconds. */
    private static final long MAX_LATENESS_MILLIS = 32;

    private final Vertx vertx;
    private final Map<Long, Slot> slots = new HashMap<>();

    SharedTimers(Vertx vertx) {
        this.vertx = vertx;
    }

    /** After at least a millisecond: a timer of Vert.x cannot be shorter. */
    Cancellable after(long now, long millis, Runnable task) {
        long delay = Math.max(1, millis);
        long granularity = Math.max(1, Math.min(delay / DELAY_DIVISOR, MAX_LATENESS_MILLIS));
        long due = Math.floorDiv(now + delay + granularity - 1, granularity) * granularity;
        return slots.computeIfAbsent(due, at -> new Slot(at, at - now)).add(task);
    }

    /** All that is due at one moment. */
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

        /** Those that follow one that throws are run in a turn of their own. */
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
