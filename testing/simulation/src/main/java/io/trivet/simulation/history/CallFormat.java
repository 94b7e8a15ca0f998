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
import java.util.stream.Collectors;

/** Formats and parses a call as seven words: {@code key id invoked returned action condition result}. */
final class CallFormat {
    private static final String EMPTY = "%";
    private static final String NOTHING = "-";

    private CallFormat() {}

    static String format(RecordedCall call) {
        String returned = call.returned() == RecordedCall.NEVER ? NOTHING : Long.toString(call.returned());
        return String.join(
                " ",
                escape(call.key()),
                call.id().toString(),
                Long.toString(call.invoked()),
                returned,
                action(call.action()),
                condition(call.condition()),
                result(call.result()));
    }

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

    static String action(Operation.Action action) {
        if (action instanceof Operation.Action.Put put) {
            return "put:" + escape(put.value()) + ":" + escape(Bytes.utf8(put.mediaType())) + ":" + put.ttlMillis();
        }
        if (action instanceof Operation.Action.Increment increment) {
            return "increment:" + increment.delta();
        }
        if (action instanceof Operation.Action.Touch touch) {
            return "touch:" + touch.ttlMillis();
        }
        return action instanceof Operation.Action.Delete ? "delete" : "get";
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

    /** Joins If-Match, If-None-Match and the version with semicolons. No precondition is written as {@code -}. */
    static String condition(Precondition condition) {
        return condition.equals(Precondition.NONE)
                ? NOTHING
                : match(condition.ifMatch()) + ";" + match(condition.ifNoneMatch()) + ";" + condition.version();
    }

    private static Precondition parseCondition(String word) {
        if (word.equals(NOTHING)) {
            return Precondition.NONE;
        }
        String[] parts = word.split(";");
        return new Precondition(parseMatch(parts[0]), parseMatch(parts[1]), Long.parseLong(parts[2]));
    }

    private static String match(Match match) {
        if (match instanceof Match.Tags tags) {
            return tags.etags().stream().map(CallFormat::stamp).collect(Collectors.joining(",", "=", ""));
        }
        return match instanceof Match.Any ? "*" : NOTHING;
    }

    private static Match parseMatch(String word) {
        if (word.startsWith("=")) {
            List<String> tags = word.length() == 1
                    ? List.of()
                    : Arrays.asList(word.substring(1).split(","));
            return new Match.Tags(tags.stream().map(CallFormat::parseStamp).toList());
        }
        return word.equals("*") ? Match.ANY : Match.NOT_GIVEN;
    }

    private static String result(CallResult result) {
        if (result instanceof CallResult.Read read) {
            return read.seen()
                    .map(s -> "seen:" + escape(s.value()) + ":" + stamp(s.etag()) + ":" + s.version())
                    .orElse("absent");
        }
        if (result instanceof CallResult.Wrote wrote) {
            WriteReply reply = wrote.reply();
            return reply.kind() + ":" + stamp(reply.etag()) + ":" + reply.version() + ":" + reply.counter();
        }
        return result instanceof CallResult.Failed ? "failed" : "unknown";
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

    private static String stamp(RowStamp stamp) {
        Ballot ballot = stamp.ballot();
        return stamp.equals(RowStamp.NONE)
                ? NOTHING
                : ballot.epoch() + "." + ballot.round() + "." + ballot.worker() + "#" + stamp.step();
    }

    private static RowStamp parseStamp(String word) {
        if (word.equals(NOTHING)) {
            return RowStamp.NONE;
        }
        String[] parts = word.split("[.#]");
        Ballot ballot = Ballot.of(Integer.parseInt(parts[0]), Integer.parseInt(parts[1]), Integer.parseInt(parts[2]));
        return new RowStamp(ballot, Long.parseLong(parts[3]));
    }

    private static String escape(Bytes bytes) {
        if (bytes.isEmpty()) {
            return EMPTY;
        }
        StringBuilder text = new StringBuilder();
        for (byte b : bytes.array()) {
            if (b > ' ' && b < 127 && "%:;#".indexOf(b) < 0) {
                text.append((char) b);
            } else {
                text.append(String.format("%%%02x", b & 0xFF));
            }
        }
        return text.toString();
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
