package io.trivet.http.transaction;

import static io.trivet.api.impl.TransactionLimit.MAX_KEYS;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Condition;
import io.trivet.core.transaction.TransactionRequest.Item;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.service.JsonReader;
import io.trivet.http.service.OperationParser;
import io.trivet.http.service.OperationParser.ParsedOperation;
import io.trivet.http.service.OperationParser.Syntax;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Parses and validates a whole transaction. It stops at the first element that exceeds a limit. */
final class TransactionParser {
    private final JsonReader input;
    private final int maxValueBytes;
    private final List<Condition> conditions = new ArrayList<>();
    private final List<Item> operations = new ArrayList<>();
    private final Set<Bytes> allKeys = new HashSet<>();
    private final Set<Bytes> readKeys = new HashSet<>();
    private final Set<Bytes> writtenKeys = new HashSet<>();
    private long valueBytes;

    /** The body of a valid transaction. */
    record ParsedTransaction(List<Condition> conditions, List<Item> operations) {}

    private TransactionParser(JsonReader input, int maxValueBytes) {
        this.input = input;
        this.maxValueBytes = maxValueBytes;
    }

    static ParsedTransaction parse(byte[] body, int maxValueBytes) {
        return JsonReader.read(body, input -> new TransactionParser(input, maxValueBytes).read());
    }

    private ParsedTransaction read() throws IOException {
        input.object("A transaction", this::readField);
        if (allKeys.isEmpty()) {
            throw JsonReader.malformed("A transaction needs at least one condition or operation."
                    + " Example: {\"operations\": [{\"op\": \"get\", \"key\": \"a\"}]}.");
        }
        return new ParsedTransaction(conditions, operations);
    }

    private void readField(String name) throws IOException {
        JsonReader.ElementReader element = switch (name) {
            case "conditions" -> index -> readCondition();
            case "operations" -> index -> readOperation();
            default -> throw input.unknownField(name, "conditions and operations");
        };
        // The elements check the limits, because too many of them are a 413 and not a 400.
        input.array("'" + name + "'", Integer.MAX_VALUE, OperationParser.withPosition(name, element));
    }

    private void readCondition() throws IOException {
        if (conditions.size() == MAX_KEYS) {
            throw tooLarge("A transaction may have at most " + MAX_KEYS + " conditions.");
        }
        Condition condition = ConditionParser.read(input);
        count(condition.key());
        conditions.add(condition);
    }

    private void readOperation() throws IOException {
        ParsedOperation operation = OperationParser.read(input, Syntax.TRANSACTION, maxValueBytes);
        count(operation.key());
        if (!(operation.isRead() ? readKeys : writtenKeys).add(operation.key())) {
            throw JsonReader.malformed("A transaction may " + (operation.isRead() ? "get" : "write") + " the key '"
                    + operation.key().text() + "' only once.");
        }
        valueBytes += operation.action().valueBytes();
        if (valueBytes > maxValueBytes) {
            throw tooLarge("The values of all puts together exceed the limit of " + maxValueBytes + " bytes.");
        }
        operations.add(new Item(operation.key(), operation.action()));
    }

    private void count(Bytes key) {
        if (allKeys.add(key) && allKeys.size() > MAX_KEYS) {
            throw tooLarge("A transaction may name at most " + MAX_KEYS
                    + " different keys. A batch can have more, but is not atomic.");
        }
    }

    private static ProblemException tooLarge(String detail) {
        return new ProblemException(ProblemType.CONTENT_TOO_LARGE, detail);
    }
}
