package io.trivet.transport.rpc;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * How late parcels are. Two processes' clocks have nothing in common, but the difference between arrival and sending
 * is never smaller than when nothing held a parcel up: the smallest of the last ten seconds counts as punctual, and
 * what exceeds it was spent in buffers, of a frozen process for instance.
 *
 * <p>They are made of two windows, of which parcels that come end one at a time. So whatever a process hears first
 * after a freeze, however long, is held against what was punctual before it.
 */
final class DelayEstimator {
    private static final long WINDOW_MILLIS = 5_000;

    private final Map<String, Baseline> baselines;

    DelayEstimator(int maxAddresses) {
        baselines = new LinkedHashMap<>(16, 0.75f, true) {
            @Override
            protected boolean removeEldestEntry(Map.Entry<String, Baseline> eldest) {
                return size() > maxAddresses;
            }
        };
    }

    /** By how many milliseconds a parcel is late. */
    long estimateMillis(String address, long sentAt, long arrivedAt) {
        return baselines.computeIfAbsent(address, a -> new Baseline(arrivedAt)).delayMillis(sentAt, arrivedAt);
    }

    void forget(String address) {
        baselines.remove(address);
    }

    private static final class Baseline {
        private long minimum = Long.MAX_VALUE;
        private long previousMinimum = Long.MAX_VALUE;
        private long windowStart;

        Baseline(long now) {
            windowStart = now;
        }

        long delayMillis(long sentAt, long arrivedAt) {
            if (arrivedAt - windowStart >= WINDOW_MILLIS) {
                windowStart = arrivedAt;
                previousMinimum = minimum;
                minimum = Long.MAX_VALUE;
            }
            long offset = arrivedAt - sentAt;
            minimum = Math.min(minimum, offset);
            return Math.max(0, offset - Math.min(minimum, previousMinimum));
        }
    }
}
