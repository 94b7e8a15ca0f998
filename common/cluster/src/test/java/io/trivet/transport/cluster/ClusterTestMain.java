package io.trivet.transport.cluster;

import io.trivet.settings.HostPort;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Runs a {@link ClusterTestNode} in its own process. It prints events and reads commands until its input ends. */
public final class ClusterTestMain {
    private ClusterTestMain() {}

    /** Separates events from log lines in the output. */
    static final String EVENT_PREFIX = "@ ";

    public static void main(String[] args) throws IOException {
        HostPort self = parseHostPort(args[1]);
        List<HostPort> seedNodes = Arrays.stream(args[2].split(","))
                .map(ClusterTestMain::parseHostPort)
                .toList();
        ClusterSettings settings = new ClusterSettings(
                "test",
                self.host(),
                self.port(),
                seedNodes,
                Optional.of(0),
                Duration.ofSeconds(5),
                tlsSettings(
                        Optional.ofNullable(System.getProperty("certificates")).map(Path::of)));
        Vertx local = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        ClusterTestNode node =
                new ClusterTestNode(args[0], settings, local, line -> System.out.println(EVENT_PREFIX + line));
        node.start().onFailure(cause -> {
            boolean permanent = cause instanceof JoinFailedException failure && failure.isPermanent();
            System.out.println(EVENT_PREFIX + "failed " + (permanent ? "permanently " : "") + cause.getMessage());
        });
        runCommands(node);
        Runtime.getRuntime().halt(0);
    }

    public static ClusterTlsSettings tlsSettings(Optional<Path> certificates) {
        return new ClusterTlsSettings(certificates, ClusterTlsSettings.DEFAULT.certificateName(), false);
    }

    private static HostPort parseHostPort(String text) {
        int colon = text.lastIndexOf(':');
        return new HostPort(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1)));
    }

    /** The CPU time of Hazelcast's I/O threads. */
    public static long millisOfIoThreads() {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long nanos = Arrays.stream(threads.getThreadInfo(threads.getAllThreadIds()))
                .filter(thread -> thread != null && thread.getThreadName().contains(".IO.thread-"))
                .mapToLong(thread -> threads.getThreadCpuTime(thread.getThreadId()))
                .sum();
        return TimeUnit.NANOSECONDS.toMillis(nanos);
    }

    private static void runCommands(ClusterTestNode node) throws IOException {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            switch (line) {
                case "quiet" -> node.ask(false);
                case "ask" -> node.ask(true);
                case "report" -> node.report();
                case "io" -> System.out.println(EVENT_PREFIX + "io " + millisOfIoThreads());
                default -> System.out.println(EVENT_PREFIX + "unknown command " + line);
            }
        }
    }
}
