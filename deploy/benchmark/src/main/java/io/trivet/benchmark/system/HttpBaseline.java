package io.trivet.benchmark.system;

import io.trivet.benchmark.load.Http;
import io.trivet.benchmark.load.Load;
import io.trivet.benchmark.load.Waits;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.deploy.tools.UserError;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** An empty route of vertx-web, in a Java like a worker's: what is above us. */
public final class HttpBaseline implements SystemUnderTest {
    private static final int LOWEST_PORT = 19_000;
    private static final int PORTS = 4;
    private static final Duration TIMEOUT = Duration.ofSeconds(30);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    private final BenchmarkContext context;
    private final List<Integer> ports;
    private final Process process;

    private HttpBaseline(BenchmarkContext context, List<Integer> ports, Process process) {
        this.context = context;
        this.ports = ports;
        this.process = process;
    }

    /** @param bytes that it answers to whoever reads */
    public static HttpBaseline start(BenchmarkContext context, int bytes) {
        List<Integer> ports = WorkDirectory.freePorts(LOWEST_PORT, PORTS);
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
            throw new UserError("The empty route cannot be started (" + e.getMessage() + ").");
        }
    }

    private void awaitStart() {
        long startNanos = System.nanoTime();
        while (!ports.stream().allMatch(this::answers)) {
            if (context.cancellation().await(POLL_INTERVAL) || System.nanoTime() - startNanos > TIMEOUT.toNanos()) {
                close();
                context.cancellation().throwIfCancelled();
                throw new UserError("The empty route does not answer within " + TIMEOUT.toSeconds() + " s.");
            }
        }
    }

    private boolean answers(int port) {
        return Waits.result(
                "the empty route",
                TIMEOUT,
                context.http().get(port, "/v1/kv/-").map(Http.Answer::isOk).otherwise(false));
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
}
