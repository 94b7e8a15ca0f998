package io.trivet.core.consensus.key;

import io.trivet.core.data.Operation;
import io.trivet.core.data.TransactionStep;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The operations of one key that wait for a batch. The lists are allocated lazily, because most keys have none.
 *
 * <p>Requests for intents wait apart from the others, because they get the key last and in the order of their age.
 */
final class Backlog {
    /** A transaction that holds intents counts as this much older, because its wait also blocks other keys. */
    private static final long HOLDER_BONUS_MILLIS = 1_000;

    private List<PendingOperation> singles = List.of();
    private List<PendingOperation> claims = List.of();

    void add(PendingOperation pending) {
        if (pending.operation().action() instanceof TransactionStep.WriteIntent) {
            claims = appended(claims, pending);
        } else {
            singles = appended(singles, pending);
        }
    }

    private static List<PendingOperation> appended(List<PendingOperation> list, PendingOperation pending) {
        List<PendingOperation> longer = list.isEmpty() ? new ArrayList<>(2) : list;
        longer.add(pending);
        return longer;
    }

    boolean isEmpty() {
        return singles.isEmpty() && claims.isEmpty();
    }

    /** Removes the oldest operations, up to {@code maxWrites} writes. It leaves all requests for intents. */
    List<PendingOperation> take(int maxWrites) {
        int writes = 0;
        int taken = 0;
        while (taken < singles.size() && writes < maxWrites) {
            if (!singles.get(taken).isRead()) {
                writes++;
            }
            taken++;
        }
        List<PendingOperation> first = singles.subList(0, taken);
        singles = taken == singles.size() ? List.of() : new ArrayList<>(singles.subList(taken, singles.size()));
        return first;
    }

    boolean hasClaims() {
        return !claims.isEmpty();
    }

    /** Removes the request for an intent whose transaction is the oldest. */
    PendingOperation takeOldestClaim() {
        PendingOperation oldest = Collections.min(claims, Comparator.comparingLong(Backlog::startMillis));
        claims.remove(oldest);
        return oldest;
    }

    private static long startMillis(PendingOperation claim) {
        boolean holder = ((TransactionStep) claim.operation().action()).holdsIntents();
        return claim.operation().id().timeMillis() - (holder ? HOLDER_BONUS_MILLIS : 0);
    }

    Stream<Operation> operations() {
        return Stream.concat(singles.stream(), claims.stream()).map(PendingOperation::operation);
    }

    List<PendingOperation> takeAll(Predicate<Operation> filter) {
        List<PendingOperation> taken = new ArrayList<>();
        List<PendingOperation> all = new ArrayList<>(singles);
        all.addAll(claims);
        singles = List.of();
        claims = List.of();
        for (PendingOperation pending : all) {
            if (filter.test(pending.operation())) {
                taken.add(pending);
            } else {
                add(pending);
            }
        }
        return taken;
    }
}
