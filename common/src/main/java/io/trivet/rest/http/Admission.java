package io.trivet.rest.http;

import io.trivet.core.data.KeyState;
import io.trivet.memory.MemoryBudget;
import io.trivet.memory.MemoryBudget.Priority;
import io.trivet.rest.port.RestSettings.Load;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the requests that one node works on, in number and in bytes. A request above a limit is refused before its
 * content is read. So a flood costs little, and admitted requests are served. All event loops share it.
 */
public final class Admission {
    /** Large requests leave this part of the clients' memory to small ones. */
    private static final int PART_FOR_SMALL = 16;

    /** Large uploads leave this part to answers. Otherwise a read would be refused after its value was fetched. */
    private static final int PART_FOR_ANSWERS = 6;

    /** A request that needs more than this is bulk work, which gives way to single values. */
    private static final int BULK = 3 << 20;

    private final MemoryBudget clients;
    private final MemoryBudget memory;
    private final Throttle throttle;
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicLong refused = new AtomicLong();

    /**
     * @param slowMillis operations that take longer are too many at once
     * @param clients the part of the node's memory budget that is for clients
     */
    public Admission(Load limits, long slowMillis, MemoryBudget clients) {
        this.clients = clients;
        this.memory = clients.part(limits.bytes());
        this.throttle = new Throttle(limits.requests(), slowMillis, System.nanoTime());
    }

    /** How many requests may be under way now. */
    public int limit() {
        return throttle.limit(System.nanoTime(), requests.get());
    }

    /** An operation was done, and took so long. */
    public void done(long nanos) {
        throttle.done(nanos);
    }

    public int requests() {
        return requests.get();
    }

    public long bytes() {
        return memory.used();
    }

    /** How many requests were refused so far. */
    public long refused() {
        return refused.get();
    }

    /** Throws if the node is overloaded. The request takes no place yet, so a slow sender keeps nobody out. */
    void check() {
        if (requests.get() >= limit() || isFull()) {
            throw overloaded();
        }
    }

    boolean isFull() {
        return !memory.hasRoom(0, Priority.SMALL);
    }

    public Ticket ticket() {
        return new Ticket();
    }

    public Refusal overloaded() {
        refused.incrementAndGet();
        return new Refusal(
                ProblemType.OVERLOADED,
                "This node is overloaded: it holds too many requests or bytes. Nothing was changed."
                        + " Retry in a second, or ask another node.");
    }

    /** The place and the bytes of one request. Belongs to the request's event loop. */
    public final class Ticket {
        private long held;
        private boolean inside;
        private boolean released;

        private Ticket() {}

        /** Takes a place among the requests under way, or throws. */
        void enter() {
            if (requests.incrementAndGet() > limit()) {
                requests.decrementAndGet();
                throw overloaded();
            }
            inside = true;
        }

        void leave() {
            requests.addAndGet(inside ? -1 : 0);
            inside = false;
        }

        /** Throws if {@link #reserve} would throw now. */
        void checkRoom(long more) {
            checkRoom(more, held + more > BULK ? Priority.BULK : Priority.NEW_REQUEST);
        }

        private void checkRoom(long more, Priority ofLarge) {
            if (!fits(more, ofLarge)) {
                throw overloaded();
            }
        }

        public boolean hasRoomForAnswer(long more) {
            return fits(more, Priority.ANSWER);
        }

        private boolean fits(long more, Priority ofLarge) {
            int part = ofLarge == Priority.ANSWER ? PART_FOR_SMALL : PART_FOR_ANSWERS;
            return held + more <= KeyState.Content.LARGE_BYTES
                    ? memory.hasRoom(more, Priority.SMALL)
                    : memory.hasRoom(more, ofLarge)
                            && clients.used() + more <= clients.limit() - clients.limit() / part;
        }

        /** Makes room for content that is about to arrive, or throws. */
        public void reserve(long more) {
            checkRoom(more);
            resize(held + more);
        }

        /** Makes room for an answer, or throws. */
        public void reserveAnswer(long more) {
            checkRoom(more, Priority.ANSWER);
            resize(held + more);
        }

        /** Counts exactly this many bytes from now on. They exist already and cannot be refused. */
        void resize(long bytes) {
            if (!released) {
                memory.reserve(bytes - held);
                held = bytes;
            }
        }

        public void release() {
            resize(0);
            leave();
            released = true;
        }
    }
}
