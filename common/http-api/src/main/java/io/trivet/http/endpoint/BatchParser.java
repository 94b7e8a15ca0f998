package io.trivet.http.endpoint;

import io.trivet.http.service.JsonReader;
import io.trivet.http.service.OperationParser;
import io.trivet.http.service.OperationParser.ParsedOperation;
import io.trivet.http.service.OperationParser.Syntax;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Parses and validates a whole batch before any of it runs. */
final class BatchParser {
    private static final int MAX_OPERATIONS = 1_000;

    private BatchParser() {}

    static List<ParsedOperation> parse(byte[] body, int maxValueBytes) {
        List<ParsedOperation> items = JsonReader.read(body, input -> readOperations(input, maxValueBytes));
        if (items.isEmpty()) {
            throw JsonReader.malformed("A batch needs at least one operation."
                    + " Example: {\"operations\": [{\"op\": \"get\", \"key\": \"a\"}]}.");
        }
        return items;
    }

    private static List<ParsedOperation> readOperations(JsonReader input, int maxValueBytes) throws IOException {
        List<ParsedOperation> items = new ArrayList<>();
        input.object("A batch", name -> {
            if (!name.equals("operations")) {
                throw input.unknownField(name, "operations");
            }
            input.array(
                    "'operations'",
                    MAX_OPERATIONS,
                    OperationParser.withPosition(
                            name, index -> items.add(OperationParser.read(input, Syntax.BATCH, maxValueBytes))));
        });
        return items;
    }
}
