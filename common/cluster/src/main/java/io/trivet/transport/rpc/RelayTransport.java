package io.trivet.transport.rpc;

import static io.trivet.transport.rpc.RelayMessage.DIRECT;

import io.trivet.core.Scheduler;
import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.memory.MemoryBudget;
import io.trivet.memory.MemoryBudget.Priority;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.rpc.RelayMessage.Echo;
import io.trivet.transport.rpc.RelayMessage.Forward;
import io.trivet.transport.rpc.RelayMessage.KnownNodes;
import io.trivet.transport.rpc.RelayMessage.Probe;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends messages through a third node while the direct connection to their receiver is broken.
 *
 * <p>A node that does not answer is probed directly and through two other nodes. If a relayed probe comes back well
 * before the direct one, all messages take that relay until a direct probe comes back. Each message takes one route,
 * so it is still delivered at most once. A wrong decision only costs a hop.
 *
 * <p>Any thread may send or suspect. Everything else runs on the main event loop.
 */
public final class RelayTransport implements ClusterTransport {
    private static final Logger LOG = LoggerFactory.getLogger(RelayTransport.class);
    private static final long CHECK_INTERVAL_MILLIS = 500;
    private static final long MIN_PROBE_INTERVAL_MILLIS = 100;

    /** A node that is silent for this long has missed a heartbeat. */
    private static final long OVERDUE_MILLIS = 750;

    /** A route without an echo for this long is forgotten. */
    private static final long ROUTE_EXPIRY_MILLIS = 3_000;

    /** A busy node may be relayed for a moment. Only a longer time is worth a log line. */
    private static final long LOG_AFTER_MILLIS = 2_000;

    private static final int RELAYS_TRIED = 2;
    private static final int MAX_ROUTES = 1_000;

    private final ClusterTransport direct;
    private final Nodes nodes;
    private final Scheduler scheduler;
    private final Executor mainLoop;
    private final Forwarder forwarder;
    private final Map<String, Route> routes = new ConcurrentHashMap<>();
    private int nextRelay;
    private int nextGossipTarget;

    /** The nodes of the cluster, each named by {@link EventBusAddresses#sessionPrefix}. */
    public interface Nodes {
        /** Empty while this node is not in the cluster. */
        Optional<String> self();

        Optional<Buffer> ownHeartbeat();

        /** The other nodes that count as up, each with the milliseconds since its last heartbeat. */
        Map<String, Long> heartbeatAges();

        void onHeartbeat(Buffer heartbeat);
    }

    /** The route to a node whose direct connection may be broken. */
    private final class Route {
        private final long since = scheduler.nowMillis();
        private volatile String via = DIRECT;
        private long probedAt = since - MIN_PROBE_INTERVAL_MILLIS;
        private long echoAt = since;
        private boolean awaitsEcho;
        private boolean logged;

        boolean isRelayed() {
            return !via.equals(DIRECT);
        }
    }

    public RelayTransport(
            ClusterTransport direct, Nodes nodes, Scheduler scheduler, Executor mainLoop, MemoryBudget memory) {
        this.mainLoop = mainLoop;
        this.direct = direct;
        this.nodes = nodes;
        this.scheduler = scheduler;
        this.forwarder = new Forwarder(direct, memory);
    }

    // ---------------------------------------------------------------- sending

    @Override
    public boolean send(String address, Buffer batch) {
        return send(address, batch, () -> {});
    }

    @Override
    public boolean send(String address, Buffer batch, Runnable onWritten) {
        return send(via(address), address, batch, onWritten);
    }

    @Override
    public void publish(String topic, Buffer body) {
        direct.publish(topic, body);
    }

    private String via(String address) {
        Route route = routes.isEmpty() ? null : routes.get(EventBusAddresses.sessionPrefixOf(address));
        return route == null ? DIRECT : route.via;
    }

    private boolean send(String via, String address, Buffer body, Runnable onWritten) {
        return via.equals(DIRECT)
                ? direct.send(address, body, onWritten)
                : direct.send(via + EventBusAddresses.RELAY_ENDPOINT, new Forward(address, body).encode(), onWritten);
    }

    private void sendControl(String node, String via, RelayMessage message) {
        send(via, node + EventBusAddresses.RELAY_ENDPOINT, message.encode(), () -> {});
    }

    public boolean isRelayed(String address) {
        return !via(address).equals(DIRECT);
    }

    public long relayedNodes() {
        return routes.values().stream().filter(Route::isRelayed).count();
    }

    // ---------------------------------------------------------------- probing

    @Override
    public void suspect(String address) {
        if (!EventBusAddresses.isLocal(address)) {
            mainLoop.execute(() -> probe(EventBusAddresses.sessionPrefixOf(address), true));
        }
    }

    /** Starts a periodic check that finds broken connections even without client traffic, and notices their repair. */
    public void start() {
        scheduler.schedule(CHECK_INTERVAL_MILLIS, this::start);
        routes.values().removeIf(route -> scheduler.nowMillis() - route.echoAt > ROUTE_EXPIRY_MILLIS);
        Map<String, Long> heartbeatAges = nodes.heartbeatAges();
        forwarder.keepOnly(heartbeatAges.keySet());
        heartbeatAges.forEach((node, ageMillis) -> {
            if (ageMillis > OVERDUE_MILLIS || isRelayed(node)) {
                probe(node, !isRelayed(node));
            }
        });
        // Two nodes that have never been connected learn of each other from these lists.
        List<String> reachable = directlyReachable(heartbeatAges);
        nodes.self()
                .filter(self -> !reachable.isEmpty())
                .ifPresent(self -> sendControl(
                        reachable.get(Math.floorMod(nextGossipTarget++, reachable.size())),
                        DIRECT,
                        new KnownNodes(self, reachable)));
    }

    private List<String> directlyReachable(Map<String, Long> heartbeatAges) {
        return heartbeatAges.keySet().stream()
                .filter(node -> heartbeatAges.get(node) <= OVERDUE_MILLIS && !isRelayed(node))
                .sorted()
                .toList();
    }

    private void probe(String node, boolean probeBack) {
        Optional<String> self = nodes.self().filter(own -> !own.equals(node));
        if (self.isEmpty() || routes.size() >= MAX_ROUTES) {
            return;
        }
        Route route = routes.computeIfAbsent(node, first -> new Route());
        if (scheduler.nowMillis() - route.probedAt < MIN_PROBE_INTERVAL_MILLIS) {
            return;
        }
        route.probedAt = scheduler.nowMillis();
        route.awaitsEcho = true;
        Set<String> candidates = new LinkedHashSet<>(List.of(DIRECT, route.via));
        List<String> others = directlyReachable(nodes.heartbeatAges()).stream()
                .filter(other -> !other.equals(node))
                .toList();
        for (int i = 0; i < RELAYS_TRIED && !others.isEmpty(); i++) {
            candidates.add(others.get(Math.floorMod(nextRelay++, others.size())));
        }
        candidates.forEach(via -> sendControl(node, via, new Probe(self.get(), via, probeBack)));
    }

    // ---------------------------------------------------------------- receiving

    /** Handles a message that arrived at {@link EventBusAddresses#RELAY_ENDPOINT}. */
    public void receive(Buffer bytes) {
        try {
            receive(RelayMessage.decode(bytes));
        } catch (IllegalArgumentException malformed) {
            LOG.debug("Dropped a malformed relay message: {}", malformed.getMessage());
        }
    }

    private void receive(RelayMessage message) {
        switch (message) {
            case Forward forward -> forwarder.forward(forward.address(), forward.body());
            case Probe probe -> answer(probe);
            case Echo echo -> {
                Optional.ofNullable(routes.get(echo.from())).ifPresent(route -> update(route, echo));
                nodes.onHeartbeat(echo.heartbeat());
            }
            case KnownNodes reachable -> {
                Set<String> known = nodes.heartbeatAges().keySet();
                reachable.nodes().stream().filter(node -> !known.contains(node)).forEach(node -> probe(node, true));
            }
        }
    }

    private void answer(Probe probe) {
        // Probing first lets this node learn its route before the first relayed request needs an answer.
        if (probe.probeBack() && !probe.via().equals(DIRECT)) {
            probe(probe.from(), false);
        }
        nodes.self()
                .flatMap(self -> nodes.ownHeartbeat().map(heartbeat -> new Echo(self, probe.via(), heartbeat)))
                .ifPresent(echo -> sendControl(probe.from(), probe.via(), echo));
    }

    private void update(Route route, Echo echo) {
        if (echo.via().equals(DIRECT)) {
            routes.remove(echo.from());
            if (route.logged) {
                LOG.info("The direct connection to {} works again", name(echo.from()));
            }
        } else if (route.awaitsEcho) {
            route.awaitsEcho = false;
            route.echoAt = scheduler.nowMillis();
            // On a busy node the direct echo may just be late. Allow it twice the time that the relayed echo took.
            scheduler.schedule(route.isRelayed() ? 0 : scheduler.nowMillis() - route.since, () -> relay(route, echo));
        }
    }

    private void relay(Route route, Echo echo) {
        if (routes.get(echo.from()) == route) {
            if (route.isRelayed() && !route.logged && scheduler.nowMillis() - route.since > LOG_AFTER_MILLIS) {
                route.logged = true;
                LOG.warn(
                        "{} cannot be reached directly, so messages go through {}."
                                + " Check the network between the two nodes.",
                        name(echo.from()),
                        name(echo.via()));
            }
            route.via = echo.via();
        }
    }

    private static String name(String node) {
        return node.replaceAll("^trivet\\.|\\.[^.]*\\.$", "");
    }

    /** Forwards the messages for which this node is the relay. Drops those that exceed the memory budget. */
    private static final class Forwarder {
        /** Limits each receiver to a fraction of the budget, so that a frozen node leaves room for the others. */
        private static final int BUDGET_DIVISOR = 8;

        private final ClusterTransport transport;
        private final MemoryBudget memory;
        private final Map<String, Unwritten> byNode = new HashMap<>();

        private record Unwritten(LimitRegistry scope, Limit bytes) {}

        Forwarder(ClusterTransport transport, MemoryBudget memory) {
            this.transport = transport;
            this.memory = memory;
        }

        synchronized void forward(String address, Buffer body) {
            Unwritten unwritten = byNode.computeIfAbsent(EventBusAddresses.sessionPrefixOf(address), node -> open());
            int bytes = body.length();
            if (!unwritten.bytes.hasRoom(1)) {
                unwritten.bytes.refuse();
            } else if (memory.tryReserve(bytes, Priority.SMALL)) {
                unwritten.bytes.add(bytes);
                if (!transport.send(address, body, () -> release(unwritten, bytes))) {
                    release(unwritten, bytes);
                }
            }
        }

        private Unwritten open() {
            LimitRegistry scope = memory.limits().newScope();
            return new Unwritten(scope, scope.open(LimitName.RPC_RELAY, memory.limit() / BUDGET_DIVISOR));
        }

        /** Releases the bytes for all other nodes: the event bus may never report writes to a node that is gone. */
        synchronized void keepOnly(Set<String> nodes) {
            byNode.forEach((node, unwritten) -> {
                if (!nodes.contains(node)) {
                    release(unwritten, unwritten.bytes.used());
                    unwritten.scope.close();
                }
            });
            byNode.keySet().retainAll(nodes);
        }

        private synchronized void release(Unwritten unwritten, long bytes) {
            long counted = Math.min(bytes, unwritten.bytes.used());
            unwritten.bytes.release(counted);
            memory.release(counted);
        }
    }
}
