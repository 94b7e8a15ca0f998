package io.trivet.bus;

import static io.trivet.bus.RelayMessage.DIRECT;

import io.trivet.bus.RelayMessage.Echo;
import io.trivet.bus.RelayMessage.Forward;
import io.trivet.bus.RelayMessage.Heard;
import io.trivet.bus.RelayMessage.Probe;
import io.trivet.core.Scheduler;
import io.trivet.memory.MemoryBudget;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends messages through a third node while the direct connection to their receiver is broken.
 *
 * <p>A node that does not answer is probed directly and through two other nodes. If a relayed probe comes back well
 * before the direct one, all messages take that relay until a direct probe comes back. Each message takes one route,
 * so it is still delivered at most once. A wrong decision only costs a hop.
 *
 * <p>Any thread may send. Everything else runs on the main event loop.
 */
public final class Relays implements Courier {
    private static final Logger LOG = LoggerFactory.getLogger(Relays.class);
    private static final long CHECK_EVERY = 500;
    private static final long MIN_BETWEEN_PROBES = 100;

    /** A node that is silent for this many milliseconds has missed a heartbeat. */
    private static final long OVERDUE = 750;

    /** A route without an echo for this many milliseconds is forgotten. */
    private static final long GIVE_UP_AFTER = 3_000;

    /** A busy node may be relayed for a moment. Only a longer time is worth a log line. */
    private static final long LOG_AFTER = 2_000;

    /** After a repair, an old TCP connection may wait this many milliseconds before it tries again. */
    private static final long MAX_TCP_BACKOFF = 125_000;

    private static final int RELAYS_TRIED = 2;
    private static final int MAX_ROUTES = 1_000;

    private final Courier direct;
    private final Nodes nodes;
    private final Scheduler timing;
    private final Forwarder forwarder;
    private final Map<String, Route> routes = new ConcurrentHashMap<>();
    private final Map<String, Long> lastRelayed = new HashMap<>();
    private int nextRelay;
    private int nextListener;

    /** The nodes of the cluster, each named by {@link Topics#session}. */
    public interface Nodes {
        /** Empty while this node is not in the cluster. */
        Optional<String> self();

        Optional<Buffer> ownHeartbeat();

        /** The other nodes that count as up, each with the milliseconds since its last heartbeat. */
        Map<String, Long> silences();

        void heard(Buffer heartbeat);
    }

    /** The way to a node whose direct connection is in doubt. */
    private final class Route {
        private final long since = timing.nowMillis();
        private volatile String via = DIRECT;
        private long probedAt = since - MIN_BETWEEN_PROBES;
        private long echoAt = since;
        private boolean awaitsEcho;
        private boolean logged;

        boolean isRelayed() {
            return !via.equals(DIRECT);
        }
    }

    public Relays(Courier direct, Nodes nodes, Scheduler timing, MemoryBudget memory) {
        this.direct = direct;
        this.nodes = nodes;
        this.timing = timing;
        this.forwarder = new Forwarder(direct, memory);
    }

    // ---------------------------------------------------------------- sending

    @Override
    public boolean send(String address, Buffer parcel) {
        return send(address, parcel, () -> {});
    }

    @Override
    public boolean send(String address, Buffer parcel, Runnable written) {
        return send(via(address), address, parcel, written);
    }

    @Override
    public void publish(String topic, Buffer body) {
        direct.publish(topic, body);
    }

    private String via(String address) {
        Route route = routes.isEmpty() ? null : routes.get(Topics.sessionOf(address));
        return route == null ? DIRECT : route.via;
    }

    private boolean send(String via, String address, Buffer body, Runnable written) {
        return via.equals(DIRECT)
                ? direct.send(address, body, written)
                : direct.send(via + Topics.RELAY, new Forward(address, body).encode(), written);
    }

    private void tell(String node, String via, RelayMessage message) {
        send(via, node + Topics.RELAY, message.encode(), () -> {});
    }

    public boolean isRelayed(String address) {
        return !via(address).equals(DIRECT);
    }

    /** Whether other connections to that node may still suffer from a failure. */
    public boolean wasRelayedLately(String address) {
        return lastRelayed.containsKey(Topics.sessionOf(address));
    }

    public long relayedNodes() {
        return routes.values().stream().filter(Route::isRelayed).count();
    }

    // ---------------------------------------------------------------- probing

    @Override
    public void suspect(String address) {
        if (!Topics.isHere(address)) {
            probe(Topics.sessionOf(address), true);
        }
    }

    /** Also finds broken connections that no client request has met, and notices their repair. */
    public void start() {
        timing.schedule(CHECK_EVERY, this::start);
        routes.values().removeIf(route -> timing.nowMillis() - route.echoAt > GIVE_UP_AFTER);
        lastRelayed.values().removeIf(at -> timing.nowMillis() - at > MAX_TCP_BACKOFF);
        Map<String, Long> silences = nodes.silences();
        forwarder.keepOnly(silences.keySet());
        silences.forEach((node, silence) -> {
            if (silence > OVERDUE || isRelayed(node)) {
                probe(node, !isRelayed(node));
            }
        });
        // Two nodes that have never heard each other learn of each other from these lists.
        List<String> heard = heardDirectly(silences);
        nodes.self()
                .filter(self -> !heard.isEmpty())
                .ifPresent(self ->
                        tell(heard.get(Math.floorMod(nextListener++, heard.size())), DIRECT, new Heard(self, heard)));
    }

    private List<String> heardDirectly(Map<String, Long> silences) {
        return silences.keySet().stream()
                .filter(node -> silences.get(node) <= OVERDUE && !isRelayed(node))
                .sorted()
                .toList();
    }

    private void probe(String node, boolean probeBack) {
        Optional<String> self = nodes.self().filter(own -> !own.equals(node));
        if (self.isEmpty() || routes.size() >= MAX_ROUTES) {
            return;
        }
        Route route = routes.computeIfAbsent(node, first -> new Route());
        if (timing.nowMillis() - route.probedAt < MIN_BETWEEN_PROBES) {
            return;
        }
        route.probedAt = timing.nowMillis();
        route.awaitsEcho = true;
        Set<String> ways = new LinkedHashSet<>(List.of(DIRECT, route.via));
        List<String> others = heardDirectly(nodes.silences()).stream()
                .filter(other -> !other.equals(node))
                .toList();
        for (int i = 0; i < RELAYS_TRIED && !others.isEmpty(); i++) {
            ways.add(others.get(Math.floorMod(nextRelay++, others.size())));
        }
        ways.forEach(via -> tell(node, via, new Probe(self.get(), via, probeBack)));
    }

    // ---------------------------------------------------------------- receiving

    /** Takes a message that arrived at {@link Topics#RELAY}. */
    public void receive(Buffer bytes) {
        try {
            receive(RelayMessage.decode(bytes));
        } catch (IllegalArgumentException malformed) {
            LOG.debug("Dropped a malformed relay message: {}", malformed.getMessage());
        }
    }

    private void receive(RelayMessage message) {
        if (message instanceof Forward forward) {
            forwarder.forward(forward.address(), forward.body());
        } else if (message instanceof Probe probe) {
            answer(probe);
        } else if (message instanceof Echo echo) {
            Optional.ofNullable(routes.get(echo.from())).ifPresent(route -> update(route, echo));
            nodes.heard(echo.heartbeat());
        } else if (message instanceof Heard heard) {
            Set<String> known = nodes.silences().keySet();
            heard.nodes().stream().filter(node -> !known.contains(node)).forEach(node -> probe(node, true));
        }
    }

    private void answer(Probe probe) {
        // Probing first lets this node learn its route before the first relayed request needs an answer.
        if (probe.probeBack() && !probe.via().equals(DIRECT)) {
            probe(probe.from(), false);
        }
        nodes.self()
                .flatMap(self -> nodes.ownHeartbeat().map(heartbeat -> new Echo(self, probe.via(), heartbeat)))
                .ifPresent(echo -> tell(probe.from(), probe.via(), echo));
    }

    private void update(Route route, Echo echo) {
        if (echo.via().equals(DIRECT)) {
            routes.remove(echo.from());
            if (route.logged) {
                LOG.info("The direct connection to {} works again", name(echo.from()));
            }
        } else if (route.awaitsEcho) {
            route.awaitsEcho = false;
            route.echoAt = timing.nowMillis();
            // On a busy node the direct echo may only be late. It gets as long again as the relayed echo took.
            timing.schedule(route.isRelayed() ? 0 : timing.nowMillis() - route.since, () -> relay(route, echo));
        }
    }

    private void relay(Route route, Echo echo) {
        if (routes.get(echo.from()) == route) {
            if (route.isRelayed() && !route.logged && timing.nowMillis() - route.since > LOG_AFTER) {
                route.logged = true;
                LOG.warn(
                        "{} cannot be reached directly, so messages go through {}."
                                + " Check the network between the two nodes.",
                        name(echo.from()),
                        name(echo.via()));
            }
            route.via = echo.via();
            lastRelayed.put(echo.from(), timing.nowMillis());
        }
    }

    private static String name(String node) {
        return node.replaceAll("^trivet\\.|\\.[^.]*\\.$", "");
    }
}
