package io.trivet.memory;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the bytes that a node holds for clients and for other nodes. A node has one budget. Its components take
 * {@linkplain #part parts} of it, each with a limit of its own. Any thread may use it.
 */
public final class MemoryBudget {
    /** The rest of the heap is for caches, for the node itself, and for short-lived copies. */
    private static final int HEAP_DIVISOR = 4;

    private final Optional<MemoryBudget> parent;
    private final long limit;
    private final AtomicLong used = new AtomicLong();

    /**
     * Says how full the node's budget may get for one kind of bytes. Each stage of a request may fill it further than
     * the stage before. Otherwise new requests could take the memory that admitted requests need to finish.
     */
    public enum Priority {
        /** A new request with a very large body. */
        BULK(30),
        /** Any other request that a gateway admits. */
        NEW_REQUEST(70),
        /** An operation that arrives at a worker. */
        OPERATION(80),
        /** A large message between nodes, such as rows for a replica. */
        TRANSFER(90),
        /** The response to an admitted request. */
        RESPONSE(98),
        /** Small messages, which must get through even under load. */
        SMALL(100);

        private final int percent;

        Priority(int percent) {
            this.percent = percent;
        }

        public long of(long budget) {
            return budget * percent / 100;
        }
    }

    public MemoryBudget(long limit) {
        this(Optional.empty(), limit);
    }

    private MemoryBudget(Optional<MemoryBudget> parent, long limit) {
        this.parent = parent;
        this.limit = limit;
    }

    public static MemoryBudget ofHeap() {
        return new MemoryBudget(Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
    }

    /** The bytes of a part also count against this budget. */
    public MemoryBudget part(long maxBytes) {
        return new MemoryBudget(Optional.of(this), Math.min(limit, maxBytes));
    }

    public long limit() {
        return limit;
    }

    public long used() {
        return used.get();
    }

    public boolean hasRoom(long bytes, Priority priority) {
        return bytes <= room(priority);
    }

    /** The result is negative if the budget is already too full for this priority. */
    public long room(Priority priority) {
        return parent.isPresent() ? Math.min(limit - used(), parent.get().room(priority)) : priority.of(limit) - used();
    }

    /** Counts before it checks, so that two threads cannot both take the last free bytes. */
    public boolean tryReserve(long bytes, Priority priority) {
        reserve(bytes);
        if (hasRoom(0, priority)) {
            return true;
        }
        release(bytes);
        return false;
    }

    /** Counts bytes that cannot be refused. The caller must bound them in another way. */
    public void reserve(long bytes) {
        used.addAndGet(bytes);
        if (parent.isPresent()) {
            parent.get().reserve(bytes);
        }
    }

    public void release(long bytes) {
        reserve(-bytes);
    }
}
