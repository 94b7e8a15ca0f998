package io.trivet.worker.store;

import io.trivet.core.FutureSequence;
import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.consensus.protocol.ReplicaStorage.ListPage;
import io.trivet.core.consensus.protocol.UnreadableRowException;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.worker.store.connection.StoreContext;
import io.trivet.worker.store.connection.StoreException;
import io.vertx.core.Future;
import io.vertx.pgclient.PgException;
import io.vertx.sqlclient.PreparedStatement;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs all queries of a store. Client operations wait for fence checks and row reads, so these have connections of
 * their own. Lists and the moves that they wait for have another one. Background scans have the last.
 */
final class StoreQueries {
    private static final Fence.Check FENCE = new Fence.Check();
    private static final ExpiryQuery EXPIRIES = new ExpiryQuery();
    private static final AcceptorStateTable.LoadQuery LOAD_STATES = new AcceptorStateTable.LoadQuery();
    private static final DigestQuery DIGEST = new DigestQuery();
    private static final RowRangeQuery RANGE = new RowRangeQuery();
    private static final UnsettledKeys.Sort SORT = new UnsettledKeys.Sort();
    private static final UnsettledKeys.Collapse COLLAPSE = new UnsettledKeys.Collapse();

    private static final String REQUIRE_ROW_DAMAGE = "select require_row_damage($1)";

    static final List<String> READ_STATEMENTS =
            List.of(FENCE.sql(), new ReadQuery().sql(), new ReadQuery().carefulSql());

    private static final int UNBATCHED = 1;
    private static final int MAX_KEYS_PER_READ = 64;
    private static final int MAX_LISTS_PER_QUERY = 64;
    private static final int MAX_PIPELINED_PAGES = 12;
    private static final int MAX_LIST_DELAY_MILLIS = 2;

    /** A load waits for the reads of two workers, so longer delays would leave both idle. */
    private static final int MAX_READ_DELAY_MILLIS = 1;

    /** A queue with less work than this takes further reads, because each additional query costs CPU time. */
    private static final double SHORT_QUEUE_MILLIS = 12;

    private static final double SLOW_READ_MILLIS = 0.5;

    /** Each row of a page may come from another place of a slow disk. */
    private static final int SCAN_TIMEOUT_FACTOR = 6;

    private final StoreContext context;
    private final UnreadableRows unreadable;
    private final PreparedStatement requireRowDamage;
    private final Consumer<StoreException> onFailure;
    private final List<QueryQueue<?, ?>> queues = new ArrayList<>();
    private final ReadQuery readQuery = new ReadQuery();
    private final QueryQueue<Integer, Integer> fenceChecks;
    private final List<QueryQueue<ReadQuery.Request, ReadQuery.Found>> reads;
    private final QueryQueue<ExpiryQuery.Request, List<ReplicaStorage.KeyExpiry>> expiries;
    private final QueryQueue<ListQuery.Request, Optional<ListPage>> listsByIndex;
    private final QueryQueue<ListQuery.Request, Optional<ListPage>> listsByPartition;
    private final QueryQueue<KeyRange, Void> indexChecks;
    private final QueryQueue<Integer, Map<Integer, AcceptorStateTable.PartitionState>> stateLoads;
    private final QueryQueue<Supplier<Future<Void>>, Integer> tasks;
    private final QueryQueue<KeyRange, Future<ReplicaResponse.RangeDigest>> digests;
    private final QueryQueue<KeyRange, ReplicaResponse.RowPage> ranges;
    private final QueryQueue<RowSummaryQuery.Request, Future<ReplicaResponse.KeyPage>> pages;
    private final QueryQueue<UnsettledKeys.Sort.Request, Long> sorts;
    private final QueryQueue<UnsettledKeys.Collapse.Request, Integer> collapses;

    StoreQueries(
            LaneConnector.Connected connected,
            int lanes,
            StoreContext context,
            UnreadableRows unreadable,
            Consumer<StoreException> onFailure) {
        this.context = context;
        this.unreadable = unreadable;
        this.requireRowDamage = connected.lists().get(REQUIRE_ROW_DAMAGE);
        this.onFailure = onFailure;
        List<FencedQuery.Executor> readers = connected.reads().stream()
                .map(statements -> new FencedQuery.Executor(statements, connected.fence()))
                .toList();
        FencedQuery.Executor lister = new FencedQuery.Executor(connected.lists(), connected.fence());
        FencedQuery.Executor scanner = new FencedQuery.Executor(connected.scans(), connected.fence());
        fenceChecks = queue(readers.get(0).of(FENCE), Integer.MAX_VALUE, 1);
        reads = readers.stream()
                .map(reader -> queue(reader.of(readQuery), MAX_KEYS_PER_READ, 1, MAX_READ_DELAY_MILLIS))
                .toList();
        expiries = scanQueue(one -> lister.of(EXPIRIES)
                .apply(one)
                .recover(cause -> confineDamage(one.get(0).partition(), cause)));
        listsByIndex =
                listQueue(lister, ListQuery.byIndex(false, lanes), ListQuery.byIndex(true, lanes), MAX_LISTS_PER_QUERY);
        listsByPartition = listQueue(lister, ListQuery.byPartition(false), ListQuery.byPartition(true), UNBATCHED);
        indexChecks = scanQueue(scanner.of(new ListIndex.Check(lanes)));
        stateLoads = scanQueue(lister.of(LOAD_STATES));
        tasks = scanQueue(one -> run(one.get(0), context.scheduler()));
        digests = pipelinedQueue(scanner.of(DIGEST));
        ranges = scanQueue(scanner.of(RANGE));
        pages = pipelinedQueue(one -> scanner.of(RowSummaryQuery.of(one.get(0).selection()))
                .apply(one)
                .recover(cause -> confineDamage(one.get(0).partition(), cause)));
        sorts = queue(scanner.of(SORT), Integer.MAX_VALUE, SCAN_TIMEOUT_FACTOR);
        collapses = scanQueue(scanner.of(COLLAPSE));
    }

    static List<String> listStatements(int lanes) {
        Stream<String> own = Stream.of(
                EXPIRIES.sql(),
                ListQuery.byIndex(false, lanes).sql(),
                ListQuery.byIndex(true, lanes).sql(),
                ListQuery.byPartition(false).sql(),
                ListQuery.byPartition(true).sql(),
                LOAD_STATES.sql(),
                REQUIRE_ROW_DAMAGE);
        return Stream.concat(own, LogTable.STATEMENTS.stream()).toList();
    }

    static List<String> scanStatements(int lanes) {
        return Stream.of(
                        DIGEST,
                        RANGE,
                        RowSummaryQuery.ALL,
                        RowSummaryQuery.UNSETTLED,
                        RowSummaryQuery.DUE,
                        SORT,
                        COLLAPSE,
                        new ListIndex.Check(lanes))
                .flatMap(query -> Stream.of(query.sql(), query.carefulSql()))
                .distinct()
                .toList();
    }

    private QueryQueue<ListQuery.Request, Optional<ListPage>> listQueue(
            FencedQuery.Executor lister, ListQuery forward, ListQuery reverse, int maxLists) {
        return queue(
                some -> lister.of(some.get(0).span().reverse() ? reverse : forward)
                        .apply(some)
                        .recover(cause -> confineDamage(some.get(0).partitions().get(0), cause)),
                maxLists,
                SCAN_TIMEOUT_FACTOR,
                MAX_LIST_DELAY_MILLIS);
    }

    /** Keeps the store open if a query without stubs has met a bad page of rows. Such a query cannot tell the key. */
    private <T> Future<T> confineDamage(int partition, Throwable cause) {
        if (!StoreException.isCorruptData(cause)) {
            return Future.failedFuture(cause);
        }
        return requireRowDamage
                .query()
                .execute(Tuple.of(((PgException) cause).getErrorMessage()))
                .compose(confined -> Future.failedFuture(new UnreadableRowException(partition, Optional.empty())));
    }

    /** Waits for the end of the turn, because many tasks that have nothing to do would overflow the stack. */
    private static Future<List<Integer>> run(Supplier<Future<Void>> task, Scheduler scheduler) {
        return Future.<Void>future(turn -> scheduler.runAtEndOfTurn(turn::complete))
                .compose(now -> task.get())
                .map(List.of(FencedQuery.NO_ARGUMENT));
    }

    /**
     * Sends the queries of several requests at once. A failover needs hundreds of small pages, and each would otherwise
     * wait for a turn of a busy event loop. An unreadable row fails only its own request.
     */
    private <Q, A> QueryQueue<Q, Future<A>> pipelinedQueue(Function<List<Q>, Future<List<A>>> query) {
        Function<Q, Future<Future<A>>> send = request -> {
            Future<A> result = query.apply(List.of(request)).map(one -> one.get(0));
            return result.transform(done -> done.cause() instanceof UnreadableRowException
                    ? Future.succeededFuture(result)
                    : result.map(result));
        };
        return queue(
                requests -> Future.all(requests.stream().map(send).toList()).map(all -> all.list()),
                MAX_PIPELINED_PAGES,
                SCAN_TIMEOUT_FACTOR);
    }

    private <Q, A> QueryQueue<Q, A> scanQueue(Function<List<Q>, Future<List<A>>> query) {
        return queue(query, UNBATCHED, SCAN_TIMEOUT_FACTOR);
    }

    private <Q, A> QueryQueue<Q, A> queue(
            Function<List<Q>, Future<List<A>>> query, int maxBatchSize, int timeoutFactor) {
        return queue(query, maxBatchSize, timeoutFactor, context.settings().maxBatchDelayMillis());
    }

    private <Q, A> QueryQueue<Q, A> queue(
            Function<List<Q>, Future<List<A>>> query, int maxBatchSize, int timeoutFactor, int maxDelayMillis) {
        int timeoutSeconds = context.settings().responseTimeoutSeconds() * timeoutFactor;
        PostgresResponseTimeout timeout = new PostgresResponseTimeout(
                context.scheduler(), timeoutSeconds, () -> onFailure.accept(StoreException.timedOut(timeoutSeconds)));
        StatementPacer pacer = new StatementPacer(context.scheduler(), maxDelayMillis);
        QueryQueue<Q, A> queue = new QueryQueue<>(context.scheduler(), pacer, maxBatchSize, query, timeout, onFailure);
        queues.add(queue);
        return queue;
    }

    Future<Void> checkFence() {
        return fenceChecks.submit(FencedQuery.NO_ARGUMENT).mapEmpty();
    }

    boolean hasSlowReads() {
        return readQuery.millisPerRead() > SLOW_READ_MILLIS;
    }

    /** Returns the first queue that is short, or else the shortest. So a fast disk mostly needs only the first. */
    private QueryQueue<ReadQuery.Request, ReadQuery.Found> readQueue() {
        QueryQueue<ReadQuery.Request, ReadQuery.Found> chosen = reads.get(0);
        for (int i = 1; i < reads.size() && chosen.size() * readQuery.millisPerRead() > SHORT_QUEUE_MILLIS; i++) {
            chosen = reads.get(i).size() < chosen.size() ? reads.get(i) : chosen;
        }
        return chosen;
    }

    Future<Optional<Row>> read(int partition, Bytes key) {
        ReadQuery.Request request = new ReadQuery.Request(partition, key, true);
        QueryQueue<ReadQuery.Request, ReadQuery.Found> queue = readQueue();
        return queue.submit(request).compose(found -> readIfDeferred(queue, request, found));
    }

    /** The read stays in its queue, because a wait behind the newer reads of another queue could look like a stall. */
    private Future<Optional<Row>> readIfDeferred(
            QueryQueue<ReadQuery.Request, ReadQuery.Found> queue, ReadQuery.Request request, ReadQuery.Found found) {
        return readableStamp(request, found).isPresent() && found.row().isEmpty()
                ? queue.submitContinuation(request).compose(next -> readIfDeferred(queue, request, next))
                : Future.succeededFuture(found.row());
    }

    Future<Optional<RowStamp>> readStamp(int partition, Bytes key) {
        ReadQuery.Request request = new ReadQuery.Request(partition, key, false);
        return readQueue().submit(request).map(found -> readableStamp(request, found));
    }

    private Optional<RowStamp> readableStamp(ReadQuery.Request request, ReadQuery.Found found) {
        if (found.unreadable()) {
            unreadable.add(request.partition(), request.key(), found.xmin());
            throw new UnreadableRowException(request.partition(), request.key());
        }
        return found.stamp();
    }

    /** Runs tasks that use the connection for lists, one at a time. A failure closes the store. */
    Future<Void> runBetweenLists(Supplier<Future<Void>> task) {
        return tasks.submit(task).mapEmpty();
    }

    Future<ReplicaResponse.KeyPage> page(RowSummaryQuery.Request request) {
        return pages.submit(request).compose(page -> page);
    }

    Future<List<ReplicaStorage.KeyExpiry>> expiries(ExpiryQuery.Request request) {
        return expiries.submit(request);
    }

    /** Falls back to the primary key if the index is of no use, or after damage in any list of the statement. */
    Future<ListPage> list(ListQuery.Request request) {
        if (request.isLargeListOfOnePartition()) {
            return listByPartition(request);
        }
        return listsByIndex
                .submit(request)
                .compose(page -> listIfDeferred(request, page))
                .transform(page -> page.cause() instanceof UnreadableRowException || page.result() == ListQuery.UNSERVED
                        ? listByPartition(request)
                        : Future.future(same -> same.handle(page)));
    }

    private Future<ListPage> listIfDeferred(ListQuery.Request request, Optional<ListPage> page) {
        return page.map(Future::succeededFuture)
                .orElseGet(
                        () -> listsByIndex.submitContinuation(request).compose(next -> listIfDeferred(request, next)));
    }

    /** Asks again in the rare case that the keys are spread so unevenly that the page has ended early. */
    private Future<ListPage> listByPartition(ListQuery.Request request) {
        return listOrLocateDamage(request)
                .compose(page -> request.endedEarly(page)
                        ? listOrLocateDamage(request.withoutPartitionLimit())
                        : Future.succeededFuture(page));
    }

    /** PostgreSQL does not tell which partition has met a bad page, so each partition then repeats the list alone. */
    private Future<ListPage> listOrLocateDamage(ListQuery.Request request) {
        return listsByPartition
                .submit(request)
                .recover(cause -> {
                    if (!(cause instanceof UnreadableRowException row)
                            || row.key().isPresent()) {
                        return Future.failedFuture(cause);
                    }
                    Function<Integer, Future<Void>> listAlone = partition ->
                            listsByPartition.submit(request.only(partition)).mapEmpty();
                    return FutureSequence.forEach(request.partitions(), listAlone)
                            .compose(repaired -> listsByPartition.submit(request));
                })
                .map(Optional::orElseThrow);
    }

    /** Omits partitions that have never made a promise or seen a config. */
    Future<Map<Integer, AcceptorState>> loadAcceptorStates(IntPredicate filter) {
        return stateLoads.submit(FencedQuery.NO_ARGUMENT).map(states -> {
            Map<Integer, AcceptorState> result = new TreeMap<>();
            states.forEach((partition, state) -> {
                if (filter.test(partition) && !state.acceptorState().equals(AcceptorState.INITIAL)) {
                    result.put(partition, state.acceptorState());
                }
            });
            return result;
        });
    }

    Future<ReplicaResponse.RangeDigest> digest(KeyRange range) {
        return digests.submit(range).compose(digest -> digest);
    }

    Future<ReplicaResponse.RowPage> readRange(KeyRange range) {
        return ranges.submit(range);
    }

    Future<Void> checkListIndex(KeyRange range) {
        return indexChecks.submit(range);
    }

    Future<Long> sort(UnsettledKeys.Sort.Request request) {
        return sorts.submit(request);
    }

    void collapse(UnsettledKeys.Collapse.Request request) {
        collapses.submit(request);
    }

    void failAll(StoreException cause) {
        queues.forEach(queue -> queue.failAll(cause));
    }
}
