package io.trivet.core.topology;

import java.util.Map;
import java.util.TreeMap;

/**
 * The network's round trips from this node to distant workers, and the time that slow disks add to a commit. Timeouts
 * add them, so that neither distance nor slow disks look like a failure or overload. Safety does not depend on them.
 */
public final class RoundTrips {
    /** All workers are close. */
    public static final RoundTrips NONE = new RoundTrips(Map.of());

    /** The longest round trip between regions. Without this bound, an overloaded worker could delay its failover. */
    public static final long MAX_MILLIS = 400;

    /** A write waits for the running commit, for its own commit, and sometimes for those of background work. */
    public static final int MAX_COMMITS_PER_WRITE = 4;

    private final Map<Integer, Long> millisByWorker;
    private final long longestMillis;
    private final long commitMillis;

    public RoundTrips(Map<Integer, Long> millisByWorker) {
        this(millisByWorker, 0);
    }

    public RoundTrips(Map<Integer, Long> millisByWorker, long commitMillis) {
        this.commitMillis = commitMillis;
        this.millisByWorker = new TreeMap<>(millisByWorker);
        this.longestMillis = millisByWorker.values().stream().reduce(0L, Math::max);
    }

    /** Returns 0 for a worker that is close or unknown. */
    public long millisTo(int worker) {
        return longestMillis == 0 ? 0 : millisByWorker.getOrDefault(worker, 0L);
    }

    /** Returns the time until the most distant of these workers has answered. */
    public long millisToAll(WorkerSet workers) {
        long millis = 0;
        for (int i = 0; longestMillis > 0 && i < workers.size(); i++) {
            millis = Math.max(millis, millisTo(workers.get(i)));
        }
        return millis;
    }

    /** Also estimates the round trips between other workers, which this node cannot measure. */
    public long longestMillis() {
        return longestMillis;
    }

    /** Returns how much longer than on a healthy disk a commit takes on most workers. */
    public long commitMillis() {
        return commitMillis;
    }
}
