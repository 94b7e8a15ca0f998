package io.trivet.simulation.history;

import java.util.Arrays;

/** Restricts a search to orders in which ETags rise. If {@code rising} is false, it allows every order. */
final class EtagOrder {
    static final long NOT_KNOWN = Long.MAX_VALUE;

    private final boolean rising;
    private final int[] order;
    private final long[] firstVersion;
    private int next;

    EtagOrder(IndexedHistory history, boolean rising) {
        this.rising = rising;
        int size = history.etags.size();
        long[] first = new long[size];
        Arrays.fill(first, NOT_KNOWN);
        for (IndexedCall op : history.answered) {
            if (op.etag() >= 0 && EtagIndex.createsEtag(op.call().result())) {
                first[op.etag()] = Math.min(first[op.etag()], op.requiredVersion() + 1);
            }
            if (op.requiredEtag() >= 0) {
                long version = op.requiredVersion() == IndexedCall.ANY_PRESENT ? NOT_KNOWN - 1 : op.requiredVersion();
                first[op.requiredEtag()] = Math.min(first[op.requiredEtag()], version);
            }
        }
        firstVersion = first;
        int[] seen = new int[size];
        int count = 0;
        for (int etag = 0; etag < size; etag++) {
            if (first[etag] != NOT_KNOWN) {
                seen[count++] = etag;
            }
        }
        order = Arrays.copyOf(seen, count);
    }

    /** Whether the new state's ETag is unchanged, unranked or the next in order. */
    boolean mayFollow(KeyModel from, KeyModel to) {
        return !rising || !isRanked(from, to) || next < order.length && order[next] == to.etag();
    }

    private boolean isRanked(KeyModel from, KeyModel to) {
        return to.etag() >= 0 && to.etag() != from.etag() && firstVersion[to.etag()] != NOT_KNOWN;
    }

    void apply(KeyModel from, KeyModel to, int by) {
        if (rising && isRanked(from, to)) {
            next += by;
        }
    }

    /** Returns the highest version at which the next ETag can appear. */
    long nextVersion() {
        return rising && next < order.length ? firstVersion[order[next]] : NOT_KNOWN;
    }

    /** Whether this call could come next after placing only calls of unknown outcome. */
    boolean isInReach(KeyModel state, IndexedCall op) {
        if (!rising) {
            return true;
        }
        int needed = op.requiredEtag() == EtagIndex.ANY
                        && EtagIndex.createsEtag(op.call().result())
                ? op.etag()
                : op.requiredEtag();
        return needed < 0
                || needed == state.etag()
                || firstVersion[needed] == Long.MAX_VALUE
                || next < order.length && order[next] == needed;
    }
}
