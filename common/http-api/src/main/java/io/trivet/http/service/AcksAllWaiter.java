package io.trivet.http.service;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.RowStamp;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.WorkerSet;
import io.trivet.http.backend.Backend;
import io.vertx.core.Future;
import java.util.Optional;

/** Finds out which replicas have stored a committed write. A replica that does not answer counts as missing. */
public record AcksAllWaiter(Backend backend) {
    private static final long LEADER_WAIT_MILLIS = 100;

    /** The replicas of a key, and those among them that have stored the write. */
    public record Acks(WorkerSet replicas, WorkerSet holders) {
        public WorkerSet missing() {
            return replicas.minus(holders);
        }

        /** Returns the value of the Trivet-Replicas header, such as {@code 2/3}. */
        @Override
        public String toString() {
            return holders.size() + "/" + replicas.size();
        }
    }

    /** Waits until all replicas have the write or the timeout passes, but not for a worker that is down. */
    public Future<Acks> awaitAll(Bytes key, RowStamp write, long timeoutMillis) {
        WorkerSet replicas = replicas(key);
        int up = replicas.minus(backend.cluster().downWorkers()).size();
        return awaitAcks(key, write, replicas, Math.max(up, replicas.size() / 2 + 1), timeoutMillis);
    }

    /**
     * Waits until a majority confirms the write. If the leader is not among them, waits a little longer, because a list
     * without the leader would confuse users.
     */
    public Future<Acks> awaitMajority(Bytes key, WriteReceipt receipt, long timeoutMillis) {
        WorkerSet replicas = replicas(key);
        RowStamp write = receipt.reply().etag();
        return awaitAcks(key, write, replicas, replicas.size() / 2 + 1, timeoutMillis)
                .compose(first -> first.holders().contains(receipt.worker())
                        ? Future.succeededFuture(first)
                        : awaitAcks(
                                key, write, replicas, replicas.size(), Math.min(LEADER_WAIT_MILLIS, timeoutMillis)));
    }

    private WorkerSet replicas(Bytes key) {
        Optional<ClusterMap> map = backend.cluster().map();
        return map.map(known -> known.config(known.partitionOf(key.array())).replicas())
                .orElseGet(WorkerSet::empty);
    }

    private Future<Acks> awaitAcks(Bytes key, RowStamp write, WorkerSet replicas, int enough, long timeoutMillis) {
        return backend.storage()
                .holders(key, write, enough, timeoutMillis)
                // The write is committed, so this check must not fail the request.
                .otherwise(WorkerSet.empty())
                .map(holders -> new Acks(replicas, replicas.minus(replicas.minus(holders))));
    }
}
