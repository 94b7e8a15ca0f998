package io.trivet.worker.store;

import io.trivet.api.impl.KeyHash;
import io.trivet.core.data.Bytes;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import java.util.Map;
import java.util.TreeMap;

/** Estimates each large group's share of a worker's rows. It reads about 300 pages, however large the table is. */
final class GroupSizeQuery {
    /** An uneven spread of few rows does no harm. Repeated queries read the same pages, which are then cached. */
    private static final String SQL = """
            select key from rows
              tablesample system (least(100, 100.0 * 300 * 8192 / (1 + pg_relation_size('rows')))) repeatable (0)
            where value is not null and (select reltuples from pg_class where oid = 'rows'::regclass) >= 100000
            order by random() limit 1000""";

    private GroupSizeQuery() {}

    static Future<Map<String, Long>> read(PgConnection connection) {
        return connection.query(SQL).execute().map(GroupSizeQuery::percents);
    }

    private static Map<String, Long> percents(RowSet<Row> sample) {
        Map<String, Long> byGroup = new TreeMap<>();
        for (Row row : sample) {
            KeyHash.groupOf(row.getBuffer("key").getBytes())
                    .ifPresent(name -> byGroup.merge(Bytes.of(name).text(), 1L, Long::sum));
        }
        byGroup.replaceAll((group, count) -> Math.round(100.0 * count / sample.size()));
        byGroup.values().removeIf(percent -> percent == 0);
        return byGroup;
    }
}
