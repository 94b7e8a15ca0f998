package io.trivet.http.service;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.StrictDecoding;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** Parses one operation of a batch or a transaction. An instance collects the fields, which may come in any order. */
public final class OperationParser {
    /** Leaves room for further writes below 2^53, which JavaScript can still count. */
    private static final long MAX_VERSION = 1L << 52;

    public static final Instant LAST_EXPIRY = Instant.parse("9999-12-31T23:59:59Z");

    private final JsonReader input;
    private final Syntax syntax;
    private final int maxValueBytes;
    private String op = "";
    private Optional<Bytes> key = Optional.empty();
    private Optional<Bytes> value = Optional.empty();
    private Optional<String> type = Optional.empty();
    private Optional<Long> ttl = Optional.empty();
    private Optional<Long> by = Optional.empty();
    private Optional<Long> min = Optional.empty();
    private Optional<Long> max = Optional.empty();
    private Optional<Long> from = Optional.empty();
    private Optional<Long> to = Optional.empty();
    private Optional<Long> version = Optional.empty();
    private Optional<Long> expiresAt = Optional.empty();
    private Optional<String> ifMatch = Optional.empty();
    private Optional<String> ifNoneMatch = Optional.empty();
    private Optional<OperationId> id = Optional.empty();
    private String defaultType = RequestFieldParser.OCTET_STREAM;

    /** The operations and fields that a request accepts. */
    public enum Syntax {
        BATCH(
                "get put delete increment touch restore revert",
                "op key value type ttl by min max from to version expires_at if_match if_none_match idempotency_key"),
        TRANSACTION("get put delete increment revert", "op key value type ttl by min max from to");

        private final List<String> operations;
        private final List<String> fields;

        Syntax(String operations, String fields) {
            this.operations = List.of(operations.split(" "));
            this.fields = List.of(fields.split(" "));
        }
    }

    /** One valid operation. */
    public record ParsedOperation(Bytes key, Action action, Precondition condition, Optional<OperationId> id) {
        public boolean isRead() {
            return action instanceof Action.Get;
        }
    }

    private OperationParser(JsonReader input, Syntax syntax, int maxValueBytes) {
        this.input = input;
        this.syntax = syntax;
        this.maxValueBytes = maxValueBytes;
    }

    public static ParsedOperation read(JsonReader input, Syntax syntax, int maxValueBytes) throws IOException {
        return new OperationParser(input, syntax, maxValueBytes).read();
    }

    /** Reads the elements of an array in a batch or a transaction. An error names the element that has caused it. */
    public static JsonReader.ElementReader withPosition(String array, JsonReader.ElementReader element) {
        return index -> {
            try {
                element.read(index);
            } catch (ProblemException problem) {
                String detail = array + "[" + index + "]: " + problem.getMessage() + " No operation was run.";
                throw new ProblemException(problem.type(), detail).withField("index", index);
            }
        };
    }

    private ParsedOperation read() throws IOException {
        input.object("An operation", this::readField);
        Bytes requiredKey = key.orElseThrow(() -> JsonReader.malformed("'key' is required."));
        if (!syntax.operations.contains(op)) {
            throw JsonReader.malformed("'op' must be " + enumerate(syntax.operations, "or") + ".");
        }
        return new ParsedOperation(requiredKey, action(), PreconditionParser.of(ifMatch, ifNoneMatch), id);
    }

    private static String enumerate(List<String> words, String conjunction) {
        int last = words.size() - 1;
        return String.join(", ", words.subList(0, last)) + " " + conjunction + " " + words.get(last);
    }

    private void readField(String name) throws IOException {
        if (!syntax.fields.contains(name)) {
            throw input.unknownField(name, enumerate(syntax.fields, "and"));
        }
        switch (name) {
            case "op" -> op = input.string(name);
            case "key" -> key = Optional.of(RequestFieldParser.key(input.string(name)));
            case "value" -> input.object("'value'", this::readValue);
            case "type" -> type = Optional.of(RequestFieldParser.mediaType(input.string(name)));
            case "ttl" -> ttl = Optional.of(RequestFieldParser.ttlMillis(input.string(name)));
            case "by" -> by = Optional.of(input.integer(name));
            case "min" -> min = Optional.of(input.integer(name));
            case "max" -> max = Optional.of(input.integer(name));
            case "from" -> from = Optional.of(input.integer(name));
            case "to" -> to = Optional.of(input.integer(name));
            case "version" -> version = Optional.of(input.integer(name));
            case "expires_at" -> expiresAt = Optional.of(parseTime(input.string(name)));
            case "if_match" -> ifMatch = Optional.of(input.string(name));
            case "if_none_match" -> ifNoneMatch = Optional.of(input.string(name));
            case "idempotency_key" -> id = Optional.of(RequestFieldParser.idempotencyKey(input.string(name)));
            default -> throw new IllegalStateException("no parser for the field " + name);
        }
    }

    private void readValue(String form) throws IOException {
        if (value.isPresent()) {
            throw JsonReader.malformed("'value' must contain either 'text' or 'base64', not both.");
        }
        byte[] bytes = switch (form) {
            case "text" -> text();
            case "base64" -> base64();
            default -> throw input.unknownField(form, "text or base64");
        };
        if (bytes.length > maxValueBytes) {
            throw new ProblemException(
                    ProblemType.CONTENT_TOO_LARGE, "The value exceeds the limit of " + maxValueBytes + " bytes.");
        }
        value = Optional.of(Bytes.of(bytes));
    }

    private byte[] text() throws IOException {
        defaultType = RequestFieldParser.TEXT_PLAIN;
        return StrictDecoding.encodeUtf8(input.longString("text"))
                .orElseThrow(() -> JsonReader.malformed("'text' contains an unpaired UTF-16 surrogate. Use 'base64'."));
    }

    private byte[] base64() throws IOException {
        try {
            return Base64.getDecoder().decode(input.longString("base64"));
        } catch (IllegalArgumentException notBase64) {
            throw JsonReader.malformed("'base64' is not valid base64.");
        }
    }

    private static long parseTime(String text) {
        try {
            Instant time = Instant.parse(text);
            if (time.isAfter(Instant.EPOCH) && time.isBefore(LAST_EXPIRY)) {
                return time.toEpochMilli();
            }
        } catch (DateTimeParseException malformed) {
            // The message below covers both mistakes.
        }
        throw JsonReader.malformed("'expires_at' must be a time after 1970, such as 2030-01-31T12:00:00Z.");
    }

    private Action action() {
        boolean hasValue = value.isPresent() || type.isPresent();
        boolean stores = hasValue || ttl.isPresent();
        boolean writes = stores || ifMatch.isPresent() || ifNoneMatch.isPresent() || id.isPresent();
        if ((version.isPresent() || expiresAt.isPresent()) && !op.equals("restore")) {
            throw JsonReader.malformed("Only a restore accepts 'version' and 'expires_at'.");
        }
        if ((by.isPresent() || min.isPresent() || max.isPresent()) && !op.equals("increment")) {
            throw JsonReader.malformed("Only an increment accepts 'by', 'min' and 'max'.");
        }
        if ((from.isPresent() || to.isPresent()) && !op.equals("revert")) {
            throw JsonReader.malformed("Only a revert accepts 'from' and 'to'.");
        }
        return switch (op) {
            case "put" -> put(Optional.empty());
            case "restore" ->
                requireValid(
                        ttl.isEmpty(), "A restore takes 'expires_at' instead of 'ttl'.", put(Optional.of(saved())));
            case "increment" ->
                requireValid(
                        !hasValue,
                        "An increment takes 'by' instead of 'value' and 'type'.",
                        RequestFieldParser.increment(by, ttl, max, min));
            case "touch" ->
                requireValid(
                        !hasValue && ttl.isPresent(),
                        "A touch needs 'ttl', and does not accept 'value' or 'type'.",
                        new Action.Touch(ttl.orElse(Action.NO_TTL)));
            case "delete" ->
                requireValid(!stores, "A delete does not accept 'value', 'type' or 'ttl'.", new Action.Delete());
            case "revert" ->
                requireValid(
                        !stores && from.orElse(-1L) >= 0 && to.orElse(-1L) >= 0,
                        "A revert needs the fencing numbers 'from' and 'to', and no 'value', 'type' or 'ttl'.",
                        new Action.Revert(from.orElse(0L), to.orElse(0L)));
            case "get" -> requireValid(!writes, "A get accepts only 'key'.", new Action.Get());
            default -> throw new IllegalStateException("no action for the operation " + op);
        };
    }

    private Action put(Optional<Action.Saved> saved) {
        return new Action.Put(
                value.orElseThrow(() -> JsonReader.malformed("A " + op + " needs a 'value' with 'text' or 'base64'.")),
                type.orElse(defaultType),
                ttl.orElse(Action.NO_TTL),
                saved);
    }

    /** A huge version is lowered. If it were rejected, one key could keep a whole backup from being restored. */
    private Action.Saved saved() {
        long positive = version.filter(number -> number >= 1)
                .orElseThrow(() -> JsonReader.malformed("A restore needs a 'version' of 1 or more."));
        return new Action.Saved(Math.min(positive, MAX_VERSION), expiresAt.orElse(KeyState.NEVER));
    }

    private static Action requireValid(boolean valid, String message, Action action) {
        if (!valid) {
            throw JsonReader.malformed(message);
        }
        return action;
    }
}
