package io.trivet.http.server;

import io.trivet.core.data.KeyState;
import io.trivet.http.backend.HttpApiSettings.Capacity;
import io.trivet.memory.MemoryBudget;
import io.trivet.memory.MemoryBudget.Priority;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the requests that one node works on, in number and in bytes. A request above a limit is refused before its
 * content is read. So a flood costs little, and admitted requests are served. All event loops share it.
 */
public final class RequestLimiter {
    /** Large requests leave this part of the clients' memory to small ones. */
    private static final int SMALL_RESERVE_DIVISOR = 16;

    /** Large uploads leave this part to answers. Otherwise a read would be refused after its value was fetched. */
    private static final int RESPONSE_RESERVE_DIVISOR = 6;

    /** A request that needs more than this is bulk work, which gives way to single values. */
    private static final int BULK_BYTES = 3 << 20;

    private final MemoryBudget clients;
    private final MemoryBudget memory;
    private final AdaptiveRequestLimit adaptiveLimit;
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicLong refused = new AtomicLong();

    /**
     * @param slowMillis operations that take longer are too many at once
     * @param clients the part of the node's memory budget that is for clients
     */
    public RequestLimiter(Capacity limits, long slowMillis, MemoryBudget clients) {
        this.clients = clients;
        this.memory = clients.part(limits.bytes());
        this.adaptiveLimit = new AdaptiveRequestLimit(limits.requests(), slowMillis, System.nanoTime());
    }

    /** How many requests may be under way now. */
    public int limit() {
        return adaptiveLimit.limit(System.nanoTime(), requests.get());
    }

    /** An operation was done, and took so long. */
    public void recordLatency(long nanos) {
        adaptiveLimit.recordLatency(nanos);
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
    void checkCapacity() {
        if (requests.get() >= limit() || isFull()) {
            throw overloaded();
        }
    }

    boolean isFull() {
        return !memory.hasRoom(0, Priority.SMALL);
    }

    public Ticket newTicket() {
        return new Ticket();
    }

    public ProblemException overloaded() {
        refused.incrementAndGet();
        return new ProblemException(
                ProblemType.OVERLOADED,
                "This node is overloaded: it holds too many requests or bytes. Nothing was changed."
                        + " Retry in a second, or ask another node.");
    }

    /** The place and the bytes of one request. Belongs to the request's event loop. */
    public final class Ticket {
        private long heldBytes;
        private boolean holdsSlot;
        private boolean released;

        private Ticket() {}

        /** Takes a place among the requests under way, or throws. */
        void acquireSlot() {
            if (requests.incrementAndGet() > limit()) {
                requests.decrementAndGet();
                throw overloaded();
            }
            holdsSlot = true;
        }

        void releaseSlot() {
            requests.addAndGet(holdsSlot ? -1 : 0);
            holdsSlot = false;
        }

        /** Throws if {@link #reserve} would throw now. */
        void checkRoom(long more) {
            checkRoom(more, heldBytes + more > BULK_BYTES ? Priority.BULK : Priority.NEW_REQUEST);
        }

        private void checkRoom(long more, Priority priorityIfLarge) {
            if (!fits(more, priorityIfLarge)) {
                throw overloaded();
            }
        }

        public boolean hasRoomForResponse(long more) {
            return fits(more, Priority.RESPONSE);
        }

        private boolean fits(long more, Priority priorityIfLarge) {
            int divisor = priorityIfLarge == Priority.RESPONSE ? SMALL_RESERVE_DIVISOR : RESPONSE_RESERVE_DIVISOR;
            return heldBytes + more <= KeyState.Content.LARGE_BYTES
                    ? memory.hasRoom(more, Priority.SMALL)
                    : memory.hasRoom(more, priorityIfLarge)
                            && clients.used() + more <= clients.limit() - clients.limit() / divisor;
        }

        /** Makes room for content that is about to arrive, or throws. */
        public void reserve(long more) {
            checkRoom(more);
            resize(heldBytes + more);
        }

        /** Makes room for an answer, or throws. */
        public void reserveResponse(long more) {
            checkRoom(more, Priority.RESPONSE);
            resize(heldBytes + more);
        }

        /** Counts exactly this many bytes from now on. They exist already and cannot be refused. */
        void resize(long bytes) {
            if (!released) {
                memory.reserve(bytes - heldBytes);
                heldBytes = bytes;
            }
        }

        public void release() {
            resize(0);
            releaseSlot();
            released = true;
        }
    }
}
