package io.trivet.http.endpoint;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.StrictDecoding;
import io.trivet.http.service.Durations;
import io.trivet.http.service.JsonReader;
import io.trivet.http.service.MediaType;
import io.trivet.http.service.OperationIds;
import io.trivet.http.service.RequestFields;
import io.trivet.http.service.RequestPreconditions;
import java.io.IOException;
import java.util.Base64;
import java.util.Optional;

/** Reads one operation of a batch: its members may come in any order, so they are gathered first. */
final class BatchParser {
    private static final String FIELDS = "op, key, value, type, ttl, if_match, if_none_match and idempotency_key";

    private final JsonReader input;
    private final int mostValueBytes;
    private String op = "";
    private Optional<Bytes> key = Optional.empty();
    private Optional<Bytes> value = Optional.empty();
    private Optional<String> type = Optional.empty();
    private Optional<Long> ttl = Optional.empty();
    private Optional<String> ifMatch = Optional.empty();
    private Optional<String> ifNoneMatch = Optional.empty();
    private Optional<OperationId> id = Optional.empty();
    private String defaultType = MediaType.OCTET_STREAM;

    BatchParser(JsonReader input, int mostValueBytes) {
        this.input = input;
        this.mostValueBytes = mostValueBytes;
    }

    BatchItem readOperation() throws IOException {
        input.object("An operation", this::readField);
        Bytes named = key.orElseThrow(() -> JsonReader.malformed("An operation has a key."));
        return new BatchItem(named, action(), RequestPreconditions.of(ifMatch, ifNoneMatch), id);
    }

    private void readField(String name) throws IOException {
        switch (name) {
            case "op" -> op = input.string(name);
            case "key" -> key = Optional.of(RequestFields.key(input.string(name)));
            case "value" -> input.object("'value'", this::readValue);
            case "type" -> type = Optional.of(MediaType.mediaType(input.string(name)));
            case "ttl" -> ttl = Optional.of(Durations.ttlMillis(input.string(name)));
            case "if_match" -> ifMatch = Optional.of(input.string(name));
            case "if_none_match" -> ifNoneMatch = Optional.of(input.string(name));
            case "idempotency_key" -> id = Optional.of(OperationIds.idempotencyKey(input.string(name)));
            default -> throw input.unknownField(name, FIELDS);
        }
    }

    private void readValue(String form) throws IOException {
        if (value.isPresent()) {
            throw JsonReader.malformed("A value is {\"text\"} or {\"base64\"}, not both.");
        }
        byte[] bytes = switch (form) {
            case "text" -> text();
            case "base64" -> base64();
            default -> throw input.unknownField(form, "text or base64");
        };
        if (bytes.length > mostValueBytes) {
            throw new ProblemException(
                    ProblemType.CONTENT_TOO_LARGE, "A value has at most " + mostValueBytes + " bytes.");
        }
        value = Optional.of(Bytes.of(bytes));
    }

    private byte[] text() throws IOException {
        defaultType = MediaType.TEXT_PLAIN;
        return StrictDecoding.encodeUtf8(input.longString("text"))
                .orElseThrow(() -> JsonReader.malformed("The text holds half a surrogate pair: send it as base64."));
    }

    private byte[] base64() throws IOException {
        try {
            return Base64.getDecoder().decode(input.longString("base64"));
        } catch (IllegalArgumentException notBase64) {
            throw JsonReader.malformed("'base64' is no base64.");
        }
    }

    private Operation.Action action() {
        boolean stores = value.isPresent() || type.isPresent() || ttl.isPresent();
        boolean writes = stores || ifMatch.isPresent() || ifNoneMatch.isPresent() || id.isPresent();
        return switch (op) {
            case "put" ->
                new Operation.Action.Put(
                        value.orElseThrow(() -> JsonReader.malformed("A put has a value: {\"text\"} or {\"base64\"}.")),
                        type.orElse(defaultType),
                        ttl.orElse(Operation.Action.NO_TTL));
            case "delete" ->
                requireValid(
                        !stores,
                        "A delete has a key, and may have conditions and an id.",
                        new Operation.Action.Delete());
            case "get" -> requireValid(!writes, "A get has a key and nothing else.", new Operation.Action.Get());
            default -> throw JsonReader.malformed("'op' is get, put or delete.");
        };
    }

    private static Operation.Action requireValid(boolean valid, String message, Operation.Action action) {
        if (!valid) {
            throw JsonReader.malformed(message);
        }
        return action;
    }

    /** One operation of a batch. */
    record BatchItem(Bytes key, Operation.Action action, Precondition condition, Optional<OperationId> id) {
        boolean isRead() {
            return action instanceof Operation.Action.Get;
        }
    }
}
