package io.trivet.worker.store;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.RowStamp;
import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Reads rows by key. To bound memory, only the first few keys may return large values; later large values are deferred
 * to another query.
 *
 * <p>{@code offset 0} keeps PostgreSQL from flattening the subquery into a join. Planned on an empty table, that join
 * would scan all rows for each key.
 */
final class ReadQuery implements FencedQuery<ReadQuery.Request, ReadQuery.Found> {
    private static final int NEVER_DEFERRED_KEYS = 4;
    private static final int LARGE_BYTES = 32 << 10;
    /** The column {@code state} holds the value of an intent. */
    private static final String IS_SENT = "i.whole and (i.at <= " + NEVER_DEFERRED_KEYS
            + " or octet_length(r.state) + coalesce(octet_length(r.value), 0) <= " + LARGE_BYTES + ")";

    private static final String SQL = Fence.READ_GUARD + """
            select i.at, case when %1$s then r.state end, case when %1$s then r.value end,
              r.digest, r.ballot, r.step, r.due_at, r.writer,
              date_part('epoch', clock_timestamp() - transaction_timestamp()) as seconds
            from f cross join unnest($3::int[], $4::bytea[], $5::boolean[]) with ordinality
                as i(partition, key, whole, at)
              left join partitions p on p.partition = i.partition
              left join lateral (
                select r.state, r.value, r.digest, r.ballot, r.step, r.due_at, %3$s as writer from %2$s offset 0
              ) r on true""";

    /** Makes the recent sums mostly reflect the last twenty queries. */
    private static final double DECAY = 0.95;

    private double recentSeconds;
    private double recentReads = 1;

    /** @param whole false if the stamp is enough */
    record Request(int partition, Bytes key, boolean whole) {}

    /**
     * @param stamp empty if the key has no row
     * @param row also empty if it is deferred, or was not requested
     */
    record Found(Optional<RowStamp> stamp, Optional<io.trivet.core.data.Row> row, long xmin, boolean unreadable) {

        static final Found NOTHING = new Found(Optional.empty(), Optional.empty(), 0, false);

        /** An outdated page can bring back a second row of the key. A write then has to delete the older row. */
        Found and(Found other) {
            Found older = stamp.orElseThrow().isAbove(other.stamp.orElseThrow()) ? other : this;
            return new Found(older.stamp, Optional.empty(), older.xmin, true);
        }
    }

    @Override
    public String sql() {
        String hasKey = "r.partition = i.partition and r.fill = coalesce(p.fill, 0) and r.key = i.key";
        return SQL.formatted(IS_SENT, "rows r where " + RowColumns.rechecked(hasKey), "r.xmin::text::bigint");
    }

    @Override
    public String carefulSql() {
        return SQL.formatted(IS_SENT, "row_or_stub(i.partition, coalesce(p.fill, 0), i.key, i.whole) r", "r.version");
    }

    @Override
    public void bind(List<Request> requests, Tuple parameters) {
        Integer[] partitions = new Integer[requests.size()];
        Buffer[] keys = new Buffer[requests.size()];
        Boolean[] whole = new Boolean[requests.size()];
        for (int i = 0; i < keys.length; i++) {
            partitions[i] = requests.get(i).partition;
            keys[i] = RowColumns.buffer(requests.get(i).key);
            whole[i] = requests.get(i).whole;
        }
        parameters.addValue(partitions).addValue(keys).addValue(whole);
    }

    @Override
    public List<Found> results(List<Request> requests, RowSet<Row> rows) {
        List<Found> results = new ArrayList<>(Collections.nCopies(requests.size(), Found.NOTHING));
        double seconds = 0;
        for (Row row : rows) {
            seconds = row.getDouble(8);
            if (row.getValue(3) != null) {
                int at = row.getInteger(0) - 1;
                Found found = found(requests.get(at).key, row);
                results.set(at, results.get(at).stamp.isEmpty() ? found : found.and(results.get(at)));
            }
        }
        recentSeconds = DECAY * recentSeconds + seconds;
        recentReads = DECAY * recentReads + requests.size();
        return results;
    }

    /** PostgreSQL measures this time, because a busy event loop would mistake its own delays for a slow disk. */
    double millisPerRead() {
        return 1_000 * recentSeconds / recentReads;
    }

    private static Found found(Bytes key, Row columns) {
        RowStamp stamp = RowColumns.stamp(columns, 4);
        if (columns.getValue(1) == null) {
            return new Found(Optional.of(stamp), Optional.empty(), columns.getLong(7), stamp.equals(RowStamp.NONE));
        }
        Optional<io.trivet.core.data.Row> row = RowColumns.checkedRow(key, columns, 1);
        return new Found(Optional.of(stamp), row, columns.getLong(7), row.isEmpty());
    }
}
