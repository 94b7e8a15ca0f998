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

/** Encodes watch events as server-sent events. The last result is cached, because many streams get the same event. */
final class EventEncoder {
    static final Buffer PREAMBLE = Buffer.buffer("retry: 1000\n\n");
    static final Buffer TOO_SLOW = end("slow", "The client read too slowly. Reconnect with the last event id.");

    private static final Buffer STOPPING =
            end("stopping", "This node is shutting down. Connect to another node with the last event id.");
    private static final Buffer KEEP_ALIVE = Buffer.buffer(": alive\n\n");

    private WatchEvent last = new WatchEvent.KeepAlive();
    private Buffer lastText = KEEP_ALIVE;

    Buffer encode(WatchEvent event) {
        if (event != last) {
            last = event;
            lastText = text(event);
        }
        return lastText;
    }

    private static Buffer text(WatchEvent event) {
        if (event instanceof WatchEvent.Changed changed) {
            StringBuilder text = new StringBuilder();
            changed.changes().forEach(change -> append(text, name(change.kind()), json(change)));
            return Buffer.buffer(text.toString());
        } else if (event instanceof WatchEvent.Ready ready) {
            return event(ready.id(), "ready", new JsonObject().put("resumed", ready.resumed()));
        } else if (event instanceof WatchEvent.Reset reset) {
            String detail = "Some changes were missed. To catch up, list the keys again.";
            return event(reset.id(), "reset", new JsonObject().put("detail", detail));
        } else if (event instanceof WatchEvent.Checkpoint checkpoint) {
            return Buffer.buffer("id: " + checkpoint.id() + "\n\n");
        } else if (event instanceof WatchEvent.Unavailable unavailable) {
            return end("unavailable", unavailable.detail());
        }
        return event instanceof WatchEvent.End ? STOPPING : KEEP_ALIVE;
    }

    /** Returns a whole stream that only says why the node is unavailable. */
    static byte[] refusal(String detail) {
        return PREAMBLE.copy()
                .appendBuffer(text(new WatchEvent.Unavailable(detail)))
                .getBytes();
    }

    static Buffer end(String reason, String detail) {
        return event("", "end", new JsonObject().put("reason", reason).put("detail", detail));
    }

    private static Buffer event(String id, String name, JsonObject data) {
        StringBuilder text = new StringBuilder(id.isEmpty() ? "" : "id: " + id + "\n");
        append(text, name, data);
        return Buffer.buffer(text.toString());
    }

    /** Encoded JSON has no line breaks, so one data line is enough. */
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
        Metadata metadata = change.metadata();
        JsonObject json = new JsonObject().put("key", change.key().text());
        if (change.kind() == Kind.PUT) {
            json.put("version", metadata.version())
                    .put("etag", EntityTags.format(metadata.etag()))
                    .put("size", metadata.size())
                    .put("type", metadata.contentType());
        }
        json.put("modified_at", instant(metadata.writtenAt()));
        if (metadata.expiresAt() != KeyState.NEVER) {
            json.put("expires_at", instant(metadata.expiresAt()));
        }
        change.value().ifPresent(value -> json.put("value", ValueJson.tagged(value)));
        return json;
    }

    private static String instant(long wallClock) {
        return Instant.ofEpochMilli(wallClock).toString();
    }
}
