package io.trivet.http.endpoint;

import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Precondition;
import io.trivet.http.service.ClusterCalls;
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
    private static final int MAX_RENEWALS = ClusterCalls.MAX_LIGHT_OPERATIONS;

    private BatchParser() {}

    static List<ParsedOperation> parse(byte[] body, int maxValueBytes, boolean renewal) {
        List<ParsedOperation> items = JsonReader.read(body, input -> readOperations(input, maxValueBytes));
        if (items.isEmpty()) {
            throw JsonReader.malformed("A batch needs at least one operation."
                    + " Example: {\"operations\": [{\"op\": \"get\", \"key\": \"a\"}]}.");
        }
        if (renewal && (items.size() > MAX_RENEWALS || !items.stream().allMatch(BatchParser::isRenewal))) {
            throw JsonReader.malformed("A batch with Trivet-Renewal takes only up to " + MAX_RENEWALS
                    + " touches and deletes, each with an ETag in 'if_match'. No operation was run.");
        }
        return items;
    }

    /** Never returns too few, because each operation starts with a brace. This costs far less than parsing. */
    static int estimateOperations(byte[] body) {
        int braces = 0;
        for (int i = 0; i < body.length && braces < MAX_OPERATIONS; i++) {
            braces += body[i] == '{' ? 1 : 0;
        }
        return braces;
    }

    private static boolean isRenewal(ParsedOperation item) {
        return (item.action() instanceof Action.Touch || item.action() instanceof Action.Delete)
                && item.condition().ifMatch() instanceof Precondition.Match.Tags;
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
