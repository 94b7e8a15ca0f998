package io.trivet.http.endpoint;

import io.trivet.http.server.ProblemException;
import io.trivet.http.service.JsonReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Reads a whole batch before any of it is done: one malformed operation refuses them all. */
final class BatchReader {
    static final int MAX_OPERATIONS = 1_000;
    private static final String OPERATIONS = "operations";

    private BatchReader() {}

    static List<BatchParser.BatchItem> parse(byte[] body, int mostValueBytes) {
        List<BatchParser.BatchItem> items = new ArrayList<>();
        JsonReader.read(body, input -> {
            input.object("A batch", name -> {
                if (!name.equals(OPERATIONS)) {
                    throw input.unknownField(name, OPERATIONS);
                }
                input.array(
                        "'" + OPERATIONS + "'", MAX_OPERATIONS, index -> items.add(item(input, index, mostValueBytes)));
            });
            return items;
        });
        if (items.isEmpty()) {
            throw JsonReader.malformed(
                    "A batch has at least one operation: {\"operations\": [{\"op\": \"get\", \"key\":" + " \"a\"}]}.");
        }
        return items;
    }

    private static BatchParser.BatchItem item(JsonReader input, int index, int mostValueBytes) throws IOException {
        try {
            return new BatchParser(input, mostValueBytes).readOperation();
        } catch (ProblemException refusal) {
            throw new ProblemException(
                            refusal.type(),
                            OPERATIONS + "[" + index + "]: " + refusal.getMessage() + " Nothing of the batch was done.")
                    .withField("index", index);
        }
    }
}
