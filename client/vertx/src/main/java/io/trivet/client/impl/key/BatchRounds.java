package io.trivet.client.impl.key;

import io.trivet.api.OutcomeUnknownException;
import io.trivet.client.impl.call.CallDispatcher;
import io.trivet.client.impl.call.CallerTrace;
import io.trivet.client.impl.call.NodeRequest;
import io.trivet.client.impl.call.NodeResponse;
import io.trivet.client.impl.call.Problem;
import io.trivet.client.impl.call.RequestUri;
import io.trivet.client.impl.call.ResponseTimes;
import io.trivet.client.impl.call.WriteCertainty;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Sends a batch in rounds, and retries each operation on its own. A round has at most one operation for each key.
 * Otherwise the retry of an operation could run after its successor.
 */
final class BatchRounds {
    private static final int MAX_OPERATIONS = 1_000;
    private static final int MAX_BYTES = 1 << 20;
    private static final int MAX_RENEWALS = 10;

    private final CallDispatcher client;
    private final long deadline;
    private final Future<Problem> abortedBy;
    private final Map<String, ArrayDeque<BatchOperation<?>>> byKey = new LinkedHashMap<>();
    private final Promise<Void> finished = Promise.promise();
    private final CallerTrace trace = new CallerTrace();
    private int failedRounds;
    private boolean urgent;

    private record Answers(NodeResponse response, List<JsonObject> entries) {}

    BatchRounds(CallDispatcher client, List<BatchOperation<?>> operations, long deadline, Future<Problem> abortedBy) {
        this.abortedBy = abortedBy;
        this.client = client;
        this.deadline = deadline;
        for (BatchOperation<?> operation : operations) {
            byKey.computeIfAbsent(operation.key(), key -> new ArrayDeque<>(1)).add(operation);
        }
    }

    Future<Void> start(boolean asRenewal) {
        urgent = asRenewal;
        sendRound(0);
        return finished.future();
    }

    Future<Void> failRest(Problem problem) {
        byKey.values().forEach(queue -> queue.forEach(operation -> operation.fail(problem)));
        finished.complete();
        return finished.future();
    }

    private List<BatchOperation<?>> nextRound() {
        List<BatchOperation<?>> round = new ArrayList<>();
        long bytes = 0;
        for (ArrayDeque<BatchOperation<?>> queue : byKey.values()) {
            bytes += queue.element().bytes();
            if (round.size() == MAX_OPERATIONS || bytes > MAX_BYTES && !round.isEmpty()) {
                break;
            }
            round.add(queue.element());
        }
        return round;
    }

    private void sendRound(long delayMillis) {
        List<BatchOperation<?>> round = nextRound();
        if (round.isEmpty()) {
            finished.complete();
            return;
        }
        JsonArray encoded = new JsonArray();
        round.forEach(operation -> encoded.add(operation.encode(client.keys())));
        NodeRequest<Answers> request = new NodeRequest<>(
                HttpMethod.POST,
                new RequestUri("/v1/batch"),
                NodeRequest.Kind.SLOW,
                response -> decode(response, round.size()));
        request.body = JsonObject.of("operations", encoded).toBuffer();
        request.certainty = WriteCertainty.ofRepeatable();
        request.abortedBy = abortedBy;
        request.urgent = urgent;
        trace.addTo(request);
        request.header("trivet-renewal", "urgent", urgent ? "true" : null);
        client.run(request, delayMillis, deadline).onComplete(answers -> {
            if (request.certainty.isInDoubt()) {
                round.forEach(BatchOperation::addDoubt);
            }
            if (answers.succeeded()) {
                onAnswers(round, answers.result());
            } else {
                onRefused(round, request.failure);
            }
        });
    }

    private static Answers decode(NodeResponse response, int expected) {
        List<JsonObject> entries = response.json().getJsonArray("results").stream()
                .map(JsonObject.class::cast)
                .toList();
        if (entries.size() != expected) {
            throw new IllegalArgumentException(entries.size() + " results for " + expected + " operations");
        }
        return new Answers(response, entries);
    }

    /** A node refuses a whole round for one malformed operation. Its index differs from the position in the batch. */
    private void onRefused(List<BatchOperation<?>> round, Problem problem) {
        if (problem.fields().remove("index") instanceof Integer index && index >= 0 && index < round.size()) {
            failRest(problem.withDetail(problem.detail()
                    .replace(
                            "operations[" + index + "]",
                            "The operation on '" + round.get(index).key() + "'")
                    .replace("No operation was run.", "The rest of the batch was not run.")));
        } else {
            failRest(problem);
        }
    }

    private void onAnswers(List<BatchOperation<?>> round, Answers answers) {
        for (int i = 0; i < round.size(); i++) {
            BatchOperation<?> operation = round.get(i);
            operation.onAnswer(answers.entries().get(i), answers.response(), client.keys());
            if (operation.isFinished()) {
                advance(operation);
            }
        }
        failedRounds = round.stream().anyMatch(BatchOperation::isFinished) ? 0 : failedRounds + 1;
        // A new idempotency key must be sent at once, or a hot key would reject it again.
        boolean pause = failedRounds > 0
                && !(failedRounds <= MAX_RENEWALS && round.stream().anyMatch(BatchOperation::needsNewKey));
        sendRound(pause ? ResponseTimes.backoffMillis(failedRounds) : 0);
    }

    private void advance(BatchOperation<?> operation) {
        ArrayDeque<BatchOperation<?>> queue = byKey.get(operation.key());
        queue.remove();
        while (operation.failure() instanceof OutcomeUnknownException && !queue.isEmpty()) {
            queue.remove().fail(Problem.local("skipped", "An earlier write to this key has an unknown outcome."));
        }
        if (queue.isEmpty()) {
            byKey.remove(operation.key());
        }
    }
}
