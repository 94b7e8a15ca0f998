package io.trivet.transport.rpc;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** The counters of one RPC endpoint. Its event loop updates them, and any thread may read them. */
public final class RpcMetrics {
    /** The constants become public metric names. {@code ServerMetrics} describes each of them. */
    public enum Count {
        BATCHES_SENT,
        BYTES_SENT,
        BATCHES_RECEIVED,
        BYTES_RECEIVED,
        BATCHES_INCOMPATIBLE,
        BATCHES_MALFORMED,
        REQUESTS_STARTED,
        REQUESTS_NOT_SENT,
        REQUESTS_UNANSWERED,
        RESPONSES_UNEXPECTED,
        REQUESTS_RECEIVED,
        REQUESTS_EXPIRED,
        REQUESTS_FAILED,
        MESSAGES_DROPPED,
        INTERNAL_ERRORS
    }

    private final Map<Count, LongAdder> counters = new EnumMap<>(Count.class);

    RpcMetrics() {
        for (Count count : Count.values()) {
            counters.put(count, new LongAdder());
        }
    }

    void add(Count count) {
        add(count, 1);
    }

    void add(Count count, long amount) {
        counters.get(count).add(amount);
    }

    public long get(Count count) {
        return counters.get(count).sum();
    }
}
