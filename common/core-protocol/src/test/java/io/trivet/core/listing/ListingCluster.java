package io.trivet.core.listing;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaClient;
import io.trivet.core.consensus.protocol.ReplicaEnvironment;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.WorkerHealth;
import io.trivet.core.consensus.replica.ConsensusFixtures;
import io.trivet.core.consensus.replica.ConsensusFixtures.DelayedStorage;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.consensus.replica.InMemoryRows;
import io.trivet.core.consensus.replica.InMemoryStorage;
import io.trivet.core.consensus.replica.LaneReplicas;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.listing.KeyListing.Page;
import io.trivet.core.listing.KeyListing.Query;
import io.trivet.core.quota.QuotaStatus;
import io.trivet.core.routing.Gateway;
import io.trivet.core.routing.GatewaySettings;
import io.trivet.core.routing.LeaderSearch;
import io.trivet.core.routing.WorkerClient;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.fixture.SelfCheckFailures;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;

/** A gateway and some workers in memory. Partition p has its leader on worker p, and replicas on the next two. */
final class ListingCluster implements ListingTransport, WorkerClient {
    /** Long enough for a list without faults, and too short for any timeout. */
    private static final long ROUND_TRIPS_MILLIS = 10;

    record Message(int to, Object request) {}

    final ManualScheduler scheduler = new ManualScheduler();
    final LimitRegistry limits = new LimitRegistry(scheduler::nowMillis, Map.of());
    final ClusterMap map;
    final Gateway gateway;
    final List<InMemoryRows> databases = new ArrayList<>();

    final List<LanePage> answers = new ArrayList<>();

    /** These three start again with each list. */
    final List<Message> messages = new ArrayList<>();

    int queries;
    int hits;

    Predicate<Message> isLost = message -> false;
    ToLongFunction<Message> delayMillis = message -> 0;
    List<QuotaStatus> quotas = List.of();

    /** Decides for each query of a quota's count whether the worker loses its database. */
    BooleanSupplier failsCount = () -> false;

    /** The time for which the databases delay each list. */
    long stallMillis;

    /** The number of lanes that the workers appear to have for a list. */
    int lanes = 1;

    WorkerHealth health = WorkerHealth.ALL_HEALTHY;

    private final List<LaneReplicas> replicas = new ArrayList<>();
    private final List<LaneKeyListing> listings = new ArrayList<>();
    private final Map<Integer, DelayedStorage> connections = new HashMap<>();
    private final ConsensusSettings settings;
    private final KeyListing listing;
    private long writes;

    ListingCluster(int workers, int partitions) {
        this(workers, partitions, ConsensusSettings.DEFAULT);
    }

    ListingCluster(int workers, int partitions, ConsensusSettings settings) {
        map = mapOf(workers, partitions);
        this.settings = settings;
        gateway = new Gateway(1, GatewaySettings.DEFAULTS, scheduler, new Random(1)::nextLong, this);
        IntStream.range(0, workers).forEach(worker -> {
            databases.add(new InMemoryRows(0));
            replicas.add(connect(worker));
            listings.add(new LaneKeyListing(
                    () -> Optional.of(lane(worker)),
                    () -> this,
                    scheduler,
                    limits,
                    settings,
                    LaneKeyListing.DEFAULT_PAGE_BYTES));
        });
        replicas.forEach(lane -> lane.applyMap(map));
        gateway.updateMap(map);
        listing = new ClusterKeyListing(this, scheduler, new LeaderSearch(gateway), new Random(1)::nextLong);
        scheduler.advance(2_000);
    }

    private static ClusterMap mapOf(int workers, int partitions) {
        List<WorkerInfo> infos = IntStream.range(0, workers)
                .mapToObj(i -> new WorkerInfo(i, new UUID(7, i), "w" + i, 1, 0, WorkerInfo.State.ACTIVE, "h:1", ""))
                .toList();
        List<ClusterMap.Assignment> assignments = IntStream.range(0, partitions)
                .mapToObj(p -> new ClusterMap.Assignment(
                        PartitionConfig.of(1, WorkerSet.of(p % workers, (p + 1) % workers, (p + 2) % workers)),
                        p % workers))
                .toList();
        return ClusterMap.initial(
                new UUID(1, 2), 3, infos, assignments, assignments.get(0).config());
    }

    private LaneReplicas connect(int worker) {
        connections.put(worker, countingStorage(worker));
        return LaneReplicas.open(environment(worker), connections.get(worker), any -> true)
                .result();
    }

    /** Fails all calls of the worker's database. The worker soon notices that, and reconnects after a second. */
    void failDatabase(int worker) {
        LaneReplicas lost = lane(worker);
        connections.get(worker).fail();
        scheduler.schedule(1, () -> lost.close("the database has failed"));
        scheduler.schedule(1_000, () -> {
            if (lane(worker) == lost) {
                replicas.set(worker, connect(worker));
                lane(worker).applyMap(lost.map().orElseThrow());
            }
        });
    }

    private ReplicaEnvironment environment(int self) {
        ReplicaClient client = new ReplicaClient() {
            @Override
            public Future<ReplicaResponse> send(int worker, ReplicaRequest<?> request) {
                return deliver(worker, request, () -> replicas.get(worker).handle(request));
            }

            @Override
            public LimitRegistry limits() {
                return limits;
            }

            @Override
            public WorkerHealth health() {
                return health;
            }

            @Override
            public List<QuotaStatus> quotas() {
                return quotas;
            }
        };
        ConsensusListener listener = new SelfCheckFailures.Listener() {
            @Override
            public void onListed(boolean isCached) {
                hits += isCached ? 1 : 0;
            }
        };
        return new ReplicaEnvironment(
                self, scheduler.nowMillis() + self, client, scheduler, () -> 0, settings, listener, gateway::sendStep);
    }

    private DelayedStorage countingStorage(int worker) {
        return new DelayedStorage(new InMemoryStorage(databases.get(worker))) {
            @Override
            public Future<ListPage> listRows(int partition, KeySpan span, int limit) {
                if (failsCount.getAsBoolean()) {
                    failDatabase(worker);
                }
                return counted(super.listRows(partition, span, limit));
            }

            @Override
            public Future<ListPage> list(
                    List<Integer> partitions, List<Integer> witnessed, KeySpan span, int limit, long valueBytes) {
                return counted(super.list(partitions, witnessed, span, limit, valueBytes));
            }

            private Future<ListPage> counted(Future<ListPage> page) {
                queries++;
                return stallMillis == 0 ? page : scheduler.delay(stallMillis).compose(later -> page);
            }
        };
    }

    private <T> Future<T> deliver(int worker, Object request, Supplier<Future<T>> handler) {
        Message message = new Message(worker, request);
        messages.add(message);
        return isLost.test(message)
                ? Promise.<T>promise().future()
                : scheduler.delay(delayMillis.applyAsLong(message)).compose(arrived -> handler.get());
    }

    int leaderOf(String key) {
        return map.assignment(map.partitionOf(Bytes.utf8(key).array())).preferredLeader();
    }

    void put(String key, String value) {
        write(key, new Operation.Action.Put(Bytes.utf8(value), "", Operation.Action.NO_TTL));
    }

    LaneReplicas lane(int worker) {
        return replicas.get(worker);
    }

    void write(String key, Operation.Action action) {
        write(leaderOf(key), key, action);
    }

    void write(int leader, String key, Operation.Action action) {
        Operation operation =
                ConsensusFixtures.operation(ConsensusFixtures.id(++writes), key, action, Precondition.NONE);
        int partition = map.partitionOf(operation.key().array());
        Future<OperationResponse> response =
                send(leader, new OperationRequest(partition, operation, false, false, Long.MAX_VALUE, 1));
        scheduler.advance(1);
        assertInstanceOf(OperationOutcome.Done.class, response.result().outcome());
    }

    static Query query(String prefix, boolean snapshot) {
        return new Query(KeySpan.of(Bytes.utf8(prefix), Bytes.EMPTY), 1_000, true, 1 << 20, snapshot, 5_000);
    }

    Page list(String prefix) {
        return list(query(prefix, false));
    }

    Page list(Query query) {
        Future<Page> page = start(query);
        scheduler.advance(ROUND_TRIPS_MILLIS);
        assertTrue(page.succeeded(), page::toString);
        return page.result();
    }

    Future<Page> start(Query query) {
        messages.clear();
        queries = 0;
        hits = 0;
        return listing.page(query);
    }

    /** Returns the receivers of the messages of this type since the last list started. */
    List<Integer> receiversOf(Class<?> type) {
        return messages.stream()
                .filter(message -> type.isInstance(message.request()))
                .map(Message::to)
                .sorted()
                .toList();
    }

    static List<String> keys(Page page) {
        return page.items().stream().map(item -> item.key().text()).toList();
    }

    @Override
    public String laneOf(int worker, int partition) {
        return "lane " + partition % lanes;
    }

    @Override
    public WorkerHealth health() {
        return health;
    }

    @Override
    public Future<LanePage> list(int worker, LaneQuery query, long timeoutMillis) {
        Promise<LanePage> answer = Promise.promise();
        scheduler.schedule(timeoutMillis, () -> answer.tryFail("no answer"));
        deliver(worker, query, () -> listings.get(worker).list(query))
                .onSuccess(answers::add)
                .onComplete(answer::tryComplete, answer::tryFail);
        return answer.future();
    }

    @Override
    public Future<SnapshotMark.Answer> mark(int worker, SnapshotMark mark, long timeoutMillis) {
        return deliver(worker, mark, () -> listings.get(worker).mark(mark));
    }

    @Override
    public Future<OperationResponse> send(int worker, OperationRequest request) {
        return deliver(worker, request, () -> replicas.get(worker).execute(request));
    }

    @Override
    public Future<ClusterMap> fetchNewestMap() {
        return Future.succeededFuture(map);
    }
}
