package io.trivet.http;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.VectorClock;
import io.trivet.core.data.WriteReply;
import io.trivet.core.data.WriteReply.Kind;
import java.util.List;
import java.util.Optional;

/** Applies one operation to the state of one key, as a leader would. */
final class InMemoryOperation {
    static final Ballot BALLOT = Ballot.of(1, 1, 0);
    static final KeyState NOTHING = KeyState.absent(VectorClock.NONE, OperationId.NONE);
    private static final int MAX_IDS = 128;

    private final long step;
    private final long wallClock;
    private KeyState state;

    InMemoryOperation(KeyState before, long step, long wallClock) {
        this.state = before;
        this.step = step;
        this.wallClock = wallClock;
    }

    static KeyState gone(KeyState expired) {
        return new KeyState(
                KeyState.Content.TOMBSTONE, RowStamp.NONE, 0, KeyState.NEVER, 0, expired.clock(), expired.recent());
    }

    KeyState state() {
        return state;
    }

    OperationOutcome apply(Operation operation, boolean mayBeDuplicate) {
        Optional<RecentOperations.Entry> earlier = state.recent().find(operation.id());
        if (earlier.isPresent()) {
            boolean same = earlier.get().fingerprint() == operation.fingerprint();
            return new OperationOutcome.Done(same ? earlier.get().reply() : reply(Kind.ANOTHER_REQUEST, 0));
        }
        Optional<Kind> refusal = operation.precondition().check(state);
        WriteReply reply = refusal.isPresent() ? reply(refusal.get(), 0) : act(operation.action());
        if (!reply.isDecline() || mayBeDuplicate) {
            record(operation, reply);
        }
        return new OperationOutcome.Done(reply);
    }

    private WriteReply act(Action action) {
        Kind stored = state.isPresent() ? Kind.REPLACED : Kind.CREATED;
        if (action instanceof Action.Put put) {
            long expiry = put.ttlMillis() == Action.NO_TTL ? KeyState.NEVER : wallClock + put.ttlMillis();
            change(
                    new KeyState.Content.Value(put.value(), put.mediaType()),
                    true,
                    put.saved().map(Action.Saved::expiresAt).orElse(expiry));
            return reply(stored, 0);
        }
        if (action instanceof Action.Increment increment) {
            return increment(increment.delta(), stored);
        }
        if (!state.isPresent()) {
            return reply(Kind.ABSENT, 0);
        }
        if (action instanceof Action.Touch touch) {
            change(state.content(), false, wallClock + touch.ttlMillis());
            return reply(Kind.TOUCHED, 0);
        }
        change(KeyState.Content.TOMBSTONE, true, KeyState.NEVER);
        return reply(Kind.DELETED, 0);
    }

    private WriteReply increment(long by, Kind kind) {
        try {
            long before = state.content() instanceof KeyState.Content.Value value
                    ? Long.parseLong(value.bytes().text())
                    : 0;
            long sum = Math.addExact(before, by);
            change(new KeyState.Content.Value(Bytes.utf8(Long.toString(sum)), "text/plain"), true, state.expiresAt());
            return reply(kind, sum);
        } catch (NumberFormatException | ArithmeticException notANumber) {
            return reply(Kind.NOT_A_NUMBER, 0);
        }
    }

    private void change(KeyState.Content content, boolean written, long expiresAt) {
        RowStamp etag = written ? new RowStamp(BALLOT, step) : state.etag();
        long version = content.isValue() ? state.version() + 1 : 0;
        VectorClock clock = state.clock().tick(VectorClock.LOCAL);
        state = new KeyState(content, etag, version, expiresAt, wallClock, clock, state.recent());
    }

    private void record(Operation operation, WriteReply reply) {
        RecentOperations.Entry recorded =
                new RecentOperations.Entry(operation.id(), operation.fingerprint(), operation.gateway(), reply);
        state = new KeyState(
                state.content(),
                state.etag(),
                state.version(),
                state.expiresAt(),
                state.writtenAt(),
                state.clock(),
                state.recent().with(List.of(recorded), MAX_IDS, 0, each -> false));
    }

    private WriteReply reply(Kind kind, long number) {
        return WriteReply.of(kind, state, number);
    }
}
