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
 * Checks that some order of the calls explains every answer: each key behaves as if its operations had been made one at
 * a time, each at some moment between its invocation and its return. Keys are independent of one another, and every
 * key is absent at first.
 */
public final class Linearizability {
    /** How many unseen writes of unknown outcome may follow one another: most often there are few. */
    private static final List<Integer> UNSEEN_WRITE_LIMITS = List.of(2, 16, Integer.MAX_VALUE);

    private Linearizability() {}

    public static Optional<HistoryViolation> check(Collection<RecordedCall> calls) {
        return check(calls, CheckerLimits.DEFAULT);
    }

    /** The first key that is wrong or, if none is, the first that is undecided; empty only if every key is right. */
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
     * The ETags of a correct store rise from write to write, so that is tried first: it leaves hardly a choice. Where
     * no such order exists the store is broken, whatever the last search has the time to find out.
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
