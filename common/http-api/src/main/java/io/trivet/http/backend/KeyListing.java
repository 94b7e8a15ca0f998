package io.trivet.http.backend;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.RowStamp;
import io.trivet.core.sharing.SharedKeyRules;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Lists the keys of the whole cluster by asking the verified leader of each partition. */
@FunctionalInterface
public interface KeyListing {
    /**
     * Returns the next matching keys in byte order, without deleted or expired keys. A page never skips a key. It may
     * be shorter than the limit, but an empty page must not set {@code more}, or clients would loop. Fails with {@link
     * UnavailableException} if a partition cannot be listed in time.
     */
    Future<Page> page(Query query);

    /**
     * Selects one page.
     *
     * @param after the last key of the previous page, or empty for the first page
     * @param values whether to include values
     * @param bytes the approximate size limit of the page
     */
    record Query(Bytes prefix, Bytes after, int limit, boolean values, int bytes, long timeoutMillis) {}

    /**
     * A listed key.
     *
     * @param size the size of the value in bytes
     * @param expiresAt epoch milliseconds, or {@link KeyState#NEVER}
     * @param payload empty unless the query asked for values
     */
    record Item(
            Bytes key,
            RowStamp etag,
            long version,
            String type,
            int size,
            long expiresAt,
            long writtenAt,
            ListedKey.Payload payload) {

        public Optional<Bytes> value() {
            return payload.value();
        }

        /** Returns the number of further versions from linked sites. It is 0 unless the query asked for values. */
        public long conflicts(long wallClockMillis) {
            return SharedKeyRules.conflicts(payload.shared(), wallClockMillis);
        }
    }

    /**
     * Keys in byte order.
     *
     * @param more whether further keys may follow
     */
    record Page(List<Item> items, boolean more) {
        public static final Page EMPTY = new Page(List.of(), false);

        public Page {
            items = List.copyOf(items);
        }
    }
}
