package io.trivet.system.chaos;

import io.trivet.fixture.Waits;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.ClusterInspector;
import io.trivet.system.cluster.ClusterUnderTest;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.cluster.TestHttpClient;
import io.trivet.system.cluster.TestHttpClient.Request;
import io.trivet.system.support.TimedWait;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/** Drains and undrains a random worker. This moves replicas without needing another machine. */
public final class DrainFaults {
    private static final int ACCEPTED = 202;
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(60);

    private final ClientEventLoop loop;
    private final TestHttpClient http;
    private final ClusterUnderTest cluster;
    private final ClusterInspector inspector;

    public DrainFaults(
            ClientEventLoop loop, TestHttpClient http, ClusterUnderTest cluster, ClusterInspector inspector) {
        this.loop = loop;
        this.http = http;
        this.cluster = cluster;
        this.inspector = inspector;
    }

    /** Other faults may hit the worker at the same time. */
    ChaosFault next(SplittableRandom random) {
        String worker = cluster.workersWithData()
                .get(random.nextInt(cluster.workersWithData().size()));
        return new ChaosFault(
                ChaosFault.Kind.WORKER_DRAINED, ChaosFault.MEMBERSHIP, worker + " drained and undrained", () -> {
                    sendCommand(worker, "drain");
                    inspector.settlesWithin(SETTLE_TIMEOUT);
                    sendCommand(worker, "undrain");
                    inspector.settlesWithin(SETTLE_TIMEOUT);
                });
    }

    /** Retries, because a node may be down or unable to reach the active controller. Both commands are idempotent. */
    public void sendCommand(String worker, String what) {
        Request request = new Request(HttpMethod.POST, "/v1/workers/" + worker + "/" + what, Map.of(), "");
        TimedWait.until("trying to " + what + " " + worker, TIMEOUT, () -> refusal(request));
    }

    /** Tries each node until one accepts the command. Returns the last error if none does. */
    private Optional<String> refusal(Request request) {
        Optional<String> refusal = Optional.of("The cluster has no nodes.");
        for (NodeUnderTest node : cluster.nodes()) {
            if (refusal.isPresent()) {
                refusal = refusal(node, request);
            }
        }
        return refusal;
    }

    private Optional<String> refusal(NodeUnderTest node, Request request) {
        return Waits.await(
                "sending an admin command",
                RESPONSE_TIMEOUT,
                loop.submit(() -> http.send(node, request)
                        .map(answer -> answer.status() == ACCEPTED
                                ? Optional.<String>empty()
                                : Optional.of(node + " returned " + answer.status() + ": " + answer.content()))
                        .otherwise(failure -> Optional.of(node + ": " + failure.getMessage()))));
    }
}
