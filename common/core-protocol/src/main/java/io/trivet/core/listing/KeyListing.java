package io.trivet.core.listing;

import io.trivet.core.data.KeySpan;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.routing.UnavailableException;
import io.vertx.core.Future;
import java.util.List;

/** Lists the keys of the whole cluster by asking the verified leader of each partition. */
@FunctionalInterface
public interface KeyListing {
    /** More keys are read in several steps. */
    int STEP_KEYS = 2_000;

    /** The limits of a small query. */
    int SMALL_KEYS = 128;

    int SMALL_BYTES = KeyState.Content.LARGE_BYTES;

    /**
     * Returns the next matching keys in order, without deleted or expired keys. A page never skips a key. It may
     * be shorter than the limit, but an empty page must not set {@code more}, or clients would loop. Fails with {@link
     * UnavailableException} if a partition cannot be listed in time.
     */
    Future<Page> page(Query query);

    /**
     * Selects one page.
     *
     * @param values whether to include values
     * @param bytes the approximate size limit of the page
     * @param snapshot whether the page shows one moment. Then {@code more} means too large, even without any items.
     * @param small whether the query gives up with {@link Page#TOO_LARGE} rather than become costly. That happens if a
     *     lane has more than {@link #SMALL_BYTES}, or if the first attempt fails.
     */
    record Query(
            KeySpan span, int limit, boolean values, int bytes, boolean snapshot, long timeoutMillis, boolean small) {
        public Query(KeySpan span, int limit, boolean values, int bytes, boolean snapshot, long timeoutMillis) {
            this(span, limit, values, bytes, snapshot, timeoutMillis, false);
        }

        public Query asSmall() {
            return new Query(
                    span,
                    Math.min(limit, SMALL_KEYS),
                    values,
                    Math.min(bytes, SMALL_BYTES),
                    snapshot,
                    timeoutMillis,
                    true);
        }

        /** The first step of such a query ends its marks. */
        boolean isSmallSnapshot() {
            return small && snapshot;
        }

        Query within(KeySpan part, int keys) {
            return new Query(part, keys, values, bytes, snapshot, timeoutMillis, small);
        }

        public Query withTimeoutMillis(long millis) {
            return new Query(span, limit, values, bytes, snapshot, millis, small);
        }
    }

    /**
     * Keys and folders in the span's order.
     *
     * @param more whether further keys may follow
     */
    record Page(List<ListedKey> items, boolean more) {
        public static final Page TOO_LARGE = new Page(List.of(), true);

        public Page {
            items = List.copyOf(items);
        }
    }
}
