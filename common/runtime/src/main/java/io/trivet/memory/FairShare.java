package io.trivet.memory;

import io.trivet.core.limit.Limit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Counts how much of a bounded resource each user holds, and keeps a part of it free for the other users. The more a
 * user holds, the more it must leave free. So the rule needs no settings, and no knowledge of who will come. Any thread
 * may use this class.
 */
public final class FairShare {
    /** Stands for strangers, and for the node itself. Their amounts count towards the limit, but towards no share. */
    public static final String NO_USER = "";

    /** A user may hold this many times as much as is still free. So the first user gets eight ninths. */
    private static final int SHARE_OF_FREE = 8;

    private final Limit limit;
    private final BooleanSupplier hasSeveralUsers;
    private final Map<String, Long> byUser = new HashMap<>();
    private long heldByUsers;

    /** @param hasSeveralUsers while this is false, the only user gets the whole capacity */
    public FairShare(Limit limit, BooleanSupplier hasSeveralUsers) {
        this.limit = limit;
        this.hasSeveralUsers = hasSeveralUsers;
    }

    public Limit limit() {
        return limit;
    }

    public synchronized boolean hasRoom(String user, long amount) {
        return limit.max() - heldByUsers - amount >= keptFromUser(user, 0);
    }

    /** Counts the amount if it fits into the user's share, and otherwise a refusal. */
    public synchronized boolean tryTake(String user, long amount) {
        if (!hasRoom(user, amount)) {
            limit.refuse();
            return false;
        }
        add(user, amount);
        return true;
    }

    /** Counts an amount without a check. A negative amount gives it back. */
    public void add(String user, long amount) {
        limit.add(amount);
        if (amount != 0 && !user.equals(NO_USER)) {
            synchronized (this) {
                heldByUsers += amount;
                byUser.merge(user, amount, (held, more) -> held + more == 0 ? null : held + more);
            }
        }
    }

    /**
     * Returns how much this user must leave free, for a resource that knows best itself how much is free.
     *
     * @param ofThisRequest the amount that the asking request already holds. It does not count, so that a user's only
     *     request may take everything.
     */
    public synchronized long keptFromUser(String user, long ofThisRequest) {
        long held = byUser.getOrDefault(user, 0L) - ofThisRequest;
        return held > 0 && hasSeveralUsers.getAsBoolean() ? Math.ceilDiv(held, SHARE_OF_FREE) : 0;
    }

    public synchronized Map<String, Long> byUser() {
        return Map.copyOf(byUser);
    }

    /** Returns the user who holds more than half of the capacity, unless it is the cluster's only user. */
    public synchronized Optional<String> mainHolder() {
        return byUser.keySet().stream()
                .filter(user -> byUser.get(user) > limit.max() / 2 && hasSeveralUsers.getAsBoolean())
                .findAny();
    }
}
