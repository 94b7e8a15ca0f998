package io.trivet.simulation.history;

import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the answered calls that are not yet placed in a linked list. Removals must be undone in reverse order. A call
 * is <em>enabled</em>, and may come next, if it was invoked before any unplaced call returned.
 */
final class UnplacedCalls {
    private static final int LOOKAHEAD = 300;

    private final List<IndexedCall> ops;
    private final int end;
    private final int[] next;
    private final int[] previous;
    private final IndexedCall[] enabled;
    private int enabledCount;
    private long earliestReturn;
    private int remaining;

    UnplacedCalls(List<IndexedCall> ops) {
        this.ops = ops;
        end = ops.size();
        remaining = end;
        next = new int[end + 1];
        previous = new int[end + 1];
        enabled = new IndexedCall[end];
        for (int i = 0; i <= end; i++) {
            next[i] = i == end ? 0 : i + 1;
            previous[i] = i == 0 ? end : i - 1;
        }
    }

    boolean isEmpty() {
        return remaining == 0;
    }

    int remaining() {
        return remaining;
    }

    void remove(IndexedCall op) {
        int i = op.number();
        next[previous[i]] = next[i];
        previous[next[i]] = previous[i];
        remaining--;
    }

    void restore(IndexedCall op) {
        int i = op.number();
        next[previous[i]] = i;
        previous[next[i]] = i;
        remaining++;
    }

    /** Recomputes the enabled calls. */
    void scan() {
        enabledCount = 0;
        earliestReturn = RecordedCall.NEVER;
        for (int i = next[end]; i != end; i = next[i]) {
            IndexedCall op = ops.get(i);
            if (op.call().invoked() > earliestReturn) {
                return;
            }
            earliestReturn = Math.min(earliestReturn, op.call().returned());
            enabled[enabledCount++] = op;
        }
    }

    int enabledCount() {
        return enabledCount;
    }

    IndexedCall enabled(int i) {
        return enabled[i];
    }

    /** The next call in the order must have taken effect by this time. */
    long earliestReturn() {
        return earliestReturn;
    }

    /** Returns calls within the lookahead that require this ETag but are not yet enabled. */
    List<RecordedCall> laterCallsRequiring(int etag) {
        List<RecordedCall> found = new ArrayList<>();
        int i = next[end];
        for (int steps = 0; i != end && steps < enabledCount + LOOKAHEAD; steps++) {
            if (etag >= 0 && ops.get(i).requiredEtag() == etag && steps >= enabledCount) {
                found.add(ops.get(i).call());
            }
            i = next[i];
        }
        return found;
    }
}
