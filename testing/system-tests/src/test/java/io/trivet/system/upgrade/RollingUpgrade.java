package io.trivet.system.upgrade;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.system.cluster.Installation;
import io.trivet.system.cluster.LocalTestCluster;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.load.UnretriedLoad;
import io.trivet.system.support.TimedWait;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.function.Executable;

/** Takes the steps of docs/how-to/upgrade.md on a local cluster with three workers, and moves its clients aside. */
public record RollingUpgrade(
        LocalTestCluster cluster,
        UnretriedCalls operator,
        Installation previous,
        Installation next,
        UnretriedLoad load,
        Consumer<String> log) {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    public void upgrade(String... names) {
        List.of(names).forEach(name -> install(next, leave(name)));
    }

    public void goBack(String... names) {
        List.of(names).forEach(name -> install(previous, leave(name)));
    }

    private void install(Installation release, NodeUnderTest node) {
        release.restart(cluster, node.name());
        load.start(node);
        load.awaitServed();
        log.accept(node.name() + " runs the " + (release == next ? "next" : "previous") + " release.");
    }

    /** The node's clients stop first, as a load balancer would make them. A 409 asks the operator to try again. */
    private NodeUnderTest leave(String name) {
        NodeUnderTest node = cluster.node(name);
        load.stop(node);
        TimedWait.until(
                "waiting until " + name + " may leave",
                TIMEOUT,
                () -> Optional.of(operator.send(node, "POST /v1/leave"))
                        .filter(response -> response.status() != 204)
                        .map(Object::toString));
        return node;
    }

    public void refuseFinalization(String olderNode) {
        assertFails("These nodes still run an older release: " + olderNode, () -> trivet("upgrade", "finalize"));
    }

    public void finalizeUpgrade(int version) {
        awaitStatus("run 'trivet upgrade finalize'");
        trivet("upgrade", "finalize");
        awaitStatus("The cluster has version " + version + ".");
        load.awaitServed();
        log.accept("The upgrade is finalized.");
    }

    private void awaitStatus(String text) {
        TimedWait.until(
                "waiting for: " + text,
                TIMEOUT,
                () -> Optional.of(trivet("upgrade")).filter(status -> !status.contains(text)));
    }

    /** A worker finds the cluster version in its database, and a controller in the first heartbeat. */
    public void refusePreviousRelease(String name, int version, String nextName) {
        NodeUnderTest node = leave(name);
        assertFails("", () -> previous.restart(cluster, name));
        String reason = (version - 1) + "), but the cluster has version " + version + " and runs Trivet " + nextName;
        awaitLog(name, "Exiting with code 3: this node runs Trivet", reason);
        awaitLog("w1", "Refusing a node: " + name + " runs Trivet", reason);
        install(next, node);
    }

    private void awaitLog(String node, String start, String reason) {
        TimedWait.until("reading the log of " + node, TIMEOUT, () -> {
            try {
                boolean found = Files.readAllLines(cluster.data().resolve(node).resolve("log")).stream()
                        .anyMatch(line -> line.contains(start) && line.contains(reason));
                return found ? Optional.empty() : Optional.of("It lacks: " + start);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }

    /** The previous release's command line must be able to manage the upgrade. */
    private String trivet(String... arguments) {
        return previous.trivet(cluster, "w3", arguments);
    }

    private static void assertFails(String text, Executable command) {
        String output = assertThrows(AssertionError.class, command).getMessage();
        assertTrue(output.contains(text), output);
    }
}
