package io.trivet.local;

import io.trivet.server.GatewayServer;
import io.trivet.settings.InvalidSettingsException;
import io.trivet.worker.role.WorkerExit;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.http.HttpServerRequest;
import java.util.List;

/** Stands in for a worker or controller. It only reports its readiness and its settings. */
public class StubNodeVerticle extends VerticleBase {
    private boolean hasLeft;

    @Override
    public Future<?> start() {
        return vertx.createHttpServer()
                .requestHandler(this::answer)
                .listen(config().getInteger("HTTP_PORT"), "127.0.0.1");
    }

    void answer(HttpServerRequest request) {
        hasLeft |= request.path().equals("/v1/leave");
        if (hasLeft) {
            request.response().setStatusCode(503).end("""
                    {"status": "DOWN", "checks": [{"name": "cluster", "status": "UP"},
                     {"name": "shutdown", "status": "DOWN", "text": "%s"}]}""".formatted(GatewayServer.HAS_LEFT));
            return;
        }
        request.response()
                .setStatusCode(status())
                .end(request.path().equals("/settings") ? config().encode() : "stub response");
    }

    int status() {
        return config().containsKey("UNREADY") ? 503 : 200;
    }

    public static final class Unready extends StubNodeVerticle {
        @Override
        int status() {
            return 503;
        }
    }

    /** Makes w2 exit like a worker that the cluster has removed. */
    public static final class Removed extends StubNodeVerticle {
        @Override
        public Future<?> start() {
            if (config().getString("NAME").equals("w2")) {
                System.err.println(WorkerExit.REMOVED_MESSAGE);
                Runtime.getRuntime().halt(3);
            }
            return super.start();
        }
    }

    public static final class Broken extends StubNodeVerticle {
        @Override
        public Future<?> start() {
            return Future.failedFuture(new InvalidSettingsException(List.of("This stub is broken.")));
        }
    }
}
