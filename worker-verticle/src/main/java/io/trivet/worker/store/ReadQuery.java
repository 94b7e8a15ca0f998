package io.trivet.worker.store;

import io.trivet.core.data.Bytes;
import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.BitSet;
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
final class ReadQuery implements FencedQuery<ReadQuery.Keys, ReadQuery.Found> {
    private static final int NEVER_DEFERRED_KEYS = 8;
    private static final int LARGE_BYTES = 32 << 10;
    /** The column {@code state} holds the value of an intent. */
    private static final String IS_DEFERRED = "i.at > " + NEVER_DEFERRED_KEYS
            + " and octet_length(r.state) + coalesce(octet_length(r.value), 0) > " + LARGE_BYTES;

    record Keys(int partition, List<Bytes> keys) {}

    /**
     * @param deferred the indexes of keys that must be read again; their entries in {@code rows} are empty
     */
    record Found(List<Optional<io.trivet.core.data.Row>> rows, List<Integer> deferred) {}

    @Override
    public String sql() {
        return Fence.READ_GUARD + """
                select i.at, coalesce(%1$s, false),
                    case when %1$s then null else r.state end, case when %1$s then null else r.value end
                from f cross join unnest($3::int[], $4::bytea[]) with ordinality as i(partition, key, at)
                  left join partitions p on p.partition = i.partition
                  left join lateral (
                    select r.state, r.value from rows r
                    where r.partition = i.partition and r.fill = coalesce(p.fill, 0) and r.key = i.key
                    offset 0
                  ) r on true""".formatted(IS_DEFERRED);
    }

    @Override
    public void bind(List<Keys> requests, Tuple parameters) {
        List<Integer> partitions = new ArrayList<>();
        List<Buffer> keys = new ArrayList<>();
        for (Keys request : requests) {
            for (Bytes key : request.keys) {
                partitions.add(request.partition);
                keys.add(RowColumns.buffer(key));
            }
        }
        parameters.addValue(partitions.toArray(Integer[]::new)).addValue(keys.toArray(Buffer[]::new));
    }

    @Override
    public List<Found> results(List<Keys> requests, RowSet<Row> found) {
        int keyCount =
                requests.stream().mapToInt(request -> request.keys.size()).sum();
        List<Optional<io.trivet.core.data.Row>> rows = new ArrayList<>(Collections.nCopies(keyCount, Optional.empty()));
        BitSet deferred = new BitSet(keyCount);
        for (Row row : found) {
            int at = row.getInteger(0) - 1;
            if (row.getBoolean(1)) {
                deferred.set(at);
            } else if (row.getValue(2) != null) {
                rows.set(at, Optional.of(RowColumns.row(row, 2)));
            }
        }
        List<Found> results = new ArrayList<>(requests.size());
        int from = 0;
        for (Keys request : requests) {
            int to = from + request.keys.size();
            results.add(new Found(
                    List.copyOf(rows.subList(from, to)),
                    deferred.get(from, to).stream().boxed().toList()));
            from = to;
        }
        return results;
    }
}
