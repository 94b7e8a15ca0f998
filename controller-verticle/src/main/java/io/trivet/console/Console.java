package io.trivet.console;

import io.trivet.core.Scheduler;
import io.trivet.core.routing.ClientOperation;
import io.trivet.core.routing.OperationResult;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.HttpApiSettings.Access;
import io.trivet.http.server.AccessGuard;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.service.RequestFields;
import io.trivet.server.GatewayServer;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;

/** The console of one controller: its page at {@code /}, and what that page asks for. Lives on the main event loop. */
public final class Console {
    private final ConsoleSettings settings;
    private final Reception reception;
    private final ClusterInfo cluster;
    private final KeyReplicasEndpoint keys;
    private final LiveUpdates audience = new LiveUpdates();
    private final TrafficSample traffic = new TrafficSample();
    private final EventLog chronicle;
    private final Live live;
    private final ProbeClients crew;

    public Console(Vertx vertx, GatewayServer front, Access access, ConsoleSettings settings, Scheduler timing) {
        this.settings = settings;
        this.reception = new Reception(new AccessGuard(access));
        this.cluster = front.backend().cluster();
        this.keys = new KeyReplicasEndpoint(cluster, front.backend().storage());
        this.chronicle = new EventLog(timing::wallClockMillis);
        this.live = new Live(cluster, audience, traffic, timing, () -> chronicle(timing.nowMillis()));
        this.crew = new ProbeClients(vertx, cluster, front::localUrl, audience, traffic, timing, access.token());
        front.onOperation(this::passed);
        mount(front.router(), new ConsolePage(vertx, new PagePolicy(settings.faultServer())));
    }

    private void mount(Router router, ConsolePage files) {
        router.get("/console/about").handler(reception.json(query -> Future.succeededFuture(settings.toJson())));
        router.get("/console/events").handler(reception.guarded(this::look));
        router.get("/console/key").handler(reception.json(query -> keys.describe(RequestFields.keyFromQuery(query))));
        files.mount(router);
    }

    public void start() {
        live.start();
        crew.start();
    }

    public void stop() {
        live.stop();
        crew.stop();
    }

    private void look(RoutingContext context) {
        if (audience.isFull()) {
            ApiResponse full = new ProblemException(
                            ProblemType.OVERLOADED, "Too many pages look on. Close one, and try again.")
                    .toResponse();
            Reception.send(context, full);
            return;
        }
        live.refresh();
        audience.subscribe(context.response());
    }

    private void chronicle(long now) {
        chronicle.observe(cluster, now);
        audience.publishState("timeline", chronicle.toJson().encode());
    }

    private void passed(ClientOperation submission, OperationResult result) {
        cluster.map()
                .ifPresent(map -> traffic.add(
                        cluster.self().node().name(),
                        map.partitionOf(submission.key().array()),
                        submission.isRead()));
    }
}
