package io.trivet.simulation.history;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Precondition.Match;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.WriteReply;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

/** Reads the lines of {@link CallFormat}. */
final class CallParser {
    private static final String EMPTY = "%";
    private static final String NOTHING = "-";

    private CallParser() {}

    static RecordedCall parse(String line) {
        String[] words = line.trim().split(" +");
        if (words.length != 7) {
            throw new IllegalArgumentException("not a call: " + line);
        }
        return new RecordedCall(
                unescape(words[0]),
                OperationId.of(UUID.fromString(words[1])),
                parseAction(words[4].split(":")),
                parseCondition(words[5]),
                Long.parseLong(words[2]),
                words[3].equals(NOTHING) ? RecordedCall.NEVER : Long.parseLong(words[3]),
                parseResult(words[6].split(":")));
    }

    private static Operation.Action parseAction(String[] words) {
        return switch (words[0]) {
            case "get" -> new Operation.Action.Get();
            case "delete" -> new Operation.Action.Delete();
            case "put" ->
                new Operation.Action.Put(unescape(words[1]), unescape(words[2]).text(), Long.parseLong(words[3]));
            case "increment" -> new Operation.Action.Increment(Long.parseLong(words[1]));
            case "touch" -> new Operation.Action.Touch(Long.parseLong(words[1]));
            default -> throw new IllegalArgumentException("no such action: " + words[0]);
        };
    }

    private static Precondition parseCondition(String word) {
        if (word.equals(NOTHING)) {
            return Precondition.NONE;
        }
        String[] parts = word.split(";");
        return new Precondition(parseMatch(parts[0]), parseMatch(parts[1]), Long.parseLong(parts[2]));
    }

    private static Match parseMatch(String word) {
        if (word.startsWith("=")) {
            List<String> tags = word.length() == 1
                    ? List.of()
                    : Arrays.asList(word.substring(1).split(","));
            return new Match.Tags(tags.stream().map(CallParser::parseStamp).toList());
        }
        return word.equals("*") ? Match.ANY : Match.NOT_GIVEN;
    }

    private static CallResult parseResult(String[] words) {
        return switch (words[0]) {
            case "absent" -> CallResult.ABSENT;
            case "unknown" -> CallResult.UNKNOWN;
            case "failed" -> CallResult.FAILED;
            case "seen" -> CallResult.seen(unescape(words[1]), parseStamp(words[2]), Long.parseLong(words[3]));
            default ->
                CallResult.wrote(
                        WriteReply.Kind.valueOf(words[0]),
                        parseStamp(words[1]),
                        Long.parseLong(words[2]),
                        Long.parseLong(words[3]));
        };
    }

    private static RowStamp parseStamp(String word) {
        if (word.equals(NOTHING)) {
            return RowStamp.NONE;
        }
        String[] parts = word.split("[.#]");
        Ballot ballot = Ballot.of(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]), Integer.parseInt(parts[2]));
        return new RowStamp(ballot, Long.parseLong(parts[3]));
    }

    private static Bytes unescape(String word) {
        if (word.equals(EMPTY)) {
            return Bytes.EMPTY;
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        for (int i = 0; i < word.length(); i++) {
            char c = word.charAt(i);
            bytes.write(c == '%' ? Integer.parseInt(word.substring(i + 1, (i += 2) + 1), 16) : c);
        }
        return Bytes.of(bytes.toByteArray());
    }
}
