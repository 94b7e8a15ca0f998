package io.trivet.local;

import io.trivet.postgres.PostgresServer;
import io.vertx.core.DeploymentOptions;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.JsonObject;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs a tiny cluster in one JVM, sends a few requests and exits. {@code bin/trivet} saves the loaded classes in
 * a class data sharing archive, which makes nodes start faster.
 */
public final class ClassArchiveVerticle extends VerticleBase {
    private static final Logger LOG = LoggerFactory.getLogger(ClassArchiveVerticle.class);
    private static final int ATTEMPTS = 200;
    private static final long RETRY_MILLIS = 100;
    private static final int FAILED = 1;

    private final SingleWorkerCluster cluster = SingleWorkerCluster.onFreePorts();

    @Override
    public Future<?> start() {
        warmUp().onFailure(
                        cause -> LOG.error("The warm-up run failed. Nodes still work, but start more slowly.", cause))
                .onComplete(result -> exit(result.succeeded() ? 0 : FAILED));
        return Future.succeededFuture();
    }

    /** Exits from a new thread, because the shutdown hooks need the event loop. */
    private static void exit(int exitCode) {
        new Thread(() -> Runtime.getRuntime().exit(exitCode)).start();
    }

    private Future<?> warmUp() {
        // The controller comes first, so that a machine without PostgreSQL still gets most of the archive.
        return deploy("io.trivet.controller.ControllerVerticle", cluster.controller())
                .compose(controller ->
                        vertx.executeBlocking(() -> PostgresServer.temporary().access()))
                .compose(access -> deploy("io.trivet.worker.WorkerVerticle", cluster.worker(access)))
                .compose(deployed -> awaitReady(0, ATTEMPTS).compose(ready -> awaitReady(1, ATTEMPTS)))
                .compose(ready -> accessKey(HttpMethod.PUT, 0))
                .compose(put -> accessKey(HttpMethod.GET, 1))
                .compose(got -> accessKey(HttpMethod.DELETE, 0))
                .compose(deleted -> request(HttpMethod.GET, 1, "/v1/kv?limit=1"))
                .compose(listed -> request(HttpMethod.GET, 1, "/v1/routing"))
                .compose(routed -> request(HttpMethod.GET, 1, "/v1/cluster"));
    }

    private Future<String> deploy(String verticle, JsonObject settings) {
        return vertx.deployVerticle(verticle, new DeploymentOptions().setConfig(settings));
    }

    private Future<?> awaitReady(int node, int attempts) {
        return request(HttpMethod.GET, node, "/health/ready").compose(code -> {
            if (code == 200) {
                return Future.succeededFuture();
            }
            return attempts == 0
                    ? Future.failedFuture("A node did not become ready in time.")
                    : vertx.timer(RETRY_MILLIS).compose(later -> awaitReady(node, attempts - 1));
        });
    }

    private Future<Integer> accessKey(HttpMethod method, int node) {
        return request(method, node, "/v1/kv/warm-up");
    }

    private Future<Integer> request(HttpMethod method, int node, String path) {
        HttpClient client = vertx.createHttpClient();
        return client.request(method, cluster.httpPort(node), "127.0.0.1", path)
                .compose(request -> method == HttpMethod.PUT ? request.send(Buffer.buffer("line")) : request.send())
                .compose(response -> response.body().map(body -> response.statusCode()))
                .eventually(client::close);
    }
}
