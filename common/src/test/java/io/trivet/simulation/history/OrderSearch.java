package io.trivet.simulation.history;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Looks for an order of one key's calls in which every answer is right (Wing and Gong, with Lowe's memory of positions
 * that lead nowhere). Depth first, with a stack of its own, so that the length of a history does not matter.
 *
 * <p>Answers tell version and ETag, so there is nearly always one way to go on, and the time is linear in the calls
 * times those that overlap. In the worst case it is exponential in the number of overlapping calls and of unlike calls
 * of unknown outcome: deletes without conditions among creations, and gaps in the versions that many could fill. A call
 * of unknown outcome wasted early on may be missed only thousands of calls later. The bound on positions is for that.
 */
final class OrderSearch {
    private static final int MAX_REPORTED_CALLS = 8;

    private final SearchPosition position;
    private final MoveGenerator moves;
    private final Deque<Fork> forks = new ArrayDeque<>();
    private final Set<SearchPosition.Key> deadEnds = new HashSet<>();
    private final long maxVisits;
    private long visits;
    private int fewestLeft = Integer.MAX_VALUE;
    private String explanation = "";
    private List<RecordedCall> relevantCalls = List.of();

    /** A position with moves not yet tried. They are found in stages, as later ones are seldom needed. */
    private static final class Fork {
        private final int length;
        private int stage;
        private Iterator<SearchMove> untried = List.<SearchMove>of().iterator();

        Fork(int length) {
            this.length = length;
        }
    }

    /**
     * If ETags are to rise, only orders are looked at in which each write's ETag is above those of all before it; and
     * only such as have no more than {@code patience} writes in a row that nobody saw.
     */
    OrderSearch(IndexedHistory history, boolean rising, int maxUnseenWrites, long maxStates) {
        position = new SearchPosition(history, rising);
        moves = new MoveGenerator(position, maxUnseenWrites);
        maxVisits = maxStates + 2L * history.answered.size();
    }

    /** Why there is no such order, or none was found in time. */
    Optional<HistoryViolation.Kind> run() {
        while (!position.pending.isEmpty()) {
            if (++visits > maxVisits) {
                recordDeadEnd();
                return Optional.of(HistoryViolation.Kind.UNDECIDED);
            }
            if (!advance() && !backtrack()) {
                return Optional.of(
                        moves.hasOmitted() ? HistoryViolation.Kind.UNDECIDED : HistoryViolation.Kind.NOT_LINEARIZABLE);
            }
        }
        return Optional.empty();
    }

    /** How many answered calls had no place in the order that went furthest. */
    int fewestLeft() {
        return fewestLeft;
    }

    String explanation() {
        return explanation;
    }

    List<RecordedCall> relevantCalls() {
        return relevantCalls;
    }

    private boolean advance() {
        if (!deadEnds.isEmpty() && deadEnds.contains(position.key())) {
            return false;
        }
        position.pending.scan();
        Optional<SearchMove> forced = moves.forced();
        if (forced.isPresent()) {
            position.apply(forced.get());
            return true;
        }
        if (moves.isDeadEnd()) {
            return false;
        }
        Fork fork = new Fork(position.length());
        forks.push(fork);
        return tryNextMove(fork);
    }

    private boolean tryNextMove(Fork fork) {
        while (!fork.untried.hasNext() && fork.stage < MoveGenerator.STAGES) {
            fork.untried = moves.stage(fork.stage++).iterator();
        }
        if (!fork.untried.hasNext()) {
            return false;
        }
        position.apply(fork.untried.next());
        return true;
    }

    /** Goes back to the last fork with a move left, and takes that. */
    private boolean backtrack() {
        recordDeadEnd();
        while (!forks.isEmpty()) {
            Fork fork = forks.peek();
            while (position.length() > fork.length) {
                deadEnds.add(position.undo());
            }
            position.pending.scan();
            if (tryNextMove(fork)) {
                return true;
            }
            forks.pop();
        }
        return false;
    }

    /** Keeps the dead end with the most calls placed: what cannot be explained is most likely there. */
    private void recordDeadEnd() {
        if (position.pending.remaining() >= fewestLeft) {
            return;
        }
        fewestLeft = position.pending.remaining();
        position.pending.scan();
        List<RecordedCall> calls = new ArrayList<>(position.latest(MAX_REPORTED_CALLS));
        int placed = position.history.answered.size() - fewestLeft;
        explanation = "at most " + placed + " of " + position.history.answered.size()
                + " answered calls can be put in an order, of"
                + " which the last " + calls.size() + " are shown here; the key is then "
                + position.history.describe(position.state()) + ", and none of those below may come next";
        for (int i = 0; i < Math.min(MAX_REPORTED_CALLS, position.pending.enabledCount()); i++) {
            calls.add(position.pending.enabled(i).call());
        }
        List<RecordedCall> later =
                position.pending.laterCallsRequiring(position.state().etag());
        if (!later.isEmpty()) {
            explanation += "; the last one must still see this ETag";
            calls.add(later.get(0));
        }
        relevantCalls = List.copyOf(calls);
    }
}
