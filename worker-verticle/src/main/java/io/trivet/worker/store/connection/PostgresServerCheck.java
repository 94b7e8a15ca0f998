package io.trivet.worker.store.connection;

import io.trivet.memory.PostgresSizes;
import io.trivet.postgres.OwnPostgres;
import io.trivet.worker.store.connection.StoreException.Kind;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Row;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks that a PostgreSQL server has a supported version, commits durably, has space and may be used. */
public final class PostgresServerCheck {
    private static final Logger LOG = LoggerFactory.getLogger(PostgresServerCheck.class);

    /** Marks the sessions of a process with {@code DATA_DIR}, which locks the database before it changes anything. */
    static final String LOCK_HOLDER_SETTING = "trivet.lock_holder";

    static final String USABLE_CONNECTIONS =
            "current_setting('max_connections')::int - current_setting('superuser_reserved_connections')::int";

    private static final int OLDEST = 14;
    private static final int NEWEST_TESTED = 18;
    private static final int PER_MAJOR = 10_000;

    private static final String READ_SETTINGS = """
            select current_setting('server_version_num')::int as version,
              current_setting('fsync') as fsync,
              current_setting('full_page_writes') as full_page_writes,
              current_setting('synchronous_commit') as synchronous_commit,
              current_setting('zero_damaged_pages') as zero_damaged_pages,
              pg_is_in_recovery() as standby,
                   current_setting('%s', true) is not distinct from 'true' as locked,
                   current_setting('%s', true) is not null as lock_holder,
              set_config('synchronous_commit', current_setting('synchronous_commit'), false) as held
            """.formatted(OwnPostgres.LOCKED_SETTING, LOCK_HOLDER_SETTING);

    /**
     * Writes 2 MB to a file that the rollback removes. A new table cannot conflict with the locks of a running dump. A
     * temporary table needs no extra privileges and writes almost no WAL.
     */
    private static final String PROBE_DISK_SPACE = """
            begin;
            set local temp_tablespaces = '';
            create temporary table room (filler text);
            alter table room alter column filler set storage plain;
            insert into room select repeat('x', 8000) from generate_series(1, 256);
            rollback""";

    /**
     * @param unsafeSettings the settings that were tolerated
     * @param locked whether this check keeps other processes away from the server (rule check-fence-before-confirming)
     */
    public record Passed(List<String> unsafeSettings, boolean locked) {}

    private PostgresServerCheck() {}

    /**
     * Fails if another node has locked the server, or if the server can lose commits and that is not allowed. Also
     * pins the session's {@code synchronous_commit}, because the server's configuration may change later.
     */
    public static Future<Passed> requireSafe(PgConnection connection, StoreSettings.Database database) {
        return connection
                .query(READ_SETTINGS)
                .execute()
                .recover(StoreException::failedFuture)
                .map(found -> evaluate(found.iterator().next(), database));
    }

    private static Passed evaluate(Row settings, StoreSettings.Database database) {
        int major = settings.getInteger("version") / PER_MAJOR;
        if (major < OLDEST) {
            throw new StoreException(
                    Kind.UNSUPPORTED,
                    "PostgreSQL " + major + " is too old. Use version " + OLDEST + " to " + NEWEST_TESTED);
        }
        if (settings.getBoolean("standby")) {
            throw new StoreException(
                    Kind.STATEMENT_FAILED,
                    "the PostgreSQL server is a read-only standby. Promote it, or set POSTGRES_HOST to the primary");
        }
        if (settings.getBoolean("locked") && !settings.getBoolean("lock_holder")) {
            throw new StoreException(
                    Kind.UNSUPPORTED,
                    "this PostgreSQL belongs to a node with DATA_DIR. Nothing was changed."
                            + " Set DATA_DIR instead of POSTGRES_HOST, or name another server");
        }
        List<String> unsafeSettings = unsafeSettings(settings, database);
        if (!unsafeSettings.isEmpty() && !database.allowDataLoss()) {
            throw new StoreException(
                    Kind.UNSUPPORTED,
                    "PostgreSQL can lose committed data: " + String.join(", ", unsafeSettings)
                            + ". Fix the server's configuration or, for tests only,"
                            + " set POSTGRES_ALLOW_DATA_LOSS=true.");
        }
        return new Passed(unsafeSettings, settings.getBoolean("locked"));
    }

    static boolean isTested(Row settings) {
        return settings.getInteger("version") / PER_MAJOR <= NEWEST_TESTED;
    }

    static List<String> unsafeSettings(Row settings, StoreSettings.Database database) {
        List<String> unsafeSettings = new ArrayList<>();
        for (String setting : List.of("fsync", "full_page_writes", "synchronous_commit")) {
            if (settings.getString(setting).equals("off")) {
                unsafeSettings.add(setting + " is off");
            }
        }
        if (settings.getString("zero_damaged_pages").equals("on")) {
            unsafeSettings.add("zero_damaged_pages is on");
        }
        String level = settings.getString("synchronous_commit");
        if (database.losslessFailover() && List.of("local", "remote_write").contains(level)) {
            unsafeSettings.add("synchronous_commit is " + level + ", but POSTGRES_LOSSLESS_FAILOVER needs 'on'");
        }
        return unsafeSettings;
    }

    public static Future<Void> requireConnections(PgConnection connection, int lanes) {
        return connection.query("select " + USABLE_CONNECTIONS).execute().map(found -> {
            int missing = PostgresSizes.neededConnections(lanes)
                    - found.iterator().next().getInteger(0);
            if (missing > 0) {
                throw new StoreException(
                        Kind.UNSUPPORTED,
                        "PostgreSQL allows too few connections for STORAGE_THREADS=" + lanes + ". Nothing was changed."
                                + " Raise max_connections by at least " + missing);
            }
            return null;
        });
    }

    public static Future<Void> warnWithoutChecksums(PgConnection connection) {
        return connection.query("show data_checksums").execute().map(found -> {
            if (found.iterator().next().getString(0).equals("off")) {
                LOG.warn("PostgreSQL's data checksums are off, so damage on the disk goes unnoticed."
                        + " Stop PostgreSQL and run \"pg_checksums --enable\", one server at a time.");
            }
            return null;
        });
    }

    /** On a full disk, a lane would connect, take leaderships and lose them again in an endless loop. */
    public static Future<Void> requireDiskSpace(PgConnection connection) {
        return connection
                .query(PROBE_DISK_SPACE)
                .execute()
                .recover(StoreException::failedFuture)
                .mapEmpty();
    }
}
