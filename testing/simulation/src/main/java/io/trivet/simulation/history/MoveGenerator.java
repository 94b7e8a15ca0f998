package io.trivet.simulation.history;

import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Generates the moves from a search position, omitting dead ends and redundant moves.
 *
 * <p>Calls of unknown outcome are optional. They serve only to make an answered call possible, so the search uses as
 * few of them as it can.
 */
final class MoveGenerator {
    static final int STAGES = 5;

    private final SearchPosition position;
    private final IndexedHistory history;
    private final KeySemantics semantics;
    private final boolean boundVersions;
    private final int maxUnseenWrites;
    private final Set<Unseen> tried = new HashSet<>();
    private boolean omitted;

    /** Identifies interchangeable writes whose effect no client saw. */
    private record Unseen(Object action, Precondition condition, KeyModel next) {}

    /**
     * @param maxUnseenWrites the limit on consecutive writes whose effect no client saw
     */
    MoveGenerator(SearchPosition position, int maxUnseenWrites) {
        this.position = position;
        this.maxUnseenWrites = maxUnseenWrites;
        history = position.history;
        semantics = new KeySemantics(history.values, history.etags);
        boundVersions = !history.hasTtls && !history.hasConditionalUnknownDeletes;
    }

    /** Whether the limit on unseen writes cut off a move that might have led to a solution. */
    boolean hasOmitted() {
        return omitted;
    }

    /** Returns a call that fits and changes nothing. Placing such a call later never helps. */
    Optional<SearchMove> forced() {
        UnplacedCalls pending = position.pending;
        for (int i = 0; i < pending.enabledCount(); i++) {
            IndexedCall op = pending.enabled(i);
            if (op.isObservation()) {
                Optional<KeyModel> next = semantics.answered(position.state(), op);
                if (next.isPresent()) {
                    return Optional.of(SearchMove.of(op, next.get()));
                }
            }
        }
        return Optional.empty();
    }

    /** Whether a call needs a version that has passed, while the version can no longer be reset. */
    boolean isDeadEnd() {
        if (position.mayReset()) {
            return false;
        }
        boolean deadEnd = position.etagOrder.nextVersion() <= position.state().version();
        for (int i = 0; i < position.pending.enabledCount() && !deadEnd; i++) {
            long before = position.pending.enabled(i).requiredVersion();
            deadEnd = before != IndexedCall.ANY_PRESENT
                    && before < position.state().version();
        }
        return deadEnd;
    }

    /** Returns the moves of one stage. Likely and cheap moves come first, so later stages are rarely needed. */
    List<SearchMove> stage(int stage) {
        return switch (stage) {
            case 0 -> answered(false);
            case 1 -> needsReset() ? answered(true) : unanswered(false);
            case 2 -> needsReset() ? expiry() : answered(true);
            case 3 -> needsReset() ? unanswered(true) : expiry();
            default -> unanswered(!needsReset());
        };
    }

    /** Whether the probable next write starts from a version that has passed. */
    private boolean needsReset() {
        long next = position.etagOrder.nextVersion();
        if (next == EtagOrder.NOT_KNOWN) {
            int lowest = Integer.MAX_VALUE;
            for (int i = 0; i < position.pending.enabledCount(); i++) {
                IndexedCall op = position.pending.enabled(i);
                if (EtagIndex.createsEtag(op.call().result()) && op.etag() < lowest) {
                    lowest = op.etag();
                    next = op.requiredVersion() + 1;
                }
            }
        }
        return next <= position.state().version();
    }

    /** Returns the answered writes that fit, sorted by ETag, or the deletes, sorted by return time. */
    private List<SearchMove> answered(boolean deletes) {
        List<SearchMove> moves = new ArrayList<>(2);
        KeyModel state = position.state();
        for (int i = 0; i < position.pending.enabledCount(); i++) {
            IndexedCall op = position.pending.enabled(i);
            if (!op.isObservation() && op.isDelete() == deletes) {
                semantics
                        .answered(state, op)
                        .filter(next -> position.mayFollow(next, op))
                        .ifPresent(next -> moves.add(SearchMove.of(op, next)));
            }
        }
        if (moves.size() > 1) {
            moves.sort(Comparator.comparingLong(move -> deletes
                    ? move.op().orElseThrow().call().returned()
                    : move.next().etag()));
        }
        return deletes ? withoutEquivalentDeletes(moves) : moves;
    }

    /** Keeps only the unconditional delete that returned first. The others can still be placed later. */
    private static List<SearchMove> withoutEquivalentDeletes(List<SearchMove> deletes) {
        List<SearchMove> moves = new ArrayList<>(deletes.size());
        boolean sawPlainDelete = false;
        for (SearchMove move : deletes) {
            boolean plain = move.op().orElseThrow().isPlainDelete();
            if (!plain || !sawPlainDelete) {
                moves.add(move);
            }
            sawPlainDelete |= plain;
        }
        return moves;
    }

    /** The value can expire now if its TTL may have ended before the first unplaced call returned. */
    private List<SearchMove> expiry() {
        KeyModel state = position.state();
        boolean may = state.mayExpire()
                && state.earliestExpiry() <= position.pending.earliestReturn()
                && position.orphans.mayExpire(state)
                && !position.wasAbsentSinceAnswered();
        return may ? List.of(SearchMove.expiry()) : List.of();
    }

    /** Returns writes of unknown outcome: first those that explain an observed ETag, then the cheapest. */
    private List<SearchMove> unanswered(boolean deletes) {
        List<SearchMove> seen = new ArrayList<>();
        List<SearchMove> unseen = new ArrayList<>();
        tried.clear();
        if (deletes || !boundVersions || position.state().version() < highestUsefulVersion()) {
            for (int i = 0; i < history.groups.size(); i++) {
                List<IndexedCall> group = history.groups.get(i);
                if (position.used(i) < group.size() && group.get(0).isDelete() == deletes) {
                    IndexedCall op = group.get(position.used(i));
                    if (op.call().invoked() <= position.pending.earliestReturn() && !isRedundantDelete(op)) {
                        add(op, group.size() - position.used(i), seen, unseen);
                    }
                }
            }
        }
        if (!unseen.isEmpty() && position.unseenInRow() >= maxUnseenWrites) {
            omitted = true;
            return seen;
        }
        unseen.sort(Comparator.comparingInt(SearchMove::cost));
        seen.addAll(unseen);
        return seen;
    }

    private void add(IndexedCall op, int left, List<SearchMove> seen, List<SearchMove> unseen) {
        KeyModel state = position.state();
        Optional<KeyModel> after = semantics.unanswered(state, op, EtagIndex.UNSEEN);
        if (after.isEmpty() || !position.mayFollow(after.get(), op)) {
            return;
        }
        KeyModel next = after.get().normalizedAt(position.pending.earliestReturn());
        if (op.writesValue()) {
            for (int orphan : position.orphans.candidates(next)) {
                KeyModel withOrphan = next.withEtag(orphan);
                if (position.mayFollow(withOrphan, op)) {
                    seen.add(new SearchMove(Optional.of(op), withOrphan, orphan));
                }
            }
        }
        Object action = op.call().action() instanceof Operation.Action.Increment increment
                ? increment
                : op.call().action().getClass();
        if ((!op.writesValue() || isSpare(op, left))
                && tried.add(new Unseen(action, op.call().condition(), next))) {
            unseen.add(SearchMove.of(op, next));
        }
    }

    /** Whether other calls can explain all ETags seen with this value, so that this call may stay unseen. */
    private boolean isSpare(IndexedCall op, int left) {
        boolean onlyWriter = op.value() >= 0 && history.writersOf(op.value()) == 1;
        return !onlyWriter || position.orphans.unassigned(op.value()) < left;
    }

    /** Returns the highest version that a candidate call can start from. */
    private long highestUsefulVersion() {
        long highest = 0;
        for (int i = 0; i < position.pending.enabledCount(); i++) {
            IndexedCall op = position.pending.enabled(i);
            if (!position.etagOrder.isInReach(position.state(), op)) {
                continue;
            }
            if (op.requiredVersion() != IndexedCall.ANY_PRESENT) {
                highest = Math.max(highest, op.requiredVersion());
            } else if (op.isPlainDelete()) {
                highest = Math.max(highest, 1);
            } else {
                return Long.MAX_VALUE;
            }
        }
        return highest;
    }

    /**
     * A delete of unknown outcome is redundant after unseen writes or another delete: fewer calls reach the same state.
     * An unconditional one is also redundant if an answered delete fits.
     */
    private boolean isRedundantDelete(IndexedCall op) {
        return op.isDelete()
                && (position.wasAbsentSinceAnswered()
                        || op.isPlainDelete() && (!position.isAfterAnswered() || mayDelete()));
    }

    private boolean mayDelete() {
        return answered(true).stream().anyMatch(move -> move.op().orElseThrow().isPlainDelete());
    }
}
