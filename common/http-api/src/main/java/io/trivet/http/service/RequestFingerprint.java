package io.trivet.http.service;

import io.trivet.auth.User;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyHash;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Precondition.Match;
import io.trivet.core.data.RowStamp;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Hashes a write, to distinguish a retry from a different request with the same idempotency key. The hash covers only
 * the effect of the write, not the timeout or the API that was used.
 */
final class RequestFingerprint {
    private long hash;

    private RequestFingerprint(long seed) {
        this.hash = seed;
    }

    static int of(Bytes key, Action action, Precondition condition) {
        RequestFingerprint fingerprint = new RequestFingerprint(0).add(key);
        if (action instanceof Action.Put put) {
            fingerprint.add(1).add(put.value()).add(Bytes.utf8(put.mediaType())).add(put.ttlMillis());
            put.saved().ifPresent(saved -> fingerprint.add(saved.version()).add(saved.expiresAt()));
        } else if (action instanceof Action.Delete) {
            fingerprint.add(2);
        } else if (action instanceof Action.Increment increment) {
            fingerprint.add(3).add(increment.delta()).add(increment.ttlMillis()).add(increment.max());
        } else if (action instanceof Action.Touch touch) {
            fingerprint.add(4).add(touch.ttlMillis());
        } else if (action instanceof Action.OnLock) {
            fingerprint.add(5).add(Bytes.utf8(action.toString()));
        }
        fingerprint.add(condition.ifMatch()).add(condition.ifNoneMatch()).add(condition.version());
        return (int) (fingerprint.hash ^ fingerprint.hash >>> 32);
    }

    /**
     * Keeps a write-only user from testing guesses of a value by replaying another user's idempotency key. Half of the
     * bits depend only on the name, because a client could craft a request that cancels a mere salt.
     */
    static int restrictTo(User user, int fingerprint) {
        return (int) new RequestFingerprint(0).add(Bytes.utf8(user.name())).hash << 16 | fingerprint & 0xFFFF;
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
