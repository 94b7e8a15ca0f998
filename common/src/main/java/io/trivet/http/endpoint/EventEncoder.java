package io.trivet.http.endpoint;

import io.trivet.core.data.KeyState;
import io.trivet.core.watch.Change;
import io.trivet.core.watch.Change.Kind;
import io.trivet.core.watch.Change.Metadata;
import io.trivet.core.watch.WatchEvent;
import io.trivet.http.server.EntityTags;
import io.trivet.http.service.ValueJson;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.Locale;

/** What watchers are told, as server-sent events. What many are told in a row is made into text once. */
final class EventEncoder {
    static final Buffer PREAMBLE = Buffer.buffer("retry: 1000\n\n");
    static final Buffer TOO_SLOW = end("slow", "You have read too slowly. Connect again with the last id.");

    private static final Buffer STOPPING = end("stopping", "This node stops. Connect to another with the last id.");
    private static final Buffer KEEP_ALIVE = Buffer.buffer(": alive\n\n");

    private WatchEvent last = new WatchEvent.KeepAlive();
    private Buffer lastText = KEEP_ALIVE;

    Buffer encode(WatchEvent told) {
        if (told != last) {
            last = told;
            lastText = text(told);
        }
        return lastText;
    }

    private static Buffer text(WatchEvent told) {
        if (told instanceof WatchEvent.Changed changed) {
            StringBuilder text = new StringBuilder();
            changed.changes().forEach(change -> append(text, name(change.kind()), json(change)));
            return Buffer.buffer(text.toString());
        } else if (told instanceof WatchEvent.Ready ready) {
            return event(ready.id(), "ready", new JsonObject().put("resumed", ready.resumed()));
        } else if (told instanceof WatchEvent.Reset reset) {
            String detail = "Changes are missing here: list the keys anew.";
            return event(reset.id(), "reset", new JsonObject().put("detail", detail));
        } else if (told instanceof WatchEvent.Checkpoint mark) {
            return Buffer.buffer("id: " + mark.id() + "\n\n");
        }
        return told instanceof WatchEvent.End ? STOPPING : KEEP_ALIVE;
    }

    private static Buffer end(String reason, String detail) {
        return event("", "end", new JsonObject().put("reason", reason).put("detail", detail));
    }

    private static Buffer event(String id, String name, JsonObject data) {
        StringBuilder text = new StringBuilder(id.isEmpty() ? "" : "id: " + id + "\n");
        append(text, name, data);
        return Buffer.buffer(text.toString());
    }

    /** JSON has no line ends in it. */
    private static void append(StringBuilder text, String name, JsonObject data) {
        text.append("event: ")
                .append(name)
                .append("\ndata: ")
                .append(data.encode())
                .append("\n\n");
    }

    private static String name(Kind kind) {
        return kind.name().toLowerCase(Locale.ROOT);
    }

    private static JsonObject json(Change change) {
        Metadata facts = change.metadata();
        JsonObject json = new JsonObject().put("key", change.key().text());
        if (change.kind() == Kind.PUT) {
            json.put("version", facts.version())
                    .put("etag", EntityTags.format(facts.etag()))
                    .put("size", facts.size())
                    .put("type", facts.contentType());
        }
        json.put("modified_at", instant(facts.writtenAt()));
        if (facts.expiresAt() != KeyState.NEVER) {
            json.put("expires_at", instant(facts.expiresAt()));
        }
        change.value().ifPresent(value -> json.put("value", ValueJson.tagged(value)));
        return json;
    }

    private static String instant(long wallClock) {
        return Instant.ofEpochMilli(wallClock).toString();
    }
}
