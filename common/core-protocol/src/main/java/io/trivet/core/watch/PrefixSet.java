package io.trivet.core.watch;

import io.trivet.core.data.Bytes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * A bounded set of key prefixes. If they do not fit, they are shortened, so the set then matches more keys.
 *
 * @param prefixes sorted; no prefix starts with another
 */
public record PrefixSet(List<Bytes> prefixes) {
    public static final PrefixSet ALL = new PrefixSet(List.of(Bytes.EMPTY));
    static final PrefixSet EMPTY = new PrefixSet(List.of());
    private static final int MAX_BYTES = 128 << 10;
    private static final int ENTRY_BYTES = 16;

    public PrefixSet {
        prefixes = shorten(prefixes, MAX_BYTES);
    }

    static List<Bytes> shorten(List<Bytes> prefixes, int maxBytes) {
        List<Bytes> kept = outermost(prefixes, Integer.MAX_VALUE);
        while (kept.stream().mapToLong(prefix -> ENTRY_BYTES + prefix.length()).sum() > maxBytes) {
            kept = outermost(kept, kept.stream().mapToInt(Bytes::length).max().orElseThrow() * 3 / 4);
        }
        return List.copyOf(kept);
    }

    private static List<Bytes> outermost(List<Bytes> prefixes, int maxLength) {
        List<Bytes> kept = new ArrayList<>();
        for (Bytes prefix : prefixes.stream().sorted().toList()) {
            if (kept.isEmpty() || !prefix.startsWith(kept.getLast())) {
                kept.add(prefix.length() > maxLength ? Bytes.of(Arrays.copyOf(prefix.array(), maxLength)) : prefix);
            }
        }
        return kept;
    }

    static PrefixSet union(Stream<PrefixSet> sets) {
        return new PrefixSet(sets.flatMap(set -> set.prefixes.stream()).toList());
    }

    boolean isEmpty() {
        return prefixes.isEmpty();
    }

    boolean matches(Bytes key) {
        int found = Collections.binarySearch(prefixes, key);
        int before = -found - 2;
        return found >= 0 || before >= 0 && key.startsWith(prefixes.get(before));
    }

    PrefixSet plus(PrefixSet other) {
        return isEmpty() ? other : union(Stream.of(this, other));
    }

    /** Returns a set that matches the keys which both sets match. */
    PrefixSet intersection(PrefixSet other) {
        return new PrefixSet(Stream.concat(
                        prefixes.stream().filter(other::matches),
                        other.prefixes.stream().filter(this::matches))
                .toList());
    }

    /** Returns the prefixes that the other set does not cover completely. */
    PrefixSet beyond(PrefixSet other) {
        return new PrefixSet(
                prefixes.stream().filter(prefix -> !other.matches(prefix)).toList());
    }
}
