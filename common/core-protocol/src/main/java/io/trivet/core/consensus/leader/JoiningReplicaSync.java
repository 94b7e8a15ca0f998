package io.trivet.core.consensus.leader;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaResponse.RowSummary;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.Quorum;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Copies a partition's rows to its joining replicas during a replica change, and then reports the partition as synced.
 *
 * <p>Each chosen row must reach every joining replica and a majority of the next voters (R12). Writes continue
 * meanwhile, because their joint quorum already includes such a majority.
 */
final class JoiningReplicaSync {
    /** The maximum size of the values in one request. A larger value is sent alone. */
    private static final int CHUNK_BYTES = 256 << 10;

    private final Leader leader;
    private Ballot syncedBallot = Ballot.NONE;

    JoiningReplicaSync(Leader leader) {
        this.leader = leader;
    }

    boolean isDue() {
        return leader.config().isJoint() && !syncedBallot.equals(leader.ballot());
    }

    /** Fails if a joining replica does not respond. The controller may then abort or redirect the change. */
    Future<Void> run() {
        Proposer proposer = leader.proposer();
        Future<Void> copied = prepareJoiningReplicas(proposer)
                .compose(all -> leader.lane().syncThrottle().run(() -> copyAll(proposer)));
        return copied.map(done -> {
            if (!proposer.hasEnded()) {
                syncedBallot = proposer.ballot();
                leader.env().listener().onSynced(proposer.partition(), proposer.ballot());
            }
            return null;
        });
    }

    /** A joining replica wipes its old rows with its first promise in this epoch. */
    private Future<Void> prepareJoiningReplicas(Proposer proposer) {
        WorkerSet missing = proposer.config().joiningReplicas().minus(proposer.promised());
        if (missing.isEmpty()) {
            return Future.succeededFuture();
        }
        long timeoutMillis = leader.settings().times().prepareTimeoutMillis();
        return RetryingRequest.send(
                proposer,
                missing,
                proposer.prepareRequest(),
                timeoutMillis,
                (worker, response) -> proposer.promised().containsAll(missing));
    }

    /**
     * Runs entirely under the ballot that started the sync. After a renewal, the local storage may contain rows that
     * were never chosen, and the new ballot must not spread them (S1).
     */
    private Future<Void> copyAll(Proposer proposer) {
        return leader.env().hasAcceptor() ? copyFromStorage(proposer) : copyFromMemory(proposer);
    }

    private Future<Void> copyFromStorage(Proposer proposer) {
        return storeCachedRowsLocally().compose(stored -> copyPages(proposer));
    }

    /** A controller has no storage, so all its rows are in the cache. */
    private Future<Void> copyFromMemory(Proposer proposer) {
        return FutureSequence.forEach(
                leader.cache().all(),
                queue -> queue.enqueue(() -> queue.ensureKnown()
                                .map(known -> queue.chosenRow().row().stream()
                                        .map(row -> new Row.Entry(queue.key(), row))
                                        .toList()))
                        .compose(entries -> replicate(proposer, entries, WorkerSet.empty())));
    }

    /** The scan of the local storage would miss chosen rows that are only in the cache. */
    private Future<Void> storeCachedRowsLocally() {
        return FutureSequence.forEach(
                leader.cache().notStoredLocally(), queue -> queue.enqueue(queue::ensureStoredLocally));
    }

    private Future<Void> copyPages(Proposer proposer) {
        return new KeyScanner(leader).forEachPage(leader.env().self(), Bytes.EMPTY, page -> {
            List<List<Bytes>> chunks = splitIntoChunks(page.keys());
            Map<Bytes, Integer> sizes = new TreeMap<>();
            page.keys().forEach(stored -> sizes.put(stored.key(), stored.size()));
            return FutureSequence.forEach(
                    chunks,
                    keys -> leader.lane()
                            .syncThrottle()
                            .runChunk(keys.stream().mapToLong(sizes::get).sum(), () -> copyChunk(proposer, keys)));
        });
    }

    private Future<Void> copyChunk(Proposer proposer, List<Bytes> keys) {
        WorkerSet self = WorkerSet.of(leader.env().self());
        return readLocalRows(proposer, keys).compose(entries -> replicate(proposer, entries, self));
    }

    /** A page limits only the number of rows. Chunks also limit their size. */
    static List<List<Bytes>> splitIntoChunks(List<RowSummary> page) {
        List<List<Bytes>> chunks = new ArrayList<>();
        long bytes = 0;
        for (RowSummary stored : page) {
            bytes += stored.size();
            if (chunks.isEmpty() || bytes > CHUNK_BYTES) {
                chunks.add(new ArrayList<>());
                bytes = stored.size();
            }
            chunks.get(chunks.size() - 1).add(stored.key());
        }
        return chunks;
    }

    private Future<List<Row.Entry>> readLocalRows(Proposer proposer, List<Bytes> keys) {
        ReplicaRequest read = new ReplicaRequest.Read(proposer.partition(), proposer.ballot(), keys);
        return RetryingRequest.sendBulkToOne(
                        proposer,
                        leader.env().self(),
                        read,
                        leader.settings().times().quorumTimeoutMillis())
                .map(response -> {
                    List<Optional<Row>> rows = ((ReplicaResponse.Rows) response).rows();
                    List<Row.Entry> entries = new ArrayList<>();
                    for (int i = 0; i < keys.size(); i++) {
                        Bytes key = keys.get(i);
                        rows.get(i).ifPresent(row -> entries.add(new Row.Entry(key, row)));
                    }
                    return entries;
                });
    }

    /**
     * Sends the rows until every joining replica and a majority of the next voters have them.
     *
     * @param storing the replicas that are already known to store the rows under this ballot
     */
    private Future<Void> replicate(Proposer proposer, List<Row.Entry> entries, WorkerSet storing) {
        PartitionConfig config = proposer.config();
        WorkerSet missing = config.joiningReplicas().minus(storing);
        boolean missingAreEnough = !missing.isEmpty() && isEnough(config, storing.union(missing));
        entries.forEach(entry -> leader.sentKeys().add(entry.key()));
        ReplicaRequest accept = new ReplicaRequest.Accept(proposer.partition(), proposer.ballot(), entries);
        Map<Integer, List<Boolean>> responses = new TreeMap<>();
        return RetryingRequest.sendBulk(
                        proposer,
                        missingAreEnough ? missing : config.nextVoters(),
                        config.nextVoters(),
                        accept,
                        leader.settings().times().quorumTimeoutMillis(),
                        (worker, response) -> {
                            responses.put(worker, ((ReplicaResponse.Accepted) response).stored());
                            return isEnough(config, storing.union(WorkerSet.copyOf(responses.keySet())));
                        })
                .compose(enough -> FutureSequence.forEach(
                        responses.entrySet(),
                        response -> repairSuperseded(proposer, response.getKey(), entries, response.getValue())));
    }

    private boolean isEnough(PartitionConfig config, WorkerSet storing) {
        // Every joining replica must take part. Otherwise it could become a voter with stale rows (F9).
        return storing.containsAll(config.joiningReplicas())
                && new Quorum.Majority(config.nextVoters()).isReachedBy(storing);
    }

    /** The replica has a newer row for a superseded key. That row is either a concurrent write or an orphan. */
    private Future<Void> repairSuperseded(
            Proposer proposer, int worker, List<Row.Entry> entries, List<Boolean> stored) {
        List<Bytes> keys = new ArrayList<>();
        for (int i = 0; i < entries.size(); i++) {
            if (!stored.get(i)) {
                keys.add(entries.get(i).key());
            }
        }
        long deadlineMillis = leader.nowMillis() + leader.settings().times().quorumTimeoutMillis();
        return FutureSequence.forEach(keys, key -> repairSuperseded(proposer, worker, key, deadlineMillis));
    }

    /** A repair times out quickly to unblock the key. Retrying it here avoids restarting the whole sync. */
    private Future<Void> repairSuperseded(Proposer proposer, int worker, Bytes key, long deadlineMillis) {
        return new KeyRepair(leader, worker).repair(key).recover(cause -> {
            if (proposer.hasEnded() || leader.nowMillis() >= deadlineMillis) {
                return Future.failedFuture(cause);
            }
            return leader.env()
                    .scheduler()
                    .delay(leader.settings().times().resendMillis())
                    .compose(again -> repairSuperseded(proposer, worker, key, deadlineMillis));
        });
    }

    /**
     * Limits all syncs of a lane together to the rate of a single sync, which leaves capacity for clients. After each
     * chunk, a sync pauses long enough for every other sync to copy one chunk.
     */
    static final class Throttle {
        private static final long MAX_PAUSE_MILLIS = 2_000;

        /** Syncs that start together have not paused yet, and could all load large values at once. */
        private static final long MAX_BYTES_IN_FLIGHT = 4 << 20;

        private final ReplicaEnvironment env;
        private int activeSyncs;
        private long bytesInFlight;

        Throttle(ReplicaEnvironment env) {
            this.env = env;
        }

        Future<Void> run(Supplier<Future<Void>> sync) {
            activeSyncs++;
            return sync.get().onComplete(result -> activeSyncs--);
        }

        /** Waits while too many bytes are in flight. The wait ends, because every chunk has a timeout. */
        Future<Void> runChunk(long bytes, Supplier<Future<Void>> copy) {
            Promise<Void> capacity = Promise.promise();
            awaitCapacity(capacity);
            return capacity.future().compose(ready -> {
                long startMillis = env.scheduler().nowMillis();
                Future<Void> copied = copy.get();
                bytesInFlight += bytes;
                return copied.andThen(done -> bytesInFlight -= bytes)
                        .compose(done -> pause(env.scheduler().nowMillis() - startMillis));
            });
        }

        private void awaitCapacity(Promise<Void> capacity) {
            if (bytesInFlight < MAX_BYTES_IN_FLIGHT) {
                capacity.complete();
            } else {
                env.scheduler().schedule(env.settings().times().resendMillis(), () -> awaitCapacity(capacity));
            }
        }

        private Future<Void> pause(long elapsedMillis) {
            long pauseMillis = Math.min((activeSyncs - 1) * elapsedMillis, MAX_PAUSE_MILLIS);
            if (pauseMillis == 0) {
                return Future.succeededFuture();
            }
            return env.scheduler().delay(pauseMillis);
        }
    }
}
