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
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * The leader's part in a change of replicas: brings every chosen row to each joiner and to a majority of the voters to
 * come, page by page, and then says so once. What it has read from its own store it need not bring there: if it stays a
 * voter, it and the joiner are a majority of three, and nobody else is asked.
 *
 * <p>Keys need not hold still meanwhile. A key that is written while the pages go by is chosen by the joint quorum, so
 * by a majority of the voters to come; that each row which was there before has been at such a majority at some moment
 * under this ballot is what the pages are for.
 */
final class JoiningReplicaSync {
    /** Bytes of values that travel together, unless one value alone has more. */
    private static final int CHUNK_BYTES = 256 << 10;

    private final Leader leader;
    private Ballot syncedBallot = Ballot.NONE;

    JoiningReplicaSync(Leader leader) {
        this.leader = leader;
    }

    boolean isDue() {
        return leader.config().isJoint() && !syncedBallot.equals(leader.ballot());
    }

    /** Fails while a joiner does not answer: the change is then aborted by whoever plans. */
    Future<Void> run() {
        Proposer proposer = leader.proposer();
        // The change may complete only after every chosen row has reached the new voters.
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

    /** Every joiner has promised in this epoch, and thereby started from nothing. */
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
     * All of it under one claim: when the leader has prepared again meanwhile, its store may hold rows that were chosen
     * under no ballot, and the new ballot would vouch for them.
     */
    private Future<Void> copyAll(Proposer proposer) {
        return leader.env().hasAcceptor() ? copyFromStorage(proposer) : copyFromMemory(proposer);
    }

    private Future<Void> copyFromStorage(Proposer proposer) {
        return storeCachedRowsLocally().compose(stored -> copyPages(proposer));
    }

    /** A proposer without an acceptor has all its rows in memory. */
    private Future<Void> copyFromMemory(Proposer proposer) {
        return FutureSequence.forEach(
                leader.cache().all(),
                queue -> queue.enqueue(() -> queue.ensureKnown()
                                .map(known -> queue.chosenRow().row().stream()
                                        .map(row -> new Row.Entry(queue.key(), row))
                                        .toList()))
                        .compose(entries -> replicate(proposer, entries, WorkerSet.empty())));
    }

    /** What was learned or written under this ballot but is not in the own store yet would be missing in the pages. */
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

    /** Uses the ballot that started the sync. A newer ballot would vouch for unchosen rows stored in between (S1). */
    private Future<Void> copyChunk(Proposer proposer, List<Bytes> keys) {
        WorkerSet self = WorkerSet.of(leader.env().self());
        return readLocalRows(proposer, keys).compose(entries -> replicate(proposer, entries, self));
    }

    /** A page is so many rows, which may be large: what is in memory, and on its way to one worker, has a bound too. */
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
                    List<Row.Entry> entries = new ArrayList<>();
                    for (int i = 0; i < keys.size(); i++) {
                        Bytes key = keys.get(i);
                        ((ReplicaResponse.Rows) response)
                                .rows()
                                .get(i)
                                .ifPresent(row -> entries.add(new Row.Entry(key, row)));
                    }
                    return entries;
                });
    }

    /**
     * Until each joiner and a majority of the voters to come hold the page.
     *
     * @param storing who held it under this ballot when it was read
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

    /** A member that holds something newer has passed a row over: such a key is looked at in its turn. */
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

    /** A key's turn is not spent on waiting for a slow member: it gets another, or all would have to begin anew. */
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
     * The fills of all leaders of a lane. After each portion a fill rests for as long as the others would take to bring one
     * each, one after the other: so together they are no more work at a time than one alone, however many partitions are on
     * their way, and clients get the rest of the machine. The busier it is, the longer is the rest.
     */
    static final class Throttle {
        private static final long MAX_PAUSE_MILLIS = 2_000;

        /** Fills that start together have not rested yet. Without this limit each would hold a large value at once. */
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

        /** Waits for other portions if they hold too many bytes. Each of those has a time limit. */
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
