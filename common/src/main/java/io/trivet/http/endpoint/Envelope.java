package io.trivet.http.endpoint;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Precondition;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.StrictDecoding;
import io.trivet.http.service.JsonReader;
import io.trivet.http.service.MediaType;
import io.trivet.http.service.RequestFields;
import java.io.IOException;
import java.util.Optional;

/**
 * What a PUT of the envelope face holds: a string is stored as its text, any other JSON as it was written.
 *
 * @param version that the write is to become, {@link Precondition#ANY_VERSION} for any
 */
record Envelope(Optional<Bytes> key, Bytes value, String type, long version) {
    private static final String KNOWN = "key, value and version";

    static Envelope read(byte[] content, int mostValueBytes) {
        return JsonReader.read(content, input -> new Reader(input, mostValueBytes).read());
    }

    /** The members may come in any order, so they are gathered first. */
    private static final class Reader {
        private final JsonReader input;
        private final int mostValueBytes;
        private Optional<Bytes> key = Optional.empty();
        private Optional<Bytes> value = Optional.empty();
        private String type = MediaType.APPLICATION_JSON;
        private long version = Precondition.ANY_VERSION;

        Reader(JsonReader input, int mostValueBytes) {
            this.input = input;
            this.mostValueBytes = mostValueBytes;
        }

        Envelope read() throws IOException {
            input.object("The content", this::member);
            Bytes given = value.orElseThrow(() -> JsonReader.malformed("There is no value: send {\"value\": ...}."));
            if (given.length() > mostValueBytes) {
                throw new ProblemException(
                        ProblemType.CONTENT_TOO_LARGE, "A value has at most " + mostValueBytes + " bytes.");
            }
            return new Envelope(key, given, type, version);
        }

        private void member(String name) throws IOException {
            switch (name) {
                case "key" -> key = Optional.of(RequestFields.key(input.string(name)));
                case "value" -> value = Optional.of(value());
                case "version" -> version = version();
                default -> throw input.unknownField(name, KNOWN);
            }
        }

        private Bytes value() throws IOException {
            if (!input.isString()) {
                return Bytes.of(input.verbatim());
            }
            type = MediaType.TEXT_PLAIN;
            return Bytes.of(StrictDecoding.encodeUtf8(input.longString("value"))
                    .orElseThrow(
                            () -> JsonReader.malformed("The value holds half a surrogate pair, which is no text.")));
        }

        private long version() throws IOException {
            long asked = input.integer("version");
            if (asked < 1) {
                throw JsonReader.malformed("'version' is the version that this write is to become: 1 for a new key.");
            }
            return asked;
        }
    }
}
