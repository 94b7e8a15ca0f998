package io.trivet.core.listing;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.ScannedKey;
import java.util.List;
import java.util.Optional;

/**
 * A lane's answer to a {@link LaneQuery}. Nobody has confirmed it yet, so only a {@link CrossCheck} may use it.
 *
 * @param end the last key that the page covers, or empty if it covers the whole span
 */
public record LanePage(Led led, Witnessed witnessed, Optional<Bytes> end) {

    /** A lane of 2.0.0 may list a doubtful key, which looks like a folder. */
    boolean answers(LaneQuery query) {
        return led.items.stream().noneMatch(ListedKey::isFolder)
                && led.ballots.size() == query.partitions().size()
                && witnessed.promises.size() == query.witnessed().size();
    }

    /**
     * @param ballots the leader's ballot for each requested partition, or {@link Ballot#NONE} if it is not served
     * @param readKeys the leaders have read these keys like a GET, so they need no witness
     * @param isCached whether the keys come from a folder that was checked when it was loaded
     * @param expiryCutoff the page leaves out the values that expire up to this time
     */
    public record Led(
            List<Ballot> ballots, List<ListedKey> items, List<Bytes> readKeys, boolean isCached, long expiryCutoff) {}

    /**
     * @param promises the promise for each witnessed partition, or {@link Ballot#NONE} if its rows may be gone
     * @param copies the stored keys of these partitions, without values
     */
    public record Witnessed(List<Ballot> promises, Optional<List<ScannedKey>> copies) {}
}
