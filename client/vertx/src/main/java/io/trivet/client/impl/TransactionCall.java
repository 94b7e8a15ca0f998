package io.trivet.client.impl;

import io.trivet.api.ConditionFailedException;
import io.trivet.api.FailedCondition;
import io.trivet.api.TransactionResult;
import io.trivet.client.impl.call.NodeRequest;
import io.trivet.client.impl.call.Problem;
import io.trivet.client.impl.call.RequestUri;
import io.trivet.client.impl.call.WriteCertainty;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Translates one commit into a request of the HTTP API. The cluster stores a transaction's outcome under its
 * idempotency key, so the rules for retrying a single write apply.
 *
 * @param idempotencyKey null if the client creates one
 */
record TransactionCall(List<JsonObject> conditions, List<JsonObject> operations, UUID idempotencyKey) {
    /** The gateway waits for conflicting transactions. An early second attempt would only be one more conflict. */
    NodeRequest<TransactionResult> request() {
        NodeRequest<TransactionResult> request = new NodeRequest<>(
                HttpMethod.POST,
                new RequestUri("/v1/txn"),
                NodeRequest.Kind.SLOW,
                response -> TransactionAnswer.ofCommit(operations, response.json()));
        request.body = JsonObject.of("conditions", new JsonArray(conditions), "operations", new JsonArray(operations))
                .toBuffer();
        smallestWrittenKey().ifPresent(key -> {
            request.certainty = WriteCertainty.ofWrite(idempotencyKey);
            request.routingHint = key;
        });
        return request;
    }

    boolean isWrite() {
        return smallestWrittenKey().isPresent();
    }

    /** The leader of this key decides the transaction. */
    private Optional<String> smallestWrittenKey() {
        return operations.stream()
                .filter(operation -> !operation.getString("op").equals("get"))
                .map(operation -> operation.getString("key"))
                .min(Comparator.naturalOrder());
    }

    /** Adds the failed condition to a failure that has one. */
    Throwable explain(Throwable failure) {
        if (!(failure instanceof ConditionFailedException declined)) {
            return failure;
        }
        try {
            JsonObject problem = new JsonObject(declined.problem());
            int index = problem.getInteger("failed_condition");
            JsonObject condition = conditions.get(index);
            String key = condition.containsKey("lock")
                    ? condition.getString("prefix") + condition.getString("lock")
                    : condition.getString("key");
            FailedCondition failed = new FailedCondition(index, key, TransactionAnswer.ofDecline(operations, problem));
            return new ConditionFailedException(declined.getMessage(), declined.problem(), failed);
        } catch (RuntimeException malformed) {
            return Problem.malformed(malformed).toNotDone();
        }
    }
}
