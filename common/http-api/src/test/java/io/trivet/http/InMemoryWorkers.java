package io.trivet.http;

import io.trivet.core.consensus.apply.IntentApplier;
import io.trivet.core.consensus.apply.WriteBatchApplier;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.data.Author;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Intent;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.limit.LimitName;
import io.trivet.core.routing.WorkerClient;
import io.trivet.core.topology.ClusterMap;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;

/** Fakes all workers with one in-memory map. Tests control how they respond. */
final class InMemoryWorkers implements WorkerClient {
    private static final Ballot BALLOT = Ballot.of(1, 1, 0);
    private static final KeyState NOTHING = KeyState.absent(0, OperationId.NONE);

    enum Behavior {
        HEALTHY,
        /** Neither applies the operation nor responds. */
        SILENT,
        /** Applies the operation but does not respond. */
        APPLY_SILENTLY,
        /** Healthy, but applies the commit of a transaction without responding. */
        COMMIT_SILENTLY,
        OVERLOADED,
        /** The operation is never sent. */
        UNREACHABLE,
        /** Like {@link #SILENT}, but the gateway knows that no partition has a quorum. */
        DOWN
    }

    final Map<Bytes, KeyState> states = new ConcurrentSkipListMap<>();
    final AtomicInteger sends = new AtomicInteger();
    final AtomicLong clockAhead = new AtomicLong();
    volatile Behavior behavior = Behavior.HEALTHY;
    volatile Optional<Bytes> silentAbout = Optional.empty();
    volatile BiConsumer<Bytes, Row> onChange = (key, row) -> {};
    /** Delays each operation until its future completes. */
    volatile Function<Operation, Future<?>> gate = operation -> Future.succeededFuture();

    private final ClusterMap map;
    private final AtomicLong steps = new AtomicLong();

    InMemoryWorkers(ClusterMap map) {
        this.map = map;
    }

    long wallClock() {
        return System.currentTimeMillis() + clockAhead.get();
    }

    @Override
    public Future<ClusterMap> fetchNewestMap() {
        return Future.succeededFuture(map);
    }

    @Override
    public boolean isUnavailable(ClusterMap current, int partition) {
        return behavior == Behavior.DOWN;
    }

    @Override
    public Future<OperationResponse> send(int worker, OperationRequest send) {
        return gate.apply(send.operation()).compose(open -> sendNow(send));
    }

    private Future<OperationResponse> sendNow(OperationRequest send) {
        sends.incrementAndGet();
        boolean silent = silentAbout.filter(send.operation().key()::equals).isPresent();
        return switch (silent ? Behavior.SILENT : behavior) {
            case HEALTHY -> respond(send);
            case COMMIT_SILENTLY -> {
                Future<OperationResponse> response = respond(send);
                yield send.operation().action() instanceof TransactionStep.Decide
                        ? Promise.<OperationResponse>promise().future()
                        : response;
            }
            case SILENT, DOWN -> Promise.<OperationResponse>promise().future();
            case APPLY_SILENTLY -> {
                outcome(send.operation(), send.mayBeDuplicate());
                yield Promise.<OperationResponse>promise().future();
            }
            case OVERLOADED ->
                Future.succeededFuture(new OperationResponse(Rejected.overloaded(LimitName.LEADER_OPERATIONS), 0));
            case UNREACHABLE -> Future.failedFuture(new WorkerClient.NeverSentException("the workers are unreachable"));
        };
    }

    private Future<OperationResponse> respond(OperationRequest send) {
        return Future.succeededFuture(new OperationResponse(outcome(send.operation(), send.mayBeDuplicate()), 0));
    }

    private OperationOutcome outcome(Operation operation, boolean mayBeDuplicate) {
        Bytes key = operation.key();
        KeyState before = states.getOrDefault(key, NOTHING);
        if (before.intent()
                .filter(intent -> IntentApplier.blocks(intent, operation))
                .isPresent()) {
            return Rejected.BLOCKED;
        }
        if (operation.isRead()) {
            if (!before.isPresent() || before.isExpired(wallClock())) {
                return new OperationOutcome.Found(Optional.empty());
            }
            int size = before.content().length();
            return ((Action.Get) operation.action()).accepts(size)
                    ? new OperationOutcome.Found(row(key))
                    : new OperationOutcome.TooLarge(size);
        }
        WriteBatchApplier batch =
                new WriteBatchApplier(ConsensusSettings.DEFAULT, wallClock(), BALLOT, steps.get(), before, 0);
        batch.expireIfDue();
        OperationOutcome outcome = operation.action() instanceof TransactionStep step
                ? new IntentApplier(batch, OperationId.NONE, answered -> false).apply(operation, step)
                : batch.apply(operation, mayBeDuplicate);
        if (batch.hasChanges()) {
            Row row = batch.toRow(answered -> false);
            steps.set(row.stamp().step());
            states.put(key, row.state());
            if (!row.state().etag().equals(before.etag())) {
                onChange.accept(key, row);
            }
        }
        batch.state().intent().filter(Intent::isCommitted).ifPresent(anchor -> {
            // The anchor's leader applies a commit. Unlike a real leader, this class never aborts an intent.
            anchor.committed().forEach(other -> apply(other.key(), other.stamp()));
            apply(key, anchor.stamp());
        });
        return outcome;
    }

    private void apply(Bytes key, RowStamp intent) {
        Action resolve = new TransactionStep.Resolve(intent, true);
        outcome(
                new Operation(
                        OperationId.NONE, key, resolve, Precondition.NONE, 0, 0, OperationId.NONE, Author.UNKNOWN),
                false);
    }

    /** Returns the stored row, even if it has expired. */
    Optional<Row> row(Bytes key) {
        return Optional.ofNullable(states.get(key)).map(state -> new Row(stamp(state), state));
    }

    private RowStamp stamp(KeyState state) {
        return new RowStamp(BALLOT, Math.max(steps.get(), state.etag().step()));
    }
}
