package io.trivet.worker.store;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.consensus.protocol.ReplicaStorage.ListPage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.vertx.core.Future;
import io.vertx.sqlclient.PreparedStatement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Runs all read queries of a store. Client operations wait for fence checks and row reads, so these have their own
 * connection. Slow scans of whole partitions use a second connection.
 */
final class StoreQueries {
    private static final Fence.Check FENCE = new Fence.Check();
    private static final ReadQuery READ = new ReadQuery();
    private static final DigestQuery DIGESTS = new DigestQuery();
    private static final RowSummaryQuery PAGE = new RowSummaryQuery();
    private static final ExpiryQuery EXPIRIES = new ExpiryQuery();
    private static final ListQuery LIST = new ListQuery();
    private static final AcceptorStateTable.LoadQuery LOAD_STATES = new AcceptorStateTable.LoadQuery();

    static final List<String> READ_STATEMENTS = List.of(FENCE.sql(), READ.sql());

    static final List<String> SCAN_STATEMENTS = Stream.concat(
                    Stream.of(DIGESTS.sql(), PAGE.sql(), EXPIRIES.sql(), LIST.sql(), LOAD_STATES.sql()),
                    LogTable.STATEMENTS.stream())
            .toList();

    private static final int UNBATCHED = 1;
    private static final int MAX_KEYS_PER_READ = 256;
    /** A scan may have to read a whole partition from a slow disk. */
    private static final int SCAN_TIMEOUT_FACTOR = 6;

    private final QueryQueue<Integer, Integer> fenceChecks;
    private final QueryQueue<ReadQuery.Keys, ReadQuery.Found> reads;
    private final QueryQueue<Integer, List<Long>> digests;
    private final QueryQueue<RowSummaryQuery.Request, ReplicaResponse.KeyPage> pages;
    private final QueryQueue<ExpiryQuery.Request, List<ReplicaStorage.KeyExpiry>> expiries;
    private final QueryQueue<ListQuery.Request, ListPage> lists;
    private final QueryQueue<Integer, Map<Integer, AcceptorStateTable.PartitionState>> stateLoads;
    private final QueryQueue<Supplier<Future<Void>>, Integer> tasks;

    StoreQueries(
            Map<String, PreparedStatement> preparedReads,
            Map<String, PreparedStatement> preparedScans,
            Fence fence,
            StoreContext context,
            Consumer<StoreException> onFailure) {
        FencedQuery.Executor reader = new FencedQuery.Executor(preparedReads, fence);
        FencedQuery.Executor scanner = new FencedQuery.Executor(preparedScans, fence);
        int timeoutSeconds = context.settings().responseTimeoutSeconds();
        fenceChecks = queue(reader.of(FENCE), Integer.MAX_VALUE, request -> 0, timeoutSeconds, context, onFailure);
        reads = queue(
                reader.of(READ),
                MAX_KEYS_PER_READ,
                request -> request.keys().size(),
                timeoutSeconds,
                context,
                onFailure);
        digests = scanQueue(scanner.of(DIGESTS), context, onFailure);
        pages = scanQueue(scanner.of(PAGE), context, onFailure);
        expiries = scanQueue(scanner.of(EXPIRIES), context, onFailure);
        lists = scanQueue(scanner.of(LIST), context, onFailure);
        stateLoads = scanQueue(scanner.of(LOAD_STATES), context, onFailure);
        tasks = scanQueue(one -> run(one.get(0), context.scheduler()), context, onFailure);
    }

    /** Waits for the end of the turn, because many tasks that have nothing to do would overflow the stack. */
    private static Future<List<Integer>> run(Supplier<Future<Void>> task, Scheduler scheduler) {
        return Future.<Void>future(turn -> scheduler.runAtEndOfTurn(turn::complete))
                .compose(now -> task.get())
                .map(List.of(FencedQuery.NO_ARGUMENT));
    }

    private static <Q, A> QueryQueue<Q, A> scanQueue(
            Function<List<Q>, Future<List<A>>> query, StoreContext context, Consumer<StoreException> onFailure) {
        int timeoutSeconds = context.settings().responseTimeoutSeconds() * SCAN_TIMEOUT_FACTOR;
        return queue(query, UNBATCHED, request -> 1, timeoutSeconds, context, onFailure);
    }

    private static <Q, A> QueryQueue<Q, A> queue(
            Function<List<Q>, Future<List<A>>> query,
            int maxWeight,
            ToIntFunction<Q> weight,
            int timeoutSeconds,
            StoreContext context,
            Consumer<StoreException> onFailure) {
        PostgresResponseTimeout timeout = new PostgresResponseTimeout(
                context.scheduler(), timeoutSeconds, () -> onFailure.accept(StoreException.timedOut(timeoutSeconds)));
        StatementPacer pacer =
                new StatementPacer(context.scheduler(), context.settings().maxBatchDelayMillis());
        return new QueryQueue<>(context.scheduler(), pacer, maxWeight, weight, query, timeout, onFailure);
    }

    Future<Void> checkFence() {
        return fenceChecks.submit(FencedQuery.NO_ARGUMENT).mapEmpty();
    }

    Future<List<Optional<Row>>> read(ReadQuery.Keys keys) {
        return keys.keys().isEmpty()
                ? checkFence().map(own -> List.of())
                : reads.submit(keys).compose(found -> readRest(keys, found));
    }

    private Future<List<Optional<Row>>> readRest(ReadQuery.Keys keys, ReadQuery.Found found) {
        if (found.deferred().isEmpty()) {
            return Future.succeededFuture(found.rows());
        }
        List<Bytes> deferred = found.deferred().stream().map(keys.keys()::get).toList();
        ReadQuery.Keys left = new ReadQuery.Keys(keys.partition(), deferred);
        return reads.submitContinuation(left)
                .compose(next -> readRest(left, next))
                .map(rest -> {
                    List<Optional<Row>> rows = new ArrayList<>(found.rows());
                    for (int i = 0; i < rest.size(); i++) {
                        rows.set(found.deferred().get(i), rest.get(i));
                    }
                    return rows;
                });
    }

    /** Runs tasks that use the connection for scans, one at a time. A failure closes the store. */
    Future<Void> runBetweenScans(Supplier<Future<Void>> task) {
        return tasks.submit(task).mapEmpty();
    }

    Future<List<Long>> digests(int partition) {
        return digests.submit(partition);
    }

    Future<ReplicaResponse.KeyPage> page(RowSummaryQuery.Request request) {
        return pages.submit(request);
    }

    Future<List<ReplicaStorage.KeyExpiry>> expiries(ExpiryQuery.Request request) {
        return expiries.submit(request);
    }

    /** Asks again in the rare case that the keys are spread so unevenly that the page has ended early. */
    Future<ListPage> list(ListQuery.Request request) {
        return lists.submit(request)
                .compose(page -> request.endedEarly(page)
                        ? lists.submit(request.withoutPartitionLimit())
                        : Future.succeededFuture(page));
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

    void failAll(StoreException cause) {
        List.of(fenceChecks, reads, digests, pages, expiries, lists, stateLoads, tasks)
                .forEach(queue -> queue.failAll(cause));
    }
}
