package io.trivet.http.service;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.ByteArrayBuilder;
import io.trivet.core.data.ListedKey;
import io.trivet.core.sharing.SharedKeyRules;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import io.vertx.core.json.jackson.DatabindCodec;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/** Encodes the body of a list. It writes the keys directly, because a tree of objects slows down large lists. */
public final class ListJson {
    private final JsonGenerator out;

    private ListJson(JsonGenerator out) {
        this.out = out;
    }

    public static byte[] encode(List<ListedKey> items, Optional<String> next, boolean withValues, long wallClock) {
        ByteArrayBuilder bytes = new ByteArrayBuilder();
        try (JsonGenerator out = DatabindCodec.mapper().createGenerator(bytes)) {
            new ListJson(out).write(items, next, withValues, wallClock);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    private void write(List<ListedKey> items, Optional<String> next, boolean withValues, long wallClock)
            throws IOException {
        JsonArray folders = new JsonArray();
        JsonArray deleted = new JsonArray();
        JsonObject historyBytes = new JsonObject();
        out.writeStartObject();
        out.writeArrayFieldStart("keys");
        for (ListedKey item : items) {
            if (item.historyBytes() > 0) {
                historyBytes.put(item.key().text(), item.historyBytes());
            }
            if (item.isFolder()) {
                folders.add(item.key().text());
            } else if (item.isDeleted()) {
                deleted.add(item.key().text());
            } else {
                writeKey(item, withValues, SharedKeyRules.conflicts(item.shared(), wallClock));
            }
        }
        out.writeEndArray();
        next.ifPresent(token -> writeField("next", token));
        if (!historyBytes.isEmpty()) {
            writeField("history_bytes", historyBytes);
        }
        if (!deleted.isEmpty()) {
            writeField("deleted", deleted);
        }
        if (!folders.isEmpty()) {
            writeField("folders", folders);
        }
        out.writeEndObject();
    }

    private void writeKey(ListedKey item, boolean withValue, long conflicts) throws IOException {
        out.writeStartObject();
        writeField("key", item.key().text());
        ResultJson.putKey(this::writeField, item.metadata(), withValue ? item.value() : Optional.empty());
        if (conflicts > 0) {
            writeField("conflicts", conflicts);
        }
        out.writeEndObject();
    }

    /** The mapper would look up a serializer for each value. */
    private void writeField(String name, Object value) {
        try {
            if (value instanceof String text) {
                out.writeStringField(name, text);
            } else if (value instanceof Number number) {
                out.writeNumberField(name, number.longValue());
            } else if (value instanceof JsonObject object) {
                out.writeObjectFieldStart(name);
                object.getMap().forEach(this::writeField);
                out.writeEndObject();
            } else {
                out.writeObjectField(name, value);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
