package io.trivet.http.transaction;

import io.trivet.core.data.Condition;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Precondition.Match;
import io.trivet.core.data.Row;
import io.trivet.core.data.WriteReply;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.transaction.TransactionOutcome;
import io.trivet.core.transaction.TransactionOutcome.Decided;
import io.trivet.core.transaction.TransactionOutcome.IdReused;
import io.trivet.core.transaction.TransactionOutcome.Undecided;
import io.trivet.core.transaction.TransactionRequest;
import io.trivet.core.transaction.TransactionRequest.Item;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.service.ApiHeaders;
import io.trivet.http.service.OutcomeMapper;
import io.trivet.http.service.ResultJson;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;

/** Translates the result of a transaction into an HTTP response or an error. */
public final class TransactionResponses {
    private static final String RESULTS = "results";
    private static final String REPLAYED = "replayed";

    private TransactionResponses() {}

    static OperationId idOf(TransactionOutcome result) {
        return switch (result) {
            case Decided decided -> decided.id();
            case Undecided undecided -> undecided.result().id();
            case TransactionOutcome.TooLarge large -> large.id();
            case IdReused reused -> reused.id();
        };
    }

    /** Throws a {@link ProblemException} unless the transaction was committed. */
    public static Decided requireCommitted(TransactionRequest transaction, TransactionOutcome result) {
        return switch (result) {
            case Decided decided when decided.decision().isCommitted() -> decided;
            case Decided decided ->
                throw OutcomeMapper.withId(declined(transaction, decided), decided.id())
                        .withField(REPLAYED, decided.replayed());
            case Undecided undecided -> throw undecided(transaction, undecided.result());
            case TransactionOutcome.TooLarge large -> throw OutcomeMapper.withId(tooLarge(transaction), large.id());
            case IdReused reused -> throw OutcomeMapper.withId(OutcomeMapper.idReused(), reused.id());
        };
    }

    private static ProblemException tooLarge(TransactionRequest transaction) {
        return new ProblemException(
                ProblemType.CONTENT_TOO_LARGE,
                "The present values of the transaction's keys together exceed the limit of "
                        + transaction.stored().totalBytes()
                        + " bytes. Nothing was changed by this request. Use fewer keys with large values,"
                        + " or change them in a batch.");
    }

    static ApiResponse committed(TransactionRequest transaction, Decided decided) {
        JsonObject json = JsonObject.of(RESULTS, results(transaction, decided), REPLAYED, decided.replayed());
        return ApiResponse.json(200, json)
                .withHeader(ApiHeaders.OPERATION, decided.id().toString());
    }

    private static JsonArray results(TransactionRequest transaction, Decided decided) {
        JsonArray results = new JsonArray();
        for (Item item : transaction.operations()) {
            JsonObject result = item.isRead() ? ofGet(item, decided) : ofWrite(item, decided);
            results.add(result.put("key", item.key().text()));
        }
        return results;
    }

    private static JsonObject ofGet(Item get, Decided decided) {
        if (decided.replayed()) {
            return new JsonObject();
        }
        Row row = decided.reads().get(get.key());
        return row != null && row.state().isPresent() ? ResultJson.ofRead(row.state()) : absent();
    }

    private static JsonObject ofWrite(Item write, Decided decided) {
        WriteReply reply = decided.writes().get(write.key());
        if (reply == null) {
            return new JsonObject();
        }
        return reply.isDecline() ? absent() : ResultJson.ofWrite(write.action(), reply);
    }

    private static JsonObject absent() {
        return JsonObject.of(ResultJson.STATUS, ProblemType.NO_SUCH_KEY.status());
    }

    private static ProblemException declined(TransactionRequest transaction, Decided decided) {
        int index = decided.decision().index();
        return switch (decided.decision().kind()) {
            case CONDITION_FAILED ->
                new ProblemException(
                                ProblemType.PRECONDITION_FAILED,
                                "conditions[" + index + "] does not hold: "
                                        + describeFailure(
                                                transaction.conditions().get(index))
                                        + ". Nothing was changed.")
                        .withField("failed_condition", index)
                        .withField(RESULTS, results(transaction, decided));
            case NOT_A_NUMBER ->
                failedWrite(
                        ProblemType.NOT_A_NUMBER,
                        transaction,
                        index,
                        "is not a 64-bit decimal integer, or the sum would overflow");
            case LIMIT_EXCEEDED ->
                failedWrite(
                        ProblemType.LIMIT_EXCEEDED, transaction, index, "would fall below 'min' or rise above 'max'");
            case REVERT_DECLINED ->
                failedWrite(ProblemType.PRECONDITION_FAILED, transaction, index, OutcomeMapper.REVERT_DECLINED);
            case RESULT_TOO_LARGE ->
                new ProblemException(
                        ProblemType.CONTENT_TOO_LARGE,
                        "The values of all gets together exceed the limit of " + transaction.maxReadBytes()
                                + " bytes. Nothing was changed. Get fewer keys.");
            case NOT_AT_HOME -> OutcomeMapper.notAtHome().withField("failed_operation", index);
            case COMMITTED -> throw new IllegalArgumentException("not a declined transaction");
        };
    }

    private static String describeFailure(Condition condition) {
        String key = "the key '" + condition.key().text() + "'";
        return switch (condition) {
            case Condition.Held held -> {
                boolean any = held.fencingNumber() == Condition.Held.ANY_GRANT;
                yield "the lease does not hold the lock in " + key
                        + (any ? "" : " with the fencing number " + held.fencingNumber());
            }
            case Condition.Matches matches -> describeFailure(key, matches.precondition());
        };
    }

    private static String describeFailure(String key, Precondition test) {
        if (test.ifMatch() instanceof Match.Any) {
            return key + " does not exist";
        }
        if (test.ifMatch() instanceof Match.Tags) {
            return key + " has another ETag or does not exist";
        }
        if (test.ifNoneMatch() instanceof Match.Tags) {
            return key + " has an ETag of 'if_none_match'";
        }
        return test.version() > 1 ? key + " is not at version " + (test.version() - 1) : key + " exists";
    }

    private static ProblemException failedWrite(
            ProblemType type, TransactionRequest transaction, int index, String reason) {
        String key = transaction.operations().get(index).key().text();
        return new ProblemException(
                        type,
                        "operations[" + index + "]: The value of the key '" + key + "' " + reason
                                + ". Nothing was changed.")
                .withField("failed_operation", index);
    }

    private static ProblemException undecided(TransactionRequest transaction, GatewayResult result) {
        boolean clientChoseId = transaction.id().isPresent();
        if (!(result instanceof GatewayResult.NotApplied refusal)
                || refusal.reason() != GatewayResult.Reason.DEADLINE) {
            return OutcomeMapper.notConfirmed(result, clientChoseId);
        }
        ProblemException late = new ProblemException(
                ProblemType.UNAVAILABLE,
                "The transaction ran out of time, because a worker did not answer or other transactions blocked a key."
                        + " Nothing was changed by this request. Retry it"
                        + (clientChoseId ? " with the same idempotency key." : "."));
        return OutcomeMapper.withId(late, result.id());
    }
}
