package io.trivet.client.impl.call;

import io.trivet.client.TrivetClientOptions;

/** Bounds the calls in progress. It counts on the caller's thread, so it also covers the event loop's task queue. */
final class CallLimiter {
    /** Urgent calls may exceed the limits by this much. */
    private static final int RESERVED_CALLS = 256;

    private static final long RESERVED_BYTES = 1 << 20;

    private final int maxCalls;
    private final long maxBytes;
    private int calls;
    private long bytes;

    CallLimiter(TrivetClientOptions options) {
        maxCalls = options.getMaxPendingCalls();
        maxBytes = options.getMaxPendingBytes();
    }

    synchronized boolean tryAcquire(long callBytes, boolean urgent) {
        if (calls - maxCalls >= (urgent ? RESERVED_CALLS : 0)
                || bytes + callBytes - maxBytes > (urgent ? RESERVED_BYTES : 0)) {
            return false;
        }
        calls++;
        bytes += callBytes;
        return true;
    }

    synchronized void release(long callBytes) {
        calls--;
        bytes -= callBytes;
    }

    Problem refusal() {
        return Problem.local(
                "client-overloaded",
                "The call would exceed 'maxPendingCalls' (" + maxCalls + ") or 'maxPendingBytes' (" + maxBytes
                        + "). Wait for earlier calls, or raise these options.");
    }
}
