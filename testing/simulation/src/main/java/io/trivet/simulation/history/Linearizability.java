package io.trivet.simulation.history;

import io.trivet.core.data.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that each key behaves as if its calls ran one at a time, each between its invocation and its return. Keys are
 * independent, and every key starts absent.
 */
public final class Linearizability {
    /** Limits on consecutive unseen writes, tried in turn. Most histories need only a few such writes. */
    private static final List<Integer> UNSEEN_WRITE_LIMITS = List.of(2, 16, Integer.MAX_VALUE);

    private Linearizability() {}

    /** Returns the first invalid key, or else the first undecided key. Returns empty only if all keys are valid. */
    public static Optional<HistoryViolation> check(Collection<RecordedCall> calls, CheckerLimits limits) {
        Map<Bytes, List<RecordedCall>> byKey = new LinkedHashMap<>();
        for (RecordedCall call : calls) {
            byKey.computeIfAbsent(call.key(), key -> new ArrayList<>()).add(call);
        }
        Optional<HistoryViolation> undecided = Optional.empty();
        for (Map.Entry<Bytes, List<RecordedCall>> entry : byKey.entrySet()) {
            Optional<HistoryViolation> found = checkKey(entry.getKey(), entry.getValue(), limits);
            if (found.isPresent() && found.get().kind() == HistoryViolation.Kind.NOT_LINEARIZABLE) {
                return found;
            }
            undecided = undecided.or(() -> found);
        }
        return undecided;
    }

    private static Optional<HistoryViolation> checkKey(Bytes key, List<RecordedCall> calls, CheckerLimits limits) {
        return PlausibilityCheck.check(key, calls)
                .or(() -> search(key, new IndexedHistory(calls, limits), limits.maxStates()));
    }

    /**
     * Tries orders with rising ETags first, which leaves few choices. A correct store always has such an order. If none
     * exists, the history is invalid even if the final, unrestricted search runs out of budget.
     */
    private static Optional<HistoryViolation> search(Bytes key, IndexedHistory history, long states) {
        List<OrderSearch> searches = new ArrayList<>();
        HistoryViolation.Kind found = HistoryViolation.Kind.UNDECIDED;
        for (int maxUnseenWrites : UNSEEN_WRITE_LIMITS) {
            OrderSearch search = new OrderSearch(history, true, maxUnseenWrites, states);
            Optional<HistoryViolation.Kind> failure = search.run();
            if (failure.isEmpty()) {
                return Optional.empty();
            }
            searches.add(search);
            found = failure.get();
            if (found == HistoryViolation.Kind.NOT_LINEARIZABLE) {
                break;
            }
        }
        OrderSearch last = new OrderSearch(history, false, Integer.MAX_VALUE, states);
        Optional<HistoryViolation.Kind> failure = last.run();
        if (failure.isEmpty()) {
            return Optional.empty();
        }
        searches.add(last);
        HistoryViolation.Kind kind = failure.get() == HistoryViolation.Kind.NOT_LINEARIZABLE ? failure.get() : found;
        OrderSearch furthest = Collections.min(searches, Comparator.comparingInt(OrderSearch::fewestLeft));
        return Optional.of(new HistoryViolation(kind, key, furthest.explanation(), furthest.relevantCalls()));
    }
}
