package io.trivet.http.service;

import io.trivet.core.data.OperationId;
import io.trivet.core.data.WriteReply;
import io.trivet.core.routing.OperationResult;
import io.trivet.core.routing.OperationResult.NotApplied;
import io.trivet.core.routing.OperationResult.Served;
import io.trivet.http.server.EntityTags;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.vertx.core.http.HttpHeaders;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Says what became of an operation. Each sentence is for somebody who has to decide what to do next, and that differs
 * with what is certain: it did not happen, or nobody knows.
 */
public final class OutcomeMapper {
    private static final Logger LOG = LoggerFactory.getLogger(OutcomeMapper.class);
    private static final String OPERATION = "operation";
    static final String SEE_CLUSTER = " If this goes on, /v1/cluster shows which workers are down.";

    private final ClusterLookup names;

    public OutcomeMapper(ClusterLookup names) {
        this.names = names;
    }

    /** A write that was made; otherwise throws why it was not. */
    public WriteReceipt requireWritten(OperationResult result, boolean clientChoseId) {
        if (result instanceof OperationResult.Done done) {
            if (done.reply().isDecline()) {
                throw withOrigin(declined(done.reply()), done);
            }
            return new WriteReceipt(done.id(), done.worker(), names.nameOf(done.worker()), done.reply());
        }
        if (result instanceof NotApplied why) {
            LOG.atDebug().addKeyValue(OPERATION, why.id()).log("a write was not done: {}", why.reason());
            throw withId(notDone(why.reason(), clientChoseId), why.id());
        }
        LOG.atWarn().addKeyValue(OPERATION, result.id()).log("the outcome of a write is unknown");
        throw withId(outcomeUnknown(result.id()), result.id());
    }

    /** A read that was answered; otherwise throws why it was not. */
    public OperationResult.Found requireFound(OperationResult result) {
        if (result instanceof OperationResult.Found found) {
            return found;
        }
        boolean overloaded = result instanceof NotApplied why && why.reason() == OperationResult.Reason.OVERLOADED;
        throw withId(overloaded ? overloaded() : readTimedOut(), result.id());
    }

    private ProblemException withOrigin(ProblemException refusal, Served happened) {
        return withId(refusal, happened.id()).withHeader(ApiHeaders.REPLICA, names.nameOf(happened.worker()));
    }

    private static ProblemException withId(ProblemException refusal, OperationId id) {
        return refusal.withHeader(ApiHeaders.OPERATION, id.toString());
    }

    private static ProblemException declined(WriteReply reply) {
        return switch (reply.kind()) {
            case ABSENT ->
                new ProblemException(ProblemType.NO_SUCH_KEY, "There is no such key, so nothing was changed.");
            case PRECONDITION_FAILED ->
                withCurrentVersion(
                        ProblemType.PRECONDITION_FAILED,
                        "If-Match or If-None-Match does not hold, so nothing was written. Read the key, decide anew,"
                                + " and send its present ETag.",
                        reply);
            case VERSION_CONFLICT ->
                withCurrentVersion(
                        ProblemType.VERSION_CONFLICT,
                        "The key is at version " + reply.version() + ", so a write becomes version "
                                + (reply.version() + 1) + "; nothing was written. Read the key, and decide anew.",
                        reply);
            case NOT_A_NUMBER ->
                withCurrentVersion(
                        ProblemType.NOT_A_NUMBER,
                        "The value is no decimal number within 64 bits, or would be none afterwards; nothing was"
                                + " written.",
                        reply);
            case ANOTHER_REQUEST ->
                new ProblemException(
                        ProblemType.IDEMPOTENCY_KEY_REUSED,
                        "This operation id was used for another request on this key; nothing was written. Send a retry"
                                + " exactly as it was sent first, and every other request under an id of its own.");
            case CREATED, REPLACED, DELETED, TOUCHED -> throw new IllegalArgumentException("no decline: " + reply);
        };
    }

    private static ProblemException withCurrentVersion(ProblemType type, String detail, WriteReply reply) {
        ProblemException refusal = new ProblemException(type, detail).withField("version", reply.version());
        if (reply.version() == 0) {
            return refusal;
        }
        String etag = EntityTags.format(reply.etag());
        return refusal.withField("etag", etag)
                .withHeader(HttpHeaders.ETAG, etag)
                .withHeader(ApiHeaders.VERSION, Long.toString(reply.version()));
    }

    private static ProblemException notDone(OperationResult.Reason reason, boolean clientChoseId) {
        return switch (reason) {
            case OVERLOADED -> overloaded();
            case DEADLINE ->
                new ProblemException(
                        ProblemType.UNAVAILABLE,
                        "No worker took this request in time: nothing was written by it, and nothing will be. Send"
                                + " it again"
                                + (clientChoseId ? " under the same id." : ".") + SEE_CLUSTER);
            case ID_NOT_VERSION_7 -> OperationIds.malformedIdempotencyKey();
            case ID_TOO_OLD ->
                new ProblemException(
                        ProblemType.IDEMPOTENCY_KEY_TOO_OLD,
                        "This operation id was made more than 30 s ago, or before the last 50 operations on the key,"
                                + " and what became of it is forgotten: nothing was done now. If it was sent before,"
                                + " read the key to see whether that was done; then send the request with a new id.");
            case ID_FROM_THE_FUTURE ->
                clientChoseId
                        ? new ProblemException(
                                ProblemType.IDEMPOTENCY_KEY_FROM_THE_FUTURE,
                                "The time in this operation id lies ahead of this node's: nothing was done now. If it"
                                        + " was sent before, read the key to see whether that was done. One clock is"
                                        + " wrong: this node's, or that of the machine that made the id.")
                        : new ProblemException(
                                ProblemType.UNAVAILABLE,
                                "This node's clock is more than an hour ahead of that of the worker that leads the key,"
                                        + " which refuses it for that; nothing was written. One of them is wrong:"
                                        + " compare the clocks of all nodes.");
        };
    }

    static ProblemException overloaded() {
        return new ProblemException(
                ProblemType.OVERLOADED,
                "There is too much to do, so this request was not done. Send it again after a while, or to another"
                        + " node.");
    }

    static ProblemException readTimedOut() {
        return new ProblemException(
                ProblemType.UNAVAILABLE,
                "No worker could answer this read in time. Send it again; or, where an old answer is better than none,"
                        + " with ?consistency=local." + SEE_CLUSTER);
    }

    private static ProblemException outcomeUnknown(OperationId id) {
        return new ProblemException(
                        ProblemType.OUTCOME_UNKNOWN,
                        "The write was begun, and whether it took effect is not known: it may yet. Send the very same"
                                + " request with 'Idempotency-Key: " + id
                                + "' within 30 s of when you first did, and it takes effect once only; after that, read"
                                + " the key to see.")
                .withField(OPERATION, id.toString());
    }
}
