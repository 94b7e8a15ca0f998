package io.trivet.node;

import io.trivet.core.consensus.protocol.ConsensusListener;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.planning.AdminCommand;
import io.trivet.core.routing.Gateway;
import io.trivet.core.routing.GatewaySettings;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.membership.ClusterMembership;
import io.trivet.membership.FailureDetectionSettings;
import io.trivet.membership.LostWorkerDetector;
import io.trivet.scheduler.NodeLoop;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.RpcResponse.CommandResult;
import io.trivet.transport.rpc.RpcEndpoint;
import io.trivet.transport.rpc.RpcHandler;
import io.vertx.core.Future;
import io.vertx.core.json.Json;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts together the parts that workers and controllers share: the main RPC endpoint, the view of the cluster and the
 * gateways. Use it on the main event loop, unless a method says otherwise.
 */
public final class ClusterNode {
    /** The number of lanes of a node that is only a controller. */
    public static final int NO_LANES = 0;

    public static final String VIOLATION_MESSAGE = "A self-check has failed";

    /** LogRateLimit limits the loggers of the protocol. */
    private static final Logger VIOLATIONS = LoggerFactory.getLogger(ConsensusListener.class);

    private final Settings settings;
    private final ClusterMembership membership;
    private final LineageSource lineages;
    private final RpcEndpoint endpoint;
    private final LostWorkerDetector availability;
    private final ClusterStateView view;
    private final LongAdder violations = new LongAdder();
    private Optional<ControllerRole> controller = Optional.empty();
    private RpcHandler doctor = (from, request) -> Future.failedFuture("this node has no HTTP server");
    private String url = "";

    public record Settings(
            String name, String zone, int lanes, GatewaySettings gateway, FailureDetectionSettings detection) {
        Heartbeat.Role role() {
            return lanes == NO_LANES ? Heartbeat.Role.CONTROLLER : Heartbeat.Role.WORKER;
        }
    }

    public ClusterNode(Settings settings, ClusterMembership membership, LineageSource lineages) {
        this.settings = settings;
        this.membership = membership;
        this.lineages = lineages;
        this.endpoint = membership.openEndpoint(
                lineages::senderState,
                new NodeRpcHandler(
                        membership.maps(),
                        lineages,
                        membership.clock()::systemMillis,
                        this::execute,
                        (from, request) -> doctor.handle(from, request)));
        this.availability = new LostWorkerDetector(membership.nodeList(), membership.loop(), settings.detection());
        this.view = new ClusterStateView(
                membership.nodeList(), membership.maps(), availability, settings.name(), settings.role());
        availability.start(membership.maps());
        membership
                .maps()
                .onNewer(new QuotaMonitor(endpoint, membership.loop(), membership.directory(), view)::onNewMap);
    }

    /** Call this before the node joins. */
    public void host(ControllerRole hosted) {
        controller = Optional.of(hosted);
    }

    /** Other nodes learn this URL, and may ask for the facts of a diagnosis. Call this before the node joins. */
    public void onListening(String httpUrl, RpcHandler facts) {
        url = httpUrl;
        doctor = facts;
    }

    private Future<CommandResult> execute(AdminCommand command) {
        return controller
                .map(own -> own.execute(command))
                .orElseGet(() -> Future.succeededFuture(CommandResult.notStarted("This node is not a controller.")));
    }

    public Heartbeat heartbeat(OptionalInt number, Heartbeat.PartitionReport partitions, Heartbeat.StoreReport store) {
        String session = membership.network().session();
        return new Heartbeat(
                new Heartbeat.Node(
                        settings.role(),
                        settings.name(),
                        session,
                        number,
                        settings.lanes(),
                        url,
                        settings.zone(),
                        membership.maps().release()),
                membership.maps().newest().map(Heartbeat.Cluster::of),
                lineages.senderState().lineage(),
                membership.maps().version(),
                partitions,
                store,
                controller.map(ControllerRole::eligibleForMillis).orElse(0L),
                membership.loop().nowMillis());
    }

    /** Opens the endpoint of a gateway that shares a lane's loop. Call this on that loop. */
    public RpcEndpoint openGatewayEndpoint(int lane, NodeLoop loop) {
        return membership.openEndpoint(
                EventBusAddresses.gatewayEndpoint(lane),
                loop,
                lineages::senderState,
                NodeRpcHandler.responsesOnly(lineages));
    }

    /** Creates a gateway, and keeps it informed of maps and leaders. Call this on the endpoint's loop. */
    public Gateway openGateway(NodeLoop loop, RpcEndpoint own) {
        // Idempotency keys must be unique but not secret, so a fast generator is enough.
        SplittableRandom random = new SplittableRandom(loop.random().nextLong());
        Gateway gateway = new Gateway(
                random.nextInt(),
                settings.gateway(),
                loop,
                random::nextLong,
                new RpcWorkerClient(own, loop, membership.directory(), view));
        if (loop == membership.loop()) {
            inform(gateway, Runnable::run);
        } else {
            membership.loop().execute(() -> inform(gateway, loop));
        }
        return gateway;
    }

    private void inform(Gateway gateway, Executor loop) {
        membership.maps().onNewer(map -> loop.execute(() -> gateway.updateMap(map)));
        membership.onHeartbeat((sender, heartbeat) -> heartbeat
                .node()
                .number()
                .ifPresent(number -> loop.execute(
                        () -> gateway.onHeartbeat(number, heartbeat.partitions().leaderBallots()))));
    }

    /** Any thread may call this. The facts are quoted, because a key in them could forge a line of the log. */
    public void onViolation(String facts) {
        violations.increment();
        VIOLATIONS.error(VIOLATION_MESSAGE + ": {}. Please report this as a bug.", Json.encode(facts));
    }

    public long violations() {
        return violations.sum();
    }

    /** Any thread may call this. */
    public LimitRegistry limits() {
        return membership.network().memory().limits();
    }

    public int lanes() {
        return settings.lanes();
    }

    public ClusterMembership membership() {
        return membership;
    }

    public RpcEndpoint endpoint() {
        return endpoint;
    }

    public LostWorkerDetector availability() {
        return availability;
    }

    public ClusterInfo view() {
        return view;
    }

    public Optional<ControllerRole> controller() {
        return controller;
    }
}
