package io.trivet.simulation.workload;

import io.trivet.core.consensus.protocol.WorkerHealth;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.listing.ClusterKeyListing;
import io.trivet.core.listing.KeyListing;
import io.trivet.core.listing.KeyListing.Page;
import io.trivet.core.listing.KeyListing.Query;
import io.trivet.core.listing.LanePage;
import io.trivet.core.listing.LaneQuery;
import io.trivet.core.listing.ListingTransport;
import io.trivet.core.listing.SnapshotMark;
import io.trivet.core.routing.LeaderSearch;
import io.trivet.fixture.SimScheduler;
import io.trivet.simulation.history.CallResult;
import io.trivet.simulation.run.RunProfile;
import io.trivet.simulation.run.SeededRandom;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * Lists one page through a gateway. The history gets a read for each key that the page shows or leaves out. In a run
 * with transactions, a snapshot also counts as one transaction with all these reads.
 */
final class SimList implements ListingTransport {
    private static final int TIMEOUT_MILLIS = 700;

    /** The real default, for runs in which no list may fail. A list repeats a lost request only after 1.5 seconds. */
    private static final int REAL_TIMEOUT_MILLIS = 5_000;

    private final TestedCluster cluster;
    private final ClientGateway gateway;
    private final SimScheduler time;
    private final ListingTransport transport;
    private final long invoked;
    private final Map<Bytes, Integer> reads = new TreeMap<>();
    private final Map<Bytes, CallResult> results = new TreeMap<>();

    /** Ends a lane's pages early, as large values would. So a list needs several steps. */
    private int maxLaneKeys;

    SimList(TestedCluster cluster, ClientGateway gateway) {
        this.cluster = cluster;
        this.gateway = gateway;
        this.time = gateway.time();
        this.invoked = cluster.nowMicros();
        this.transport = gateway.listingTransport();
    }

    /** Always succeeds, also if the list fails or its gateway restarts. */
    Future<Void> run(SeededRandom random) {
        int keys = cluster.profile().shape().keys();
        Supplier<Bytes> bound = () -> random.oneIn(5) ? cluster.key(random.below(keys)) : Bytes.EMPTY;
        // A witness hides most stale leaders, unless their folders are cached. That takes small lists of few prefixes.
        boolean fillsCaches = cluster.profile().kind() == RunProfile.Kind.LISTS;
        List<String> folders = fillsCaches ? TestedCluster.FOLDERS.subList(0, 1) : TestedCluster.FOLDERS;
        Bytes prefix = Bytes.utf8(random.oneIn(2) ? "k" : random.pick(folders));
        Bytes delimiter = Bytes.utf8(random.oneIn(8) ? "/" : "");
        KeySpan span = new KeySpan(prefix, bound.get(), bound.get(), random.oneIn(3), delimiter, Bytes.EMPTY, false, 0)
                .afterEntry(bound.get());
        boolean snapshot = random.oneIn(2);
        maxLaneKeys = random.oneIn(3) ? 1 + keys / 8 : Integer.MAX_VALUE;

        for (Bytes key : IntStream.range(0, keys)
                .mapToObj(cluster::key)
                .filter(span::contains)
                .toList()) {
            Operation.Action read = new Operation.Action.Get();
            reads.put(
                    key, cluster.history().begin(key, OperationId.NONE, read, Precondition.NONE, cluster.nowMicros()));
        }
        RunProfile profile = cluster.profile();
        int timeoutMillis = profile.timeoutMillis(profile.hasFaults() ? TIMEOUT_MILLIS : REAL_TIMEOUT_MILLIS);
        Query query = new Query(span, random.between(1, 3 * keys), !random.oneIn(8), 1 << 20, snapshot, timeoutMillis);
        boolean triesSmall = fillsCaches || random.oneIn(2);
        cluster.trace().add(() -> "list at " + gateway + ": " + query + (triesSmall ? ", small first" : ""));

        Promise<Page> page = Promise.promise();
        cluster.lists().onStarted(cluster.time().now(), page.future());
        time.deliver(() -> page(query, triesSmall, random).onComplete(page::tryComplete, page::tryFail));
        cluster.time().schedule(timeoutMillis + 1, () -> page.tryFail("the gateway does not answer"));
        return page.future().transform(result -> {
            cluster.trace().add(() -> "list at " + gateway + " ends: " + result);
            if (result.failed()) {
                cluster.counters().failedLists++;
            } else if (!snapshot || !result.result().equals(Page.TOO_LARGE)) {
                record(result.result(), query);
                if (snapshot && !results.isEmpty()) {
                    cluster.counters().snapshots++;
                    cluster.transactions().ifPresent(all -> all.addSnapshot(invoked, cluster.nowMicros(), results));
                }
            }
            reads.values().forEach(number -> cluster.history().finish(number, CallResult.FAILED, cluster.nowMicros()));
            return Future.succeededFuture();
        });
    }

    /** The HTTP server always starts with a small query. Here it would hide most of the other queries. */
    private Future<Page> page(Query query, boolean triesSmall, SeededRandom random) {
        LeaderSearch search = new LeaderSearch(gateway.gateway());
        KeyListing listing = new ClusterKeyListing(this, time, search, random::nextLong);
        KeyListing small = cluster.lists()
                .outdatedRoutes(search, random)
                .<KeyListing>map(routes -> new ClusterKeyListing(this, time, routes.search(time), random::nextLong))
                .orElse(listing);
        Future<Page> first = triesSmall ? small.page(query.asSmall()) : Future.succeededFuture(Page.TOO_LARGE);
        return first.compose(page -> page.equals(Page.TOO_LARGE) ? listing.page(query) : first);
    }

    /** Leaves only the keys beyond an incomplete page in {@link #reads}. */
    private void record(Page page, Query query) {
        Comparator<Bytes> order = query.span().order();
        cluster.counters().lists++;
        Bytes last = Bytes.EMPTY;
        for (ListedKey item : page.items()) {
            List<Bytes> shown = reads.keySet().stream()
                    .filter(key -> item.isFolder() ? key.startsWith(item.key()) : key.equals(item.key()))
                    .toList();
            if (!last.isEmpty() && order.compare(item.key(), last) <= 0 || shown.isEmpty()) {
                cluster.invariants().report("a page has a key twice, out of order, or outside its range: " + page);
                return;
            }
            last = item.key();
            if (query.values() && !item.isFolder()) {
                finish(last, CallResult.seen(item.value().orElseThrow(), item.etag(), item.version()));
            } else {
                // The checker knows only reads of values.
                shown.forEach(
                        key -> cluster.history().finish(reads.remove(key), CallResult.FAILED, cluster.nowMicros()));
            }
        }
        if (page.more() && page.items().isEmpty()) {
            cluster.invariants().report("an empty page has a next page");
        }
        for (Bytes key : reads.keySet().toArray(Bytes[]::new)) {
            if (!page.more() || order.compare(key, last) < 0) {
                finish(key, CallResult.ABSENT);
            }
        }
    }

    private void finish(Bytes key, CallResult result) {
        results.put(key, result);
        cluster.history().finish(reads.remove(key), result, cluster.nowMicros());
    }

    @Override
    public String laneOf(int worker, int partition) {
        return transport.laneOf(worker, partition);
    }

    @Override
    public Future<SnapshotMark.Answer> mark(int worker, SnapshotMark mark, long timeoutMillis) {
        return transport.mark(worker, mark, timeoutMillis);
    }

    @Override
    public Future<LanePage> list(int worker, LaneQuery asked, long timeoutMillis) {
        int limit = Math.min(asked.limit(), maxLaneKeys);
        LaneQuery query = new LaneQuery(
                asked.partitions(),
                asked.span(),
                limit,
                asked.includeValues(),
                asked.snapshotId(),
                asked.small(),
                asked.witnessed(),
                asked.needsCopies(),
                asked.disputed());
        return transport.list(worker, query, timeoutMillis);
    }

    @Override
    public WorkerHealth health() {
        return transport.health();
    }
}
