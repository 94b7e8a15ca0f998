package io.trivet.process;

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
import io.trivet.node.NodeSettings;
import io.trivet.node.cluster.ClusterLink;
import io.trivet.node.cluster.ClusterSettings;
import io.trivet.node.cluster.LinkListener;
import io.trivet.node.cluster.Peer;
import io.trivet.node.cluster.Roster;
import io.trivet.node.cluster.RosterListener;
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
public final class Membership implements LinkListener, RosterListener {
    private static final Logger LOG = LoggerFactory.getLogger(Membership.class);
    private static final long SILENT_AFTER = 2_000;
    private static final long MAP_LIMIT = 2_000;

    private final Vertx vertx;
    private final String name;
    private final Context main;
    private final Scheduler timing;
    private final ProcessEnd end;
    private final ClusterSettings cluster;
    private final ClusterLink link;
    private final Desks desks;
    private final Roster roster;
    private final RosterNodes nodes;
    private final Relays relays;
    private final MapExchange maps = new MapExchange();
    private final List<BiConsumer<Peer, Heartbeat>> hearers = new ArrayList<>();
    private volatile OwnLanes own = OwnLanes.NONE;
    private Optional<Desk> desk = Optional.empty();
    private volatile boolean leaving;
    private boolean strangersTold;

    public Membership(Vertx local, Scheduler timing, NodeSettings settings, ProcessEnd end) {
        this.vertx = local;
        this.name = settings.name();
        this.main = local.getOrCreateContext();
        this.timing = timing;
        this.end = end;
        this.cluster = settings.cluster();
        this.link = new ClusterLink(settings.name(), settings.cluster(), this);
        this.roster = new Roster(timing::nowMillis, SILENT_AFTER, this);
        this.nodes = new RosterNodes(roster, this::heard);
        this.relays = new Relays(link, nodes, timing, link.memory());
        this.desks = new Desks(relays, DeskSettings.DEFAULT, link.memory());
    }

    // ---------------------------------------------------------------- before it joins

    /** Opens a desk on an event loop, reachable in every session. */
    public Desk seat(String name, Context context, Scheduler itsTiming, Supplier<Standing> self, Answering answering) {
        Desk opened = desks.open(name, itsTiming, task -> context.runOnContext(turn -> task.run()), self, answering);
        link.listen(name, context, opened::receive);
        return opened;
    }

    /** Opens the main desk. */
    public Desk seat(Supplier<Standing> self, Answering answering) {
        Desk opened = seat(Topics.DESK, main, timing, self, answering);
        desk = Optional.of(opened);
        return opened;
    }

    /** Is told of every heartbeat of the own cluster, on the main event loop. */
    public void onHeartbeat(BiConsumer<Peer, Heartbeat> hearer) {
        hearers.add(hearer);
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
            throw new CannotListen(name + " " + port + " on " + cluster.host(), taken);
        }
    }

    /** Joins the cluster, and tells of this process twice a second from then on. */
    public Future<Void> join(Function<String, Heartbeat> heartbeat) {
        link.subscribe(Topics.HEARTBEATS, main, this::heard);
        link.subscribe(Topics.MAPS, main, maps::published);
        link.listen(Topics.PULSE, main, this::heard);
        link.listen(Topics.RELAY, main, relays::receive);
        Pulse pulse = new Pulse(relays, roster, timing);
        return link.start(vertx).onSuccess(joined -> {
            pulse.start(() -> nodes.remember(link.session().map(heartbeat)));
            relays.start();
        });
    }

    public Future<Void> leave() {
        leaving = true;
        return link.stop(vertx);
    }

    // ---------------------------------------------------------------- heartbeats

    private void heard(Buffer body) {
        try {
            heard(HeartbeatCodec.decode(body));
        } catch (IllegalArgumentException malformed) {
            LOG.debug("dropped what is no heartbeat: {}", malformed.getMessage());
        }
    }

    private void heard(Heartbeat beat) {
        if (isStranger(beat)) {
            tellOfStranger(beat);
            return;
        }
        roster.heard(beat);
        roster.view().session(beat.node().session()).ifPresent(peer -> {
            if (relays.wasRelayedLately(peer.address(Topics.RELAY))) {
                link.vouchFor(peer.session());
            }
            hearers.forEach(hearer -> hearer.accept(peer, beat));
            maps.heardOf(
                    beat.mapVersion(),
                    question -> desk.orElseThrow().ask(peer.address(Topics.DESK), question, MAP_LIMIT));
        });
    }

    private boolean isStranger(Heartbeat beat) {
        Optional<UUID> own = maps.newest().map(map -> map.clusterId());
        return own.isPresent() && beat.cluster().isPresent() && !own.equals(beat.cluster());
    }

    private void tellOfStranger(Heartbeat beat) {
        if (!strangersTold) {
            strangersTold = true;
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
        link.knock(peer.address(Topics.DESK));
        link.knock(peer.address(Topics.PULSE));
        link.knock(peer.address(Topics.RELAY));
        for (int lane = 0; lane < peer.heartbeat().node().lanes(); lane++) {
            link.knock(peer.address(Topics.lane(lane)));
        }
    }

    @Override
    public void gone(Peer peer) {
        desks.forget(peer.name(), peer.session());
    }

    @Override
    public void joined(String session) {
        desks.joined(name, session);
        LOG.info("in the cluster, as session {}", session);
    }

    @Override
    public void lost(String session) {
        desks.left();
        if (!leaving) {
            LOG.warn("session {} is over: joining the cluster again", session);
        }
    }

    @Override
    public void ended(String session) {
        // A firewall can close and refuse connections just as the end of a process does.
        main.runOnContext(turn -> roster.view()
                .session(session)
                .map(peer -> peer.address(Topics.RELAY))
                .filter(address -> !relays.isRelayed(address))
                .ifPresent(address -> {
                    roster.ended(session);
                    relays.suspect(address);
                }));
    }

    @Override
    public void hopeless(String why) {
        end.end(ClusterLink.HOPELESS, why);
    }

    // ---------------------------------------------------------------- what there is

    Relays relays() {
        return relays;
    }

    public Roster roster() {
        return roster;
    }

    public MapExchange maps() {
        return maps;
    }

    public Scheduler timing() {
        return timing;
    }

    public ClusterLink link() {
        return link;
    }

    /** Why clients had better go elsewhere, if so. */
    Optional<String> trouble() {
        if (link.session().isEmpty()) {
            return Optional.of("this process is not in the cluster at the moment, and is joining it");
        }
        return maps.newest()
                .map(map -> new Reach(roster).trouble(map, own.number()))
                .orElse(Optional.of("there is no cluster map yet"));
    }

    /** Where others are reached; this process' own desks by a way that needs no session. */
    public Directory directory() {
        return new RosterDirectory(roster, () -> own);
    }

    /** This process is that worker from now on. */
    public void serveAs(int number, int lanes) {
        own = new OwnLanes(number, lanes);
    }

    /**
     * @param number of this worker, in the newest map
     * @param desks of its lanes, by their addresses
     */
    record OwnLanes(int number, List<String> desks) {
        static final OwnLanes NONE = new OwnLanes(-1, 1);

        OwnLanes(int number, int count) {
            this(
                    number,
                    IntStream.range(0, count)
                            .mapToObj(lane -> Topics.here(Topics.lane(lane)))
                            .toList());
        }

        String laneOf(int partition) {
            return desks.get(Topics.laneOf(partition, desks.size()));
        }
    }
}
