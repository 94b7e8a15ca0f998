package io.trivet.core.topology;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * The next version of a map in the making; nothing of it counts before it was chosen.
 *
 * <p>A config is replaced by one of a higher epoch only, since members that have seen an epoch's config believe it for
 * good.
 */
public final class ClusterMapBuilder {

    private final ClusterMap base;
    private final TreeMap<Integer, WorkerInfo> workers = new TreeMap<>();
    private final List<ClusterMap.Assignment> partitions;
    private PartitionConfig mapVoters;
    private int replicationFactor;
    private int nextWorkerNumber;
    private long recoveredInVersion;

    ClusterMapBuilder(ClusterMap base) {
        this.base = base;
        base.workers().forEach(worker -> workers.put(worker.number(), worker));
        this.partitions = new ArrayList<>(base.partitions());
        this.mapVoters = base.mapVoters();
        this.replicationFactor = base.replicationFactor();
        this.nextWorkerNumber = base.nextWorkerNumber();
        this.recoveredInVersion = base.recoveredInVersion();
    }

    /** Adds a worker, or replaces what is known of it. A new worker takes {@link ClusterMap#nextWorkerNumber()} or above. */
    public ClusterMapBuilder worker(WorkerInfo worker) {
        WorkerInfo known = workers.get(worker.number());
        if (known != null ? !known.identity().equals(worker.identity()) : worker.number() < nextWorkerNumber) {
            throw new IllegalArgumentException("the number was given to another worker: " + worker);
        }
        workers.put(worker.number(), worker);
        nextWorkerNumber = Math.max(nextWorkerNumber, worker.number() + 1);
        return this;
    }

    /** Forgets a worker altogether; its number stays used. */
    public ClusterMapBuilder forgetWorker(int number) {
        workers.remove(number);
        return this;
    }

    public ClusterMapBuilder partition(int partition, PartitionConfig config, int preferredLeader) {
        requireNewer(partitions.get(partition).config(), config);
        partitions.set(partition, new ClusterMap.Assignment(config, preferredLeader));
        return this;
    }

    public ClusterMapBuilder mapVoters(PartitionConfig config) {
        requireNewer(mapVoters, config);
        mapVoters = config;
        return this;
    }

    /** How many workers a partition should have from now on. */
    public ClusterMapBuilder replicationFactor(int number) {
        replicationFactor = number;
        return this;
    }

    /** Records, for good, that an operator gave something up in this version. */
    public ClusterMapBuilder markRecovered() {
        recoveredInVersion = base.version() + 1;
        return this;
    }

    public ClusterMap build() {
        return new ClusterMap(
                base.clusterId(),
                base.version() + 1,
                replicationFactor,
                nextWorkerNumber,
                recoveredInVersion,
                List.copyOf(workers.values()),
                partitions,
                mapVoters);
    }

    private static void requireNewer(PartitionConfig current, PartitionConfig config) {
        if (config.epoch() <= current.epoch() && !config.equals(current)) {
            throw new IllegalArgumentException(config + " does not come after " + current);
        }
    }
}
