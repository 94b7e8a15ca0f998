package io.trivet.worker.store;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.fixture.Waits;
import io.trivet.postgres.PostgresAccess;
import io.trivet.postgres.PostgresServer;
import io.trivet.worker.store.connection.StoreContext;
import io.trivet.worker.store.connection.StoreSettings;
import io.vertx.core.Future;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.Tuple;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Lets a test run SQL on a real PostgreSQL server and start workers on it. */
final class TestDatabase implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TestDatabase.class);
    private static final int LANES = 1;

    private final PostgresServer server;
    private final StoreTestLoop loop = new StoreTestLoop();
    private final List<StoreTestLoop> workers = new ArrayList<>();

    TestDatabase(PostgresServer server) {
        this.server = server;
    }

    PostgresServer server() {
        return server;
    }

    PgConnectOptions options() {
        PostgresAccess access = server.superuserAccess();
        return new PgConnectOptions()
                .setHost(access.host())
                .setPort(access.port())
                .setDatabase(access.database())
                .setUser(access.user())
                .setPassword(access.password());
    }

    /** Overrides the role defaults that tests change. */
    private PgConnectOptions psql() {
        return options()
                .addProperty("client_min_messages", "error")
                .addProperty("default_transaction_read_only", "off")
                .addProperty("statement_timeout", "0");
    }

    /** Runs a statement in a new session. */
    List<Row> sql(String sql, Object... parameters) {
        return loop.get(() -> PgConnection.connect(loop.vertx(), psql())
                .compose(connection -> connection
                        .preparedQuery(sql)
                        .execute(Tuple.from(parameters))
                        .<List<Row>>map(found -> {
                            List<Row> rows = new ArrayList<>();
                            found.forEach(rows::add);
                            return rows;
                        })
                        .eventually(connection::close)));
    }

    /** Opens a session that stays open. */
    PgConnection session() {
        return loop.get(() -> PgConnection.connect(loop.vertx(), psql()))
                .exceptionHandler(cause -> LOG.debug("a session of a test has ended", cause));
    }

    PgConnection session(Map<String, String> settings) {
        PgConnectOptions options = options();
        settings.forEach(options::addProperty);
        return loop.get(() -> PgConnection.connect(loop.vertx(), options));
    }

    List<Row> sql(PgConnection session, String sql) {
        return loop.get(() -> session.query(sql).execute().map(found -> {
            List<Row> rows = new ArrayList<>();
            found.forEach(rows::add);
            return rows;
        }));
    }

    /** Tests log in often, and each login hashes the password 4,096 times. Since version 16, once is possible. */
    void makeLoginsCheap() {
        PostgresAccess access = server.superuserAccess();
        sql(
                session(),
                "select set_config(name, '1', false) from pg_settings where name = 'scram_iterations';" + " alter role "
                        + access.user() + " password '" + access.password() + "'");
    }

    /** Terminates all other sessions and drops all tables. */
    void empty() {
        sql("select pg_terminate_backend(pid, 5000) from pg_stat_activity"
                + " where datname = current_database() and pid <> pg_backend_pid()");
        sql("drop schema public cascade");
        sql("create schema public");
    }

    /** Returns all stored keys in index order. */
    List<String> keys() {
        return sql("select key from entries order by partition, key_bytes").stream()
                .map(row -> row.getString(0))
                .toList();
    }

    /** Repeats the query until it returns a row. */
    void await(String request) {
        Waits.within(Duration.ofSeconds(20))
                .alias(request)
                .until(() -> !sql(request).isEmpty());
    }

    /** Changes a server setting until {@link #reset}. */
    void configure(String setting, String value) {
        sql("alter system set " + setting + " = " + value);
        sql("select pg_reload_conf()");
        await("select 1 where current_setting('" + setting + "') = " + value);
    }

    void reset() {
        sql("alter system reset all");
        sql("select pg_reload_conf()");
    }

    /** Opens the database as a newly started worker would. */
    WorkerRun start() {
        return start(LANES, StoreSettings.DEFAULT);
    }

    WorkerRun start(int lanes, StoreSettings settings) {
        return Waits.await(starting(lanes, settings));
    }

    Future<WorkerRun> starting() {
        return starting(LANES, StoreSettings.DEFAULT);
    }

    Future<WorkerRun> starting(int lanes, StoreSettings settings) {
        PgConnectOptions options = options();
        return new WorkerRun(newLoop(), () -> options, settings, lanes).start();
    }

    WorkerRun start(PgConnectOptions options) {
        return Waits.await(starting(() -> options, StoreSettings.DEFAULT));
    }

    Future<WorkerRun> starting(Supplier<PgConnectOptions> server, StoreSettings settings) {
        return new WorkerRun(newLoop(), server, settings, LANES).start();
    }

    private StoreTestLoop newLoop() {
        StoreTestLoop workerLoop = new StoreTestLoop();
        workers.add(workerLoop);
        return workerLoop;
    }

    @Override
    public void close() {
        workers.forEach(StoreTestLoop::close);
        workers.clear();
        loop.close();
    }

    /** The database side of one run of a worker. */
    static final class WorkerRun {
        private final StoreTestLoop loop;
        private final StoreContext context;
        private final int lanes;
        private final List<String> exitReasons = new ArrayList<>();
        private Optional<WorkerDatabase> database = Optional.empty();

        WorkerRun(StoreTestLoop loop, Supplier<PgConnectOptions> server, StoreSettings settings, int lanes) {
            this.loop = loop;
            this.lanes = lanes;
            this.context = new StoreContext(loop.vertx(), server, settings, loop.scheduler());
        }

        private Future<WorkerRun> start() {
            return loop.onLoop(
                            () -> WorkerDatabase.open(context, lanes, reason -> exitReasons.add(reason.getMessage())))
                    .map(opened -> {
                        database = Optional.of(opened);
                        return this;
                    });
        }

        /** Stops this run, and empties its database as {@code trivet refill} does. */
        void stopAndErase() {
            loop.get(() -> database().close());
            Waits.within(Duration.ofSeconds(20))
                    .alias("the end of the session that holds the lock")
                    .ignoreExceptions()
                    .untilAsserted(() -> loop.get(() -> openEraser().compose(DatabaseEraser::erase)));
        }

        Future<DatabaseEraser> openEraser() {
            return loop.onLoop(() -> DatabaseEraser.open(context));
        }

        StoreTestLoop loop() {
            return loop;
        }

        WorkerDatabase database() {
            return database.orElseThrow();
        }

        WorkerRun withListIndex() {
            loop.get(() -> database().maintainListIndex(Long.MAX_VALUE));
            return this;
        }

        WorkerDatabase.StartState startState() {
            return database().startState();
        }

        List<String> exitReasons() {
            return exitReasons;
        }

        /** Returns this run's lineage with another commit count. */
        DatabaseLineage lineage(long commitCount) {
            DatabaseLineage own = startState().lineage();
            return new DatabaseLineage(own.identity(), own.incarnation(), own.nonce(), commitCount);
        }

        EventLoopStore connect() {
            return connect(0, startState().lineage());
        }

        EventLoopStore connect(int lane, DatabaseLineage known) {
            return new EventLoopStore(loop, Waits.await(connecting(lane, known)));
        }

        Future<PostgresStore> connecting(int lane, DatabaseLineage known) {
            return loop.onLoop(() -> PostgresStore.connect(context, lane, lanes, known));
        }
    }
}
