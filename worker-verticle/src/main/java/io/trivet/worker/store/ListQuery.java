package io.trivet.worker.store;

import io.trivet.core.consensus.protocol.ReplicaStorage.ListPage;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.sites.SitePlan;
import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Lists one page of keys across several partitions, in key order and optionally with values. It skips tombstones,
 * internal keys and expired keys.
 */
final class ListQuery implements FencedQuery<ListQuery.Request, ListPage> {

    /**
     * @param partitionLimit the page ends early if one partition has more of its keys than this
     * @param maxBytes a page with values ends once the values reach this size
     */
    record Request(
            List<Integer> partitions,
            Bytes prefix,
            Bytes after,
            int limit,
            int partitionLimit,
            boolean withValues,
            long maxBytes,
            long expiryCutoff) {

        boolean endedEarly(ListPage page) {
            return page.hasMore()
                    && page.items().size() < limit
                    && !(withValues
                            && page.items().stream().mapToLong(ListedKey::size).sum() >= maxBytes);
        }

        Request withoutPartitionLimit() {
            return new Request(partitions, prefix, after, limit, limit, withValues, maxBytes, expiryCutoff);
        }
    }

    @Override
    public String sql() {
        return Fence.READ_GUARD + """
                select l.key, l.state, case when $8 and l.bytes_before < $9 then l.value end,
                  l.size, l.bytes_before, l.place
                from f left join lateral (
                  select a.*, sum(a.size) over (order by a.key rows unbounded preceding) - a.size as bytes_before
                  from (
                    select r.* from unnest($3::int[]) as i(partition) left join partitions p using (partition),
                      lateral (
                        select key, state, octet_length(value) as size, case when $8 then value end as value,
                          row_number() over (order by r.key rows unbounded preceding) as place
                        from rows r
                        where r.partition = i.partition and r.fill = coalesce(p.fill, 0)
                          and r.key >= $4 and r.key < $5
                          and r.value is not null and (r.due_at is null or r.due_at not between 1 and $7)
                        order by r.key limit $10
                      ) r
                    order by r.key limit $6
                  ) a
                ) l on true
                order by l.key""";
    }

    @Override
    public void bind(List<Request> requests, Tuple parameters) {
        Request request = requests.get(0);
        byte[] from = request.after.successor().array();
        byte[] prefix = request.prefix.array();
        parameters
                .addValue(request.partitions.toArray(Integer[]::new))
                .addValue(Buffer.buffer(Arrays.compareUnsigned(from, prefix) > 0 ? from : prefix))
                .addValue(Buffer.buffer(prefixEnd(prefix)))
                .addValue(request.limit + 1L)
                .addValue(request.expiryCutoff)
                .addValue(request.withValues)
                .addValue(request.maxBytes)
                .addValue(request.partitionLimit + 1L);
    }

    /** Returns the smallest key above all keys of clients with this prefix. */
    static byte[] prefixEnd(byte[] prefix) {
        for (int last = prefix.length - 1; last >= 0; last--) {
            if (prefix[last] != (byte) 0xFF) {
                byte[] prefixEnd = Arrays.copyOf(prefix, last + 1);
                prefixEnd[last]++;
                return prefixEnd;
            }
        }
        return SitePlan.RESERVED.array().clone();
    }

    @Override
    public List<ListPage> results(List<Request> requests, RowSet<Row> found) {
        Request request = requests.get(0);
        List<ListedKey> items = new ArrayList<>(found.size());
        for (Row row : found) {
            if (row.getValue(0) == null) {
                break;
            }
            boolean full = request.withValues && row.getLong("bytes_before") >= request.maxBytes;
            if (full || items.size() == request.limit || row.getLong("place") > request.partitionLimit) {
                return List.of(new ListPage(items, true));
            }
            items.add(item(row, request.withValues));
        }
        return List.of(new ListPage(items, false));
    }

    private static ListedKey item(Row row, boolean withValue) {
        KeyState state = RowColumns.row(row, 1).state();
        KeyState.Content.Value value = (KeyState.Content.Value) state.content();
        return new ListedKey(
                RowColumns.bytes(row, 0),
                state.etag(),
                state.version(),
                state.expiresAt(),
                state.writtenAt(),
                value.mediaType(),
                row.getInteger("size"),
                withValue ? Optional.of(value.bytes()) : Optional.empty());
    }
}
