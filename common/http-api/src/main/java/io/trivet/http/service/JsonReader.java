package io.trivet.http.service;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.StrictDecoding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Set;

/** Reads a JSON request body as a stream, without building a tree. Rejects wrong types and duplicate fields. */
public final class JsonReader {
    /** Fits the largest allowed value as base64. Parsing a string takes several times its length in memory. */
    private static final int MAX_STRING = 3 << 20;

    /** Keys, content types and preconditions get the same limit as request headers. */
    private static final int MAX_SHORT_STRING = 16 << 10;

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxStringLength(MAX_STRING).build())
            .build();

    private final byte[] body;
    private final JsonParser parser;

    private JsonReader(byte[] body, JsonParser parser) {
        this.body = body;
        this.parser = parser;
    }

    /** Reads the top-level value. */
    @FunctionalInterface
    public interface DocumentReader<T> {
        T from(JsonReader input) throws IOException;
    }

    /** Called for each field of an object. It must consume the field's value. */
    @FunctionalInterface
    public interface FieldReader {
        void read(String name) throws IOException;
    }

    /** Called for each element of an array. It must consume the element. */
    @FunctionalInterface
    public interface ElementReader {
        void read(int index) throws IOException;
    }

    public static <T> T read(byte[] body, DocumentReader<T> document) {
        if (!StrictDecoding.isUtf8(body) || containsZeroByte(body)) {
            throw malformed("The request body must be JSON in UTF-8.");
        }
        // A factory caches the field names that it has read. A shared factory would let clients fill the heap.
        try (JsonParser parser = FACTORY.copy().createParser(body)) {
            JsonReader input = new JsonReader(body, parser);
            parser.nextToken();
            T value = document.from(input);
            if (parser.nextToken() != null) {
                throw malformed("The request body has extra data after the JSON value.");
            }
            return value;
        } catch (JsonProcessingException invalid) {
            // Some messages end with a second position, which names internals of the parser.
            String reason = invalid.getOriginalMessage().replaceFirst(" \\([^(]*\\[Source: .*", "");
            throw malformed("The request body is not valid JSON: " + reason + " (" + location(invalid) + ").");
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /** Returns whether the bytes are exactly one JSON value in UTF-8. */
    public static boolean isJson(byte[] body) {
        try {
            return read(body, JsonReader::skip);
        } catch (ProblemException notJson) {
            return false;
        }
    }

    /** Valid JSON has no zero bytes, and Jackson could mistake them for UTF-16. */
    private static boolean containsZeroByte(byte[] body) {
        for (byte each : body) {
            if (each == 0) {
                return true;
            }
        }
        return false;
    }

    private static String location(JsonProcessingException invalid) {
        JsonLocation at = invalid.getLocation();
        return at == null ? "position unknown" : "line " + at.getLineNr() + ", column " + at.getColumnNr();
    }

    private boolean skip() throws IOException {
        if (parser.currentToken() == null) {
            throw malformed("A JSON value is missing.");
        }
        parser.skipChildren();
        parser.finishToken();
        return true;
    }

    public void object(String what, FieldReader field) throws IOException {
        expect(JsonToken.START_OBJECT, what + " must be a JSON object.");
        Set<String> seen = new HashSet<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            if (!seen.add(name)) {
                throw malformed("The field '" + name + "' must appear only once.");
            }
            parser.nextToken();
            field.read(name);
        }
    }

    public void array(String what, int max, ElementReader element) throws IOException {
        expect(JsonToken.START_ARRAY, what + " must be a JSON array.");
        for (int i = 0; parser.nextToken() != JsonToken.END_ARRAY; i++) {
            if (i == max) {
                throw malformed(what + " may have at most " + max + " elements.");
            }
            element.read(i);
        }
    }

    public String string(String name) throws IOException {
        String text = longString(name);
        if (text.length() > MAX_SHORT_STRING) {
            throw malformed("'" + name + "' is too long.");
        }
        return text;
    }

    /** Reads a string that may be as large as a stored value. */
    public String longString(String name) throws IOException {
        expect(JsonToken.VALUE_STRING, "'" + name + "' must be a string.");
        try {
            return parser.getText();
        } catch (StreamConstraintsException tooLong) {
            throw new ProblemException(
                    ProblemType.CONTENT_TOO_LARGE, "'" + name + "' is longer than MAX_VALUE_SIZE allows.");
        }
    }

    public long integer(String name) throws IOException {
        expect(JsonToken.VALUE_NUMBER_INT, "'" + name + "' must be an integer.");
        if (parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER) {
            throw malformed("'" + name + "' does not fit into 64 bits.");
        }
        return parser.getLongValue();
    }

    public boolean isString() {
        return parser.currentToken() == JsonToken.VALUE_STRING;
    }

    /** Returns the exact bytes of the current value, which preserves number precision and field order. */
    public byte[] verbatim() throws IOException {
        int from = (int) parser.currentTokenLocation().getByteOffset();
        skip();
        return Arrays.copyOfRange(body, from, (int) parser.currentLocation().getByteOffset());
    }

    public ProblemException unknownField(String name, String known) {
        return malformed("Unknown field '" + name + "'. The allowed fields are: " + known + ".");
    }

    public static ProblemException malformed(String detail) {
        return new ProblemException(ProblemType.MALFORMED_CONTENT, detail);
    }

    private void expect(JsonToken token, String message) {
        if (parser.currentToken() != token) {
            throw malformed(message);
        }
    }
}
