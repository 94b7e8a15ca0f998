package io.trivet.core.limit;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Lists the {@link Limit}s of a node. An owner that ends before its node, such as a leader, opens its limits in a scope
 * of its own, and closes that scope at its end. Any thread may use this class.
 */
public final class LimitRegistry {
    private final LongSupplier clock;
    private final Map<LimitName, Group> groups;
    private final OptionalInt partition;
    private final List<Limit> opened = new ArrayList<>();

    /** The limits of one name, from all scopes. */
    private record Group(long ceiling, Set<Limit> limits, LongAdder refusals) {}

    /**
     * @param clock gives milliseconds to any thread
     * @param ceilings lower these limits below what their owners ask for, so that a small load reaches them
     */
    public LimitRegistry(LongSupplier clock, Map<LimitName, Long> ceilings) {
        this(clock, new EnumMap<>(LimitName.class), OptionalInt.empty());
        for (LimitName name : LimitName.values()) {
            long ceiling = ceilings.getOrDefault(name, Long.MAX_VALUE);
            groups.put(name, new Group(ceiling, ConcurrentHashMap.newKeySet(), new LongAdder()));
        }
    }

    private LimitRegistry(LongSupplier clock, Map<LimitName, Group> groups, OptionalInt partition) {
        this.clock = clock;
        this.groups = groups;
        this.partition = partition;
    }

    /** For code that runs outside a node, where nobody reads the list. */
    public static LimitRegistry unread() {
        return new LimitRegistry(() -> 0, Map.of());
    }

    public synchronized Limit open(LimitName name, long max) {
        Limit limit = new Limit(this, name, Math.min(max, groups.get(name).ceiling));
        groups.get(name).limits.add(limit);
        opened.add(limit);
        return limit;
    }

    public LimitRegistry newScope() {
        return new LimitRegistry(clock, groups, OptionalInt.empty());
    }

    public LimitRegistry newScope(int ofPartition) {
        return new LimitRegistry(clock, groups, OptionalInt.of(ofPartition));
    }

    /** Takes the limits that this scope has opened off the list. Their refusals stay counted. */
    public synchronized void close() {
        opened.forEach(limit -> groups.get(limit.name()).limits.remove(limit));
    }

    /** Returns the node's limits of this name, in an order that differs between runs. */
    public Stream<Limit> named(LimitName name) {
        return groups.get(name).limits.stream();
    }

    /** Returns how often the limits of this name have refused work since the node has started. */
    public long refusals(LimitName name) {
        return groups.get(name).refusals.sum();
    }

    void countRefusal(LimitName name) {
        groups.get(name).refusals.increment();
    }

    long nowMillis() {
        return clock.getAsLong();
    }

    OptionalInt partition() {
        return partition;
    }
}
