package io.trivet.client.impl;

import io.trivet.api.ConditionFailedException;
import io.trivet.api.KeyHistory;
import io.trivet.api.NotDoneException;
import io.trivet.api.OutcomeUnknownException;
import io.trivet.api.UndoPlan;
import io.trivet.api.WriteOptions;
import io.trivet.api.impl.TransactionLimit;
import io.trivet.client.impl.call.CallDispatcher;
import io.trivet.client.impl.call.NodeRequest;
import io.trivet.client.impl.call.NodeResponse;
import io.trivet.client.impl.call.Problem;
import io.trivet.client.impl.call.RequestUri;
import io.trivet.client.impl.key.BatchBuilder;
import io.trivet.client.impl.key.StoredValue;
import io.trivet.client.impl.lock.LockRequests;
import io.vertx.core.Future;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntConsumer;
import java.util.stream.Stream;

/** Reads histories, and plans and applies an undo. */
record HistoryRequests(CallDispatcher dispatcher, Future<Problem> abortedBy) {

    private static final int BATCH_WRITES = 250;

    Future<KeyHistory> history(String key) {
        RequestUri uri = new RequestUri("/v1/history/" + RequestUri.encode(key));
        return read("history", uri).map(json -> {
            var versions = LockRequests.each(json, "versions", version -> versionOf(version.put("key", key)));
            return new KeyHistory(json.getInstant("complete_since"), json.getBoolean("truncated"), versions);
        });
    }

    private static KeyHistory.Version versionOf(JsonObject json) {
        return new KeyHistory.Version(
                json.getString("change"),
                json.getInstant("time"),
                Optional.ofNullable(json.getString("user")),
                json.containsKey("etag") ? Optional.of(StoredValue.of(json)) : Optional.empty());
    }

    /** Later pages use the absolute time of the first page, because a duration would move on. */
    Future<UndoPlan> plan(String key, boolean isPrefix, String to, String after, List<JsonObject> pages) {
        RequestUri uri = new RequestUri("/v1/undo").with(isPrefix ? "prefix" : "key", key);
        return read("plan-undo", uri.with("to", to).with("after", after)).compose(page -> {
            pages.add(page);
            return page.containsKey("next")
                    ? plan(key, isPrefix, page.getString("to"), page.getString("next"), pages)
                    : Future.succeededFuture(planOf(page.getInstant("to"), pages));
        });
    }

    private static UndoPlan planOf(Instant to, List<JsonObject> pages) {
        List<JsonObject> found = new ArrayList<>();
        pages.forEach(page -> found.addAll(LockRequests.each(page, "steps", step -> step)));
        List<UndoPlan.Step> steps = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        List<String> obstacles = new ArrayList<>();
        Map<JsonObject, List<String>> keysByTransaction = new LinkedHashMap<>();
        for (JsonObject json : found) {
            UndoPlan.Step step = stepOf(json);
            boolean isAsBefore = step.action().equals("none");
            if (!isAsBefore) {
                steps.add(step);
            }
            if (step.isWrite() && json.getBoolean("loses_value", false)) {
                warnings.add("The present value of '" + step.key() + "' is too large to keep, so it will be lost.");
            }
            if (step.isWrite() && json.containsKey("expires_at")) {
                warnings.add("'" + step.key() + "' has an expiry. If a process owns this key, it will lose it.");
            }
            // An expired key is absent, as it would be without the undone changes.
            if (step.isWrite() || isAsBefore || step.reason().equals(Optional.of("expired"))) {
                if (json.getBoolean("time_unclear", false)) {
                    obstacles.add("A clock was wrong, so the state of '" + step.key() + "' at that time is unclear.");
                }
                for (Object transaction : json.getJsonArray("transactions")) {
                    keysByTransaction.putIfAbsent((JsonObject) transaction, new ArrayList<>());
                    keysByTransaction.get(transaction).add(step.key());
                }
            }
        }
        keysByTransaction.forEach((transaction, keys) -> {
            if (keys.size() < transaction.getInteger("writes")) {
                obstacles.add(describeSplit(transaction, keys, found));
            }
        });
        if (pages.stream().anyMatch(page -> page.getBoolean("time_unclear", false))) {
            obstacles.add("The clocks have jumped, so the plan may lack changes, or take back too many.");
        }
        warnings.addAll(obstacles);
        boolean atomic = steps.stream().filter(UndoPlan.Step::isWrite).count() <= TransactionLimit.MAX_KEYS;
        return new UndoPlan(
                Optional.ofNullable(to), List.copyOf(steps), atomic, List.copyOf(warnings), !obstacles.isEmpty());
    }

    /** A history does not list the other keys of a transaction, so only a step can name a key that is left out. */
    private static String describeSplit(JsonObject transaction, List<String> covered, List<JsonObject> steps) {
        String leftOut = steps.stream()
                .filter(step -> step.getJsonArray("transactions").stream().anyMatch(transaction::equals))
                .map(step -> step.getString("key"))
                .filter(key -> !covered.contains(key))
                .findFirst()
                .map(key -> "'" + key + "'")
                .orElse("a key that was written together with '" + covered.get(0) + "'");
        return "A transaction wrote %s keys, but the undo covers only %s of them. It leaves out %s."
                .formatted(transaction.getInteger("writes"), covered.size(), leftOut);
    }

    private static UndoPlan.Step stepOf(JsonObject json) {
        return new UndoPlan.Step(
                json.getString("key"),
                json.getString("action"),
                Optional.ofNullable(json.getString("reason")),
                json.getLong("from"),
                json.getLong("to", 0L),
                json.getInstant("changed_at"),
                Optional.ofNullable(json.getString("user")));
    }

    Future<List<String>> undo(UndoPlan plan, IntConsumer progress) {
        if (!plan.unknown().isEmpty()) {
            String detail = "The earlier state of '" + plan.unknown().get(0).key() + "' is unknown. See onlyWrites().";
            return Future.failedFuture(
                    Problem.local("incomplete-history", detail).toNotDone());
        } else if (plan.needsForce()) {
            String detail = "The undo may give a state that never existed. See warnings() and forced().";
            return Future.failedFuture(
                    Problem.local("inconsistent-undo", detail).toNotDone());
        }
        return revert(plan, progress)
                .map(left ->
                        Stream.concat(plan.skipped().stream(), left.stream()).toList());
    }

    private Future<List<String>> revert(UndoPlan plan, IntConsumer progress) {
        List<JsonObject> reverts = plan.onlyWrites().steps().stream()
                .map(step -> JsonObject.of("op", "revert", "key", step.key(), "from", step.from(), "to", step.to()))
                .toList();
        if (!plan.atomic() || reverts.isEmpty()) {
            return sendBatches(reverts, 0, new ArrayList<>(), progress);
        }
        NodeRequest<?> commit = new TransactionCall(List.of(), reverts, null).request();
        commit.abortedBy = abortedBy;
        return dispatcher.call("undo", commit, null).map(List.of());
    }

    private Future<List<String>> sendBatches(List<JsonObject> all, int start, List<String> left, IntConsumer progress) {
        int end = Math.min(start + BATCH_WRITES, all.size());
        BatchBuilder batch = new BatchBuilder(dispatcher, abortedBy);
        all.subList(start, end).forEach(revert -> batch.addWrite(revert, new WriteOptions(), result -> result));
        return batch.execute().compose(failures -> {
            long notDone = failures.values().stream()
                    .filter(NotDoneException.class::isInstance)
                    .count();
            boolean nothingChanged = left.size() + notDone == end;
            failures.forEach((index, failure) -> {
                if (failure instanceof ConditionFailedException) {
                    left.add(all.get(start + index).getString("key"));
                } else if (nothingChanged) {
                    throw failure;
                } else {
                    String message = "The undo may be done in part. One key failed with: " + failure.getMessage();
                    throw new OutcomeUnknownException(failure.type(), message, failure.problem(), null);
                }
            });
            progress.accept(end);
            return end == all.size() ? Future.succeededFuture(left) : sendBatches(all, end, left, progress);
        });
    }

    private Future<JsonObject> read(String name, RequestUri uri) {
        var request = new NodeRequest<>(HttpMethod.GET, uri, NodeRequest.Kind.SLOW, NodeResponse::json);
        request.abortedBy = abortedBy;
        return dispatcher.call(name, request, null);
    }
}
