package io.trivet.worker.store;

import io.trivet.worker.store.StoreException.Kind;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Row;
import java.util.ArrayList;
import java.util.List;

/** Whether a server may be trusted with what was acknowledged. */
final class PostgresServerCheck {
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
              set_config('synchronous_commit', current_setting('synchronous_commit'), false) as held""";

    private PostgresServerCheck() {}

    /**
     * Also holds the session to the {@code synchronous_commit} that it was found with: the server's configuration may
     * be changed while we are connected. Returns what is wrong and was allowed.
     */
    static Future<List<String>> requireDurability(PgConnection connection, boolean allowDataLoss) {
        return connection
                .query(READ_SETTINGS)
                .execute()
                .recover(cause -> Future.failedFuture(Failures.from(cause)))
                .map(found -> evaluate(found.iterator().next(), allowDataLoss));
    }

    private static List<String> evaluate(Row settings, boolean allowDataLoss) {
        int major = settings.getInteger("version") / PER_MAJOR;
        if (major < OLDEST) {
            throw new StoreException(
                    Kind.UNSUPPORTED,
                    "PostgreSQL " + major + " is too old: it has to be " + OLDEST + " to " + NEWEST_TESTED);
        }
        if (settings.getBoolean("standby")) {
            throw new StoreException(Kind.STATEMENT_FAILED, "this PostgreSQL is a standby, which takes no writes");
        }
        List<String> unsafeSettings = unsafeSettings(settings);
        if (!unsafeSettings.isEmpty() && !allowDataLoss) {
            throw new StoreException(
                    Kind.UNSUPPORTED,
                    "PostgreSQL may lose what it has acknowledged: " + String.join(", ", unsafeSettings));
        }
        return unsafeSettings;
    }

    private static List<String> unsafeSettings(Row settings) {
        List<String> unsafeSettings = new ArrayList<>();
        for (String setting : List.of("fsync", "full_page_writes", "synchronous_commit")) {
            if (settings.getString(setting).equals("off")) {
                unsafeSettings.add(setting + " is off");
            }
        }
        if (settings.getString("zero_damaged_pages").equals("on")) {
            unsafeSettings.add("zero_damaged_pages is on");
        }
        return unsafeSettings;
    }
}
