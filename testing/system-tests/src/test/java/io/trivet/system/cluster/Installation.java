package io.trivet.system.cluster;

import io.trivet.fixture.TestRun;
import io.trivet.local.cluster.LocalCluster;
import io.trivet.local.tools.HttpAccess;
import io.trivet.postgres.FileTrees;
import io.trivet.simulation.mutant.NextRelease;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One build of Trivet, which can start the nodes of a local cluster. */
public record Installation(Path directory) {
    public static final Installation CURRENT = new Installation(TestRun.INSTALLATION);

    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    /** Turns a copy of the current build into the {@link NextRelease}. Call this after a cluster has started. */
    public static Installation next(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(CURRENT.directory)) {
            for (Path file : files.toList()) {
                Path copy = directory.resolve(CURRENT.directory.relativize(file));
                Files.copy(file, copy, StandardCopyOption.COPY_ATTRIBUTES, StandardCopyOption.REPLACE_EXISTING);
            }
        }
        NextRelease.patch(directory.resolve("lib"));
        // A file in place of the cache keeps the launcher from making a class archive, which is too slow here.
        FileTrees.delete(directory.resolve("lib/cache"));
        Files.createFile(directory.resolve("lib/cache"));
        return new Installation(directory);
    }

    /** Stops the node with SIGTERM if it runs, starts it with this build, and waits until it is ready. */
    public void restart(LocalTestCluster cluster, String node) {
        ProcessFaults.process(cluster.data().resolve(node)).ifPresent(process -> process.stop(TIMEOUT));
        new LocalCliDriver(launcher(), cluster.data()).run("start", node);
    }

    /** Runs {@code trivet} against this node, and fails with its output unless it succeeds. */
    public String trivet(LocalTestCluster cluster, String node, String... arguments) {
        int port = cluster.node(node).port();
        HttpAccess access = LocalCluster.findAccess(cluster.data(), port).orElse(HttpAccess.PLAIN);
        Map<String, String> environment = new HashMap<>(Map.of("TRIVET_URL", access.url(port)));
        access.authorization().ifPresent(header -> {
            environment.put("TRIVET_TOKEN", header.substring("Bearer ".length()));
            environment.put(
                    "TRIVET_CACERT", cluster.data().resolve("certs/ca.crt").toString());
        });
        return new HostShell(environment, TIMEOUT)
                .run(Stream.concat(Stream.of(command()), Stream.of(arguments)).toList())
                .replaceFirst("Picked up JAVA_TOOL_OPTIONS: .*\n", "");
    }

    public List<String> launcher() {
        return List.of(command(), "local");
    }

    public String command() {
        return directory.resolve("bin/trivet").toString();
    }
}
