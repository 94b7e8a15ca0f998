package io.trivet.http.service;

import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.WriteReply;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.lock.LockCodec;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.routing.GatewayResult.NotApplied;
import io.trivet.core.routing.GatewayResult.Served;
import io.trivet.core.routing.UnavailableException;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.server.EntityTags;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.vertx.core.Future;
import io.vertx.core.http.HttpHeaders;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Translates operation results into receipts and HTTP errors. An error must say whether the write certainly did not
 * happen or may have happened, because that decides how to retry.
 */
public final class OutcomeMapper {
    /** Follows the advice to retry within 30 s. */
    public static final String RETRY_LIMIT = " A later retry is refused, and so is a retry after 25 to 50 newer writes"
            + " of the same key. Then read the data to check.";

    /** The leader's reply does not say which of these reasons applies. */
    public static final String REVERT_DECLINED =
            "has changed since the plan, has no history rule, is a lock, or can no longer get that version back";

    private static final Logger LOG = LoggerFactory.getLogger(OutcomeMapper.class);
    private static final String OPERATION = "operation";
    private static final String SEE_CLUSTER = " If this persists, check /v1/cluster for workers that are down.";
    private static final String CONDITION_FAILED =
            "The condition does not hold: the key has changed (If-Match) or already exists (If-None-Match)."
                    + " Nothing was changed. Read the key before you write again.";
    private static final String NO_QUORUM =
            "This node cannot reach a majority of the key's replicas, or their databases are down.";

    private final ClusterInfo cluster;
    private final Limit lockSize;

    OutcomeMapper(ClusterInfo cluster, LimitRegistry limits) {
        this.cluster = cluster;
        this.lockSize = limits.open(LimitName.LOCK_SIZE, LockCodec.MAX_BYTES);
    }

    /** Throws a {@link ProblemException} unless the write was applied. */
    WriteReceipt requireWritten(Action action, GatewayResult result, boolean clientChoseId) {
        if (result instanceof GatewayResult.Done done) {
            if (done.reply().isDecline()) {
                throw withOrigin(declined(action, done.reply()), done);
            }
            return new WriteReceipt(done.id(), done.worker(), cluster.nameOf(done.worker()), done.reply());
        }
        ProblemException problem = notConfirmed(result, clientChoseId);
        throw result instanceof GatewayResult.Unknown ? withAdviceOnExpiry(action, problem) : problem;
    }

    /** A client that counts a lease from a replayed answer would believe in it for too long. */
    private static ProblemException withAdviceOnExpiry(Action action, ProblemException unknown) {
        String detail = switch (action) {
            case Action.Renew _ ->
                "The renewal was not confirmed, so the lease may still end at its old time. Send the renewal again.";
            case Action.Touch _ -> unknown.getMessage() + " If you retry, count the TTL from the first attempt.";
            default -> unknown.getMessage();
        };
        return unknown.as(ProblemType.OUTCOME_UNKNOWN, detail);
    }

    /** Explains a write or a transaction that was not applied, or whose outcome is unknown. */
    public static ProblemException notConfirmed(GatewayResult result, boolean clientChoseId) {
        if (result instanceof NotApplied notApplied) {
            LOG.atDebug()
                    .addKeyValue(OPERATION, notApplied.id())
                    .log("A write was not applied: {}", notApplied.reason());
            ProblemException problem = withId(notDone(notApplied, clientChoseId), notApplied.id());
            // Without this time, a client with a slower clock than other writers could never write a hot key.
            long newestMillis = notApplied.newestId().timeMillis();
            return newestMillis == 0 ? problem : problem.withField("newest_time_ms", newestMillis);
        }
        LOG.atWarn().addKeyValue(OPERATION, result.id()).log("The outcome of a write is unknown");
        return withId(outcomeUnknown(result.id()), result.id());
    }

    /** Throws a {@link ProblemException} unless a leader answered the read. */
    GatewayResult.Found requireFound(GatewayResult result) {
        if (result instanceof GatewayResult.Found found) {
            return found;
        }
        throw withId(notRead(result), result.id());
    }

    /** Turns an {@link UnavailableException} into a 503 and leaves other failures unchanged. */
    public static <T> Future<T> mapUnavailable(Throwable failure) {
        return Future.failedFuture(
                failure instanceof UnavailableException
                        ? ProblemException.unavailable(
                                failure, failure.getMessage() + " Retry in a moment." + SEE_CLUSTER)
                        : failure);
    }

    private ProblemException withOrigin(ProblemException problem, Served served) {
        return withId(problem, served.id()).withHeader(ApiHeaders.REPLICA, cluster.nameOf(served.worker()));
    }

    public static ProblemException withId(ProblemException problem, OperationId id) {
        return problem.withHeader(ApiHeaders.OPERATION, id.toString());
    }

    private ProblemException declined(Action action, WriteReply reply) {
        return switch (reply.kind()) {
            case ABSENT ->
                new ProblemException(ProblemType.NO_SUCH_KEY, "The key does not exist. Nothing was changed.");
            case PRECONDITION_FAILED ->
                withCurrentVersion(
                        ProblemType.PRECONDITION_FAILED,
                        action instanceof Action.Revert
                                ? "The key " + REVERT_DECLINED + ". Nothing was changed. Plan the undo again."
                                : CONDITION_FAILED,
                        reply);
            case VERSION_CONFLICT ->
                withCurrentVersion(
                        ProblemType.VERSION_CONFLICT,
                        "The key is at version " + reply.version() + ", so the next version must be "
                                + (reply.version() + 1) + ". Nothing was changed. Read the key again before you retry.",
                        reply);
            case NOT_A_NUMBER ->
                withCurrentVersion(
                        ProblemType.NOT_A_NUMBER,
                        "The value is not a 64-bit decimal integer, or the sum would overflow."
                                + " Nothing was changed.",
                        reply);
            case ANOTHER_REQUEST -> idReused();
            case LIMIT_EXCEEDED -> limitExceeded(reply);
            case LOCK_BUSY ->
                new ProblemException(
                        ProblemType.LOCK_TIMEOUT,
                        "The lock was not acquired in time, because others hold it or wait for it.");
            case LOCK_FULL ->
                ProblemException.overloaded(
                        lockSize.refuse().label(),
                        "The lock has too many holders and waiters. Nothing was changed. Retry in a second.");
            case NO_SUCH_LEASE ->
                new ProblemException(
                        ProblemType.NO_SUCH_LEASE,
                        "This lease does not hold the lock: it has expired, was released, or belongs to another name"
                                + " or prefix. Nothing was changed.");
            case NOT_A_LOCK -> notALock();
            case NOT_AT_HOME -> notAtHome();
            case CREATED, REPLACED, DELETED, TOUCHED ->
                throw new IllegalArgumentException("not a declined write: " + reply);
        };
    }

    public static ProblemException idReused() {
        return new ProblemException(
                ProblemType.IDEMPOTENCY_KEY_REUSED,
                "This idempotency key was already used for a different request."
                        + " Nothing was changed. Send a retry unchanged, and use a new idempotency key"
                        + " for each new request.");
    }

    private static ProblemException limitExceeded(WriteReply reply) {
        ProblemException problem = withCurrentVersion(
                ProblemType.LIMIT_EXCEEDED,
                "The increment would take the counter below 'min' or above 'max'. Nothing was changed.",
                reply);
        return reply.counter() == 0
                ? problem
                : problem.withField("expires_in_ms", reply.counter())
                        .withHeader(HttpHeaders.RETRY_AFTER, Long.toString(Math.ceilDiv(reply.counter(), 1_000)));
    }

    public static ProblemException notAtHome() {
        return new ProblemException(
                ProblemType.NOT_AT_HOME,
                "Linked sites share this key, and only its home site can run this request. Nothing was changed."
                        + " Send the request to the home, or use a prefix that has one.");
    }

    public static ProblemException notALock() {
        return new ProblemException(
                ProblemType.NOT_A_LOCK,
                "The lock's key has an ordinary value. Nothing was changed. Use another name or prefix.");
    }

    private static ProblemException withCurrentVersion(ProblemType type, String detail, WriteReply reply) {
        ProblemException problem = new ProblemException(type, detail).withField("version", reply.version());
        if (reply.version() == 0) {
            return problem;
        }
        String etag = EntityTags.format(reply.etag());
        return problem.withField("etag", etag)
                .withHeader(HttpHeaders.ETAG, etag)
                .withHeader(ApiHeaders.VERSION, Long.toString(reply.version()));
    }

    private static ProblemException notDone(NotApplied refusal, boolean clientChoseId) {
        return switch (refusal.reason()) {
            case OVERLOADED -> overloaded(refusal.limit());
            case DAMAGED -> damaged();
            case NO_QUORUM ->
                new ProblemException(
                        ProblemType.UNAVAILABLE,
                        NO_QUORUM + " Nothing was changed by this request. Retry it"
                                + (clientChoseId ? " with the same idempotency key." : ".") + SEE_CLUSTER);
            case DEADLINE ->
                new ProblemException(
                        ProblemType.UNAVAILABLE,
                        "No worker accepted the write in time. Nothing was changed by this request. Retry it"
                                + (clientChoseId ? " with the same idempotency key." : ".") + SEE_CLUSTER);
            case DISK_FULL -> diskFull();
            case ID_NOT_VERSION_7 -> RequestFieldParser.malformedIdempotencyKey();
            case ID_TOO_OLD ->
                new ProblemException(
                        ProblemType.IDEMPOTENCY_KEY_TOO_OLD,
                        "The idempotency key is older than 30 s, or older than all writes that a written key remembers."
                                + " Nothing was changed by this request, but an earlier attempt may have been applied."
                                + " Read the data to check, and use a new idempotency key if you retry."
                                + " Its time must be after 'newest_time_ms', if this error has that field.");
            case ID_FROM_THE_FUTURE ->
                clientChoseId
                        ? new ProblemException(
                                ProblemType.IDEMPOTENCY_KEY_FROM_THE_FUTURE,
                                "The timestamp in the idempotency key is ahead of this node's clock."
                                        + " Nothing was changed by this request."
                                        + " If you sent it before, read the data to check."
                                        + " Compare the clocks of your client and this node.")
                        : new ProblemException(
                                ProblemType.UNAVAILABLE,
                                "This node's clock is more than an hour ahead of the leader's clock."
                                        + " Nothing was changed. Synchronize the clocks of all nodes.");
        };
    }

    private static ProblemException diskFull() {
        return new ProblemException(
                ProblemType.DISK_FULL,
                "The workers' disks are too full for this write. Nothing was changed by this request."
                        + " Delete keys or enlarge the disks. If writes do not resume after PURGE_AFTER,"
                        + " use 'trivet refill' on the workers that 'trivet doctor' names, one at a time.");
    }

    /** @param limit empty if a key is only waiting for its new home among linked sites */
    private static ProblemException overloaded(String limit) {
        String detail = "The cluster is overloaded. Nothing was changed. Retry in a second, or use another node.";
        return limit.isEmpty()
                ? new ProblemException(ProblemType.OVERLOADED, detail)
                : ProblemException.overloaded(limit, detail);
    }

    private static ProblemException damaged() {
        return new ProblemException(
                ProblemType.UNAVAILABLE,
                "A replica of the key is damaged, and too few others answer to tell the right value."
                        + " Nothing was changed by this request. Start the workers that are down."
                        + " If none can return, run 'trivet scrub --resolve', which keeps the newest readable value.");
    }

    public static ProblemException notRead(GatewayResult result) {
        NotApplied refusal = result instanceof NotApplied notApplied
                ? notApplied
                : new NotApplied(result.id(), GatewayResult.Reason.DEADLINE);
        GatewayResult.Reason reason = refusal.reason();
        if (reason == GatewayResult.Reason.DAMAGED) {
            return damaged();
        }
        if (reason == GatewayResult.Reason.OVERLOADED) {
            return overloaded(refusal.limit());
        }
        return new ProblemException(
                ProblemType.UNAVAILABLE,
                (reason == GatewayResult.Reason.NO_QUORUM ? NO_QUORUM : "No worker answered the read in time.")
                        + " Retry it, or use ?consistency=local if a stale value is acceptable." + SEE_CLUSTER);
    }

    private static ProblemException outcomeUnknown(OperationId id) {
        return new ProblemException(
                        ProblemType.OUTCOME_UNKNOWN,
                        "The write was started but not confirmed, so it may or may not take effect."
                                + " Retry it with the header 'Idempotency-Key: " + id
                                + "' within 30 s of the first attempt; it will be applied at most once."
                                + RETRY_LIMIT)
                .withField(OPERATION, id.toString());
    }
}
