package io.trivet.worker;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.watch.WatchFeed;
import io.trivet.membership.ClusterMembership;
import io.trivet.scheduler.NodeClock;
import io.trivet.scheduler.VertxScheduler;
import io.trivet.server.AdminCommandHandler;
import io.trivet.server.GatewayServer;
import io.trivet.settings.Configuration;
import io.trivet.worker.store.connection.PostgresLogin;
import io.trivet.worker.store.connection.StoreContext;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.VerticleBase;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Vert.x stops lanes before their parent verticle, so the lanes must wait for the leadership transfers. */
@ExtendWith(VertxExtension.class)
class LaneVerticleTest {
    private static final long SECONDS = 20;

    private final WorkerSettings settings = WorkerSettings.read(
            Configuration.read(new JsonObject().put("NAME", "w1"), Map.of(), WorkerSettings.GROUPS));
    private final CompletableFuture<Void> transferRequested = new CompletableFuture<>();
    private final Promise<Void> transferred = Promise.promise();

    /** A minimal worker that only deploys a lane. */
    private final class Parent extends VerticleBase {
        private final CompletableFuture<Void> stopped = new CompletableFuture<>();

        @Override
        public Future<?> start() {
            ClusterMembership membership = new ClusterMembership(
                    vertx,
                    VertxScheduler.forCurrentEventLoop(vertx),
                    new NodeClock(System::currentTimeMillis, () -> 0),
                    settings.server().name(),
                    settings.server().cluster(),
                    (code, reason) -> {});
            return vertx.deployVerticle(new LaneVerticle(
                    0,
                    membership,
                    new GatewayServer(
                            vertx,
                            settings.server(),
                            membership,
                            1,
                            new WorkerServer(vertx, settings, Optional.empty(), (code, reason) -> {}),
                            AdminCommandHandler::rejectAll,
                            Future::succeededFuture),
                    scheduler -> new LaneEnvironment(
                            0,
                            1,
                            1,
                            new StoreContext(
                                    vertx, new PostgresLogin(settings.postgres()), settings.store(), scheduler),
                            new WorkerState.CommitCounter(new DatabaseLineage(new UUID(0, 1), 1, 1, 0), List.of(0L)),
                            membership.directory(),
                            settings.tuning(),
                            new LaneEvents(
                                    new LaneEvents.Counters(),
                                    new WatchFeed(scheduler, settings.watchLimits()),
                                    partition -> {},
                                    failure -> {})),
                    report -> {},
                    () -> {
                        transferRequested.complete(null);
                        return transferred.future();
                    }));
        }

        @Override
        public Future<?> stop() {
            stopped.complete(null);
            return Future.succeededFuture();
        }
    }

    @Test
    void stopsOnlyAfterLeadershipsAreTransferred(Vertx vertx) throws Exception {
        Parent parent = new Parent();
        String deployed = vertx.deployVerticle(parent).await(SECONDS, TimeUnit.SECONDS);
        Future<Void> ended = vertx.undeploy(deployed);
        transferRequested.get(SECONDS, TimeUnit.SECONDS);
        assertFalse(parent.stopped.isDone() || ended.isComplete());
        transferred.complete();
        ended.await(SECONDS, TimeUnit.SECONDS);
        assertTrue(parent.stopped.isDone());
    }
}
