package io.trivet.http.history;

import io.trivet.core.FutureSequence;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Operation;
import io.trivet.core.data.PartitionMetadata;
import io.trivet.core.data.Row;
import io.trivet.core.history.HistoryRule;
import io.trivet.core.history.VersionList;
import io.trivet.core.undo.KeyUndo;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.QueryParameters;
import io.trivet.http.service.ClusterCalls;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.ListParameters;
import io.trivet.http.service.RequestFieldParser;
import io.trivet.http.service.ResultJson;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Reads and erases the history of a key, and plans an undo. The client then sends the plan's reverts. */
public record HistoryEndpoints(KeyValueService service, HistoryRuleEndpoints rules) {
    private static final int LISTED_KEYS = 1_000;
    private static final int PLANNED_KEYS = 250;

    /** The read of a history brings the present value too, so large values make a page slow. */
    private static final int PLANNED_LARGE_KEYS = 16;

    public Future<ApiResponse> show(ApiRequest request) {
        Bytes key = RequestFieldParser.keyFromPath(request.pathVariable());
        request.caller().requireRead(key);
        HistoryDeadline deadline = rules.deadlineIn(service.timeoutMillis(request));
        return rules.ruleFor(key, deadline)
                .compose(rule -> read(request, key, rule, deadline))
                .map(history -> ApiResponse.json(200, HistoryJson.ofHistory(key, history, service.wallClock())));
    }

    public Future<ApiResponse> erase(ApiRequest request) {
        Bytes key = RequestFieldParser.keyFromPath(request.pathVariable());
        return service.write(key, new Operation.Action.Erase(), request)
                .map(receipt -> receipt.reply().counter() > 0)
                .map(found -> ApiResponse.json(200, JsonObject.of("had_history", found)));
    }

    public Future<ApiResponse> plan(ApiRequest request) {
        QueryParameters query = request.query();
        HistoryDeadline deadline = rules.deadlineIn(service.timeoutMillis(request));
        Optional<Long> time = query.get("to").map(this::parseTime);
        if (query.has("key") == query.has("prefix") || query.has("prefix") && time.isEmpty()) {
            throw ProblemException.malformedParameter("An undo needs either 'key', or 'prefix' and 'to'.");
        } else if (query.has("key")) {
            Bytes key = RequestFieldParser.keyFromQuery(query);
            request.caller().requireRead(key);
            return rules.ruleFor(key, deadline)
                    .compose(rule -> plan(request, List.of(key), rule, time, Optional.empty(), deadline));
        }
        KeySpan span = ListParameters.span(query).andDeletedKeys();
        request.caller().requireList(span.prefix());
        return rules.ruleFor(span.prefix(), deadline)
                .compose(rule -> changedKeys(request, span, time.get(), deadline)
                        .compose(page -> {
                            List<Bytes> keys =
                                    page.items().stream().map(ListedKey::key).toList();
                            // The list has given up the request's turn, so the reads need a new one.
                            int weight = ClusterCalls.MAX_LIGHT_OPERATIONS + 1 + keys.size();
                            return service.calls()
                                    .withOperations(
                                            request.caller(),
                                            weight,
                                            deadline.millisLeft(),
                                            () -> plan(request, keys, rule, time, page.next(), deadline));
                        }));
    }

    private Future<ListParameters.ResultPage> changedKeys(
            ApiRequest request, KeySpan span, long time, HistoryDeadline deadline) {
        ListParameters parameters = ListParameters.of(request.query(), LISTED_KEYS, LISTED_KEYS);
        // A version can have a later time than its row, if another leader's clock is ahead.
        Predicate<ListedKey> changed = item -> item.metadata().writtenAt() + VersionList.MAX_SKEW_MILLIS > time;
        return service.list(request.caller(), span, parameters, deadline.millisLeft())
                .map(page -> {
                    boolean large = page.items().stream()
                            .filter(changed)
                            .anyMatch(item -> item.size() > KeyState.Content.LARGE_BYTES);
                    return page.filter(changed, large ? PLANNED_LARGE_KEYS : PLANNED_KEYS);
                });
    }

    private Future<ApiResponse> plan(
            ApiRequest request,
            List<Bytes> keys,
            HistoryRule rule,
            Optional<Long> time,
            Optional<String> next,
            HistoryDeadline deadline) {
        Map<Bytes, JsonObject> steps = new TreeMap<>();
        Future<Void> planned = FutureSequence.forEachInBatches(
                keys,
                key -> read(request, key, rule, deadline).map(history -> {
                    KeyUndo.of(history, time, service.wallClock()).ifPresent(undo -> {
                        request.ticket().reserve((long) undo.undone().size() * ResultJson.BYTES_PER_OPERATION);
                        steps.put(key, HistoryJson.ofStep(key, undo, service.wallClock()));
                    });
                    return null;
                }));
        return planned.map(all -> {
            JsonObject json = JsonObject.of("steps", new JsonArray(List.copyOf(steps.values())));
            json.put(
                    "skipped",
                    steps.values().stream().filter(HistoryJson::isSkipped).count());
            // The check comes last, because versions may have aged during the reads.
            time.ifPresent(millis -> json.put("to", requireKept(millis, rule)));
            // The steps cannot show every wrong time, because that time can hide a change altogether.
            time.filter(service::haveClocksJumpedSince).ifPresent(millis -> json.put("time_unclear", true));
            next.ifPresent(token -> json.put("next", token));
            return ApiResponse.json(200, json);
        });
    }

    private String requireKept(long time, HistoryRule rule) {
        long earliest = rule.earliest(service.wallClock());
        if (time < earliest) {
            throw new ProblemException(
                    ProblemType.NO_HISTORY,
                    "The history of '" + rule.prefix() + "' reaches back only to " + ResultJson.instant(earliest)
                            + ". Nothing was changed. Choose a later time, or restore a backup.");
        }
        return ResultJson.instant(time);
    }

    private Future<VersionList> read(ApiRequest request, Bytes key, HistoryRule rule, HistoryDeadline deadline) {
        return service.readWithHistory(request.caller(), key, deadline.millisLeft())
                .map(row -> row.map(Row::state).orElseGet(PartitionMetadata.NONE::absentKeyState))
                .map(state -> VersionList.of(state, rule, service.wallClock()).readable(service.wallClock()));
    }

    private long parseTime(String text) {
        long now = service.wallClock();
        try {
            Instant time = OffsetDateTime.parse(text).toInstant();
            if (time.isBefore(Instant.EPOCH) || time.isAfter(Instant.ofEpochMilli(now))) {
                throw ProblemException.malformedParameter(
                        "'to' must be in the past. It is now " + ResultJson.instant(now) + ".");
            }
            return time.toEpochMilli();
        } catch (DateTimeParseException notATime) {
            String examples = "such as 10m, or a time such as 2030-01-31T12:00:00Z (in a URL, write + as %2B)";
            return now - RequestFieldParser.parseDuration("to", text, 1, now, examples);
        }
    }
}
