package io.trivet.simulation.history;

import java.util.ArrayList;
import java.util.List;

/** Holds the state of a search: the calls placed so far, the remaining calls and the resulting key state. */
final class SearchPosition {
    /** A hash of the set of placed calls and the key state. With 128 bits, collisions are negligible. */
    record Key(long high, long low) {}

    private record Step(SearchMove move, KeyModel before, Key key) {}

    final IndexedHistory history;
    final UnplacedCalls pending;
    final OrphanEtags orphans;
    final EtagOrder etagOrder;
    private final int[] used;
    private final List<Step> trail = new ArrayList<>();
    private KeyModel state = KeyModel.ABSENT;
    private long placedHigh;
    private long placedLow;
    private int resets;

    SearchPosition(IndexedHistory history, boolean rising) {
        this.history = history;
        etagOrder = new EtagOrder(history, rising);
        pending = new UnplacedCalls(history.answered);
        orphans = new OrphanEtags(history);
        used = new int[history.groups.size()];
        for (IndexedCall op : history.answered) {
            if (isReset(op)) {
                resets++;
            }
        }
        for (List<IndexedCall> group : history.groups) {
            if (isReset(group.get(0))) {
                resets += group.size();
            }
        }
    }

    private static boolean isReset(IndexedCall op) {
        return op.isDelete() && !op.isObservation();
    }

    KeyModel state() {
        return state;
    }

    int length() {
        return trail.size();
    }

    Key key() {
        return trail.isEmpty() ? new Key(0, 0) : trail.getLast().key();
    }

    /** Whether the key can still become absent, which resets its version. */
    boolean mayReset() {
        return resets > 0 || history.hasTtls;
    }

    /** Also true before the first move. */
    boolean isAfterAnswered() {
        return trail.isEmpty() || trail.getLast().move().isAnswered();
    }

    boolean wasAbsentSinceAnswered() {
        for (int i = trail.size() - 1; i >= 0; i--) {
            if (trail.get(i).move().isAnswered()) {
                return false;
            }
            if (!trail.get(i).before().isPresent()) {
                return true;
            }
        }
        return false;
    }

    /** Counts the unseen writes placed since the last answered call. */
    int unseenInRow() {
        int count = 0;
        for (int i = trail.size() - 1; i >= 0 && !trail.get(i).move().isAnswered(); i--) {
            if (trail.get(i).move().cost() > 0) {
                count++;
            }
        }
        return count;
    }

    /** Counts the placed calls of a group of equivalent unknown calls. */
    int used(int group) {
        return used[group];
    }

    /** Whether the other calls allow this next state. The call's own result is not checked here. */
    boolean mayFollow(KeyModel next, IndexedCall op) {
        return orphans.mayLeave(state, next, op) && etagOrder.mayFollow(state, next);
    }

    void apply(SearchMove move) {
        KeyModel before = state;
        state = move.next();
        move.op().ifPresent(op -> place(op, 1));
        toggleInHash(move);
        orphans.assign(move.orphan(), true);
        etagOrder.apply(before, state, 1);
        Key key = new Key(placedHigh ^ state.hash(1), placedLow ^ state.hash(2));
        trail.add(new Step(move, before, key));
    }

    /** Reverts the last move, and returns the key of the position that it had reached. */
    Key undo() {
        Step step = trail.removeLast();
        etagOrder.apply(step.before(), state, -1);
        state = step.before();
        step.move().op().ifPresent(op -> place(op, -1));
        toggleInHash(step.move());
        orphans.assign(step.move().orphan(), false);
        return step.key();
    }

    private void place(IndexedCall op, int by) {
        if (isReset(op)) {
            resets -= by;
        }
        if (op.call().isUnknown()) {
            used[history.group(op)] += by;
        } else if (by > 0) {
            pending.remove(op);
            orphans.place(op);
        } else {
            pending.restore(op);
            orphans.unplace(op);
        }
    }

    private void toggleInHash(SearchMove move) {
        if (move.op().isPresent()) {
            long number = move.op().get().number();
            placedHigh ^= BitMixer.mix(number);
            placedLow ^= BitMixer.mix(~number);
        }
        if (move.orphan() >= 0) {
            long number = (1L << 40) + move.orphan();
            placedHigh ^= BitMixer.mix(number);
            placedLow ^= BitMixer.mix(~number);
        }
    }

    /** Returns the most recently placed calls, in order. */
    List<RecordedCall> latest(int max) {
        return trail.subList(Math.max(0, trail.size() - max), trail.size()).stream()
                .flatMap(step -> step.move().op().stream())
                .map(IndexedCall::call)
                .toList();
    }
}
