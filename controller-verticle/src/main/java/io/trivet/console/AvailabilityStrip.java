package io.trivet.console;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.Map;

/** The recent history of all probe clients, with one letter per client and second. See {@link ProbeStats#endSecond}. */
final class AvailabilityStrip {
    private static final int SECONDS = 180;
    private static final char NO_DATA = 'n';

    private final Map<String, StringBuilder> rows = new LinkedHashMap<>();
    private long lastSecond;

    /** Skips seconds without measurements, because this controller was frozen or no page was open. */
    void skip(int seconds) {
        lastSecond += seconds;
        for (int i = 0; i < Math.min(seconds, SECONDS); i++) {
            rows.values().forEach(row -> add(row, NO_DATA));
        }
    }

    /** Appends a cell to each client's row, and returns the new cells with the clients' latencies. */
    JsonObject endSecond(Map<String, ProbeClient> clients, boolean uninterrupted) {
        lastSecond++;
        JsonObject cells = new JsonObject();
        clients.forEach((name, client) -> {
            char cell = client.stats().endSecond(uninterrupted);
            add(rows.computeIfAbsent(name, fresh -> new StringBuilder()), cell);
            cells.put(name, client.stats().toJson().put("cell", String.valueOf(cell)));
        });
        rows.keySet().retainAll(clients.keySet());
        return cells;
    }

    private static void add(StringBuilder row, char cell) {
        row.append(cell);
        if (row.length() > SECONDS) {
            row.deleteCharAt(0);
        }
    }

    /** The sequence number of the last second. Pages use it to align the cells. */
    long lastSecond() {
        return lastSecond;
    }

    /** All rows, for a page that has just connected. The last letter of a row is the last second. */
    JsonArray history() {
        JsonArray json = new JsonArray();
        rows.forEach(
                (name, row) -> json.add(new JsonObject().put("client", name).put("cells", row.toString())));
        return json;
    }
}
