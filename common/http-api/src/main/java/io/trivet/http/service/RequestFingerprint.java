package io.trivet.http.service;

import io.trivet.api.impl.KeyHash;
import io.trivet.auth.User;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Condition;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Precondition.Match;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.transaction.TransactionRequest;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Hashes a write, to distinguish a retry from a different request with the same idempotency key. The hash covers only
 * the effect of the write, not the timeout or the API that was used.
 */
public final class RequestFingerprint {
    /** A transaction's hash covers other keys. A user of only one key must not be able to test guesses against it. */
    private static final int TRANSACTION_BIT = 1;

    private long hash;

    private RequestFingerprint(long seed) {
        this.hash = seed;
    }

    static int of(Bytes key, Action action, Precondition condition) {
        return new RequestFingerprint(0).add(key).add(action).add(condition).toInt() & ~TRANSACTION_BIT;
    }

    /** The order counts, because a decision names conditions and operations by their positions. */
    public static int of(List<Condition> conditions, List<TransactionRequest.Item> operations) {
        RequestFingerprint fingerprint = new RequestFingerprint(1).add(conditions.size());
        for (Condition condition : conditions) {
            fingerprint.add(condition.key());
            switch (condition) {
                case Condition.Matches matches -> fingerprint.add(0).add(matches.precondition());
                // The fencing number is left out, because rows store fingerprints that were made without it.
                case Condition.Held held ->
                    fingerprint.add(1).add(Bytes.utf8(held.leaseId().toString()));
            }
        }
        operations.forEach(item -> fingerprint.add(item.key()).add(item.action()));
        return fingerprint.toInt() | TRANSACTION_BIT;
    }

    /**
     * Keeps a write-only user from testing guesses of a value by replaying another user's idempotency key. Half of the
     * bits depend only on the name, because a client could craft a request that cancels a mere salt.
     */
    public static int restrictTo(User user, int fingerprint) {
        return (int) new RequestFingerprint(0).add(Bytes.utf8(user.name())).hash << 16 | fingerprint & 0xFFFF;
    }

    private int toInt() {
        return (int) (hash ^ hash >>> 32);
    }

    private RequestFingerprint add(Action action) {
        switch (action) {
            case Action.Put put -> {
                add(1).add(put.value()).add(Bytes.utf8(put.mediaType())).add(put.ttlMillis());
                put.saved().ifPresent(saved -> add(saved.version()).add(saved.expiresAt()));
            }
            case Action.Delete _ -> add(2);
            case Action.Increment increment -> {
                add(3).add(increment.delta()).add(increment.ttlMillis()).add(increment.max());
                if (increment.hasMin()) {
                    add(increment.min());
                }
            }
            case Action.Touch touch -> add(4).add(touch.ttlMillis());
            case Action.OnLock onLock -> add(5).add(Bytes.utf8(describe(onLock)));
            case Action.Revert revert -> add(7).add(revert.from()).add(revert.to());
            case Action.Get _, Action.Erase _, Action.Causal _, Action.Merge _, TransactionStep _ -> add(6);
        }
        return this;
    }

    /** Stored rows contain hashes of these texts, so they must never change. */
    private static String describe(Action.OnLock action) {
        String lease = "[leaseId=" + action.leaseId();
        return switch (action) {
            case Action.Acquire acquire ->
                "Acquire" + lease + ", owner=" + acquire.owner() + ", permits=" + acquire.permits() + ", leaseMillis="
                        + acquire.leaseMillis() + ", waitMillis=" + acquire.waitMillis() + "]";
            case Action.Abandon abandon -> "Abandon" + lease + ", fencingNumber=" + abandon.fencingNumber() + "]";
            case Action.Renew _ -> "Renew" + lease + "]";
            case Action.Release _ -> "Release" + lease + "]";
        };
    }

    private RequestFingerprint add(Precondition condition) {
        return add(condition.ifMatch()).add(condition.ifNoneMatch()).add(condition.version());
    }

    private RequestFingerprint add(Match match) {
        if (match instanceof Match.Tags tags) {
            List<RowStamp> stamps = tags.etags();
            add(1 + stamps.size());
            stamps.forEach(stamp -> add(stamp.ballot().bits()).add(stamp.step()));
            return this;
        }
        return add(match instanceof Match.Any ? 0 : -1);
    }

    private RequestFingerprint add(Bytes bytes) {
        // The hash includes the length, so ("ab", "c") differs from ("a", "bc").
        hash = KeyHash.hash(bytes.array(), 0, bytes.length(), hash);
        return this;
    }

    private RequestFingerprint add(long number) {
        hash = KeyHash.hash(ByteBuffer.allocate(Long.BYTES).putLong(number).array(), 0, Long.BYTES, hash);
        return this;
    }
}
