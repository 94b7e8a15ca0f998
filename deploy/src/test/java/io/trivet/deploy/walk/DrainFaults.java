package io.trivet.deploy.walk;

import io.trivet.deploy.walk.WalkHttpClient.Request;
import io.vertx.core.http.HttpMethod;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/** Has everything moved away from a worker, and then back again: a change of who holds what that needs no machine. */
final class DrainFaults {
    private static final int ACCEPTED = 202;
    private static final Duration TIMEOUT = Duration.ofSeconds(120);
    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration SETTLE_TIMEOUT = Duration.ofSeconds(60);

    private final ClientEventLoop loop;
    private final WalkHttpClient http;
    private final ClusterUnderTest cluster;
    private final ClusterInspector inspector;

    DrainFaults(ClientEventLoop loop, WalkHttpClient http, ClusterUnderTest cluster, ClusterInspector inspector) {
        this.loop = loop;
        this.http = http;
        this.cluster = cluster;
        this.inspector = inspector;
    }

    /** Other harm may be done to the worker meanwhile. */
    ChaosFault next(SplittableRandom random) {
        String worker = cluster.workersWithData()
                .get(random.nextInt(cluster.workersWithData().size()));
        return new ChaosFault(
                ChaosFault.Kind.WORKER_DRAINED, ChaosFault.MEMBERSHIP, worker + " drained and taken back", () -> {
                    sendCommand(worker, "drain");
                    inspector.settlesWithin(SETTLE_TIMEOUT);
                    sendCommand(worker, "undrain");
                    inspector.settlesWithin(SETTLE_TIMEOUT);
                });
    }

    /** Whoever is asked may be away, or not know of anybody who could carry it out; giving it again does no harm. */
    private void sendCommand(String worker, String what) {
        Request request = new Request(HttpMethod.POST, "/v1/workers/" + worker + "/" + what, Map.of(), "");
        Waits.until("to " + what + " " + worker, TIMEOUT, () -> refusal(request));
    }

    /** Of the last one that was asked, unless somebody has taken it. */
    private Optional<String> refusal(Request request) {
        Optional<String> refusal = Optional.of("nobody was asked");
        for (NodeUnderTest node : cluster.nodes()) {
            if (refusal.isPresent()) {
                refusal = refusal(node, request);
            }
        }
        return refusal;
    }

    private Optional<String> refusal(NodeUnderTest node, Request request) {
        return Waits.result(
                "an order",
                RESPONSE_TIMEOUT,
                loop.submit(() -> http.send(node, request)
                        .map(answer -> answer.status() == ACCEPTED
                                ? Optional.<String>empty()
                                : Optional.of(node + " answers " + answer.status() + ": " + answer.content()))
                        .otherwise(failure -> Optional.of(node + ": " + failure.getMessage()))));
    }
}
