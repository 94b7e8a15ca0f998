package io.trivet.membership;

import io.trivet.core.Scheduler;
import io.trivet.server.NodeSettings;
import io.trivet.transport.cluster.ClusterConnection;
import io.trivet.transport.cluster.ClusterSettings;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.Heartbeat;
import io.trivet.transport.message.HeartbeatCodec;
import io.trivet.transport.rpc.MessageBatch;
import io.trivet.transport.rpc.RelayTransport;
import io.trivet.transport.rpc.RpcEndpoint;
import io.trivet.transport.rpc.RpcEndpointRegistry;
import io.trivet.transport.rpc.RpcHandler;
import io.trivet.transport.rpc.RpcLimits;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This process as a member of the cluster: its link, its desks, who else is there, and the newest map. It lives on the
 * main event loop of the process; the desks, the roster's view and the newest map may be used from others.
 */
public final class ClusterMembership implements ClusterConnection.Listener, NodeList.Listener {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterMembership.class);
    private static final long SILENT_AFTER_MILLIS = 2_000;
    private static final long MAP_TIMEOUT_MILLIS = 2_000;

    private final Vertx vertx;
    private final String name;
    private final Context main;
    private final Scheduler scheduler;
    private final ProcessExit processExit;
    private final ClusterSettings cluster;
    private final ClusterConnection connection;
    private final RpcEndpointRegistry endpoints;
    private final NodeList nodeList;
    private final NodeListRelayView relayNodes;
    private final RelayTransport relays;
    private final ClusterMapTracker maps = new ClusterMapTracker();
    private final List<BiConsumer<NodeInfo, Heartbeat>> heartbeatListeners = new ArrayList<>();
    private volatile LocalLanes own = LocalLanes.NONE;
    private Optional<RpcEndpoint> mainEndpoint = Optional.empty();
    private volatile boolean leaving;
    private boolean foreignNodeLogged;

    public ClusterMembership(Vertx local, Scheduler scheduler, NodeSettings settings, ProcessExit processExit) {
        this.vertx = local;
        this.name = settings.name();
        this.main = local.getOrCreateContext();
        this.scheduler = scheduler;
        this.processExit = processExit;
        this.cluster = settings.cluster();
        this.connection = new ClusterConnection(settings.name(), settings.cluster(), this);
        this.nodeList = new NodeList(scheduler::nowMillis, SILENT_AFTER_MILLIS, this);
        this.relayNodes = new NodeListRelayView(nodeList, this::receiveHeartbeat);
        this.relays = new RelayTransport(connection, relayNodes, scheduler, connection.memory());
        this.endpoints = new RpcEndpointRegistry(relays, RpcLimits.DEFAULT, connection.memory());
    }

    // ---------------------------------------------------------------- before it joins

    /** Opens a desk on an event loop, reachable in every session. */
    public RpcEndpoint openEndpoint(
            String name,
            Context context,
            Scheduler loopScheduler,
            Supplier<MessageBatch.SenderState> self,
            RpcHandler handler) {
        RpcEndpoint opened =
                endpoints.open(name, loopScheduler, task -> context.runOnContext(turn -> task.run()), self, handler);
        connection.listen(name, context, opened::receive);
        return opened;
    }

    /** Opens the main desk. */
    public RpcEndpoint openEndpoint(Supplier<MessageBatch.SenderState> self, RpcHandler handler) {
        RpcEndpoint opened = openEndpoint(EventBusAddresses.MAIN_ENDPOINT, main, scheduler, self, handler);
        mainEndpoint = Optional.of(opened);
        return opened;
    }

    /** Is told of every heartbeat of the own cluster, on the main event loop. */
    public void onHeartbeat(BiConsumer<NodeInfo, Heartbeat> listener) {
        heartbeatListeners.add(listener);
    }

    /**
     * Fails when one of the cluster's ports is taken. To be asked before anything is done that others notice: a process
     * that is started twice by mistake must not end the first one.
     */
    public Future<Void> checkPorts() {
        return vertx.executeBlocking(() -> {
            checkPort("CLUSTER_PORT", cluster.port());
            checkPort("BUS_PORT", cluster.busPort());
            return null;
        });
    }

    private void checkPort(String name, int port) {
        try (ServerSocket probe = new ServerSocket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(cluster.host(), port));
        } catch (IOException taken) {
            throw new PortUnavailableException(name + " " + port + " on " + cluster.host(), taken);
        }
    }

    /** Joins the cluster, and tells of this process twice a second from then on. */
    public Future<Void> join(Function<String, Heartbeat> heartbeat) {
        connection.subscribe(EventBusAddresses.HEARTBEATS, main, this::receiveHeartbeat);
        connection.subscribe(EventBusAddresses.MAPS, main, maps::receivePublished);
        connection.listen(EventBusAddresses.HEARTBEAT_ENDPOINT, main, this::receiveHeartbeat);
        connection.listen(EventBusAddresses.RELAY_ENDPOINT, main, relays::receive);
        HeartbeatPublisher publisher = new HeartbeatPublisher(relays, nodeList, scheduler);
        return connection.start(vertx).onSuccess(joined -> {
            publisher.start(() -> relayNodes.remember(connection.session().map(heartbeat)));
            relays.start();
        });
    }

    public Future<Void> leave() {
        leaving = true;
        return connection.stop(vertx);
    }

    // ---------------------------------------------------------------- heartbeats

    private void receiveHeartbeat(Buffer body) {
        try {
            receiveHeartbeat(HeartbeatCodec.decode(body));
        } catch (IllegalArgumentException malformed) {
            LOG.debug("dropped what is no heartbeat: {}", malformed.getMessage());
        }
    }

    private void receiveHeartbeat(Heartbeat beat) {
        if (isFromOtherCluster(beat)) {
            logForeignNode(beat);
            return;
        }
        nodeList.onHeartbeat(beat);
        nodeList.snapshot().bySession(beat.node().session()).ifPresent(peer -> {
            if (relays.wasRecentlyRelayed(peer.address(EventBusAddresses.RELAY_ENDPOINT))) {
                connection.reportAlive(peer.session());
            }
            heartbeatListeners.forEach(listener -> listener.accept(peer, beat));
            maps.fetchIfNewer(
                    beat.mapVersion(),
                    question -> mainEndpoint
                            .orElseThrow()
                            .send(peer.address(EventBusAddresses.MAIN_ENDPOINT), question, MAP_TIMEOUT_MILLIS));
        });
    }

    private boolean isFromOtherCluster(Heartbeat beat) {
        Optional<UUID> own = maps.newest().map(map -> map.clusterId());
        return own.isPresent() && beat.cluster().isPresent() && !own.equals(beat.cluster());
    }

    private void logForeignNode(Heartbeat beat) {
        if (!foreignNodeLogged) {
            foreignNodeLogged = true;
            LOG.warn(
                    "{} belongs to another cluster ({}) and is ignored: give it another CLUSTER_NAME, or an empty "
                            + "database",
                    beat.node().name(),
                    beat.cluster().orElseThrow());
        }
    }

    // ---------------------------------------------------------------- who comes and goes

    /** The ways to it are looked up now, while nobody waits for them. */
    @Override
    public void onNodeJoined(NodeInfo peer) {
        connection.warmUpRoute(peer.address(EventBusAddresses.MAIN_ENDPOINT));
        connection.warmUpRoute(peer.address(EventBusAddresses.HEARTBEAT_ENDPOINT));
        connection.warmUpRoute(peer.address(EventBusAddresses.RELAY_ENDPOINT));
        for (int lane = 0; lane < peer.heartbeat().node().lanes(); lane++) {
            connection.warmUpRoute(peer.address(EventBusAddresses.laneEndpoint(lane)));
        }
    }

    @Override
    public void onNodeLeft(NodeInfo peer) {
        endpoints.forgetSession(peer.name(), peer.session());
    }

    @Override
    public void onSessionStarted(String session) {
        endpoints.onSessionStarted(name, session);
        LOG.info("in the cluster, as session {}", session);
    }

    @Override
    public void onSessionEnded(String session) {
        endpoints.onSessionEnded();
        if (!leaving) {
            LOG.warn("session {} is over: joining the cluster again", session);
        }
    }

    @Override
    public void onNodeExited(String session) {
        // A firewall can close and refuse connections just as the end of a process does.
        main.runOnContext(turn -> nodeList.snapshot()
                .bySession(session)
                .map(peer -> peer.address(EventBusAddresses.RELAY_ENDPOINT))
                .filter(address -> !relays.isRelayed(address))
                .ifPresent(address -> {
                    nodeList.markExited(session);
                    relays.suspect(address);
                }));
    }

    @Override
    public void onRejoinFailed(String why) {
        processExit.exit(ClusterConnection.REJOIN_FAILED_EXIT_CODE, why);
    }

    // ---------------------------------------------------------------- what there is

    public RelayTransport relays() {
        return relays;
    }

    public NodeList nodeList() {
        return nodeList;
    }

    public ClusterMapTracker maps() {
        return maps;
    }

    public Scheduler scheduler() {
        return scheduler;
    }

    public ClusterConnection connection() {
        return connection;
    }

    /** Why clients had better go elsewhere, if so. */
    public Optional<String> notReadyReason() {
        if (connection.session().isEmpty()) {
            return Optional.of("this process is not in the cluster at the moment, and is joining it");
        }
        return maps.newest()
                .map(map -> new QuorumReachability(nodeList).trouble(map, own.number()))
                .orElse(Optional.of("there is no cluster map yet"));
    }

    /** Where others are reached; this process' own desks by a way that needs no session. */
    public WorkerDirectory directory() {
        return new NodeListDirectory(nodeList, () -> own);
    }

    /** This process is that worker from now on. */
    public void serveAs(int number, int lanes) {
        own = new LocalLanes(number, lanes);
    }

    /**
     * @param number of this worker, in the newest map
     * @param endpoints of its lanes, by their addresses
     */
    public record LocalLanes(int number, List<String> endpoints) {
        public static final LocalLanes NONE = new LocalLanes(-1, 1);

        LocalLanes(int number, int count) {
            this(
                    number,
                    IntStream.range(0, count)
                            .mapToObj(lane -> EventBusAddresses.local(EventBusAddresses.laneEndpoint(lane)))
                            .toList());
        }

        String laneOf(int partition) {
            return endpoints.get(EventBusAddresses.laneOf(partition, endpoints.size()));
        }
    }
}
