package io.trivet.http.service;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Stamp;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerSet;
import io.trivet.http.backend.Backend;
import io.vertx.core.Future;
import java.util.Optional;

/** How far a write that was chosen has come. Whatever cannot be found out is taken as not there yet. */
public final class ReplicaAcknowledgement {
    private static final long LEADER_WAIT_MILLIS = 100;

    private final Backend ports;

    public ReplicaAcknowledgement(Backend ports) {
        this.ports = ports;
    }

    /** The members of a key's partition, and those of them that hold a write. */
    public record Acks(WorkerSet replicas, WorkerSet holders) {
        public WorkerSet missing() {
            return replicas.minus(holders);
        }

        /** As in {@code Trivet-Replicas: 2/3}. */
        @Override
        public String toString() {
            return holders.size() + "/" + replicas.size();
        }
    }

    /** Waits for all members, at most so long. */
    public Future<Acks> awaitAll(Bytes key, Stamp write, long timeoutMillis) {
        WorkerSet replicas = replicas(key);
        return awaitAcks(key, write, replicas, replicas.size(), timeoutMillis);
    }

    /**
     * Waits for the majority, which is known to have it, to say so. The leader may not be among the first of them, but
     * is never far behind, and a list of copies without it would puzzle people: then one more moment is spent.
     */
    public Future<Acks> awaitMajority(Bytes key, WriteReceipt written, long timeoutMillis) {
        WorkerSet replicas = replicas(key);
        Stamp write = written.reply().etag();
        return awaitAcks(key, write, replicas, replicas.size() / 2 + 1, timeoutMillis)
                .compose(first -> first.holders().contains(written.worker())
                        ? Future.succeededFuture(first)
                        : awaitAcks(
                                key, write, replicas, replicas.size(), Math.min(LEADER_WAIT_MILLIS, timeoutMillis)));
    }

    public WorkerSet replicas(Bytes key) {
        Optional<ClusterMap> map = ports.cluster().map();
        return map.map(known -> known.config(known.partitionOf(key.array())).replicas())
                .orElseGet(WorkerSet::empty);
    }

    private Future<Acks> awaitAcks(Bytes key, Stamp write, WorkerSet replicas, int enough, long timeoutMillis) {
        return ports.storage()
                .holders(key, write, enough, timeoutMillis)
                // The write was made, whatever becomes of this question.
                .otherwise(WorkerSet.empty())
                .map(holders -> new Acks(replicas, replicas.minus(replicas.minus(holders))));
    }
}
