package io.trivet.core.consensus.protocol;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.vertx.core.Future;
import java.util.Optional;

/** After damage, the reachable replicas cannot tell a key's row (rule refuse-keys-in-doubt). The leader goes on. */
public final class KeyInDoubtException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final transient Bytes key;
    private final transient Optional<Row> newest;
    private final boolean lacksOnlyLeavingVoters;

    public KeyInDoubtException(Bytes key, Optional<Row> newest, boolean lacksOnlyLeavingVoters) {
        super("a replica of the key is damaged, and too few others answer", null, false, false);
        this.key = key;
        this.newest = newest;
        this.lacksOnlyLeavingVoters = lacksOnlyLeavingVoters;
    }

    /** For {@link Future#recover}: skips a key in doubt, which stays dirty in the cache. */
    public static Future<Void> skip(Throwable cause) {
        return cause instanceof KeyInDoubtException ? Future.succeededFuture() : Future.failedFuture(cause);
    }

    /**
     * For {@link Future#recover} in a sync: returns the newest readable row if only leaving voters could have a better
     * one. Otherwise one unreadable row would prevent the replacement of a lost worker (rule sync-last-good-row).
     */
    public static Future<Optional<Row>> lastGoodRow(Bytes key, Throwable cause) {
        return cause instanceof KeyInDoubtException doubt && doubt.key.equals(key) && doubt.lacksOnlyLeavingVoters
                ? Future.succeededFuture(doubt.newest)
                : Future.failedFuture(cause);
    }
}
