package io.trivet.http.endpoint;

import io.trivet.api.impl.KeyHash;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.ListedKey;
import io.trivet.core.lock.LockCodec;
import io.trivet.core.lock.LockState;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;

/** Computes the ETag of a snapshot. Nodes of all releases must agree on it, or their clients would see changes. */
final class SnapshotTag {
    private static final int HASH_BYTES = 18;

    private SnapshotTag() {}

    /** Returns the text between the quotes. */
    static String of(List<ListedKey> items) {
        MessageDigest digest = sha256();
        for (ListedKey item : items) {
            long[] state = stateOf(item);
            ByteBuffer numbers = ByteBuffer.allocate(2 * Integer.BYTES + state.length * Long.BYTES);
            numbers.putInt(item.key().length()).putInt(state.length);
            numbers.asLongBuffer().put(state);
            digest.update(numbers.array());
            digest.update(item.key().array());
        }
        return Base64.getUrlEncoder().encodeToString(Arrays.copyOf(digest.digest(), HASH_BYTES));
    }

    /** A touch keeps a key's ETag, but the renewal of a lock does not. So a lock counts with its holders instead. */
    private static long[] stateOf(ListedKey item) {
        Optional<LockState> lock = item.value().flatMap(value -> LockCodec.decode(item.content()));
        if (lock.isEmpty()) {
            return new long[] {item.etag().ballot().bits(), item.etag().step()};
        }
        return lock.get().holders().stream()
                .sorted(Comparator.comparingLong(LockState.Holder::fencingNumber))
                .flatMapToLong(holder -> LongStream.of(
                        holder.fencingNumber(),
                        KeyHash.hash(Bytes.utf8(holder.owner()).array())))
                .toArray();
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }
}
