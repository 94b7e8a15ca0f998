package io.trivet.http.connection;

import io.trivet.core.limit.LimitName;
import io.trivet.memory.FairShare;
import io.trivet.memory.MemoryBudget;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * The memory that the connections of a node hold for their clients. When it is short, the connections that have held
 * the most for the longest time are closed, strangers first. Refusing the newcomer instead would let stalled clients
 * lock out all others. Any thread may use it.
 */
public final class ConnectionBudget {
    /** Each connection may hold this much outside the budget. The limit on connections bounds the total. */
    private static final int FREE_BYTES = 4 << 10;

    /** Strangers go first only while they hold more than this part. Every newcomer is a stranger at first. */
    private static final int STRANGER_DIVISOR = 8;

    /** A client with this delay also loses its connection to a large request, which could be refused instead. */
    private static final long STALLED_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final MemoryBudget memory;
    private final FairShare share;
    private final Set<ConnectionAccount> holders = new HashSet<>();

    public ConnectionBudget(MemoryBudget memory, BooleanSupplier hasSeveralUsers) {
        this.memory = memory;
        this.share = new FairShare(memory.limits().open(LimitName.HTTP_LARGE_BODIES, memory.limit()), hasSeveralUsers);
    }

    /** Counts each user's bodies, both in the connections and while the node works on them. */
    public FairShare share() {
        return share;
    }

    public long limit() {
        return memory.limit();
    }

    public long used() {
        return memory.used();
    }

    /** Counts bytes that are already allocated. This may close any connection, including the caller's. */
    void resize(ConnectionAccount account, long heldBytes) {
        long bytes = Math.max(0, heldBytes - FREE_BYTES);
        if (bytes != account.bytes) {
            // Closing runs the listeners of a connection, so it must happen outside the lock.
            resizeAndEvict(account, bytes).forEach(ConnectionAccount::close);
        }
    }

    private synchronized List<ConnectionAccount> resizeAndEvict(ConnectionAccount account, long bytes) {
        if (!account.evicted) {
            set(account, bytes);
        }
        return evict(choose(memory.used() - memory.limit(), holder -> true));
    }

    /** Frees memory by closing strangers and stalled clients. If that is not enough, it closes nothing. */
    public boolean tryFree(long bytes) {
        List<ConnectionAccount> evicted = evictStalled(bytes);
        evicted.forEach(ConnectionAccount::close);
        return !evicted.isEmpty();
    }

    private synchronized List<ConnectionAccount> evictStalled(long bytes) {
        long now = System.nanoTime();
        return evict(choose(bytes, holder -> holder.delayNanos(now) > STALLED_NANOS));
    }

    /** Returns holders that together hold these bytes, or none. Strangers beyond their part are always eligible. */
    private List<ConnectionAccount> choose(long bytes, Predicate<ConnectionAccount> eligible) {
        if (bytes <= 0) {
            return List.of();
        }
        long now = System.nanoTime();
        List<Holder> heaviestFirst = holders.stream()
                .map(account ->
                        new Holder(account, account.isTrusted(), (double) account.bytes * account.delayNanos(now)))
                .sorted(Comparator.comparingDouble(Holder::weight).reversed())
                .toList();
        long strangerBytes = heaviestFirst.stream()
                .mapToLong(holder -> holder.trusted ? 0 : holder.account.bytes)
                .sum();
        Set<ConnectionAccount> chosen = new HashSet<>();
        long freed = 0;
        for (Holder holder : heaviestFirst) {
            if (freed < bytes && !holder.trusted && strangerBytes - freed > memory.limit() / STRANGER_DIVISOR) {
                chosen.add(holder.account);
                freed += holder.account.bytes;
            }
        }
        for (Holder holder : heaviestFirst) {
            if (freed < bytes && eligible.test(holder.account) && chosen.add(holder.account)) {
                freed += holder.account.bytes;
            }
        }
        return freed < bytes ? List.of() : List.copyOf(chosen);
    }

    private List<ConnectionAccount> evict(List<ConnectionAccount> accounts) {
        for (ConnectionAccount account : accounts) {
            memory.refuse(MemoryBudget.Priority.SMALL);
            account.evicted = true;
            set(account, 0);
        }
        return accounts;
    }

    private void set(ConnectionAccount account, long bytes) {
        memory.reserve(bytes - account.bytes);
        share.add(account.payer, -account.bytes);
        account.payer = account.user();
        share.add(account.payer, bytes);
        account.bytes = bytes;
        if (bytes > 0) {
            holders.add(account);
        } else {
            holders.remove(account);
        }
    }

    /** A snapshot, because other threads change an account while the accounts are being sorted. */
    private record Holder(ConnectionAccount account, boolean trusted, double weight) {}
}
