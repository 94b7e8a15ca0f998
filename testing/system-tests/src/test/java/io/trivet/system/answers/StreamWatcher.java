package io.trivet.system.answers;

import static io.trivet.system.answers.AnswerClient.now;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.KeyValue;
import io.trivet.client.KeyView;
import io.trivet.simulation.answer.AnswerCheck;
import io.trivet.simulation.answer.Selection;
import io.trivet.simulation.answer.ShownEntry;
import io.trivet.simulation.answer.WatchMirror;
import io.vertx.core.json.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.HttpURLConnection;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;

/** Keeps a copy of a prefix with a watch, as the guide says, and resumes at a random node after each stream. */
final class StreamWatcher {
    private static final int MAX_EVENT_VALUE = 4_096;

    final WatchMirror mirror;
    private final AnswerClient client;
    private final ListTarget query;
    private final Runnable afterEachEvent;
    private String lastId = "";
    private boolean needsList = true;

    StreamWatcher(AnswerClient client, ListTarget query, Runnable afterEachEvent) {
        this.client = client;
        this.query = query;
        this.afterEachEvent = afterEachEvent;
        mirror = new WatchMirror(client.check, query.selection());
    }

    void forgetId() {
        lastId = "";
    }

    /** Reads one stream, for a random time of up to about this length. */
    void follow(long maxMillis) {
        long end = now() + ThreadLocalRandom.current().nextLong(maxMillis / 4, maxMillis);
        String path = "/v1/watch" + query.parameters() + "&heartbeat=1s&since=" + lastId;
        String kind = lastId.isEmpty() ? "watch" : "resumed watch";
        int port = AnswerClient.pick(client.cluster.nodes()).port();
        needsList = lastId.isEmpty();
        client.record(check -> mirror.onConnected());
        try {
            HttpURLConnection connection =
                    client.options.access().open(port, path, (int) AnswerClient.TIMEOUT.toMillis());
            try (AutoCloseable _ = connection::disconnect) {
                if (connection.getResponseCode() != 200) {
                    // The status is -1 if the connection has ended before a response.
                    assertTrue(Set.of(-1, 503).contains(connection.getResponseCode()), path);
                    throw new IOException("The node is unavailable.");
                }
                read(
                        new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8)),
                        kind,
                        end);
            }
        } catch (IOException duringAFault) {
            client.record(check -> check.addFailure(kind));
        } catch (Exception unreadable) {
            throw new AssertionError(path, unreadable);
        }
    }

    private void read(BufferedReader stream, String kind, long end) throws IOException {
        Map<String, String> event = new HashMap<>();
        for (String line = stream.readLine(); line != null && (now() < end || needsList); line = stream.readLine()) {
            if (line.isEmpty()) {
                onEvent(kind, event);
                event.clear();
            } else {
                String[] parts = line.split(": ?", 2);
                event.put(parts[0], parts[parts.length - 1]);
            }
        }
    }

    private void onEvent(String kind, Map<String, String> event) throws IOException {
        assertTrue(Set.of("", "retry", "id", "event", "data").containsAll(event.keySet()), event::toString);
        String name = event.getOrDefault("event", "");
        JsonObject data = new JsonObject(event.getOrDefault("data", "{}"));
        switch (name) {
            case "" -> assertEquals(JsonObject.of(), data);
            case "put", "delete", "expire" -> onChange(kind, name, data);
            case "ready", "reset" -> {
                if (needsList || name.equals("reset")) {
                    list(name);
                }
            }
            case "end" -> client.record(check -> check.addFailure("stream that ended as " + data.getString("reason")));
            default -> throw new AssertionError("an unknown event: " + event);
        }
        lastId = needsList ? "" : event.getOrDefault("id", lastId);
    }

    private void onChange(String kind, String name, JsonObject data) {
        String key = (String) data.remove("key");
        ShownEntry entry = name.equals("put")
                ? AnswerFields.entry(key, data)
                : new ShownEntry(ShownEntry.Type.DELETED, key, Map.of("gone", data.put("event", name)));
        Set<String> fields = data.getInteger("size", 0) > MAX_EVENT_VALUE ? AnswerFields.METADATA : query.fields();
        AnswerCheck.Request request = new AnswerCheck.Request(kind, now(), now(), query.parameters());
        client.record(check -> mirror.onEvent(request, entry, AnswerFields.with(fields, "gone")));
        afterEachEvent.run();
    }

    /** The stream's events wait meanwhile. */
    private void list(String cause) throws IOException {
        lastId = "";
        client.record(check -> {
            mirror.onListStarted();
            if (cause.equals("reset")) {
                check.addFailure("stream with a reset");
            }
        });
        List<ShownEntry> entries = new AnswerReader(client, client.check)
                .walk(query, 1_000, Integer.MAX_VALUE)
                .orElseThrow(() -> new IOException("The list has failed."));
        client.record(check -> mirror.onListed(entries, query.fields()));
        needsList = false;
    }

    /** Treats the updates of the Java client's view as one stream, because a view never goes back. */
    static WatchMirror mirrorOf(KeyView view, String prefix, AnswerClient client) {
        WatchMirror mirror = new WatchMirror(client.check, Selection.of(prefix));
        mirror.onListed(List.of(), Set.of());
        view.onChange(update -> {
            ShownEntry entry = update.after()
                    .map(StreamWatcher::entryOf)
                    .orElse(new ShownEntry(ShownEntry.Type.DELETED, update.key(), Map.of()));
            AnswerCheck.Request request = new AnswerCheck.Request("view", now(), now(), prefix);
            client.record(check -> mirror.onEvent(request, entry, AnswerFields.WITH_VALUE));
        });
        return mirror;
    }

    private static ShownEntry entryOf(KeyValue found) {
        return AnswerFields.entry(
                found.key(),
                AnswerFields.of(found.version(), found.contentType(), found.value(), found.expiresAt())
                        .put("etag", found.etag())
                        .put("size", found.size())
                        .put(
                                "modified_at",
                                found.modifiedAt().map(Object::toString).orElse(null))
                        .put("fencing_number", found.fencingNumber().orElse(0)));
    }
}
