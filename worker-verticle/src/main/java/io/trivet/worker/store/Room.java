package io.trivet.worker.store;

import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;

/**
 * Tries whether the server's disk has room. On a full one a lane would connect, take leaderships, and lose them with
 * its first commit that needs a new page; over and over.
 */
final class Room {
    /**
     * Two megabytes, in a file that the rollback removes again. The table is made anew each time: so nothing is locked
     * that a dump may read. And it is temporary, which needs no rights, and of which next to nothing is logged.
     */
    private static final String PROBE_DISK_SPACE = """
            begin;
            set local temp_tablespaces = '';
            create temporary table room (filler text);
            alter table room alter column filler set storage plain;
            insert into room select repeat('x', 8000) from generate_series(1, 256);
            rollback""";

    private Room() {}

    static Future<Void> requireDiskSpace(PgConnection connection) {
        return connection
                .query(PROBE_DISK_SPACE)
                .execute()
                .recover(cause -> Future.failedFuture(Failures.from(cause)))
                .mapEmpty();
    }
}
