package io.trivet.system.damage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.ClusterStatus;
import io.trivet.fixture.Waits;
import io.trivet.postgres.OwnPostgres;
import io.trivet.postgres.PostgresAccess;
import io.trivet.postgres.PostgresServer;
import io.trivet.postgres.ProcessControl;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.HostShell;
import io.trivet.system.cluster.Installation;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.cluster.TestHttpClient;
import io.trivet.system.cluster.TestHttpClient.Answer;
import io.trivet.system.cluster.TestHttpClient.Request;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;

/** One of three nodes with {@code DATA_DIR}. It is a child of the test, so that the test sees its exit code. */
public final class DataDirNode {

    static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final ClientEventLoop loop;
    private final TestHttpClient http;
    private final NodeUnderTest address;
    private final Path dataDir;
    private final Path config;
    private final Path log;
    private Process process;
    private int logStart;

    /** @param ports the first of ten free ports */
    public DataDirNode(ClientEventLoop loop, Path home, int ports, int number) throws IOException {
        this.loop = loop;
        http = new TestHttpClient(loop.vertx());
        address = new NodeUnderTest("w" + number, ports + number);
        dataDir = home.resolve(address.name());
        log = Files.createDirectories(Path.of("target", "damage-logs")).resolve(address.name() + ".log");
        Files.writeString(log, "");
        JsonObject settings = JsonObject.of("NAME", address.name(), "DATA_DIR", dataDir.toString())
                .put("HTTP_PORT", address.port())
                .put("CLUSTER_PORT", ports + 3 + number)
                .put("SEED_NODES", "127.0.0.1:%d,127.0.0.1:%d,127.0.0.1:%d".formatted(ports + 4, ports + 5, ports + 6))
                .put("MAP_VOTERS", "w1,w2,w3")
                .put("MEMORY", "1GiB")
                .put("PARTITIONS", 3)
                .put("AUTO_REFILL", false)
                .put("PURGE_AFTER", "1s")
                // A leader's cache would hide the damage.
                .put("WORKER_CACHE_SIZE", "0B");
        config = Files.writeString(home.resolve(address.name() + ".json"), settings.encode());
    }

    /** Takes effect at the next start. */
    public void allowAutomaticRefill() throws IOException {
        JsonObject settings = new JsonObject(Files.readString(config));
        settings.remove("AUTO_REFILL");
        Files.writeString(config, settings.encode());
    }

    public void start() throws IOException {
        logStart = Files.readAllLines(log).size();
        process = new ProcessBuilder(Installation.CURRENT.command(), "server", "--config", config.toString())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start();
    }

    public void stop() {
        process.destroy();
        await("the end", () -> !isAlive() && !postgres().isRunning());
    }

    public void kill() {
        process.destroyForcibly().onExit().join();
        postgres().kill();
    }

    /** Waits until PostgreSQL runs, and ends it with a segmentation fault. */
    public void crashPostgres() {
        String query = "select pid from pg_stat_activity where backend_type = 'checkpointer'";
        await(
                "the readiness",
                () -> postgres().isRunning() && get("/health/ready").status() == 200);
        int pid = Waits.within(TIMEOUT)
                .ignoreExceptions()
                .until(() -> sql("postgres", query).iterator().next().getInteger(0), found -> true);
        ProcessControl server = postgres().process().orElseThrow();
        new HostShell(Map.of(), TIMEOUT).run("sh", "-c", "kill -s SEGV " + pid);
        assertTrue(server.awaitExit(TIMEOUT));
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    /** Returns true once the node is ready and no replica is missing, or false once the node has exited. */
    public boolean awaitServing() {
        await(
                "the readiness or the exit",
                () -> !isAlive() || get("/health/ready").status() == 200 && isSettled());
        return isAlive();
    }

    private boolean isSettled() {
        Answer answer = get("/v1/cluster");
        if (answer.status() != 200) {
            return false;
        }
        ClusterStatus status = ClusterStatus.of(new JsonObject(answer.content()).getMap());
        return status.partitions().areSettled()
                && status.nodes().stream().allMatch(node -> node.storage().replicas() > 0);
    }

    /** Waits for exit code 3, and returns the line of the log that names the command. */
    public String awaitExitForRefill() throws IOException {
        await("the exit", () -> !isAlive());
        assertEquals(3, process.exitValue(), "the exit code; see " + log);
        return Files.readAllLines(log).stream()
                .skip(logStart)
                .filter(line -> line.contains("run 'trivet refill' with this worker's settings"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("The exit does not name the command; see " + log));
    }

    public void refill() throws IOException {
        stop();
        new HostShell(Map.of(), TIMEOUT).run(Installation.CURRENT.command(), "refill", "--yes", "--config=" + config);
        deleteOldDatabases();
        start();
        assertTrue(awaitServing(), "The refilled node has exited; see " + log);
    }

    /** Acts as the supervisor of a node that sets its database aside, and waits for the end of the refill. */
    public void awaitAutomaticRefill() throws IOException {
        await("the exit", () -> !isAlive());
        assertEquals(42, process.exitValue(), "the exit code; see " + log);
        start();
        assertTrue(awaitServing(), "The refilled node has exited; see " + log);
    }

    public void deleteOldDatabases() {
        new HostShell(Map.of(), TIMEOUT).run("sh", "-c", "rm -r \"$0\"/postgres-until-*", dataDir.toString());
    }

    /** PostgreSQL cannot start afterwards. */
    public void deleteWal() {
        new HostShell(Map.of(), TIMEOUT)
                .run(
                        "sh",
                        "-c",
                        "rm \"$0\"/0*",
                        OwnPostgres.walDirectory(dataDir).toString());
    }

    public void awaitText(String path, String text, boolean isShown) {
        await("'" + text + "' in " + path, () -> {
            Answer answer = get(path);
            return answer.status() == 200 && answer.content().contains(text) == isShown;
        });
    }

    /** The status is 0 without a response. */
    Future<Answer> send(Request request) {
        return loop.submit(() -> http.send(address, request))
                .otherwise(cause -> new Answer(0, Optional.empty(), Optional.empty(), cause.toString()));
    }

    Answer get(String path) {
        return Waits.await(path, TIMEOUT, send(Request.get(path)));
    }

    ProcessControl control() {
        return new ProcessControl(process.pid(), config.toString());
    }

    PostgresServer postgres() {
        return PostgresServer.in(OwnPostgres.home(dataDir));
    }

    RowSet<Row> sql(String database, String sql) {
        PostgresAccess access = postgres().superuserAccess();
        PgConnectOptions options = new PgConnectOptions()
                .setHost(postgres().home().toString())
                .setDatabase(database)
                .setUser(access.user())
                .setPassword(access.password());
        return Waits.await(
                sql,
                TIMEOUT,
                loop.submit(() -> PgConnection.connect(loop.vertx(), options)
                        .compose(connection -> connection.query(sql).execute().eventually(connection::close))));
    }

    private void await(String what, Callable<Boolean> condition) {
        Waits.within(TIMEOUT)
                .pollInterval(Duration.ofMillis(100))
                .alias(what + " of " + address)
                .until(condition);
    }
}
