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
 * Searches for an order of one key's calls that explains every result. This is the algorithm of Wing and Gong, with
 * Lowe's cache of dead ends. It runs depth first on an explicit stack, so histories can be long.
 *
 * <p>Results include version and ETag, so there is usually one way forward and the time is nearly linear. The worst
 * case is exponential in the overlapping calls and the distinct calls of unknown outcome. For example, an unknown call
 * used too early may be missed only thousands of calls later. The search therefore has a budget.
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

    /** A position with untried moves, which are generated stage by stage. */
    private static final class Fork {
        private final int length;
        private int stage;
        private Iterator<SearchMove> untried = List.<SearchMove>of().iterator();

        Fork(int length) {
            this.length = length;
        }
    }

    /**
     * @param rising whether to consider only orders in which each write's ETag is above all earlier ones
     * @param maxUnseenWrites the limit on consecutive writes whose effect no client saw
     */
    OrderSearch(IndexedHistory history, boolean rising, int maxUnseenWrites, long maxStates) {
        position = new SearchPosition(history, rising);
        moves = new MoveGenerator(position, maxUnseenWrites);
        maxVisits = maxStates + 2L * history.answered.size();
    }

    /** Returns empty if an order was found. */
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

    /** Returns the number of answered calls that the longest order left unplaced. */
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

    /** Returns to the last fork with an untried move, and makes that move. */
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

    /** Keeps the deepest dead end for the report, because the faulty call is most likely there. */
    private void recordDeadEnd() {
        if (position.pending.remaining() >= fewestLeft) {
            return;
        }
        fewestLeft = position.pending.remaining();
        position.pending.scan();
        List<RecordedCall> calls = new ArrayList<>(position.latest(MAX_REPORTED_CALLS));
        int placed = position.history.answered.size() - fewestLeft;
        explanation = "at most " + placed + " of " + position.history.answered.size()
                + " answered calls can be ordered."
                + " The last " + calls.size() + " are listed first. The key is then "
                + position.history.describe(position.state()) + ", and none of the other calls can come next";
        for (int i = 0; i < Math.min(MAX_REPORTED_CALLS, position.pending.enabledCount()); i++) {
            calls.add(position.pending.enabled(i).call());
        }
        List<RecordedCall> later =
                position.pending.laterCallsRequiring(position.state().etag());
        if (!later.isEmpty()) {
            explanation += ". The last call still requires this ETag";
            calls.add(later.get(0));
        }
        relevantCalls = List.copyOf(calls);
    }
}
