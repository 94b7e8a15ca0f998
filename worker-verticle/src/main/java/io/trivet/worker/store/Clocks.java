package io.trivet.worker.store;

import io.trivet.core.data.VectorClock;
import io.vertx.core.json.JsonObject;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A clock in two columns: a number for this site, and JSON for the others, which are mostly none. */
final class Clocks {
    private Clocks() {}

    /** All that the number does not say. A local count of zero is not the same as none. */
    static Optional<String> otherClocksJson(VectorClock clock) {
        Map<String, Long> counts = clock.counts();
        boolean local = counts.size() == 1 && clock.count(VectorClock.LOCAL) > 0;
        if (counts.isEmpty() || local) {
            return Optional.empty();
        }
        JsonObject json = new JsonObject();
        counts.forEach((site, count) -> {
            if (!site.equals(VectorClock.LOCAL) || count <= 0) {
                json.put(site, count);
            }
        });
        return Optional.of(json.encode());
    }

    static VectorClock clock(long local, Optional<String> others) {
        if (others.isEmpty()) {
            return local == 0 ? VectorClock.NONE : new VectorClock(Map.of(VectorClock.LOCAL, local));
        }
        TreeMap<String, Long> counts = new TreeMap<>();
        JsonObject json = new JsonObject(others.get());
        json.fieldNames().forEach(site -> counts.put(site, json.getLong(site)));
        if (local != 0) {
            counts.put(VectorClock.LOCAL, local);
        }
        return new VectorClock(Collections.unmodifiableMap(counts));
    }
}
