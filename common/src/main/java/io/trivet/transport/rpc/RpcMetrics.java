package io.trivet.transport.rpc;

import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** What a desk has counted. Written on its event loop, read from anywhere. */
public final class RpcMetrics {
    /** What is counted. */
    public enum Count {
        /** Parcels to other processes. Each piece of a large parcel counts. */
        PARCELS_SENT,
        BYTES_SENT,
        /** Parcels from other processes. */
        PARCELS_RECEIVED,
        BYTES_RECEIVED,
        /** Parcels of another format, dropped. */
        FOREIGN,
        /** Parcels of this format that cannot be read, dropped whole. */
        MALFORMED,
        /** Questions of this desk. */
        ASKED,
        /** Of those: failed because they could not be sent. */
        NOT_SENT,
        /** Of those: failed because no answer came. */
        UNANSWERED,
        /** Responses for which nobody waits any more, or that do not fit the question. */
        STRAY,
        /** Questions to this desk. */
        QUESTIONS,
        /** Of those: dropped because their time was over. */
        LATE,
        /** Of those: turned away because too many were being answered. */
        OVERLOADED,
        /** Of those: not answered, because answering failed. */
        FAILED,
        /** Responses and large parcels that were dropped for lack of memory, of time or of a desk. */
        DROPPED,
        /** Exceptions out of code that was handed a question or an answer: bugs. */
        BROKEN
    }

    private final Map<Count, LongAdder> metrics = new EnumMap<>(Count.class);

    RpcMetrics() {
        for (Count count : Count.values()) {
            metrics.put(count, new LongAdder());
        }
    }

    void add(Count count) {
        add(count, 1);
    }

    void add(Count count, long amount) {
        metrics.get(count).add(amount);
    }

    public long get(Count count) {
        return metrics.get(count).sum();
    }
}
