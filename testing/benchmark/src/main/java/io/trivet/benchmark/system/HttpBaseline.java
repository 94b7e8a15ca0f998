package io.trivet.benchmark.system;

import io.trivet.benchmark.load.Load;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.benchmark.system.ProcessStatistics.ProcessKind;
import io.trivet.local.tools.UserError;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An empty vertx-web route in a JVM configured like a worker's. It shows the cost of HTTP alone. */
public final class HttpBaseline implements SystemUnderTest {
    private static final int LOWEST_PORT = 19_000;
    private static final int PORTS = 4;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);

    private final BenchmarkContext context;
    private final List<Integer> ports;
    private final Process process;

    private HttpBaseline(BenchmarkContext context, List<Integer> ports, Process process) {
        this.context = context;
        this.ports = ports;
        this.process = process;
    }

    /**
     * @param bytes the size of the response to a GET
     */
    public static HttpBaseline start(BenchmarkContext context, int bytes) {
        List<Integer> ports = BenchmarkContext.freePorts(LOWEST_PORT, PORTS);
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> command = new ArrayList<>(List.of(java, "-XX:+UseSerialGC", "-Xms32m", "-Xmx192m"));
        command.addAll(List.of("-cp", System.getProperty("java.class.path"), EmptyRouteServer.class.getName()));
        command.add(Integer.toString(bytes));
        ports.forEach(port -> command.add(Integer.toString(port)));
        try {
            Process process = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectOutput(context.directory().resolve("route.log").toFile())
                    .start();
            HttpBaseline route = new HttpBaseline(context, ports, process);
            route.awaitStart();
            return route;
        } catch (IOException e) {
            throw new UserError("Cannot start the HTTP baseline (" + e.getMessage() + ").");
        }
    }

    private void awaitStart() {
        try {
            if (!context.awaitReady(ports, "/v1/kv/-", TIMEOUT)) {
                throw new UserError("The HTTP baseline was not ready within " + TIMEOUT.toSeconds() + " s.");
            }
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    @Override
    public Load createLoad(Measurement measurement, int round) {
        return context.wrk(measurement, "trivet", ports, round);
    }

    @Override
    public Map<ProcessKind, List<Long>> processes() {
        return Map.of(ProcessKind.ROUTE, List.of(process.pid()));
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    /**
     * The server process, which reads each request and responds immediately. It has one event loop and one port for
     * each worker of a default Trivet cluster.
     */
    public static final class EmptyRouteServer extends VerticleBase {
        private static final String PORT = "port";
        private static final String BYTES = "bytes";

        /** Exits when standard input closes, so that the server never outlives the benchmark. */
        public static void main(String[] arguments) throws IOException {
            Vertx vertx = Vertx.vertx();
            List<String> values = List.of(arguments);
            int bytes = Integer.parseInt(values.get(0));
            values.subList(1, values.size()).forEach(port -> {
                JsonObject config =
                        new JsonObject().put(PORT, Integer.valueOf(port)).put(BYTES, bytes);
                vertx.deployVerticle(new EmptyRouteServer(), new DeploymentOptions().setConfig(config))
                        .onFailure(failure -> System.exit(1));
            });
            System.in.transferTo(OutputStream.nullOutputStream());
            System.exit(0);
        }

        @Override
        public Future<?> start() {
            Router router = Router.router(vertx);
            Buffer content = Buffer.buffer(DataSet.randomText(config().getInteger(BYTES)));
            router.route("/v1/kv/*").handler(context -> respond(context, content));
            return vertx.createHttpServer().requestHandler(router).listen(config().getInteger(PORT), "127.0.0.1");
        }

        private static void respond(RoutingContext context, Buffer content) {
            if (context.request().method() == HttpMethod.GET) {
                context.response().end(content);
            } else {
                context.request().body().onSuccess(read -> context.response().end());
            }
        }
    }
}
