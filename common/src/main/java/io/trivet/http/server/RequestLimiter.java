package io.trivet.http.server;

import io.trivet.core.data.KeyState;
import io.trivet.http.backend.HttpApiSettings.Capacity;
import io.trivet.memory.MemoryBudget;
import io.trivet.memory.MemoryBudget.Priority;
import io.vertx.core.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the number of concurrent requests on a node, and their memory. Excess requests are rejected before their
 * bodies are read, so a flood costs little. All event loops share one instance.
 */
public final class RequestLimiter {
    /** Large responses leave 1/16 of the client memory to small requests. */
    private static final int SMALL_RESERVE_DIVISOR = 16;

    /**
     * Large uploads leave 1/6 of the client memory to responses. Otherwise a read could fail after its value was
     * fetched.
     */
    private static final int RESPONSE_RESERVE_DIVISOR = 6;

    /** Requests above this size are bulk work, which has a lower priority than single values. */
    private static final int BULK_BYTES = 3 << 20;

    /** Strangers can fill the memory for unverified requests, so it is only 1/8 of the client memory. */
    private static final int UNVERIFIED_DIVISOR = 8;

    private final MemoryBudget clients;
    private final MemoryBudget memory;
    private final MemoryBudget unverified;
    private final AdaptiveRequestLimit adaptiveLimit;
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicLong refused = new AtomicLong();

    /**
     * @param slowMillis a higher latency indicates overload
     * @param clients the clients' part of the node's memory budget
     */
    public RequestLimiter(Capacity limits, long slowMillis, MemoryBudget clients) {
        this.clients = clients;
        this.memory = clients.part(limits.bytes());
        this.unverified = clients.part(clients.limit() / UNVERIFIED_DIVISOR);
        this.adaptiveLimit = new AdaptiveRequestLimit(limits.requests(), slowMillis, System.nanoTime());
    }

    /** Returns the current limit on concurrent requests. */
    public int limit() {
        return adaptiveLimit.limit(System.nanoTime(), requests.get());
    }

    public void recordLatency(long nanos) {
        adaptiveLimit.recordLatency(nanos);
    }

    public int requests() {
        return requests.get();
    }

    public long bytes() {
        return memory.used();
    }

    public long refused() {
        return refused.get();
    }

    /** Throws if the node is overloaded. Takes no slot, so that a slow upload does not block other requests. */
    void checkCapacity() {
        if (requests.get() >= limit() || isFull()) {
            throw overloaded();
        }
    }

    boolean isFull() {
        return !memory.hasRoom(0, Priority.SMALL);
    }

    /** Counts a request's body while its token is being verified, which may take seconds. Fails if it does not fit. */
    Future<Caller> holdUntilVerified(Future<Caller> caller, long bodyBytes) {
        if (caller.isComplete()) {
            return caller;
        }
        return unverified.tryReserve(bodyBytes, Priority.SMALL)
                ? caller.andThen(verified -> unverified.release(bodyBytes))
                : Future.failedFuture(overloaded());
    }

    public Ticket newTicket() {
        return new Ticket();
    }

    public ProblemException overloaded() {
        refused.incrementAndGet();
        return new ProblemException(
                ProblemType.OVERLOADED,
                "This node is overloaded. Nothing was changed. Retry in a second, or use another node.");
    }

    /** The slot and the memory that one request holds. Use it only on the request's event loop. */
    public final class Ticket {
        private long heldBytes;
        private boolean holdsSlot;
        private boolean released;

        private Ticket() {}

        /** Throws if all slots are taken. */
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

        /** Reserves memory for incoming data, or throws. */
        public void reserve(long more) {
            checkRoom(more);
            resize(heldBytes + more);
        }

        /** Reserves memory for a response, or throws. */
        public void reserveResponse(long more) {
            checkRoom(more, Priority.RESPONSE);
            resize(heldBytes + more);
        }

        /** Sets the reservation without checking the limit, for bytes that are already allocated. */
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
