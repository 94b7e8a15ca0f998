package io.trivet.http.endpoint;

import io.trivet.core.watch.Change;
import io.trivet.core.watch.WatchEvent;
import io.trivet.http.service.ResultJson;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Encodes watch events as server-sent events. Many streams get the same event, and the events of many prefixes contain
 * the same change. Each event and each change is encoded only once.
 */
final class EventEncoder {
    private static final String RETRY = "retry: 1000\n\n";

    static final EventText PREAMBLE = EventText.of(RETRY);
    static final EventText TOO_SLOW = end("slow", "The client read too slowly. Reconnect with the last event id.");

    private static final String UNAVAILABLE = "unavailable";
    private static final EventText STOPPING =
            end("stopping", "This node is shutting down. Connect to another node with the last event id.");
    private static final EventText KEEP_ALIVE = EventText.of(": alive\n\n");

    private WatchEvent last = new WatchEvent.KeepAlive();
    private EventText lastText = KEEP_ALIVE;
    /** Holds only changes from the source of the last event. */
    private Map<Change, Buffer> encodedChanges = new HashMap<>();

    EventText encode(WatchEvent event) {
        if (event != last) {
            if (!haveSameSource(event, last)) {
                encodedChanges = new HashMap<>();
            }
            last = event;
            lastText = text(event);
        }
        return lastText;
    }

    private static boolean haveSameSource(WatchEvent first, WatchEvent second) {
        return first instanceof WatchEvent.Changed one
                && second instanceof WatchEvent.Changed other
                && one.source() == other.source();
    }

    private EventText text(WatchEvent event) {
        return switch (event) {
            case WatchEvent.Changed changed ->
                new EventText(changed.changes().stream()
                        .map(change -> encodedChanges.computeIfAbsent(change, EventEncoder::encodeChange))
                        .toList());
            case WatchEvent.Ready(boolean resumed, String id) ->
                EventText.of(event(id, "ready", new JsonObject().put("resumed", resumed)));
            case WatchEvent.Reset(String id) -> {
                String detail = "Some changes were missed. To catch up, list the keys again.";
                yield EventText.of(event(id, "reset", new JsonObject().put("detail", detail)));
            }
            case WatchEvent.Checkpoint(String id) -> EventText.of("id: " + id + "\n\n");
            case WatchEvent.Unavailable(String detail) -> end(UNAVAILABLE, detail);
            case WatchEvent.End _ -> STOPPING;
            case WatchEvent.KeepAlive _, WatchEvent.Gap _ -> KEEP_ALIVE;
        };
    }

    /** Returns a whole stream that only says why the node is unavailable. */
    static byte[] refusal(String detail) {
        return (RETRY + endEvent(UNAVAILABLE, detail)).getBytes(StandardCharsets.UTF_8);
    }

    static EventText end(String reason, String detail) {
        return EventText.of(endEvent(reason, detail));
    }

    private static String endEvent(String reason, String detail) {
        return event("", "end", new JsonObject().put("reason", reason).put("detail", detail));
    }

    private static Buffer encodeChange(Change change) {
        JsonObject json =
                ResultJson.putKey(JsonObject.of("key", change.key().text()), change.metadata(), change.value());
        return Buffer.buffer(event("", change.kind().name().toLowerCase(Locale.ROOT), json));
    }

    /** Encoded JSON has no line breaks, so one data line is enough. */
    private static String event(String id, String name, JsonObject data) {
        return (id.isEmpty() ? "" : "id: " + id + "\n") + "event: " + name + "\ndata: " + data.encode() + "\n\n";
    }
}
