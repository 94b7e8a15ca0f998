package io.trivet.audit;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Builds one line of the audit log. The line is JSON in ASCII, so no text from a client can start another line. */
public final class AuditLine {
    /** The longest key fits. */
    private static final int MAX_FIELD_CHARS = 1_024;

    private static final JsonFactory JSON =
            JsonFactory.builder().enable(JsonWriteFeature.ESCAPE_NON_ASCII).build();
    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    private final Map<String, Object> fields = new LinkedHashMap<>();

    AuditLine(String event, String node, long wallClockMillis) {
        fields.put("time", TIME.format(Instant.ofEpochMilli(wallClockMillis)));
        fields.put("audit", event);
        fields.put("node", node);
    }

    /** Omits an empty text, and shortens a long text. */
    public AuditLine with(String name, String text) {
        if (!text.isEmpty()) {
            fields.put(name, text.length() > MAX_FIELD_CHARS ? text.substring(0, MAX_FIELD_CHARS) + "..." : text);
        }
        return this;
    }

    public AuditLine with(String name, long number) {
        fields.put(name, number);
        return this;
    }

    byte[] encode() {
        ByteArrayOutputStream line = new ByteArrayOutputStream(384);
        try (JsonGenerator json = JSON.createGenerator(line)) {
            json.writeStartObject();
            for (Map.Entry<String, Object> field : fields.entrySet()) {
                json.writeObjectField(field.getKey(), field.getValue());
            }
            json.writeEndObject();
            json.writeRaw('\n');
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return line.toByteArray();
    }
}
