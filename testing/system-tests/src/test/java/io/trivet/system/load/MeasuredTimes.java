package io.trivet.system.load;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Collects response times by HTTP status. Every 2xx status counts as 200. */
public final class MeasuredTimes {
    /** The status of a request whose connection failed. */
    static final int NO_ANSWER = 0;

    private final Map<Integer, List<Long>> millis = new TreeMap<>();

    synchronized void add(int status, long tookMillis) {
        millis.computeIfAbsent(status / 100 == 2 ? 200 : status, first -> new ArrayList<>())
                .add(tookMillis);
    }

    public synchronized int count(int status) {
        return millis.getOrDefault(status, List.of()).size();
    }

    public synchronized void assertOnly(Integer... statuses) {
        assertTrue(List.of(statuses).containsAll(millis.keySet()), "Unexpected responses: " + this);
    }

    @Override
    public synchronized String toString() {
        List<String> texts = new ArrayList<>();
        millis.forEach((status, times) -> {
            Collections.sort(times);
            texts.add("%d x %s (median %d ms, %d above 1 s, longest %d ms)"
                    .formatted(
                            times.size(),
                            status == NO_ANSWER ? "no response" : status,
                            times.get(times.size() / 2),
                            times.stream().filter(time -> time > 1_000).count(),
                            times.get(times.size() - 1)));
        });
        return String.join(", ", texts);
    }
}
