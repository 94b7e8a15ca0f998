package io.trivet.worker.store;

import io.trivet.core.topology.ClusterMap;
import io.trivet.worker.store.connection.PostgresConnections;
import io.trivet.worker.store.connection.StoreContext;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/** The identity of a worker's database, and the newest cluster map in it. */
public record SavedMap(UUID identity, Optional<ClusterMap> map) {
    private static final long TIMEOUT_SECONDS = 10;

    /** Does not disturb a running worker. */
    public static Future<SavedMap> read(StoreContext context) {
        return PostgresConnections.open(context, "refill", 1)
                .compose(connection -> read(connection)
                        .timeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .onComplete(done -> PostgresConnections.close(connection)));
    }

    static Future<SavedMap> read(PgConnection connection) {
        return connection
                .query("select identity, map from node")
                .execute()
                .map(node ->
                        new SavedMap(node.iterator().next().getUUID("identity"), WorkerStartupTransaction.map(node)));
    }
}
