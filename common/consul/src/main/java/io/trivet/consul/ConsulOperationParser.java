package io.trivet.consul;

import io.trivet.consul.ConsulOperation.Verb;
import java.util.List;
import java.util.Base64;
import java.util.ArrayList;
import java.io.IOException;
import io.trivet.http.service.RequestFieldParser;
import io.trivet.http.service.JsonReader;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.ProblemException;
import io.trivet.core.data.Bytes;

/** Parses the operations of a transaction. */
final class ConsulOperationParser {
    private String verb = "";
    private String key = "";
    private Bytes value = Bytes.EMPTY;
    private long flags;
    private long index;
    private String session = "";

    private ConsulOperationParser() {}

    static List<ConsulOperation> parse(byte[] body, int maxValueBytes) {
        return JsonReader.read(body, input -> {
            List<ConsulOperation> operations = new ArrayList<>();
            input.array("A transaction", Integer.MAX_VALUE, position -> {
                ClusterAccess.requireOneTransaction(position + 1);
                operations.add(new ConsulOperationParser().read(input, maxValueBytes));
            });
            if (operations.isEmpty()) {
                throw ConsulFields.invalid("A transaction needs at least one operation.");
            }
            return operations;
        });
    }

    private ConsulOperation read(JsonReader input, int maxValueBytes) throws IOException {
        ConsulFields.object(input, "An operation", kind -> {
            if (!kind.equals("kv")) {
                throw input.unknownField(kind, "KV");
            }
            ConsulFields.object(input, "'KV'", field -> readField(input, field));
        });
        if (value.length() > maxValueBytes) {
            throw new ProblemException(ProblemType.CONTENT_TOO_LARGE, "A value exceeds MAX_VALUE_SIZE. Nothing was changed.");
        }
        List<Verb> verbs = List.of(Verb.values());
        Verb known = verbs.stream().filter(each -> each.toString().equals(verb)).findAny()
                .orElseThrow(() -> ConsulFields.invalid("'Verb' must be one of " + verbs + ". For trees, use ?recurse."));
        return new ConsulOperation(known, RequestFieldParser.key(key), value, flags, index, session);
    }

    private void readField(JsonReader input, String field) throws IOException {
        switch (field) {
            case "verb" -> verb = input.string(field);
            case "key" -> key = input.string(field);
            case "value" -> value = decode(input.longString(field));
            case "flags" -> flags = ConsulFields.unsigned(field, Bytes.of(input.verbatim()).text());
            case "index" -> index = ConsulFields.unsigned(field, Bytes.of(input.verbatim()).text());
            case "session" -> session = input.string(field);
            default -> throw input.unknownField(field, "Verb, Key, Value, Flags, Index, Session");
        }
    }

    private static Bytes decode(String base64) {
        try {
            return Bytes.of(Base64.getDecoder().decode(base64));
        } catch (IllegalArgumentException malformed) {
            throw ConsulFields.invalid("'Value' must be base64.");
        }
    }
}
