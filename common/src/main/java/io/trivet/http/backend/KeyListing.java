package io.trivet.http.backend;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Lists keys of the whole cluster, each as its partition's verified leader has it. */
@FunctionalInterface
public interface KeyListing {
    /**
     * The first keys after {@code after} that begin with {@code prefix}, in byte order, without tombstones and without
     * what has expired. The page must be whole: no key that belongs between two of its keys may be missing. It may be
     * shorter than asked for, but an empty one with {@code more} ends in circles and is not allowed. Fails with
     * {@link UnavailableException} when a partition cannot be listed in time.
     */
    Future<Page> page(Query query);

    /**
     * @param after list what comes after this key; empty for the beginning
     * @param values whether values are wanted, too
     * @param bytes about how many bytes of keys and values make a page
     */
    record Query(Bytes prefix, Bytes after, int limit, boolean values, int bytes, long timeoutMillis) {}

    /**
     * A key in a list.
     *
     * @param size of the value in bytes
     * @param expiresAt wall-clock milliseconds, {@link io.trivet.core.data.KeyState#NEVER} for none
     * @param value when values were asked for
     */
    record Item(
            Bytes key,
            Stamp etag,
            long version,
            String type,
            int size,
            long expiresAt,
            long writtenAt,
            Optional<Bytes> value) {

        /** Of a row that holds a value; empty for a tombstone. */
        public static Optional<Item> of(Bytes key, Row row, boolean values) {
            if (!(row.state().content() instanceof KeyState.Content.Value value)) {
                return Optional.empty();
            }
            return Optional.of(new Item(
                    key,
                    row.state().etag(),
                    row.state().version(),
                    value.mediaType(),
                    value.bytes().length(),
                    row.state().expiresAt(),
                    row.state().writtenAt(),
                    values ? Optional.of(value.bytes()) : Optional.empty()));
        }
    }

    /**
     * Some keys, in byte order.
     *
     * @param more whether there may be keys after the last one
     */
    record Page(List<Item> items, boolean more) {
        public static final Page EMPTY = new Page(List.of(), false);

        public Page {
            items = List.copyOf(items);
        }
    }
}
