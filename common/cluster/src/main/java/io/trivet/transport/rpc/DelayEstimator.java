package io.trivet.transport.rpc;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * Estimates how long a batch was stuck on its way, for example in the socket buffer of a frozen node.
 *
 * <p>The clocks of two nodes are unrelated, but arrival time minus send time is smallest for a batch without delay. The
 * minimum over the last two windows is the baseline, and any excess counts as delay.
 *
 * <p>An arriving batch advances the windows by at most one. So the first batches after a freeze of any length are still
 * compared with the baseline from before the freeze.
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
