package io.trivet.worker.store.connection;

import io.trivet.worker.store.connection.StoreException.Kind;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Row;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Rejects a database whose PostgreSQL has failed over, unless the operator has declared that failovers lose nothing.
 *
 * <p>The commit count cannot decide this. If a worker dies together with its primary, no other worker may have seen its
 * last commits. So the database stores the timeline that it was last used on, and each promotion of a standby starts
 * another timeline. A rejection changes nothing, so it holds for every later start too.
 */
public final class PromotedDatabaseCheck {
    /** Takes the timeline from the current WAL file, because the control file can lag behind after a failover. */
    public static final String TIMELINE =
            "('x' || substr(pg_walfile_name(pg_current_wal_lsn()), 1, 8))::bit(32)::bigint";

    private static final Logger LOG = LoggerFactory.getLogger(PromotedDatabaseCheck.class);

    /** A promotion never leads to this timeline, but {@code pg_upgrade} returns to it. */
    private static final long FIRST_TIMELINE = 1;

    private PromotedDatabaseCheck() {}

    /** Also fails on a standby, which has no current WAL file. */
    public static Future<Void> require(PgConnection connection, StoreSettings.Database settings) {
        return connection
                .query("select timeline as accepted, " + TIMELINE + " as found from node")
                .execute()
                .compose(timelines -> decide(connection, timelines.iterator().next(), settings));
    }

    private static Future<Void> decide(PgConnection connection, Row timelines, StoreSettings.Database settings) {
        long accepted = timelines.getLong("accepted");
        long found = timelines.getLong("found");
        if (found == accepted) {
            return Future.succeededFuture();
        }
        if (found != FIRST_TIMELINE && !settings.losslessFailover()) {
            return Future.failedFuture(new StoreException(
                    Kind.OUTDATED,
                    "its PostgreSQL has failed over and may have lost commits (if the standby was synchronous,"
                            + " set POSTGRES_LOSSLESS_FAILOVER=true to keep the data)"));
        }
        LOG.info("PostgreSQL has changed from timeline {} to {}, by a failover or an upgrade", accepted, found);
        return connection.query("update node set timeline = " + found).execute().mapEmpty();
    }
}
