package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.leader.OperationIntake.Caller;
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

    private List<Caller> callers = List.of();
    private List<Caller> claims = List.of();

    void add(Caller caller) {
        if (caller.operation().action() instanceof TransactionStep.WriteIntent) {
            claims = appended(claims, caller);
        } else {
            callers = appended(callers, caller);
        }
    }

    private static List<Caller> appended(List<Caller> list, Caller caller) {
        List<Caller> longer = list.isEmpty() ? new ArrayList<>(2) : list;
        longer.add(caller);
        return longer;
    }

    boolean isEmpty() {
        return callers.isEmpty() && claims.isEmpty();
    }

    /** Removes the oldest operations, up to {@code maxWrites} writes. It leaves all requests for intents. */
    List<Caller> take(int maxWrites) {
        int writes = 0;
        int taken = 0;
        while (taken < callers.size() && writes < maxWrites) {
            writes += callers.get(taken++).isRead() ? 0 : 1;
        }
        List<Caller> first = callers.subList(0, taken);
        callers = taken == callers.size() ? List.of() : new ArrayList<>(callers.subList(taken, callers.size()));
        return first;
    }

    boolean hasClaims() {
        return !claims.isEmpty();
    }

    /** Removes the request for an intent whose transaction is the oldest. */
    Caller takeOldestClaim() {
        Caller oldest = Collections.min(claims, Comparator.comparingLong(Backlog::startMillis));
        claims.remove(oldest);
        return oldest;
    }

    private static long startMillis(Caller claim) {
        boolean holder = ((TransactionStep) claim.operation().action()).holdsIntents();
        return claim.operation().id().timeMillis() - (holder ? HOLDER_BONUS_MILLIS : 0);
    }

    Stream<Operation> operations() {
        return Stream.concat(callers.stream(), claims.stream()).map(Caller::operation);
    }

    List<Caller> takeAll(Predicate<Operation> filter) {
        List<Caller> taken = new ArrayList<>();
        List<Caller> all = new ArrayList<>(callers);
        all.addAll(claims);
        callers = List.of();
        claims = List.of();
        for (Caller caller : all) {
            if (filter.test(caller.operation())) {
                taken.add(caller);
            } else {
                add(caller);
            }
        }
        return taken;
    }
}
