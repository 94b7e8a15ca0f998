package io.trivet.client.impl.key;

import io.trivet.client.impl.call.IdempotencyKeys;
import io.trivet.client.impl.call.NodeResponse;
import io.trivet.client.impl.call.Problem;
import io.trivet.client.impl.call.WriteCertainty;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.function.Function;

/** One operation of a batch, with its own idempotency key and outcome. */
final class BatchOperation<T> {
    private final JsonObject json;
    private final int bytes;
    private final WriteCertainty certainty;
    private final Function<JsonObject, T> decoder;
    private final Promise<T> result;
    private Problem lastAnswer;

    BatchOperation(
            JsonObject json, int bytes, WriteCertainty certainty, Function<JsonObject, T> decoder, Promise<T> result) {
        this.json = json;
        this.bytes = bytes;
        this.certainty = certainty;
        this.decoder = decoder;
        this.result = result;
    }

    String key() {
        return json.getString("key");
    }

    int bytes() {
        return bytes;
    }

    boolean isFinished() {
        return result.future().isComplete();
    }

    /** Returns null unless the operation has failed. */
    Throwable failure() {
        return result.future().cause();
    }

    JsonObject encode(IdempotencyKeys keys) {
        String idempotencyKey = certainty.key(keys);
        return idempotencyKey == null ? json : json.put("idempotency_key", idempotencyKey);
    }

    boolean needsNewKey() {
        return lastAnswer != null && lastAnswer.rejectsIdempotencyKeyTime();
    }

    void addDoubt() {
        certainty.addDoubt();
    }

    /** Finishes the operation with its entry of the response, unless a retry can help. */
    void onAnswer(JsonObject answer, NodeResponse response, IdempotencyKeys keys) {
        try {
            int status = answer.getInteger("status");
            if (status / 100 == 2 || status == 404 && !json.getString("op").equals("touch")) {
                result.complete(decoder.apply(answer));
                return;
            }
            lastAnswer = Problem.of(status, answer.getJsonObject("problem"));
        } catch (RuntimeException malformed) {
            addDoubt();
            fail(Problem.malformed(malformed));
            return;
        }
        if (lastAnswer.leavesDoubt()) {
            addDoubt();
        }
        // A read gets 413 if the response is full.
        boolean retry = lastAnswer.isRetryable() || lastAnswer.status() == 413;
        if (lastAnswer.rejectsIdempotencyKeyTime()) {
            retry = certainty.renewKey(keys.onRejected(response, lastAnswer));
        }
        if (!retry) {
            fail(lastAnswer);
        }
    }

    /** A node's earlier answer to this operation explains more than the timeout of the batch. */
    void fail(Problem problem) {
        result.tryFail(certainty.toFailure(
                lastAnswer != null && problem.type().equals(Problem.UNREACHABLE) ? lastAnswer : problem));
    }
}
