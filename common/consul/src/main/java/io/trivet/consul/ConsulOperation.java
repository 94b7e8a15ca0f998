package io.trivet.consul;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation.Action;
import io.trivet.http.service.JsonReader;
import io.trivet.http.service.RequestFieldParser;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** One operation of a transaction. A plain write is a transaction with one operation. */
record ConsulOperation(Verb verb, Bytes key, Bytes value, long flags, long index, String session) {
    enum Verb {
        SET,
        CAS,
        LOCK,
        UNLOCK,
        DELETE,
        DELETE_CAS,
        GET,
        GET_OR_EMPTY,
        CHECK_INDEX,
        CHECK_SESSION,
        CHECK_NOT_EXISTS;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    static List<ConsulOperation> parseAll(byte[] body, int maxValueBytes) {
        List<ConsulOperation> operations = new ArrayList<>();
        return JsonReader.read(body, input -> {
            input.array("A transaction", Integer.MAX_VALUE, position -> {
                ClusterAccess.requireOneTransaction(position + 1);
                operations.add(parse(input.verbatim(), maxValueBytes));
            });
            return operations;
        });
    }

    private static ConsulOperation parse(byte[] json, int maxValueBytes) {
        ConsulFields kinds = new ConsulFields(json, "KV, Node, Service, Check, Session");
        kinds.refuse("Trivet has only operations of the kind 'KV'.", "Node", "Service", "Check", "Session");
        byte[] inner = kinds.json("KV").orElse(Bytes.EMPTY).array();
        ConsulFields given = new ConsulFields(inner, "Verb, Key, Value, Flags, Index, Session, Namespace, Partition");
        given.refuse("Trivet has no namespaces. Use key prefixes.", "Namespace", "Partition");
        Bytes value = decode(given.text("Value", ""));
        if (value.length() > maxValueBytes) {
            throw ConsulFields.tooLarge("A value exceeds MAX_VALUE_SIZE.", "Split it.");
        }
        String name = given.text("Verb", "");
        Verb verb = Stream.of(Verb.values())
                .filter(known -> known.toString().equals(name))
                .findAny()
                .orElseThrow(() -> ConsulFields.invalid("'Verb' must be one of " + List.of(Verb.values()) + "."));
        Bytes key = RequestFieldParser.key(given.text("Key", ""));
        return new ConsulOperation(
                verb, key, value, given.number("Flags"), given.number("Index"), given.text("Session", ""));
    }

    private static Bytes decode(String base64) {
        try {
            return Bytes.of(Base64.getDecoder().decode(base64));
        } catch (IllegalArgumentException malformed) {
            throw ConsulFields.invalid("'Value' must be base64.");
        }
    }

    /** Returns the action that counts for permissions and for the audit log. */
    Action action() {
        return switch (verb) {
            case SET, CAS, LOCK, UNLOCK -> new Action.Put(value, "", Action.NO_TTL);
            case DELETE, DELETE_CAS -> new Action.Delete();
            default -> new Action.Get();
        };
    }

    boolean isWrite() {
        return !(action() instanceof Action.Get);
    }
}
