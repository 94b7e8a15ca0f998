package io.trivet.worker.store;

import io.trivet.core.FutureSequence;
import io.trivet.worker.store.connection.OldSessionTerminator;
import io.trivet.worker.store.connection.PostgresConnections;
import io.trivet.worker.store.connection.StoreContext;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Builds the optional index that has each lane's keys in order, while the worker serves. The index gets its name only
 * when it is complete, and queries look for that name. So a build may end at any point.
 */
final class ListIndex {

    static final String LABEL = OldSessionTerminator.LABEL_PREFIX + "index";

    private static final Logger LOG = LoggerFactory.getLogger(ListIndex.class);
    private static final long FIRST_RETRY_MILLIS = 30_000;
    private static final long BUILD_TIMEOUT_HOURS = 6;

    /** The sort, the WAL and the index each take about as much space as the primary key. */
    private static final String NEEDED_BYTES =
            "select 3 * pg_relation_size('rows_pkey') where to_regclass('%s') is null";

    private static final String DROP_UNUSED = "drop index concurrently if exists rows_by_key_unused";

    /** An index for another number of lanes loses its name first, because an interrupted drop leaves it invalid. */
    private static final String DISCARD_OTHER = """
            select discard_list_index(indexrelid::regclass::text) from pg_index
            where indrelid = 'rows'::regclass and indexrelid::regclass::text ~ '^rows_by_key_[0-9]+$'""";

    /** The build waits for all older transactions, but blocks no read or write. */
    private static final String WAIT_LONG = "set lock_timeout = '1h'";

    /** The condition keeps the planner from using this index for other statements. */
    private static final String CREATE = """
            create index concurrently rows_by_key_unused on rows ((partition %% %d), key, partition)
            with (deduplicate_items = off) where partition + 1 > 0""";

    /** Statistics for the index's expression would make each analysis of the table read 30,000 pages. */
    private static final String NO_STATISTICS = "alter index rows_by_key_unused alter column 1 set statistics 0";

    private final StoreContext context;
    private final int lanes;
    private long nextBuildAt = Long.MIN_VALUE;
    private long retryMillis = FIRST_RETRY_MILLIS;

    ListIndex(StoreContext context, int lanes) {
        this.context = context;
        this.lanes = lanes;
    }

    private static String name(int lanes) {
        return "rows_by_key_" + lanes;
    }

    /** Returns a condition that tells whether a query may use the index. */
    static String exists(int lanes) {
        return "to_regclass('%s') is not null".formatted(name(lanes));
    }

    /** Returns a condition that selects the entries {@code e} of the lane {@code $1}. */
    static String inLane(int lanes) {
        return "e.partition %% %d = $1 and e.partition + 1 > 0".formatted(lanes);
    }

    /** Does nothing during a build, or soon after it. */
    Future<Void> buildIfMissing(PgConnection asked, long freeBytes) {
        return asked.query(NEEDED_BYTES.formatted(name(lanes))).execute().compose(missing -> {
            if (missing.size() == 0 || context.scheduler().nowMillis() < nextBuildAt) {
                return Future.succeededFuture();
            }
            nextBuildAt = Long.MAX_VALUE;
            boolean fits = missing.iterator().next().getLong(0) <= freeBytes;
            Future<Void> built = fits ? build() : Future.failedFuture("the disk has too little room");
            return built.andThen(this::onBuildEnded);
        });
    }

    private Future<Void> build() {
        LOG.info("Building the index for lists. Lists are slower until it is ready.");
        String rename = "alter index rows_by_key_unused rename to " + name(lanes);
        List<String> steps = List.of(
                WAIT_LONG, DROP_UNUSED, DISCARD_OTHER, DROP_UNUSED, CREATE.formatted(lanes), NO_STATISTICS, rename);
        return PostgresConnections.open(context, LABEL, 1)
                .compose(connection -> run(connection, steps)
                        .recover(cause ->
                                run(connection, List.of(DROP_UNUSED)).transform(any -> Future.failedFuture(cause)))
                        .timeout(BUILD_TIMEOUT_HOURS, TimeUnit.HOURS)
                        .eventually(() -> PostgresConnections.close(connection)));
    }

    private static Future<Void> run(PgConnection connection, List<String> statements) {
        return FutureSequence.forEach(
                statements, sql -> connection.query(sql).execute().mapEmpty());
    }

    private void onBuildEnded(AsyncResult<Void> result) {
        nextBuildAt = context.scheduler().nowMillis() + retryMillis;
        if (result.succeeded()) {
            LOG.info("The index for lists is ready.");
            return;
        }
        LOG.warn(
                "Cannot build the index for lists, so they stay slower. Retrying in {} s: {}",
                retryMillis / 1_000,
                result.cause().getMessage());

        retryMillis *= 2;
    }

    /** Takes the index out of use if it lacks a key of the range, as after damage. Returns whether it did. */
    record Check(int lanes) implements FencedQuery<KeyRange, Void> {

        private static final String SQL = Fence.READ_GUARD + """
                select case when $3 >= 0 and %s and exists (
                  select from (select r.key from %s order by r.key limit $5::int) r
                  where not exists (select from rows e where %s and e.key = r.key offset 0)
                ) then discard_list_index('%s') else false end from f""";

        @Override
        public String sql() {
            return SQL.formatted(exists(lanes), RowColumns.RANGE, inLane(lanes), name(lanes));
        }

        /** Skips the range. A page with a wrong checksum causes errors, so it cannot hide a key. */
        @Override
        public String carefulSql() {
            return Fence.READ_GUARD + "select false, $3::int, $4::bytea, $5::int from f";
        }

        @Override
        public void bind(List<KeyRange> requests, Tuple parameters) {
            requests.get(0).addTo(parameters);
        }

        @Override
        public List<Void> results(List<KeyRange> requests, RowSet<Row> found) {
            if (found.iterator().next().getBoolean(0)) {
                LOG.warn("The index for lists is damaged, so lists may have lacked keys. It will be built again.");
            }
            return Collections.singletonList(null);
        }
    }
}
