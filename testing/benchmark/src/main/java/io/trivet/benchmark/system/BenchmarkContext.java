package io.trivet.benchmark.system;

import io.trivet.benchmark.load.Load;
import io.trivet.benchmark.load.WrkLoad;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.LocalPorts;
import io.trivet.local.tools.Terminal;
import io.trivet.local.tools.UserError;
import io.trivet.postgres.PostgresAccess;
import io.trivet.support.BlockingWait;
import io.trivet.support.LocalHttpClient;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpResponseExpectation;
import io.vertx.core.http.RequestOptions;
import io.vertx.pgclient.PgConnectOptions;
import io.vertx.pgclient.PgConnection;
import io.vertx.sqlclient.Row;
import io.vertx.sqlclient.RowSet;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The resources that all measured systems share: the work directory, HTTP and SQL clients, and the terminal. */
public record BenchmarkContext(
        WorkDirectory directory,
        Path wrkScript,
        Vertx vertx,
        LocalHttpClient http,
        Terminal terminal,
        Cancellation cancellation)
        implements AutoCloseable {
    private static final Duration HTTP_TIMEOUT = Duration.ofSeconds(10);
    private static final int MAX_CONNECTIONS_PER_NODE = 256;
    private static final int BEGINNING_BYTES = 1024;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
    private static final String ERASE_LINE = "\r\033[K";

    public static BenchmarkContext open(WorkDirectory directory, Terminal terminal, Cancellation cancellation) {
        Path wrkScript = directory.extractResource("load.lua");
        Vertx vertx = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        LocalHttpClient http = new LocalHttpClient(vertx, HTTP_TIMEOUT, MAX_CONNECTIONS_PER_NODE);
        return new BenchmarkContext(directory, wrkScript, vertx, http, terminal, cancellation);
    }

    /** @param api the request format, {@code trivet}, {@code etcd} or {@code consul} */
    public Load wrk(Measurement measurement, String api, List<Integer> ports, int round) {
        DataSet data = measurement.data();
        List<String> arguments = List.of(
                api,
                Integer.toString(measurement.workload().readPercent()),
                Integer.toString(measurement.workload().deletePercent()),
                data.prefix(),
                Integer.toString(data.keys()),
                Integer.toString(data.minValueBytes()),
                Integer.toString(data.valueBytes()),
                measurement.workload() == Measurement.Workload.SKEWED ? "skewed" : "uniform");
        return new WrkLoad(wrkScript, ports, measurement.connections(), arguments, round, cancellation);
    }

    /** Blocks for the result. Every failure becomes a {@link UserError} that names the activity. */
    public <T> T await(String activity, Duration timeout, Future<T> future) {
        return BlockingWait.described(activity, timeout, future);
    }

    /** Returns a paused response. It sends from the event loop, so that no data arrives before the pause. */
    Future<HttpClientResponse> openStream(HttpMethod method, int port, String path, Buffer body) {
        RequestOptions options = new RequestOptions().setMethod(method).setAbsoluteURI(LocalPorts.url(port) + path);
        return Future.future(opened -> vertx.runOnContext(ignored -> http.send(options, body)
                .expecting(HttpResponseExpectation.SC_OK)
                .map(HttpClientResponse::pause)
                .onComplete(opened)));
    }

    /** Receives a whole response, but keeps only the beginning of its body. That saves CPU time. */
    Future<LocalHttpClient.Response> readBeginning(RequestOptions options) {
        return Future.future(read -> vertx.runOnContext(ignored -> http.send(options, Buffer.buffer())
                .compose(BenchmarkContext::beginning)
                .onComplete(read)));
    }

    private static Future<LocalHttpClient.Response> beginning(HttpClientResponse response) {
        Buffer kept = Buffer.buffer(BEGINNING_BYTES);
        response.handler(
                chunk -> kept.appendBuffer(chunk, 0, Math.min(chunk.length(), BEGINNING_BYTES - kept.length())));
        Optional<String> etag = Optional.ofNullable(response.getHeader("ETag"));
        return response.end().map(new LocalHttpClient.Response(response.statusCode(), etag, Optional.empty(), kept));
    }

    /** Polls until a GET of the path succeeds on every port. Returns false after the timeout. */
    boolean awaitReady(List<Integer> ports, String path, Duration timeout) {
        long startNanos = System.nanoTime();
        while (!ports.stream().allMatch(port -> await("Probing port " + port, timeout, http.isOk(port, path)))) {
            cancellation.sleep(POLL_INTERVAL);
            if (System.nanoTime() - startNanos > timeout.toNanos()) {
                return false;
            }
        }
        return true;
    }

    /** Adds up all series of a metric on these nodes. */
    long sumMetric(List<Integer> ports, String name) {
        return ports.stream()
                .map(port -> await("Reading metrics", HTTP_TIMEOUT, http.get(port, "/metrics")))
                .mapToLong(response -> sumMetric(response.text(), name))
                .sum();
    }

    static long sumMetric(String metrics, String name) {
        return metrics.lines()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> (long) Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .reduce(Long::sum)
                .orElseThrow(() -> new UserError("A node does not report the metric " + name + "."));
    }

    /** Runs SQL on a temporary connection. */
    Future<RowSet<Row>> query(PostgresAccess database, String sql) {
        PgConnectOptions options = new PgConnectOptions()
                .setHost(database.host())
                .setPort(database.port())
                .setDatabase(database.database())
                .setUser(database.user())
                .setPassword(database.password());
        return PgConnection.connect(vertx, options)
                .compose(connection -> connection.query(sql).execute().eventually(connection::close));
    }

    /** Shows a line that the next output replaces. Prints nothing if the output is redirected. */
    public void showProgress(String activity) {
        if (terminal.interactive()) {
            terminal.showProgress(activity + " ... ");
        }
    }

    public void println(String line) {
        eraseProgress();
        terminal.println(line);
    }

    private void eraseProgress() {
        if (terminal.interactive()) {
            terminal.print(ERASE_LINE);
        }
    }

    @Override
    public void close() {
        eraseProgress();
        vertx.close();
    }
}
