package io.trivet.core.transaction;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.protocol.StepReply;
import io.trivet.core.consensus.protocol.StepReply.Observed;
import io.trivet.core.data.Author;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.routing.Gateway;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Sends the steps of one transaction through the gateway, all under one id and one deadline. */
final class StepSender {
    private static final int GROUP_BYTES = 1 << 20;
    private static final long LATE_ABORT_MILLIS = 1_000;

    private final Gateway gateway;
    private final TransactionRequest request;
    private final long deadlineMillis;
    private final boolean hasClientId;
    private final Author author;
    private final Map<Bytes, Integer> storedSizes = new HashMap<>();
    private Optional<OperationId> id;
    private long minTimeoutMillis = 1;

    /** No leader has served a step. */
    static final class UnservedException extends RuntimeException {
        private final transient GatewayResult result;
        private final boolean commit;

        UnservedException(GatewayResult result, boolean commit) {
            super(null, null, false, false);
            this.result = result;
            this.commit = commit;
        }

        GatewayResult result() {
            return result;
        }

        /** Every other step only leaves an intent, which its leader will drop (rule commit-unknown-until-proven). */
        boolean mayHaveCommitted() {
            return commit && result instanceof GatewayResult.Unknown;
        }
    }

    StepSender(Gateway gateway, TransactionRequest request) {
        this.gateway = gateway;
        this.request = request;
        this.deadlineMillis = gateway.nowMillis() + request.timeoutMillis();
        this.id = request.id().filter(any -> !request.isReadOnly());
        this.hasClientId = id.isPresent();
        long writes =
                request.operations().stream().filter(item -> !item.isRead()).count();
        this.author = new Author(request.user(), (int) writes);
    }

    /** Fails with an {@link UnservedException}. Without a client's id, the first answered step gives the id. */
    Future<GatewayResult> send(Bytes key, TransactionStep step) {
        GatewayRequest operation = new GatewayRequest(
                key,
                step,
                Precondition.NONE,
                request.fingerprint(),
                Math.max(minTimeoutMillis, deadlineMillis - gateway.nowMillis()),
                id,
                request.timeline(),
                author);
        boolean commit = step instanceof TransactionStep.Decide decide && decide.isCommit();
        return gateway.submit(operation).compose(result -> {
            if (!(result instanceof GatewayResult.Served)) {
                return Future.failedFuture(new UnservedException(result, commit));
            }
            if (operation.id().isEmpty()) {
                id = Optional.of(result.id());
            }
            return Future.succeededFuture(result);
        });
    }

    /** Sends a step to each key, and completes when none is running any more. */
    Future<Void> observe(List<Bytes> keys, Function<Bytes, TransactionStep> step, Map<Bytes, Observed> into) {
        return inGroups(
                keys, key -> send(key, step.apply(key)).map(result -> into.put(key, outcome(result, Observed.class))));
    }

    /** Runs the steps in parallel, except on many large values. The writes of other clients would wait behind them. */
    Future<Void> inGroups(List<Bytes> keys, Function<Bytes, Future<?>> step) {
        List<List<Bytes>> groups = new ArrayList<>();
        long bytes = 0;
        for (Bytes key : keys) {
            if (groups.isEmpty() || bytes >= GROUP_BYTES) {
                groups.add(new ArrayList<>());
                bytes = 0;
            }
            groups.getLast().add(key);
            bytes += storedSizes.getOrDefault(key, 0);
        }
        return FutureSequence.forEach(
                groups, group -> Future.join(group.stream().map(step).toList()).mapEmpty());
    }

    /** Adds up the keys' present values. It stops beyond the limit, because the leaders load each value. */
    Future<Optional<TransactionOutcome>> refuseIfTooLarge(List<Bytes> keys) {
        Optional<OperationId> before = id;
        storedSizes.clear();
        return FutureSequence.forEachInBatches(
                        keys,
                        key -> storedBytes() > request.stored().totalBytes()
                                ? Future.succeededFuture()
                                : send(key, new TransactionStep.Inspect(TransactionStep.Query.NOTHING, false))
                                        .map(result -> storedSizes.put(
                                                key,
                                                outcome(result, Observed.class).size()))
                                        .mapEmpty())
                .map(measured -> {
                    if (storedBytes() > request.stored().totalBytes()) {
                        return Optional.of(new TransactionOutcome.TooLarge(id(), storedBytes()));
                    }
                    // The id must come from the anchor, whose clock may differ from those of the other keys.
                    id = before;
                    return Optional.empty();
                });
    }

    private long storedBytes() {
        return storedSizes.values().stream().mapToLong(Integer::longValue).sum();
    }

    static <T extends StepReply> T outcome(GatewayResult result, Class<T> type) {
        return type.cast(((GatewayResult.Stepped) result).outcome());
    }

    OperationId id() {
        return id.orElseThrow();
    }

    boolean hasClientId() {
        return hasClientId;
    }

    /** Call this only while no commit can have arrived. */
    void dropOwnId() {
        id = id.filter(any -> hasClientId);
    }

    /** Gives an abort time to arrive after the deadline. No attempt starts then, so the client does not wait longer. */
    void allowLateAbort() {
        if (!hasTimeLeft()) {
            minTimeoutMillis = LATE_ABORT_MILLIS;
        }
    }

    boolean hasTimeLeft() {
        return gateway.nowMillis() < deadlineMillis;
    }
}
