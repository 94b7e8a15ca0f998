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
 * The moves there are from a position. Left out is what cannot lead to the end, and what leads nowhere that a simpler
 * move does not: calls of unknown outcome need never be placed, so they only ever serve to make an answered call
 * possible, and the fewer of them are used up the better.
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

    /** A write that nobody saw: two such are the same if they did the same and could do the same later. */
    private record Unseen(Object action, Precondition condition, KeyModel next) {}

    /** Leaves out what would make a longer row of writes that nobody saw than there is patience for. */
    MoveGenerator(SearchPosition position, int maxUnseenWrites) {
        this.position = position;
        this.maxUnseenWrites = maxUnseenWrites;
        history = position.history;
        semantics = new KeySemantics(history.values, history.etags);
        boundVersions = !history.hasTtls && !history.hasConditionalUnknownDeletes;
    }

    /** Whether anything was left out that may lead to the end. */
    boolean hasOmitted() {
        return omitted;
    }

    /** A call that fits and changes nothing is placed at once: no order gains by placing it later. */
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

    /** Versions only rise from here on, and some call needs one that has passed. */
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

    /** The moves of one stage; later ones are seldom needed. The likeliest come first, and what costs least. */
    List<SearchMove> stage(int stage) {
        return switch (stage) {
            case 0 -> answered(false);
            case 1 -> needsReset() ? answered(true) : unanswered(false);
            case 2 -> needsReset() ? expiry() : answered(true);
            case 3 -> needsReset() ? unanswered(true) : expiry();
            default -> unanswered(!needsReset());
        };
    }

    /** Whether the write that seems to be next starts from a version that has passed. */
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

    /** Answered writes that fit, by ETag; or deletes, by return. */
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

    /** Of several plain deletes the one that returned first goes first: the others can take its place later on. */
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

    /** The value's time to live may have ended before the first of the pending calls returned. */
    private List<SearchMove> expiry() {
        KeyModel state = position.state();
        boolean may = state.mayExpire()
                && state.earliestExpiry() <= position.pending.earliestReturn()
                && position.orphans.mayExpire(state)
                && !position.wasAbsentSinceAnswered();
        return may ? List.of(SearchMove.expiry()) : List.of();
    }

    /** Writes of unknown outcome that take effect now: those that explain an ETag somebody saw, then the cheapest. */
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

    /** Whether all ETags seen with its value can be made by others, so that its own may be one that nobody saw. */
    private boolean isSpare(IndexedCall op, int left) {
        boolean onlyWriter = op.value() >= 0 && history.writersOf(op.value()) == 1;
        return !onlyWriter || position.orphans.unassigned(op.value()) < left;
    }

    /** The highest version that an enabled call can start from: no use in going beyond it. */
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
     * A delete that follows writes nobody saw, or a second one: the same state is had without those between. And a
     * plain one where an answered one would do: that can only get scarcer.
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
