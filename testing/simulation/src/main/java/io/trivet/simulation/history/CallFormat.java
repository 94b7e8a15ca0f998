package io.trivet.simulation.history;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Precondition.Match;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.WriteReply;
import java.util.stream.Collectors;

/** Formats a call as seven words: {@code key id invoked returned action condition result}. */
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

    static String action(Operation.Action action) {
        return switch (action) {
            case Operation.Action.Put put ->
                "put:" + escape(put.value()) + ":" + escape(Bytes.utf8(put.mediaType())) + ":" + put.ttlMillis();
            case Operation.Action.Increment increment -> "increment:" + increment.delta();
            case Operation.Action.Touch touch -> "touch:" + touch.ttlMillis();
            case Operation.Action.Delete _ -> "delete";
            default -> "get";
        };
    }

    /** Joins If-Match, If-None-Match and the version with semicolons. No precondition is written as {@code -}. */
    static String condition(Precondition condition) {
        return condition.equals(Precondition.NONE)
                ? NOTHING
                : match(condition.ifMatch()) + ";" + match(condition.ifNoneMatch()) + ";" + condition.version();
    }

    private static String match(Match match) {
        return switch (match) {
            case Match.Tags tags ->
                tags.etags().stream().map(CallFormat::stamp).collect(Collectors.joining(",", "=", ""));
            case Match.Any _ -> "*";
            case Match.NotGiven _ -> NOTHING;
        };
    }

    private static String result(CallResult result) {
        return switch (result) {
            case CallResult.Read read ->
                read.seen()
                        .map(s -> "seen:" + escape(s.value()) + ":" + stamp(s.etag()) + ":" + s.version())
                        .orElse("absent");
            case CallResult.Wrote(WriteReply reply) ->
                reply.kind() + ":" + stamp(reply.etag()) + ":" + reply.version() + ":" + reply.counter();
            case CallResult.Failed _ -> "failed";
            case CallResult.Unknown _ -> "unknown";
        };
    }

    private static String stamp(RowStamp stamp) {
        Ballot ballot = stamp.ballot();
        return stamp.equals(RowStamp.NONE)
                ? NOTHING
                : ballot.epoch() + "." + ballot.round() + "." + ballot.worker() + "#" + stamp.step();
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
}
