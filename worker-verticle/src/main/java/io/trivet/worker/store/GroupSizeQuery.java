package io.trivet.worker.store;

import io.trivet.api.impl.KeyHash;
import io.trivet.core.data.Bytes;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import java.util.Map;
import java.util.TreeMap;

/**
 * Estimates each large group's share of a worker's rows, without reading any row. Autovacuum keeps a histogram of the
 * keys for PostgreSQL's planner. Its bounds are about 100 keys, with equally many rows between them.
 */
final class GroupSizeQuery {
    /** An uneven spread of fewer rows does no harm. */
    private static final String SQL = """
            select unnest(histogram_bounds::text::bytea[]) as key from pg_stats
            where schemaname = current_schema() and tablename = 'rows' and attname = 'key'
              and (select reltuples from pg_class where oid = 'rows'::regclass) >= 100000""";

    private GroupSizeQuery() {}

    static Future<Map<String, Long>> read(PgConnection connection) {
        return connection.query(SQL).execute().map(GroupSizeQuery::percents);
    }

    private static Map<String, Long> percents(RowSet<Row> bounds) {
        Map<String, Long> byGroup = new TreeMap<>();
        for (Row bound : bounds) {
            KeyHash.groupOf(bound.getBuffer("key").getBytes())
                    .ifPresent(name -> byGroup.merge(Bytes.of(name).text(), 1L, Long::sum));
        }
        byGroup.replaceAll((group, count) -> Math.round(100.0 * count / bounds.size()));
        return byGroup;
    }
}
