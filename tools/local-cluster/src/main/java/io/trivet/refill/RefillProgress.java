package io.trivet.refill;

import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.worker.store.SavedMap;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Follows a refill in the maps that the worker saves. That needs neither a token nor the worker's cluster ports. */
record RefillProgress(Supplier<Optional<SavedMap>> database, Consumer<String> print) {
    private static final long STALL_MINUTES = 30;

    /** Blocks until the refill is complete. Returns false if it makes no progress for a long time. */
    boolean await(Vertx vertx) {
        OptionalLong shown = OptionalLong.empty();
        for (long idleSeconds = 0; idleSeconds < TimeUnit.MINUTES.toSeconds(STALL_MINUTES); idleSeconds++) {
            OptionalLong left = database.get().map(RefillProgress::movesLeft).orElse(shown);
            if (left.equals(OptionalLong.of(0))) {
                return true;
            }
            if (left.isPresent() && !left.equals(shown)) {
                print.accept("Moves left: " + left.getAsLong());
                shown = left;
                idleSeconds = 0;
            }
            vertx.timer(1, TimeUnit.SECONDS).await();
        }
        return false;
    }

    /** Counts the partitions and the cluster map. Returns nothing until the new database has joined the cluster. */
    static OptionalLong movesLeft(SavedMap saved) {
        Optional<WorkerInfo> own = saved.map().flatMap(map -> map.worker(saved.identity()));
        if (own.isEmpty()) {
            return OptionalLong.empty();
        }
        ClusterMap map = saved.map().get();
        List<WorkerInfo> replaced = map.workers().stream()
                .filter(worker -> worker.name().equals(own.get().name()) && !worker.equals(own.get()))
                .toList();
        return OptionalLong.of(IntStream.range(
                        ClusterMap.MAP_PARTITION, map.partitions().size())
                .filter(partition -> {
                    PartitionConfig config = map.config(partition);
                    boolean hasRoom = partition != ClusterMap.MAP_PARTITION
                            && config.voters().size() < map.replicationFactor();
                    return config.isJoint()
                            || hasRoom && !config.isReplica(own.get().number())
                            || replaced.stream().anyMatch(old -> config.isReplica(old.number()));
                })
                .count());
    }
}
