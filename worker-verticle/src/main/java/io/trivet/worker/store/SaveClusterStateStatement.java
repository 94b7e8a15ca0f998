package io.trivet.worker.store;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.ClusterMapCodec;
import io.trivet.core.upgrade.Release;
import io.trivet.worker.store.connection.StoreException;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import io.vertx.sqlclient.Tuple;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Saves the newest cluster map and the lineages of other workers. Older values never overwrite newer values. */
final class SaveClusterStateStatement implements FencedStatement {
    static final String SQL = Fence.WRITE_GUARD + """
            , n as (
              update node set map_version = $4, map = $5, cluster_version = greatest(cluster_version, $10)
              from f where map_version < $4
            ), l as (
              insert into lives
              select i.* from f, unnest($6::uuid[], $7::bigint[], $8::bigint[], $9::bigint[])
                as i(identity, incarnation, nonce, beat)
              on conflict (identity) do update set
                incarnation = greatest(excluded.incarnation, lives.incarnation),
                nonce = case when excluded.incarnation > lives.incarnation then excluded.nonce else lives.nonce end,
                beat = greatest(excluded.beat, lives.beat)
              where excluded.incarnation > lives.incarnation or excluded.beat > lives.beat
            )
            select f.beat from f""";

    private final Optional<ClusterMap> map;
    private final List<DatabaseLineage> seen;
    private final Promise<Void> done = Promise.promise();

    /**
     * @param seen at most one lineage for each identity
     */
    SaveClusterStateStatement(Optional<ClusterMap> map, List<DatabaseLineage> seen) {
        this.map = map;
        this.seen = seen;
    }

    Future<Void> done() {
        return done.future();
    }

    @Override
    public String sql() {
        return SQL;
    }

    @Override
    public void bind(Tuple parameters) {
        parameters
                .addValue(map.map(ClusterMap::version).orElse(0L))
                .addValue(map.map(present -> Buffer.buffer(ClusterMapCodec.encode(present)))
                        .orElse(null))
                .addValue(seen.stream().map(DatabaseLineage::identity).toArray(UUID[]::new))
                .addValue(seen.stream().map(DatabaseLineage::incarnation).toArray(Long[]::new))
                .addValue(seen.stream().map(DatabaseLineage::nonce).toArray(Long[]::new))
                .addValue(seen.stream().map(DatabaseLineage::commitCount).toArray(Long[]::new))
                .addValue(map.map(ClusterMap::clusterVersion).orElse(Release.NO_CLUSTER));
    }

    @Override
    public Runnable verify(RowSet<Row> found) {
        return done::complete;
    }

    @Override
    public void fail(StoreException cause) {
        done.fail(cause);
    }
}
