package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.trivet.core.data.VectorClock;
import io.trivet.core.data.WriteReply;
import io.trivet.core.data.WriteReply.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Operations that wait on one key, applied in memory one after the other, so that the state they end in is replicated
 * once. Pure: what it makes is a row, and an outcome for each operation, which may be told when that row is chosen.
 */
final class WriteBatch {
    private final ConsensusSettings settings;
    private final long wallClockMillis;
    private final Ballot ballot;
    private final long stepBefore;
    private final List<RecentOperations.Entry> added = new ArrayList<>();
    private KeyState state;
    private int changes;

    WriteBatch(ConsensusSettings settings, long wallClockMillis, Ballot ballot, long stepBefore, KeyState state) {
        this.settings = settings;
        this.wallClockMillis = wallClockMillis;
        this.ballot = ballot;
        this.stepBefore = stepBefore;
        this.state = state;
    }

    /** The first step of every fold: an expired value is deleted before anything is said of it. */
    void expireIfDue() {
        if (state.isExpired(wallClockMillis)) {
            write(KeyState.Content.TOMBSTONE, 0, KeyState.NEVER);
        }
    }

    /** Applies one operation to the state in memory. */
    OperationOutcome apply(Operation operation, boolean mayBeDuplicate) {
        // Look up every attempt, not only retries: the first attempt may arrive after its retry (F3).
        Optional<RecentOperations.Entry> earlier = find(operation);
        if (earlier.isPresent()) {
            return new OperationOutcome.Done(repeat(earlier.get(), operation));
        }
        if (!operation.id().isAbove(state.recent().newestDroppedId())) {
            // Above the newest of all: where many write, one just above what is dropped would soon be, too.
            return OperationOutcome.Rejected.tooOld(state.recent().newestId());
        }
        if (isTooFarAhead(operation)) {
            return OperationOutcome.Rejected.because(OperationOutcome.Reason.ID_IN_FUTURE);
        }
        Optional<Kind> refusal = operation.precondition().check(state);
        return refusal.isPresent()
                ? decline(operation, mayBeDuplicate, refusal.get())
                : applyAction(operation, mayBeDuplicate, operation.action());
    }

    private Optional<RecentOperations.Entry> find(Operation operation) {
        for (RecentOperations.Entry recorded : added) {
            if (recorded.id().equals(operation.id())) {
                return Optional.of(recorded);
            }
        }
        return state.recent().find(operation.id());
    }

    private WriteReply repeat(RecentOperations.Entry earlier, Operation operation) {
        return earlier.fingerprint() == operation.fingerprint() ? earlier.reply() : reply(Kind.ANOTHER_REQUEST, 0);
    }

    private boolean isTooFarAhead(Operation operation) {
        long most = operation.id().timeMillis() - settings.times().retention().maxIdAheadMillis();
        return most > wallClockMillis && most > state.recent().newestId().timeMillis();
    }

    private OperationOutcome applyAction(Operation operation, boolean mayBeDuplicate, Operation.Action action) {
        if (action instanceof Operation.Action.Put put) {
            Kind kind = state.isPresent() ? Kind.REPLACED : Kind.CREATED;
            write(
                    new KeyState.Content.Value(put.value(), put.mediaType()),
                    state.version() + 1,
                    expiry(put.ttlMillis()));
            return record(operation, reply(kind, 0));
        }
        if (action instanceof Operation.Action.Increment increment) {
            return increment(operation, mayBeDuplicate, increment.delta());
        }
        if (!state.isPresent()) {
            return decline(operation, mayBeDuplicate, Kind.ABSENT);
        }
        if (action instanceof Operation.Action.Touch touch) {
            change(state.content(), state.etag(), state.version() + 1, expiry(touch.ttlMillis()));
            return record(operation, reply(Kind.TOUCHED, 0));
        }
        write(KeyState.Content.TOMBSTONE, 0, KeyState.NEVER);
        return record(operation, reply(Kind.DELETED, 0));
    }

    private OperationOutcome increment(Operation operation, boolean mayBeDuplicate, long delta) {
        long sum;
        String type = "text/plain";
        try {
            long before = 0;
            if (state.content() instanceof KeyState.Content.Value value) {
                before = parseDecimal(value.bytes());
                type = value.mediaType();
            }
            sum = Math.addExact(before, delta);
        } catch (NumberFormatException | ArithmeticException notANumber) {
            return decline(operation, mayBeDuplicate, Kind.NOT_A_NUMBER);
        }
        Kind kind = state.isPresent() ? Kind.REPLACED : Kind.CREATED;
        write(new KeyState.Content.Value(Bytes.utf8(Long.toString(sum)), type), state.version() + 1, state.expiresAt());
        return record(operation, reply(kind, sum));
    }

    /** Digits of ASCII with an optional sign: what Java takes for a digit besides is no number to others. */
    private static long parseDecimal(Bytes bytes) {
        for (byte each : bytes.array()) {
            if (each < '0' && each != '-' && each != '+' || each > '9') {
                throw new NumberFormatException("not a decimal number");
            }
        }
        return Long.parseLong(bytes.text());
    }

    private OperationOutcome decline(Operation operation, boolean mayBeDuplicate, Kind kind) {
        WriteReply reply = reply(kind, 0);
        // Record the decline if another attempt may exist. That attempt could otherwise be applied later (F2, F4).
        if (!mayBeDuplicate) {
            return new OperationOutcome.Done(reply);
        }
        // A recorded decline makes a new row, but changes neither the value, the ETag nor the version (R7, F14).
        changes++;
        // A tombstone is purged when it is old enough, and with it goes what is remembered here for a retry.
        state = state.isPresent() ? state : state.withWrittenAt(wallClockMillis);
        return record(operation, reply);
    }

    private OperationOutcome record(Operation operation, WriteReply reply) {
        added.add(new RecentOperations.Entry(operation.id(), operation.fingerprint(), operation.gateway(), reply));
        return new OperationOutcome.Done(reply);
    }

    private WriteReply reply(Kind kind, long counter) {
        return new WriteReply(kind, state.isPresent() ? state.etag() : Stamp.NONE, state.version(), counter);
    }

    private void write(KeyState.Content content, long version, long expiresAt) {
        // Each write gets its own ETag, although the batch produces only one row.
        long step = stepBefore + changes + 1;
        change(content, new Stamp(ballot, step), version, expiresAt);
    }

    private void change(KeyState.Content content, Stamp etag, long version, long expiresAt) {
        changes++;
        KeyState moved = with(content, etag, version, expiresAt);
        VectorClock clock = moved.clock().tick(VectorClock.LOCAL);
        state = new KeyState(content, etag, version, expiresAt, wallClockMillis, clock, moved.recent());
    }

    private KeyState with(KeyState.Content content, Stamp etag, long version, long expiresAt) {
        return new KeyState(content, etag, version, expiresAt, state.writtenAt(), state.clock(), state.recent());
    }

    private long expiry(long ttlMillis) {
        return ttlMillis == Operation.Action.NO_TTL ? KeyState.NEVER : wallClockMillis + ttlMillis;
    }

    boolean hasChanges() {
        return changes > 0;
    }

    /** The row to be replicated. */
    Row toRow(Predicate<RecentOperations.Entry> answered) {
        long horizon = wallClockMillis - settings.times().retention().retryWindowMillis();
        int most = settings.limits().recentIds();
        KeyState end = state;
        // The first row of a key inherits the purge watermark's newest id, so purged operations stay rejected (R1).
        RecentOperations before = end.recent();
        return new Row(
                new Stamp(ballot, stepBefore + changes),
                new KeyState(
                        end.content(),
                        end.etag(),
                        end.version(),
                        end.expiresAt(),
                        end.writtenAt(),
                        end.clock(),
                        before.with(added, most, horizon, answered)));
    }
}
