package io.trivet.consul;

import java.util.Optional;
import java.util.List;
import io.trivet.core.data.KeyHash;
import io.trivet.core.data.Bytes;

/** Computes {@code X-Consul-Index}. The index describes what the client has seen, so any node can continue a query. */
sealed interface QueryIndex {
    /** Returns the client's own index if the result has not changed since that index. */
    long after(long clientIndex);

    static QueryIndex ofPrefix(Bytes prefix, List<ConsulEntry> entries, long writtenAt) {
        long hash = KeyHash.hash(prefix.array());
        for (ConsulEntry entry : entries) {
            hash = KeyHash.hash(entry.key().array(), 0, entry.key().length(), hash + entry.modifyIndex());
        }
        return new OfPrefix(Math.max(1, writtenAt / 1_000 - OfPrefix.START_OF_2026), hash);
    }

    /** An absent key has an odd index, which lies between those of its last and its next value (I1, I2). */
    record OfKey(Optional<Long> modifyIndex) implements QueryIndex {
        @Override
        public long after(long clientIndex) {
            return modifyIndex.orElse(Math.max(3, clientIndex | 1));
        }
    }

    /** The time of the newest write, followed by some bits of the hash (I3). */
    record OfPrefix(long seconds, long hash) implements QueryIndex {
        private static final long START_OF_2026 = 1_767_225_600;
        private static final long HASHES = 1 << 22;

        /** A change raises the index even if the newest write was deleted, or was in the same second (I4). */
        @Override
        public long after(long clientIndex) {
            long shortHash = Math.floorMod(hash, HASHES);
            long minSeconds = clientIndex / HASHES + (clientIndex % HASHES == shortHash ? 0 : 1);
            return Math.max(seconds, minSeconds) * HASHES + shortHash;
        }
    }
}
