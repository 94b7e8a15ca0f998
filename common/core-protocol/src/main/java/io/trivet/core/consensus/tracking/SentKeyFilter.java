package io.trivet.core.consensus.tracking;

import io.trivet.core.data.Bytes;
import java.util.BitSet;

/**
 * A Bloom filter of the keys whose rows a repair or a sync has sent under the current ballot. A false positive only
 * delays a purge until the next ballot.
 *
 * <p>Writes would soon fill the filter, and need no entry: their rows have the current ballot, which forbids a purge.
 */
public final class SentKeyFilter {
    private static final int BITS = 1 << 13;

    private final BitSet keys = new BitSet();

    public void add(Bytes key) {
        keys.set(index(key));
    }

    public boolean mayContain(Bytes key) {
        return keys.get(index(key));
    }

    void clear() {
        keys.clear();
    }

    private static int index(Bytes key) {
        int hash = key.hashCode() * 0x9E3779B9;
        return (hash >>> 16 ^ hash) & BITS - 1;
    }
}
