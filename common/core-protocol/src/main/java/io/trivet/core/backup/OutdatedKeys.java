package io.trivet.core.backup;

import io.trivet.core.data.Bytes;
import io.trivet.core.limit.Limit;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The keys of one {@link BackupSession} whose newest state the gateway lacks. It holds no values. */
final class OutdatedKeys {
    /** The estimated size of an entry without its key and value, both in memory and in a response. */
    private static final int ENTRY_BYTES = 128;

    private final Limit budget;

    /** The estimated size of each key's value. */
    private final Map<Bytes, Integer> waiting = new LinkedHashMap<>();

    /** The keys of the last response stay until the gateway confirms its arrival (rule keep-notes-until-confirmed). */
    private final Map<Bytes, Integer> taken = new LinkedHashMap<>();

    private long takenBy;

    /** @param budget the memory for the outdated keys of one lane */
    OutdatedKeys(Limit budget) {
        this.budget = budget;
    }

    void add(Bytes key, int valueBytes) {
        if (waiting.put(key, valueBytes) == null) {
            budget.add(weight(key));
        }
    }

    int size() {
        return waiting.size() + taken.size();
    }

    boolean isEmpty() {
        return waiting.isEmpty();
    }

    /** Removes the keys for the response to the request with this number. */
    List<Bytes> take(int maxBytes, boolean atLeastOne, long number) {
        takenBy = number;
        long bytes = 0;
        Iterator<Map.Entry<Bytes, Integer>> oldest = waiting.entrySet().iterator();
        while (oldest.hasNext()) {
            Map.Entry<Bytes, Integer> next = oldest.next();
            bytes += weight(next.getKey()) + next.getValue();
            if (bytes > maxBytes && !(atLeastOne && taken.isEmpty())) {
                break;
            }
            taken.put(next.getKey(), next.getValue());
            oldest.remove();
        }
        return new ArrayList<>(taken.keySet());
    }

    /** Notes the keys of the last response again, unless the gateway has received it. */
    void onReceived(long number) {
        if (number < takenBy) {
            taken.forEach((key, valueBytes) -> add(key, waiting.getOrDefault(key, valueBytes)));
        }
        drop(taken);
    }

    void clear() {
        drop(waiting);
        drop(taken);
    }

    private void drop(Map<Bytes, Integer> keys) {
        keys.keySet().forEach(key -> budget.release(weight(key)));
        keys.clear();
    }

    private static int weight(Bytes key) {
        return ENTRY_BYTES + key.length();
    }
}
