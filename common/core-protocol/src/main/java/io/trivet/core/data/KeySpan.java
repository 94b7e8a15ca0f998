package io.trivet.core.data;

import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Selects and orders the keys of a list. Empty bytes mean that a field is not set.
 *
 * @param start the lowest key
 * @param end all keys are below this one
 * @param delimiter keys with these bytes after the prefix are listed as their folder
 * @param after the list has already passed this key
 * @param withDeleted whether the list also names the deleted keys that have a history
 * @param expiryCutoff the storage leaves out the values that expire up to this time
 */
public record KeySpan(
        Bytes prefix,
        Bytes start,
        Bytes end,
        boolean reverse,
        Bytes delimiter,
        Bytes after,
        boolean withDeleted,
        long expiryCutoff) {
    public static KeySpan of(Bytes prefix, Bytes after) {
        return new KeySpan(prefix, Bytes.EMPTY, Bytes.EMPTY, false, Bytes.EMPTY, after, false, 0);
    }

    public Comparator<Bytes> order() {
        return reverse ? Comparator.reverseOrder() : Comparator.naturalOrder();
    }

    public boolean hasDelimiter() {
        return !delimiter.isEmpty();
    }

    /** Returns the inclusive lower bound. It is above the empty key, which is internal. */
    public Bytes from() {
        return Collections.max(List.of(prefix, start, (reverse ? Bytes.EMPTY : after).successor()));
    }

    /** Returns the exclusive upper bound. */
    public Bytes to() {
        Bytes bound = prefix.prefixEnd();
        return Collections.min(
                List.of(bound, end.isEmpty() ? bound : end, reverse && !after.isEmpty() ? after : bound));
    }

    public boolean contains(Bytes key) {
        return key.startsWith(prefix) && key.compareTo(from()) >= 0 && key.compareTo(to()) < 0;
    }

    /** Returns the key itself, or its folder. */
    public ListedKey entryOf(ListedKey item) {
        return folderOf(item.key()).map(ListedKey::folder).orElse(item);
    }

    /** Returns the start of the key, including the first delimiter after the prefix. */
    public Optional<Bytes> folderOf(Bytes key) {
        int length = delimiter.length();
        for (int i = prefix.length(); length > 0 && i + length <= key.length(); i++) {
            if (Arrays.equals(key.array(), i, i + length, delimiter.array(), 0, length)) {
                return Optional.of(Bytes.of(Arrays.copyOf(key.array(), i + length)));
            }
        }
        return Optional.empty();
    }

    public KeySpan afterKey(Bytes key) {
        return new KeySpan(prefix, start, end, reverse, delimiter, key, withDeleted, expiryCutoff);
    }

    public KeySpan andDeletedKeys() {
        return new KeySpan(prefix, start, end, reverse, delimiter, after, true, expiryCutoff);
    }

    public KeySpan withExpiryCutoff(long millis) {
        return new KeySpan(prefix, start, end, reverse, delimiter, after, withDeleted, millis);
    }

    /** Returns empty for a tombstone that this list leaves out. */
    public Optional<ListedKey> itemOf(Bytes key, Row row, boolean withValue) {
        Optional<ListedKey> present = ListedKey.of(key, row, withValue);
        StoredHistory history = row.state().history();
        if (!withDeleted || history.isEmpty()) {
            return present;
        }
        ListedKey item = present.orElseGet(() -> ListedKey.deleted(key, row.state()));
        return Optional.of(item.withHistoryBytes(history.encodedBytes()));
    }

    /** Also skips the rest of the key's folder. */
    public KeySpan afterEntry(Bytes key) {
        return afterKey(
                folderOf(key).map(name -> reverse ? name : name.prefixEnd()).orElse(key));
    }
}
