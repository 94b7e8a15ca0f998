package io.trivet.simulation.history;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.WriteReply;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Checks that a backup contains each transaction whole or not at all. It must contain every call that returned before
 * its moment, and none that was invoked after it.
 *
 * @param saved the state of each key that the backup covers
 */
public record BackupCut(long from, long until, SortedMap<Bytes, CallResult> saved) {

    /** Returns empty if the backup is such a cut through the calls. */
    public Optional<String> check(List<KnownCall> calls) {
        return extend(List.copyOf(saved.keySet()), calls, Map.of())
                ? Optional.empty()
                : Optional.of("a backup is not a state between whole transactions: " + this);
    }

    /** @param contained for each call that has changed one of the earlier keys, whether the backup contains it */
    private boolean extend(List<Bytes> keys, List<KnownCall> calls, Map<Integer, Boolean> contained) {
        if (keys.isEmpty()) {
            return true;
        }
        Bytes key = keys.get(0);
        List<KnownCall> writers = KnownCall.writersOf(key, calls);
        boolean expires = false;
        for (int count = 0; count <= writers.size(); count++) {
            Optional<KnownCall.Write> last = count == 0
                    ? Optional.empty()
                    : Optional.of(writers.get(count - 1).writes().get(key));
            expires = last.isPresent() && last.get().expires(expires);
            Map<Integer, Boolean> extended = new HashMap<>(contained);
            if (isStateAfter(last, expires, saved.get(key))
                    && tryCut(writers, count, extended)
                    && extend(keys.subList(1, keys.size()), calls, extended)) {
                return true;
            }
        }
        return false;
    }

    private static boolean isStateAfter(Optional<KnownCall.Write> last, boolean expires, CallResult state) {
        Optional<WriteReply> present = last.map(KnownCall.Write::reply).filter(reply -> reply.version() > 0);
        return ((CallResult.Read) state)
                .seen()
                .map(seen -> present.filter(
                                reply -> reply.etag().equals(seen.etag()) && reply.version() == seen.version())
                        .isPresent())
                .orElse(present.isEmpty() || expires);
    }

    private boolean tryCut(List<KnownCall> writers, int count, Map<Integer, Boolean> contained) {
        for (int index = 0; index < writers.size(); index++) {
            KnownCall call = writers.get(index);
            boolean inside = index < count;
            boolean timely = inside ? call.invoked() <= until : call.returned() >= from;
            if (!timely || contained.computeIfAbsent(call.number(), first -> inside) != inside) {
                return false;
            }
        }
        return true;
    }
}
