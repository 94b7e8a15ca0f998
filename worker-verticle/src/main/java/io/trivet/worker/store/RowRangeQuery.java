package io.trivet.worker.store;

import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.ArrayList;
import java.util.List;

/** Reads one page of a partition's whole rows, to copy them to a joining replica. */
final class RowRangeQuery implements FencedQuery<KeyRange, ReplicaResponse.RowPage> {
    /** Rows that do not fit come without their values. They show that the page is not the last. */
    @Override
    public String sql() {
        return Fence.READ_GUARD + """
                select k.key, k.state, case when k.fits then k.value end, k.fits from f left join lateral (
                  select r.*, row_number() over w <= $5::int and sum(r.size) over w - r.size < %d as fits
                  from (
                    select r.key, r.state, r.value, octet_length(r.state) + coalesce(octet_length(r.value), 0) as size
                    from rows r where %s and r.key >= $4 order by r.key limit $5::int + 1
                  ) r window w as (order by r.key rows unbounded preceding)
                ) k on true
                order by k.key""".formatted(ReplicaResponse.RowPage.MAX_BYTES, RowColumns.IN_PARTITION);
    }

    @Override
    public void bind(List<KeyRange> requests, Tuple parameters) {
        requests.get(0).addTo(parameters);
    }

    @Override
    public List<ReplicaResponse.RowPage> results(List<KeyRange> requests, RowSet<io.vertx.sqlclient.Row> found) {
        List<Row.Entry> rows = new ArrayList<>(found.size());
        for (io.vertx.sqlclient.Row row : found) {
            if (!Boolean.TRUE.equals(row.getBoolean(3))) {
                return List.of(new ReplicaResponse.RowPage(rows, row.getValue(0) != null));
            }
            rows.add(new Row.Entry(RowColumns.bytes(row, 0), RowColumns.row(row, 1)));
        }
        return List.of(new ReplicaResponse.RowPage(rows, false));
    }
}
