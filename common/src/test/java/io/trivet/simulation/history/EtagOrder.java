package io.trivet.simulation.history;

import java.util.Arrays;

/** The ETags in their order, which writes must keep to if ETags are to rise; else this permits everything. */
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

    /** Whether the ETag of the second state is the next in order, or the old one, or one that has no rank. */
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

    /** The highest version that the key may have when the next ETag comes. */
    long nextVersion() {
        return rising && next < order.length ? firstVersion[order[next]] : NOT_KNOWN;
    }

    /** Whether this call may come next once some calls of unknown outcome are placed. */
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
