package io.trivet.operator;

import io.trivet.client.TrivetClient;
import io.trivet.client.TrivetClientOptions;
import io.trivet.operator.manifest.DesiredCluster;
import io.trivet.operator.plan.WorkerPod;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.PemTrustOptions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Calls the workers of one cluster as its administrator. */
final class WorkerCalls {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** A cluster's owner controls its answers, and all clusters share the operator's heap. */
    private static final int MAX_RESPONSE_BYTES = 1 << 20;

    private final Vertx vertx;
    private final DesiredCluster cluster;
    private final Map<String, String> login;

    WorkerCalls(Vertx vertx, DesiredCluster cluster, Map<String, String> login) {
        this.vertx = vertx;
        this.cluster = cluster;
        this.login = login;
    }

    /** Asks the ready workers. Without a quorum none is ready, but the running ones can still say what they miss. */
    <T> T any(List<WorkerPod> pods, Function<TrivetClient, Future<T>> call) {
        WorkerPod.State best =
                pods.stream().anyMatch(WorkerPod::isReady) ? WorkerPod.State.READY : WorkerPod.State.NOT_READY;
        List<String> urls = pods.stream()
                .filter(pod -> pod.state() == best)
                .limit(3)
                .map(pod -> cluster.workerUrl(pod.ordinal()))
                .toList();
        if (urls.isEmpty()) {
            throw new IllegalStateException("No worker is running.");
        }
        // A short-lived client gains nothing from learning all nodes.
        return call(new TrivetClientOptions().setAddresses(urls).setLoadBalancer(true), call);
    }

    /** Returns once the worker has handed over its partitions. It refuses while a quorum depends on it. */
    void leave(int ordinal) {
        String url = cluster.workerUrl(ordinal);
        call(new TrivetClientOptions().addAddress(url), client -> client.admin().leave(url));
    }

    <T> T call(TrivetClientOptions options, Function<TrivetClient, Future<T>> call) {
        if (!login.containsKey("token") || cluster.usesHttps() && !login.containsKey("ca.crt")) {
            throw new IllegalStateException("The Secret " + cluster.nameOf("admin") + " is missing or incomplete.");
        }
        options.setTimeout(TIMEOUT)
                .setMaxResponseBytes(MAX_RESPONSE_BYTES)
                .setToken(login.get("token").strip());
        if (cluster.usesHttps()) {
            PemTrustOptions authority = new PemTrustOptions().addCertValue(Buffer.buffer(login.get("ca.crt")));
            options.setSslOptions(new ClientSSLOptions().setTrustOptions(authority));
        }
        TrivetClient client = TrivetClient.create(vertx, options);
        return Future.succeededFuture(client)
                .compose(call)
                .eventually(client::close)
                .await();
    }
}
