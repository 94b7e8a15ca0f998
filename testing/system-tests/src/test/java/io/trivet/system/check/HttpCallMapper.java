package io.trivet.system.check;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Precondition.Match;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.WriteReply;
import io.trivet.http.server.EntityTags;
import io.trivet.simulation.history.CallResult;
import io.trivet.system.cluster.TestHttpClient.Answer;
import io.trivet.system.cluster.TestHttpClient.Request;
import io.trivet.system.load.RetriedOperation.Completion;
import io.vertx.core.http.HttpMethod;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Converts operations to HTTP requests, and HTTP responses to results for the linearizability checker. */
public final class HttpCallMapper {
    private static final int CONFLICT = 409;
    private static final int CREATED = 201;
    private static final int NOT_FOUND = 404;

    private HttpCallMapper() {}

    private static String path(String key) {
        // URLEncoder turns a space into a plus, but a plus in a path is literal.
        return "/v1/kv/" + URLEncoder.encode(key, StandardCharsets.UTF_8).replace("+", "%20");
    }

    public static Request request(String key, OperationId id, Operation.Action action, Precondition condition) {
        if (action instanceof Operation.Action.Get) {
            return Request.get(path(key));
        }
        Map<String, String> headers = new HashMap<>();
        headers.put("Idempotency-Key", id.toString());
        header(condition.ifMatch()).ifPresent(text -> headers.put("If-Match", text));
        header(condition.ifNoneMatch()).ifPresent(text -> headers.put("If-None-Match", text));
        if (action instanceof Operation.Action.Increment increment) {
            return new Request(HttpMethod.POST, path(key) + "?increment=" + increment.delta(), headers, "");
        }
        if (action instanceof Operation.Action.Put put && put.ttlMillis() == Operation.Action.NO_TTL) {
            headers.put("Content-Type", put.mediaType());
            return new Request(HttpMethod.PUT, path(key), headers, put.value().text());
        }
        if (action instanceof Operation.Action.Delete) {
            return new Request(HttpMethod.DELETE, path(key), headers, "");
        }
        throw new IllegalArgumentException("Unsupported action: " + action);
    }

    private static Optional<String> header(Match match) {
        if (match instanceof Match.Tags tags) {
            return Optional.of(tags.etags().stream().map(EntityTags::format).collect(Collectors.joining(", ")));
        }
        return match instanceof Match.Any ? Optional.of("*") : Optional.empty();
    }

    public static Optional<RowStamp> stamp(Answer answer) {
        return answer.etag().flatMap(text -> EntityTags.toStamp(text.substring(1, text.length() - 1)));
    }

    public static CallResult result(Operation.Action action, Completion completion) {
        Answer answer = completion.answer();
        return switch (completion.kind()) {
            case UNKNOWN -> CallResult.UNKNOWN;
            case NOT_DONE -> CallResult.FAILED;
            case DECLINED -> wrote(decline(answer), answer, 0);
            case DONE -> action instanceof Operation.Action.Get ? read(answer) : done(action, answer);
        };
    }

    private static CallResult read(Answer answer) {
        return answer.status() == NOT_FOUND
                ? CallResult.ABSENT
                : CallResult.seen(Bytes.utf8(answer.content()), stamp(answer).orElse(RowStamp.NONE), version(answer));
    }

    private static CallResult done(Operation.Action action, Answer answer) {
        long number = action instanceof Operation.Action.Increment ? Long.parseLong(answer.content()) : 0;
        return action instanceof Operation.Action.Delete
                ? CallResult.wrote(WriteReply.Kind.DELETED, RowStamp.NONE, 0, 0)
                : wrote(
                        answer.status() == CREATED ? WriteReply.Kind.CREATED : WriteReply.Kind.REPLACED,
                        answer,
                        number);
    }

    private static WriteReply.Kind decline(Answer answer) {
        if (answer.status() == NOT_FOUND) {
            return WriteReply.Kind.ABSENT;
        }
        if (answer.status() != CONFLICT) {
            return WriteReply.Kind.PRECONDITION_FAILED;
        }
        return answer.content().contains("not-a-number")
                ? WriteReply.Kind.NOT_A_NUMBER
                : WriteReply.Kind.VERSION_CONFLICT;
    }

    private static CallResult wrote(WriteReply.Kind kind, Answer answer, long number) {
        return CallResult.wrote(kind, stamp(answer).orElse(RowStamp.NONE), version(answer), number);
    }

    /** The response for a missing key has no version. */
    private static long version(Answer answer) {
        return answer.version().orElse(0L);
    }
}
