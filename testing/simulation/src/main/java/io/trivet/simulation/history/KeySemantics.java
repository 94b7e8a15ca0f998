package io.trivet.simulation.history;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyClock;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.WriteReply;
import io.trivet.core.data.WriteReply.Kind;
import java.util.Optional;
import java.util.OptionalLong;

/** Specifies how each operation changes a key, and which result it must return. */
record KeySemantics(ValueIndex values, EtagIndex etags) {
    static final KeyState ABSENT = KeyState.absent(0, OperationId.NONE);

    private static final KeyState.Content ANY_VALUE = new KeyState.Content.Value(Bytes.EMPTY, "");

    /** Returns the state after an answered call, or empty if its result is impossible in this state. */
    Optional<KeyModel> answered(KeyModel state, IndexedCall op) {
        if (!op.admits(state) || hasExpired(state, op)) {
            return Optional.empty();
        }
        if (op.call().result() instanceof CallResult.Wrote wrote) {
            return wrote(state, op, wrote.reply());
        }
        return op.value() == state.value() ? Optional.of(state) : Optional.empty();
    }

    private Optional<KeyModel> wrote(KeyModel state, IndexedCall op, WriteReply reply) {
        Kind kind = kind(state, op);
        if (kind != reply.kind()) {
            return Optional.empty();
        }
        KeyModel next = kind.isDecline() ? state : after(state, op, op.etag());
        boolean counted = !kind.isDecline() && op.call().action() instanceof Operation.Action.Increment;
        boolean fits = next.version() == reply.version()
                && next.etag() == op.etag()
                && (counted ? values.decimal(next.value()) : OptionalLong.of(0))
                        .equals(OptionalLong.of(reply.counter()));
        return fits ? Optional.of(next) : Optional.empty();
    }

    /** Returns the state after applying a call of unknown outcome, or empty if it would be declined. */
    Optional<KeyModel> unanswered(KeyModel state, IndexedCall op, int etag) {
        return hasExpired(state, op) || kind(state, op).isDecline()
                ? Optional.empty()
                : Optional.of(after(state, op, etag));
    }

    private static boolean hasExpired(KeyModel state, IndexedCall op) {
        return op.call().invoked() > state.latestExpiry();
    }

    private Kind kind(KeyModel state, IndexedCall op) {
        Precondition condition = op.call().condition();
        // The product's own code judges conditions. BruteForceComparisonTest compares it with independent rules.
        Optional<Kind> refusal =
                condition.equals(Precondition.NONE) ? Optional.empty() : condition.check(asState(state));
        return refusal.orElseGet(() -> unconditionally(state, op.call().action()));
    }

    private Kind unconditionally(KeyModel state, Operation.Action action) {
        boolean present = state.isPresent();
        return switch (action) {
            case Operation.Action.Delete _ -> present ? Kind.DELETED : Kind.ABSENT;
            case Operation.Action.Touch _ -> present ? Kind.TOUCHED : Kind.ABSENT;
            case Operation.Action.Increment increment
            when sum(state, increment.delta()) == ValueIndex.NONE -> Kind.NOT_A_NUMBER;
            default -> present ? Kind.REPLACED : Kind.CREATED;
        };
    }

    private KeyModel after(KeyModel state, IndexedCall op, int etag) {
        return switch (op.call().action()) {
            case Operation.Action.Put _ -> state.put(op.value(), etag, op.earliestExpiry(), op.latestExpiry());
            case Operation.Action.Increment increment -> state.incremented(sum(state, increment.delta()), etag);
            case Operation.Action.Touch _ -> state.touched(op.earliestExpiry(), op.latestExpiry());
            default -> KeyModel.ABSENT;
        };
    }

    /** Returns the index of the incremented value, or {@link ValueIndex#NONE} if the increment fails. */
    private int sum(KeyModel state, long by) {
        if (state.value() == ValueIndex.UNSEEN_NUMBER) {
            return ValueIndex.UNSEEN_NUMBER;
        }
        OptionalLong old = state.isPresent() ? values.decimal(state.value()) : OptionalLong.of(0);
        try {
            return old.isPresent() ? values.ofDecimal(Math.addExact(old.getAsLong(), by)) : ValueIndex.NONE;
        } catch (ArithmeticException overflow) {
            return ValueIndex.NONE;
        }
    }

    private KeyState asState(KeyModel state) {
        return state.isPresent() ? present(etags.stamp(state.etag()), state.version()) : ABSENT;
    }

    /** Returns a state that has only the fields that conditions test. */
    static KeyState present(RowStamp etag, long version) {
        return new KeyState(ANY_VALUE, etag, version, KeyState.NEVER, 0, KeyClock.NONE, RecentOperations.NONE);
    }
}
