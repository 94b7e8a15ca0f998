package io.trivet.memory;

import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Limits the bytes that a node holds for clients and for other nodes. A node has one budget. Its components take
 * {@linkplain #part parts} of it, each with a limit of its own. Any thread may use it.
 */
public final class MemoryBudget {
    /** The rest of the heap is for caches, for the node itself, and for short-lived copies. */
    private static final int HEAP_DIVISOR = 4;

    private final Optional<MemoryBudget> parent;
    private final LimitRegistry limits;
    private final Limit bytes;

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

    public MemoryBudget(LimitRegistry limits, long maxBytes) {
        this(Optional.empty(), limits, limits.open(LimitName.MEMORY, maxBytes));
    }

    private MemoryBudget(Optional<MemoryBudget> parent, LimitRegistry limits, Limit bytes) {
        this.parent = parent;
        this.limits = limits;
        this.bytes = bytes;
    }

    /** Creates the budget of a real node, and with it the node's list of limits. */
    public static MemoryBudget ofHeap() {
        LimitRegistry limits = new LimitRegistry(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()), Map.of());
        return new MemoryBudget(limits, Runtime.getRuntime().maxMemory() / HEAP_DIVISOR);
    }

    /** Returns the list of all limits of this node. */
    public LimitRegistry limits() {
        return limits;
    }

    /** The bytes of a part also count against this budget. */
    public MemoryBudget part(LimitName name, long maxBytes) {
        return new MemoryBudget(Optional.of(this), limits, limits.open(name, Math.min(limit(), maxBytes)));
    }

    public long limit() {
        return bytes.max();
    }

    public long used() {
        return bytes.used();
    }

    public boolean hasRoom(long amount, Priority priority) {
        return amount <= room(priority);
    }

    /** The result is negative if the budget is already too full for this priority. */
    public long room(Priority priority) {
        return parent.isPresent()
                ? Math.min(limit() - used(), parent.get().room(priority))
                : priority.of(limit()) - used();
    }

    /** Counts a refusal for this budget, or for the enclosing one that has even less room. Returns its name. */
    public LimitName refuse(Priority priority) {
        return parent.filter(outer -> outer.room(priority) < limit() - used())
                .map(outer -> outer.refuse(priority))
                .orElseGet(bytes::refuse);
    }

    /** Counts before it checks, so that two threads cannot both take the last free bytes. */
    public boolean tryReserve(long amount, Priority priority) {
        reserve(amount);
        if (hasRoom(0, priority)) {
            return true;
        }
        release(amount);
        refuse(priority);
        return false;
    }

    /** Counts bytes that cannot be refused. The caller must bound them in another way. */
    public void reserve(long amount) {
        bytes.add(amount);
        if (parent.isPresent()) {
            parent.get().reserve(amount);
        }
    }

    public void release(long amount) {
        reserve(-amount);
    }
}
