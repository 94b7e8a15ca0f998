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

/** Reads a request's JSON from front to back. What is not expected is refused, duplicate members included. */
public final class JsonReader {
    /** The largest allowed value fits as base64. A string takes several times its length while it is read. */
    private static final int MAX_STRING = 3 << 20;

    /** Keys, types and conditions are no longer in JSON than in a request's header. */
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

    /** Reads the value at which the input stands. */
    @FunctionalInterface
    public interface DocumentReader<T> {
        T from(JsonReader input) throws IOException;
    }

    /** Takes up a member of an object; the input stands at its value, which must be read. */
    @FunctionalInterface
    public interface FieldReader {
        void read(String name) throws IOException;
    }

    /** Takes up an element of an array; the input stands at it. */
    @FunctionalInterface
    public interface ElementReader {
        void read(int index) throws IOException;
    }

    public static <T> T read(byte[] body, DocumentReader<T> document) {
        if (!StrictDecoding.isUtf8(body) || containsZeroByte(body)) {
            throw malformed("The content is no JSON in UTF-8.");
        }
        // A factory remembers the member names that it has read. A shared one would let clients fill the heap.
        try (JsonParser parser = FACTORY.copy().createParser(body)) {
            JsonReader input = new JsonReader(body, parser);
            parser.nextToken();
            T value = document.from(input);
            if (parser.nextToken() != null) {
                throw malformed("There is something after the end of the JSON.");
            }
            return value;
        } catch (JsonProcessingException invalid) {
            throw malformed(
                    "The content is no JSON: " + invalid.getOriginalMessage() + " (" + location(invalid) + ").");
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    /** Whether this is one JSON value in UTF-8, and nothing else. */
    public static boolean isJson(byte[] body) {
        try {
            return read(body, input -> input.skip());
        } catch (ProblemException notJson) {
            return false;
        }
    }

    /** No JSON has a zero byte; what has one may be taken for UTF-16. */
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
        return at == null ? "somewhere" : "line " + at.getLineNr() + ", column " + at.getColumnNr();
    }

    private boolean skip() throws IOException {
        if (parser.currentToken() == null) {
            throw malformed("There is no JSON.");
        }
        parser.skipChildren();
        parser.finishToken();
        return true;
    }

    public void object(String what, FieldReader field) throws IOException {
        expect(JsonToken.START_OBJECT, what + " is a JSON object.");
        Set<String> seen = new HashSet<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            String name = parser.currentName();
            if (!seen.add(name)) {
                throw malformed("The member '" + name + "' is given twice: give it once.");
            }
            parser.nextToken();
            field.read(name);
        }
    }

    public void array(String what, int max, ElementReader element) throws IOException {
        expect(JsonToken.START_ARRAY, what + " is a JSON array.");
        for (int i = 0; parser.nextToken() != JsonToken.END_ARRAY; i++) {
            if (i == max) {
                throw malformed(what + " has at most " + max + " elements.");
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

    /** Reads a string that holds a value. */
    public String longString(String name) throws IOException {
        expect(JsonToken.VALUE_STRING, "'" + name + "' is a string.");
        try {
            return parser.getText();
        } catch (StreamConstraintsException tooLong) {
            throw new ProblemException(
                    ProblemType.CONTENT_TOO_LARGE, "'" + name + "' is longer than MAX_VALUE_SIZE allows.");
        }
    }

    public long integer(String name) throws IOException {
        expect(JsonToken.VALUE_NUMBER_INT, "'" + name + "' is an integer.");
        if (parser.getNumberType() == JsonParser.NumberType.BIG_INTEGER) {
            throw malformed("'" + name + "' does not fit into 64 bits.");
        }
        return parser.getLongValue();
    }

    public boolean isString() {
        return parser.currentToken() == JsonToken.VALUE_STRING;
    }

    /** The value as it was written, to the letter: numbers are not rounded, nor members put in another order. */
    public byte[] verbatim() throws IOException {
        int from = (int) parser.currentTokenLocation().getByteOffset();
        skip();
        return Arrays.copyOfRange(body, from, (int) parser.currentLocation().getByteOffset());
    }

    public ProblemException unknownField(String name, String known) {
        return malformed("There is no member '" + name + "' here, only " + known + ".");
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
