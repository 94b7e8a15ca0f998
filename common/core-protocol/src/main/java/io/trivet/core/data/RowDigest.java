package io.trivet.core.data;

import io.trivet.api.impl.KeyHash;
import java.nio.charset.StandardCharsets;

/**
 * A 64-bit hash of a key and its whole row. Replicas compare the XOR of these hashes over a range of keys to find
 * missing or damaged rows.
 *
 * <p>Digests are stored and compared across versions, so this function must never change. If you add a field to
 * {@link KeyState}, leave it out of the hash while it has its default value.
 */
public final class RowDigest {

    private RowDigest() {}

    public static long of(Bytes key, Row row, long seed) {
        KeyState state = row.state();
        long hash = add(seed, bytes(key.array(), seed));
        hash = add(hash, row.stamp());
        hash = add(hash, state.etag());
        hash = add(hash, state.version());
        hash = add(hash, state.expiresAt());
        hash = add(hash, state.writtenAt());
        hash = add(hash, content(state.content(), seed));
        hash = add(hash, clock(state.clock(), seed));
        hash = add(hash, recent(state.recent(), seed));
        if (!state.history().isEmpty()) {
            hash = add(
                    add(hash, bytes(state.history().bytes().array(), seed)),
                    state.history().dueAt());
        }
        return KeyHash.avalanche(
                state.transactions().isEmpty() ? hash : add(hash, transactions(state.transactions(), seed)));
    }

    private static long transactions(IntentAndDecisions transactions, long seed) {
        long hash = recent(transactions.decisions(), seed);
        if (transactions.intent().isEmpty()) {
            return hash;
        }
        Intent intent = transactions.intent().get();
        hash = add(
                add(add(add(hash, intent.stamp()), intent.transaction()), intent.attempt()), intent.patienceMillis());
        hash = add(
                hash,
                intent.next()
                        .map(next -> of(Bytes.EMPTY, new Row(RowStamp.NONE, next), seed))
                        .orElse(0L));
        hash = add(hash, intent.anchor().map(anchor -> name(anchor, seed)).orElse(0L));
        for (Intent.Name other : intent.committed()) {
            hash = add(hash, name(other, seed));
        }
        CommitInfo info = intent.commitInfo();
        return info.isPresent() ? add(add(hash, info.time()), info.changedKeys()) : hash;
    }

    private static long name(Intent.Name name, long seed) {
        return add(bytes(name.key().array(), seed), name.stamp());
    }

    private static long content(KeyState.Content content, long seed) {
        if (content instanceof KeyState.Content.Value value) {
            return add(add(1, bytes(value.bytes().array(), seed)), text(value.mediaType(), seed));
        }
        return 0;
    }

    private static long clock(KeyClock clock, long seed) {
        long hash = add(seed, clock.fencingNumber());
        return clock.shared().isEmpty() ? hash : add(hash, bytes(clock.shared().array(), seed));
    }

    private static long recent(RecentOperations recent, long seed) {
        PackedOperations operations = recent.operations();
        long hash = add(seed + operations.size(), recent.newestDroppedId());
        for (PackedOperations.Cursor each = operations.cursor(); each.next(); ) {
            hash = add(hash, recorded(each, seed));
        }
        return hash;
    }

    /** Each entry is hashed independently, so that the CPU can work on several at once. */
    private static long recorded(PackedOperations.Cursor entry, long seed) {
        long hash = add(add(seed, entry.idHigh), entry.idLow);
        hash = add(hash, (long) entry.fingerprint << Integer.SIZE | Integer.toUnsignedLong(entry.gateway));
        hash = add(hash, entry.kindCode + 1);
        hash = add(add(hash, entry.ballot), entry.step);
        hash = add(hash, entry.version);
        hash = add(hash, entry.counter);
        return entry.fencingNumber == 0 ? hash : add(hash, entry.fencingNumber);
    }

    private static long bytes(byte[] bytes, long seed) {
        return KeyHash.hash(bytes, 0, bytes.length, seed);
    }

    private static long text(String text, long seed) {
        return bytes(text.getBytes(StandardCharsets.UTF_8), seed);
    }

    private static long add(long hash, RowStamp stamp) {
        return add(add(hash, stamp.ballot().bits()), stamp.step());
    }

    private static long add(long hash, OperationId id) {
        return add(add(hash, id.high()), id.low());
    }

    private static long add(long hash, long value) {
        return KeyHash.add(hash, value);
    }
}
