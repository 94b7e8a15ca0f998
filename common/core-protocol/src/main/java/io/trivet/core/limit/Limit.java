package io.trivet.core.limit;

import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the use of one cache, budget or queue. Its owner decides what happens at the maximum, and reports each
 * refusal. Any thread may use it.
 */
public final class Limit {
    private static final long NOT_REFUSING = Long.MIN_VALUE;

    /** Without requests, nobody can tell whether a limit still refuses them. */
    private static final long FORGET_REFUSALS_MILLIS = 300_000;

    private final LimitRegistry owner;
    private final LimitName name;
    private final long max;
    private final AtomicLong used = new AtomicLong();
    private volatile long usedAtFirstRefusal = NOT_REFUSING;
    private volatile long firstRefusalAt;
    private volatile long lastRefusalAt;

    Limit(LimitRegistry owner, LimitName name, long max) {
        this.owner = owner;
        this.name = name;
        this.max = max;
    }

    public LimitName name() {
        return name;
    }

    public OptionalInt partition() {
        return owner.partition();
    }

    public long max() {
        return max;
    }

    public long used() {
        return used.get();
    }

    public boolean hasRoom(long amount) {
        return amount <= max - used();
    }

    /** Counts the amount if it fits, and otherwise a refusal. Two threads cannot both take the last room. */
    public boolean tryTake(long amount) {
        if (used.addAndGet(amount) > max) {
            used.addAndGet(-amount);
            refuse();
            return false;
        }
        return true;
    }

    /** Counts an amount without a check. */
    public void add(long amount) {
        if (amount != 0 && used.addAndGet(amount) < usedAtFirstRefusal) {
            usedAtFirstRefusal = NOT_REFUSING;
        }
    }

    public void release(long amount) {
        add(-amount);
    }

    /** For an owner whose collection knows its size. Only one thread may change such a limit. */
    public void set(long amount) {
        add(amount - used());
    }

    /** Counts that work was rejected, dropped or delayed for lack of room. Returns the name for the error. */
    public LimitName refuse() {
        long now = owner.nowMillis();
        if (!isRefusing(now)) {
            firstRefusalAt = now;
            usedAtFirstRefusal = used();
        }
        lastRefusalAt = now;
        owner.countRefusal(name);
        return name;
    }

    /** Counts that the limit was reached, although no work has to fail or to wait for it. */
    public void overflow() {
        owner.countRefusal(name);
    }

    /**
     * Returns for how long the limit has refused work without giving anything back. Mere overload keeps this near
     * zero, because finished work makes room for new work all the time. Small messages that come and go on top of a
     * leak do not hide it. A limit that is half empty refuses only what is too large, which is not a fault.
     */
    public long stuckMillis() {
        boolean isStuck = isRefusing(owner.nowMillis()) && used() > max / 2 && name.use() != LimitName.Use.HELD;
        return isStuck ? Math.max(0, lastRefusalAt - firstRefusalAt) : 0;
    }

    private boolean isRefusing(long now) {
        return usedAtFirstRefusal != NOT_REFUSING && now - lastRefusalAt <= FORGET_REFUSALS_MILLIS;
    }
}
