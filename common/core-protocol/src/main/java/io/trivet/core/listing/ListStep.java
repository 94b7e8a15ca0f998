package io.trivet.core.listing;

import io.trivet.api.impl.KeyHash;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.ScannedKey;
import io.trivet.core.listing.KeyListing.Query;
import java.util.List;

/**
 * One query in each lane. Most pages take one step, and a list with a delimiter takes one for each large folder.
 *
 * @param sharedBy each lane is asked only for its likely share of the limit, if this many partitions have the keys
 */
record ListStep(Query query, int sharedBy, long snapshotId, long deadline) {

    LaneQuery firstQuery(List<Integer> led, List<Integer> witnessed) {
        int limit = shareOf(led.size() + witnessed.size());
        return new LaneQuery(
                led, query.span(), limit, query.values(), snapshotId, query.small(), witnessed, false, List.of());
    }

    /** A witness must leave out the same expired values as the leader, or each of them would be disputed. */
    LaneQuery witnessQuery(List<Integer> witnessed, boolean needsCopies, long expiryCutoff) {
        KeySpan span = query.span().withExpiryCutoff(expiryCutoff);
        int limit = needsCopies ? shareOf(witnessed.size()) : 0;
        return new LaneQuery(
                List.of(), span, limit, false, snapshotId, query.small(), witnessed, needsCopies, List.of());
    }

    LaneQuery readQuery(List<Integer> led, List<Bytes> keys) {
        return new LaneQuery(led, query.span(), 0, query.values(), snapshotId, query.small(), List.of(), false, keys);
    }

    private int shareOf(int partitions) {
        return KeyHash.likelyShare(query.limit(), partitions, sharedBy);
    }

    /** With a delimiter, the limit applies to each lane, because all lanes may have keys in the same folders. */
    <T extends ScannedKey> PageMerger<T> newMerger() {
        return new PageMerger<>(query.span().hasDelimiter() ? query.within(query.span(), KeyListing.STEP_KEYS) : query);
    }

    /** A small query must not wait for a leader, and a snapshot's marks are of no use to another leader. */
    boolean mayRetry() {
        return !query.small() && !query.snapshot();
    }
}
