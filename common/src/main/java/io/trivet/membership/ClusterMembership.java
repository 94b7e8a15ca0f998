package io.trivet.membership;

import io.trivet.bus.Answering;
import io.trivet.bus.Desk;
import io.trivet.bus.DeskSettings;
import io.trivet.bus.Desks;
import io.trivet.bus.Heartbeat;
import io.trivet.bus.HeartbeatCodec;
import io.trivet.bus.Relays;
import io.trivet.bus.Standing;
import io.trivet.bus.Topics;
import io.trivet.core.Scheduler;
import io.trivet.node.cluster.ClusterLink;
import io.trivet.node.cluster.ClusterSettings;
import io.trivet.node.cluster.LinkListener;
import io.trivet.node.cluster.Peer;
import io.trivet.node.cluster.Roster;
import io.trivet.node.cluster.RosterListener;
import io.trivet.server.NodeSettings;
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
public final class ClusterMembership implements LinkListener, RosterListener {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterMembership.class);
    private static final long SILENT_AFTER_MILLIS = 2_000;
    private static final long MAP_TIMEOUT_MILLIS = 2_000;

    private final Vertx vertx;
    private final String name;
    private final Context main;
    private final Scheduler scheduler;
    private final ProcessExit processExit;
    private final ClusterSettings cluster;
    private final ClusterLink connection;
    private final Desks endpoints;
    private final Roster nodeList;
    private final NodeListRelayView relayNodes;
    private final Relays relays;
    private final ClusterMapTracker maps = new ClusterMapTracker();
    private final List<BiConsumer<Peer, Heartbeat>> heartbeatListeners = new ArrayList<>();
    private volatile LocalLanes own = LocalLanes.NONE;
    private Optional<Desk> mainEndpoint = Optional.empty();
    private volatile boolean leaving;
    private boolean foreignNodeLogged;

    public ClusterMembership(Vertx local, Scheduler scheduler, NodeSettings settings, ProcessExit processExit) {
        this.vertx = local;
        this.name = settings.name();
        this.main = local.getOrCreateContext();
        this.scheduler = scheduler;
        this.processExit = processExit;
        this.cluster = settings.cluster();
        this.connection = new ClusterLink(settings.name(), settings.cluster(), this);
        this.nodeList = new Roster(scheduler::nowMillis, SILENT_AFTER_MILLIS, this);
        this.relayNodes = new NodeListRelayView(nodeList, this::receiveHeartbeat);
        this.relays = new Relays(connection, relayNodes, scheduler, connection.memory());
        this.endpoints = new Desks(relays, DeskSettings.DEFAULT, connection.memory());
    }

    // ---------------------------------------------------------------- before it joins

    /** Opens a desk on an event loop, reachable in every session. */
    public Desk openEndpoint(
            String name, Context context, Scheduler loopScheduler, Supplier<Standing> self, Answering handler) {
        Desk opened =
                endpoints.open(name, loopScheduler, task -> context.runOnContext(turn -> task.run()), self, handler);
        connection.listen(name, context, opened::receive);
        return opened;
    }

    /** Opens the main desk. */
    public Desk openEndpoint(Supplier<Standing> self, Answering handler) {
        Desk opened = openEndpoint(Topics.DESK, main, scheduler, self, handler);
        mainEndpoint = Optional.of(opened);
        return opened;
    }

    /** Is told of every heartbeat of the own cluster, on the main event loop. */
    public void onHeartbeat(BiConsumer<Peer, Heartbeat> listener) {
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
        connection.subscribe(Topics.HEARTBEATS, main, this::receiveHeartbeat);
        connection.subscribe(Topics.MAPS, main, maps::receivePublished);
        connection.listen(Topics.PULSE, main, this::receiveHeartbeat);
        connection.listen(Topics.RELAY, main, relays::receive);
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
        nodeList.heard(beat);
        nodeList.view().session(beat.node().session()).ifPresent(peer -> {
            if (relays.wasRelayedLately(peer.address(Topics.RELAY))) {
                connection.vouchFor(peer.session());
            }
            heartbeatListeners.forEach(listener -> listener.accept(peer, beat));
            maps.fetchIfNewer(
                    beat.mapVersion(),
                    question ->
                            mainEndpoint.orElseThrow().ask(peer.address(Topics.DESK), question, MAP_TIMEOUT_MILLIS));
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
    public void arrived(Peer peer) {
        connection.knock(peer.address(Topics.DESK));
        connection.knock(peer.address(Topics.PULSE));
        connection.knock(peer.address(Topics.RELAY));
        for (int lane = 0; lane < peer.heartbeat().node().lanes(); lane++) {
            connection.knock(peer.address(Topics.lane(lane)));
        }
    }

    @Override
    public void gone(Peer peer) {
        endpoints.forget(peer.name(), peer.session());
    }

    @Override
    public void joined(String session) {
        endpoints.joined(name, session);
        LOG.info("in the cluster, as session {}", session);
    }

    @Override
    public void lost(String session) {
        endpoints.left();
        if (!leaving) {
            LOG.warn("session {} is over: joining the cluster again", session);
        }
    }

    @Override
    public void ended(String session) {
        // A firewall can close and refuse connections just as the end of a process does.
        main.runOnContext(turn -> nodeList.view()
                .session(session)
                .map(peer -> peer.address(Topics.RELAY))
                .filter(address -> !relays.isRelayed(address))
                .ifPresent(address -> {
                    nodeList.ended(session);
                    relays.suspect(address);
                }));
    }

    @Override
    public void hopeless(String why) {
        processExit.exit(ClusterLink.HOPELESS, why);
    }

    // ---------------------------------------------------------------- what there is

    public Relays relays() {
        return relays;
    }

    public Roster nodeList() {
        return nodeList;
    }

    public ClusterMapTracker maps() {
        return maps;
    }

    public Scheduler scheduler() {
        return scheduler;
    }

    public ClusterLink connection() {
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
                            .mapToObj(lane -> Topics.here(Topics.lane(lane)))
                            .toList());
        }

        String laneOf(int partition) {
            return endpoints.get(Topics.laneOf(partition, endpoints.size()));
        }
    }
}
