package io.trivet.core.consensus.leader;

import io.trivet.core.data.Bytes;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import java.util.Optional;

/**
 * Slowly compares all rows of a partition with each replica in turn, one range at a time. It finds what no replica has
 * noted: missing rows, unreadable pages, and tombstones whose purge was lost.
 */
final class Scrub {
    private final Leader leader;
    private int replicaIndex;
    private Bytes from = Bytes.EMPTY;

    Scrub(Leader leader) {
        this.leader = leader;
    }

    /** Scrubs the next range. The pause applies to the whole lane, so the cost does not grow with the data. */
    Future<Void> runIfDue() {
        WorkerSet others = leader.proposer().replicas().without(leader.env().self());
        if (others.isEmpty() || !leader.lane().mayScrub()) {
            return Future.succeededFuture();
        }
        KeyRepair repair = new KeyRepair(leader, others.get(replicaIndex % others.size()));
        ReplicaComparison comparison = repair.comparison();
        return repair.probe()
                .compose(available -> leader.lane().mayScrub()
                        ? comparison.compareRange(from)
                        : Future.succeededFuture(Optional.of(from)))
                .andThen(result -> {
                    leader.lane().pauseScrubsAfter(comparison.scanMillis());
                    moveOn(result.succeeded() ? result.result() : Optional.empty());
                })
                .mapEmpty();
    }

    private void moveOn(Optional<Bytes> next) {
        from = next.orElse(Bytes.EMPTY);
        replicaIndex += next.isPresent() ? 0 : 1;
    }
}
