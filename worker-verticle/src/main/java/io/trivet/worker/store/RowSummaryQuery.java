package io.trivet.worker.store;

import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Bytes;
import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads one page of a partition's keys with their stamps, for a leader's background scans. */
final class RowSummaryQuery implements FencedQuery<RowSummaryQuery.Request, ReplicaResponse.KeyPage> {
    /**
     * @param bucket negative for all buckets
     */
    record Request(int partition, int bucket, Bytes after, int limit) {}

    @Override
    public String sql() {
        return Fence.READ_GUARD + """
                select k.* from f left join lateral (
                  select r.key, r.ballot, r.step, r.value is null as tombstone, r.expires_at, r.written_at,
                    coalesce(octet_length(r.value), 0) as size
                  from rows r
                  where r.partition = $3 and r.fill = coalesce((select fill from partitions where partition = $3), 0)
                    and r.key >= $4 and ($5::int < 0 or r.bucket = $5)
                  order by r.key limit $6
                ) k on true
                order by k.key""";
    }

    @Override
    public void bind(List<Request> requests, Tuple parameters) {
        Request request = requests.get(0);
        parameters
                .addValue(request.partition)
                .addValue(Buffer.buffer(successor(request.after)))
                .addValue(request.bucket)
                .addValue(request.limit + 1L);
    }

    /** Returns the smallest key above {@code after}. An empty argument starts at the purge watermark's empty key. */
    static byte[] successor(Bytes after) {
        return after.isEmpty() ? after.array() : Arrays.copyOf(after.array(), after.length() + 1);
    }

    @Override
    public List<ReplicaResponse.KeyPage> results(List<Request> requests, RowSet<Row> found) {
        int limit = requests.get(0).limit;
        List<ReplicaResponse.RowSummary> keys = new ArrayList<>(found.size());
        for (Row row : found) {
            if (row.getValue(0) != null && keys.size() < limit) {
                keys.add(new ReplicaResponse.RowSummary(
                        RowColumns.bytes(row, 0),
                        RowColumns.stamp(row, 1),
                        row.getBoolean(3),
                        RowColumns.expiry(row, 4),
                        row.getLong(5),
                        row.getInteger(6)));
            }
        }
        return List.of(new ReplicaResponse.KeyPage(keys, found.size() > limit));
    }
}
