package io.trivet.simulation.scenario;

import io.trivet.core.backup.BackupRequest;
import io.trivet.core.backup.BackupRequestHandler;
import io.trivet.core.backup.BackupResponse;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaClient;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.RowDamage;
import io.trivet.core.consensus.protocol.WorkerHealth;
import io.trivet.core.consensus.replica.InMemoryRows;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.data.Author;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Row;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.listing.LaneKeyListing;
import io.trivet.core.listing.LaneQuery;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.DiskLevel;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.watch.WatchFeed;
import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import io.trivet.simulation.world.SimStoreOptions;
import io.vertx.core.Future;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Models one worker of a {@link ScriptedCluster}: its database and the process that receives its messages. */
final class ScriptedWorker {
    static final WatchFeed.Limits WATCH_LIMITS =
            new WatchFeed.Limits(4, 1 << 20, 1 << 10, WatchFeed.Limits.RESPONSE_BYTES);

    private final ScriptedCluster cluster;
    private final int number;
    private final ScriptedDatabase rows;
    private final WatchFeed watchFeed;
    private final LimitRegistry limits = LimitRegistry.unread();
    private final SimWallClock clock = SimWallClock.exact();
    private final LaneKeyListing listing;
    private LaneReplicas replica;
    private final Set<RowDamage> damageReports = new LinkedHashSet<>();
    private DiskLevel disks = DiskLevel.OK;
    private boolean synced;
    private boolean knownAsDown;

    private long operations;

    ScriptedWorker(ScriptedCluster cluster, int number) {
        this.cluster = cluster;
        this.number = number;
        this.rows = new ScriptedDatabase(new InMemoryRows(0));
        this.watchFeed =
                new WatchFeed(new SimScheduler(cluster.time(), 0, clock), LimitRegistry.unread(), WATCH_LIMITS);
        this.replica = startAnother();
        this.listing = newListing();
        watchFeed.attach(() -> Optional.of(replica));
    }

    private LaneReplicas connect(boolean checksFence) {
        SimScheduler time = new SimScheduler(cluster.time(), 0, clock);
        ReplicaEnvironment environment = new ReplicaEnvironment(
                number,
                cluster.time().now() + 1,
                new Client(),
                time,
                () -> 0,
                cluster.settings(),
                new ScriptListener());
        return LaneReplicas.open(
                        environment,
                        rows.connect(
                                checksFence,
                                (write, done) -> cluster.invariants().onCommit(number, write, done)),
                        p -> p >= 0)
                .result();
    }

    /** Starts a second process on the database. The old process gets the messages until {@link #switchOver}. */
    LaneReplicas startAnother() {
        return connect(SimStoreOptions.defaults(1).fenceOnConfirm());
    }

    /** Reconnects the lane of a process that has locked its database, and therefore confirms from memory. */
    void reconnectWithLock() {
        replica.close("the connection was lost");
        replica = connect(false);
    }

    void switchOver(LaneReplicas other) {
        replica = other;
    }

    LaneReplicas replica() {
        return replica;
    }

    Limit limit(LimitName name) {
        return limits.named(name).findAny().orElseThrow();
    }

    SimWallClock clock() {
        return clock;
    }

    WatchFeed watchFeed() {
        return watchFeed;
    }

    Leader leader() {
        return replica.activeLeader(0).orElseThrow();
    }

    void onMap(ClusterMap map) {
        replica.applyMap(map);
    }

    void lead() {
        replica.tryToLead(0);
    }

    Future<ReplicaResponse> handle(ReplicaRequest<?> request) {
        return replica.handle(request);
    }

    void store(Row.Entry entry) {
        rows.force(entry);
    }

    Optional<Row> storedRow(String key) {
        return rows.rows().row(0, Bytes.utf8(key));
    }

    /** Replaces a stored row, and restarts the worker so that no cache hides the damage. */
    void damage(String key, Optional<Row> left) {
        damageWhileRunning(key, left);
        restart();
    }

    void damageWhileRunning(String key, Optional<Row> left) {
        rows.rows().damage(0, Bytes.utf8(key), left);
    }

    void alter(String key, boolean isOnBadPage) {
        rows.rows().alter(0, Bytes.utf8(key), isOnBadPage);
        restart();
    }

    void markAsDown() {
        knownAsDown = true;
    }

    void markAsUp() {
        knownAsDown = false;
    }

    void restart() {
        replica.close("the worker restarts");
        replica = startAnother();
    }

    Set<RowDamage> damageReports() {
        return damageReports;
    }

    /** From now on, this worker takes all disks for full. */
    void seeFullDisks() {
        disks = DiskLevel.FULL;
    }

    void seeFreeDisks() {
        disks = DiskLevel.OK;
    }

    boolean hasSynced() {
        return synced;
    }

    Future<OperationResponse> put(String key, String value) {
        return put(0, key, value);
    }

    Future<OperationResponse> put(int partition, String key, String value) {
        return execute(partition, key, new Operation.Action.Put(Bytes.utf8(value), "", Operation.Action.NO_TTL));
    }

    Future<OperationResponse> putWithIdAt(long idMillis, String key) {
        return execute(0, key, new Operation.Action.Put(Bytes.EMPTY, "", Operation.Action.NO_TTL), idMillis);
    }

    Future<OperationResponse> deleteWithIdAt(long idMillis, String key) {
        return execute(0, key, new Operation.Action.Delete(), idMillis);
    }

    /** Lists the values of partition 0. See {@link ScriptedDatabase#aroundLists}. */
    Future<List<String>> list(Runnable beforeQuery, Runnable afterQuery) {
        rows.aroundLists(beforeQuery, afterQuery);
        return list(newListing(), LaneQuery.NO_SNAPSHOT);
    }

    Future<BackupResponse> backUpFirstPage() {
        SimScheduler time = new SimScheduler(cluster.time(), 0, SimWallClock.exact());
        BackupRequestHandler backups = new BackupRequestHandler(
                time, LimitRegistry.unread(), () -> Optional.of(replica), BackupRequestHandler.DEFAULT_OUTDATED_BYTES);
        UUID id = new UUID(0, 1);
        backups.handle(new BackupRequest(0, id, 1, 1, 0, new BackupRequest.Step.Start(Bytes.EMPTY)));
        return backups.handle(new BackupRequest(0, id, 2, 1, 1, new BackupRequest.Step.Copy(Bytes.EMPTY, 10)));
    }

    void beforeLists(Runnable beforeQuery) {
        rows.aroundLists(beforeQuery, () -> {});
    }

    /** Returns the listing that the {@link ScriptedGateway} asks. */
    LaneKeyListing listing() {
        return listing;
    }

    LaneKeyListing newListing() {
        return new LaneKeyListing(
                () -> Optional.of(replica),
                cluster::gateway,
                new SimScheduler(cluster.time(), 0, clock),
                LimitRegistry.unread(),
                cluster.settings(),
                LaneKeyListing.DEFAULT_PAGE_BYTES);
    }

    static LaneQuery allKeys(long snapshotId) {
        return new LaneQuery(List.of(0), KeySpan.of(Bytes.EMPTY, Bytes.EMPTY), 10, true, snapshotId);
    }

    static LaneQuery allKeysIfSmall(long snapshotId) {
        KeySpan all = KeySpan.of(Bytes.EMPTY, Bytes.EMPTY);
        return new LaneQuery(List.of(0), all, 10, true, snapshotId, true, List.of(), false, List.of());
    }

    static Future<List<String>> list(LaneKeyListing listing, long snapshotId) {
        return list(listing, allKeys(snapshotId));
    }

    /** Takes the lane's word. A witness would hide most bugs, but not if it has missed or lost the same rows. */
    static Future<List<String>> list(LaneKeyListing listing, LaneQuery query) {
        return listing.list(query)
                .expecting(page -> !page.led().ballots().contains(Ballot.NONE))
                .map(page -> valuesOf(page.led().items()));
    }

    static List<String> valuesOf(List<ListedKey> items) {
        return items.stream()
                .map(item -> item.value().orElse(item.key()).text())
                .toList();
    }

    Future<OperationResponse> get(String key) {
        return execute(0, key, new Operation.Action.Get());
    }

    Future<OperationResponse> execute(int partition, String key, Operation.Action action) {
        return execute(
                partition, key, action, SimWallClock.START + cluster.time().now());
    }

    Future<OperationResponse> execute(int partition, String key, Operation.Action action, long idMillis) {
        OperationId id = OperationId.of(idMillis, number, ++operations);
        Operation operation = new Operation(
                id, Bytes.utf8(key), action, Precondition.NONE, 0, number, OperationId.NONE, Author.UNKNOWN);
        return replica.execute(new OperationRequest(partition, operation, false, false, Long.MAX_VALUE, 0));
    }

    /** Returns the value read or "absent". Returns empty if the read has not succeeded. */
    static Optional<String> valueOf(Future<OperationResponse> read) {
        if (!read.succeeded() || !(read.result().outcome() instanceof OperationOutcome.Found found)) {
            return Optional.empty();
        }
        Optional<Row> row = found.row();
        return Optional.of(row.map(r ->
                        ((KeyState.Content.Value) r.state().content()).bytes().text())
                .orElse("absent"));
    }

    static boolean isDone(Future<OperationResponse> write) {
        return write.succeeded() && write.result().outcome() instanceof OperationOutcome.Done;
    }

    private final class Client implements ReplicaClient, WorkerHealth {
        @Override
        public WorkerHealth health() {
            return this;
        }

        @Override
        public Future<ReplicaResponse> send(int worker, ReplicaRequest<?> request) {

            return cluster.send(number, worker, request);
        }

        @Override
        public LimitRegistry limits() {
            return limits;
        }

        @Override
        public DiskLevel disk(int worker) {
            return disks;
        }

        @Override
        public boolean isUnreachable(int worker) {
            return cluster.worker(worker).knownAsDown;
        }
    }

    private final class ScriptListener implements ConsensusListener {
        /** Throws outside the protocol's code, which would take the exception for a failed task. */
        @Override
        public void onViolation(String facts) {
            cluster.time().schedule(0, () -> {
                throw new ScriptedCluster.SelfCheckException(facts);
            });
        }

        @Override
        public void onChosen(int partition, Ballot ballot, Bytes key, Row row) {
            watchFeed.onChosen(partition, key, row);
        }

        @Override
        public void onBallotRenewed(int partition, Ballot from, Ballot to, boolean kept) {
            watchFeed.onBallotRenewed(partition, to, kept);
        }

        @Override
        public void onLeadershipEnded(int partition, Ballot ballot, String reason) {
            watchFeed.onLeadershipEnded(partition);
        }

        @Override
        public void onSynced(int partition, Ballot ballot) {
            synced = true;
        }

        @Override
        public void onDamage(RowDamage damage) {
            damageReports.add(damage);
        }

        @Override
        public void onLearned(int partition, Ballot ballot, Bytes key, Optional<Row> row) {
            cluster.invariants().onRowLearned(partition, ballot, key, row);
        }

        @Override
        public void onElected(int partition, Ballot ballot, PartitionConfig config) {
            cluster.invariants().onElected(partition, ballot, config);
        }
    }
}
