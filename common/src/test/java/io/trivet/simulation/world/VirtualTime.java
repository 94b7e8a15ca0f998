package io.trivet.simulation.world;

import io.trivet.ListenerFailures;
import io.trivet.core.Scheduler;

/**
 * Drives a run by executing events in the order of their virtual time, in milliseconds. Events with the same time run
 * in the order in which they were scheduled.
 *
 * <p>Most events are due soon and go into a timer wheel with one list per millisecond. Later events wait in an {@link
 * EventHeap}. They enter their list before any new event can, which preserves the order.
 */
public final class VirtualTime {
    private static final int WHEEL_SLOTS = 1 << 10;

    private static final int MASK = WHEEL_SLOTS - 1;

    private final Event[] heads = new Event[WHEEL_SLOTS];
    private final Event[] tails = new Event[WHEEL_SLOTS];
    private final EventHeap later = new EventHeap();
    private int eventsInWheel;
    private long now;
    private long sequence;
    private long executed;
    private long executedBefore;

    public VirtualTime() {
        ListenerFailures.rethrowOnThisThread();
    }

    public long now() {
        return now;
    }

    /** Counts the events run so far. */
    public long executed() {
        return executed;
    }

    /** Counts the events run in the current millisecond. */
    public long executedNow() {
        return executed - executedBefore;
    }

    /** Counts the queued events, including some cancelled ones. */
    public int waiting() {
        return eventsInWheel + later.size();
    }

    /** Runs the task after the delay in milliseconds, and after all events already scheduled for that time. */
    public Event schedule(long delay, Runnable task) {
        Event event = new Event(task);
        enqueue(delay, event);
        return event;
    }

    /** An event may be enqueued only once. */
    void enqueue(long delay, Event event) {
        event.at = Math.addExact(now, Math.max(0, delay));
        event.sequence = sequence++;
        if (event.at - now < WHEEL_SLOTS) {
            append(event);
        } else {
            later.add(event);
        }
    }

    private void append(Event event) {
        int slot = (int) event.at & MASK;
        if (heads[slot] == null) {
            heads[slot] = event;
        } else {
            tails[slot].next = event;
        }
        tails[slot] = event;
        eventsInWheel++;
    }

    /** Runs the next event. Returns false if there is none. */
    public boolean step() {
        return stepWithin(Long.MAX_VALUE);
    }

    /** Runs all events up to and including this time, and then sets the clock to it. */
    public void runUntil(long time) {
        boolean more = true;
        while (more) {
            more = stepWithin(time);
        }
        if (time > now) {
            moveTo(time);
        }
    }

    private boolean stepWithin(long time) {
        while (advance(time)) {
            Event next = poll();
            if (!next.isCancelled()) {
                executed++;
                next.fire();
                return true;
            }
        }
        return false;
    }

    /** Moves the clock to the next event. Returns false if no event is due by the given time. */
    private boolean advance(long time) {
        if (eventsInWheel == 0 && later.size() == 0) {
            return false;
        }
        long next = eventsInWheel == 0 ? later.firstTime() : now;
        while (eventsInWheel > 0 && heads[(int) next & MASK] == null) {
            next++;
        }
        if (next > time) {
            return false;
        }
        if (next != now) {
            moveTo(next);
        }
        return true;
    }

    /** No event may be due before the given time. */
    private void moveTo(long time) {
        now = time;
        executedBefore = executed;
        while (later.size() > 0 && later.firstTime() - now < WHEEL_SLOTS) {
            append(later.poll());
        }
    }

    private Event poll() {
        int slot = (int) now & MASK;
        Event first = heads[slot];
        heads[slot] = first.next;
        first.next = null;
        eventsInWheel--;
        return first;
    }

    /** A scheduled task that can be cancelled. */
    public static class Event implements Scheduler.Cancellable, Runnable {
        private static final Runnable CANCELLED = () -> {};

        private Runnable task;
        private Event next;
        private EventHeap queue;
        private long at;
        private long sequence;

        Event(Runnable task) {
            this.task = task;
        }

        @Override
        public final void cancel() {
            if (task != CANCELLED) {
                task = CANCELLED;
                if (queue != null) {
                    queue.onCancelled();
                }
            }
        }

        public final boolean isCancelled() {
            return task == CANCELLED;
        }

        /** Called when the event is due. Subclasses may postpone or drop the task. */
        void fire() {
            run();
        }

        @Override
        public final void run() {
            task.run();
        }

        final long at() {
            return at;
        }

        final void setHeap(EventHeap place) {
            queue = place;
        }

        final boolean isBefore(Event other) {
            return at < other.at || at == other.at && sequence < other.sequence;
        }
    }
}
