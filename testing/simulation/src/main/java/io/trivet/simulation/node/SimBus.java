package io.trivet.simulation.node;

import io.trivet.fixture.SimScheduler;
import io.trivet.memory.MemoryBudget;
import io.trivet.simulation.run.SeededRandom;
import io.trivet.simulation.world.SimNetwork;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.rpc.ClusterNetwork;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/**
 * Models the event bus. Each direction between two machines can be cut. Messages arrive in order, as over TCP. Only in
 * runs with short time limits, requests and responses take the {@link SimNetwork}, which loses, repeats and reorders.
 */
final class SimBus {
    /** TCP delivers the messages of a short cut late. A longer cut closes the connection, which loses them. */
    private static final long MAX_HELD_MILLIS = 2_000;

    /** The sockets take smaller messages even while they are congested. */
    private static final int SMALL_BYTES = 1_000;

    private final NodeCluster cluster;
    private final SeededRandom random;
    private final SimNetwork network;
    private final Map<String, Port> ports = new TreeMap<>();
    private final Map<List<Integer>, Link> links = new HashMap<>();
    private long congestedUntil;
    private BiConsumer<String, Buffer> onMessage = (address, body) -> {};

    private static final class Link {
        private long cutUntil;
        private long lastArrival;
        private long lagSince;
        private long lagUntil;
    }

    SimBus(NodeCluster cluster, SeededRandom random) {
        this.cluster = cluster;
        this.random = random;
        this.network =
                new SimNetwork(cluster.time(), random.fork(), cluster.profile().network());
    }

    /** The listener gets the address and the body of each message, once for each receiver. */
    void onMessage(BiConsumer<String, Buffer> listener) {
        onMessage = listener;
    }

    void heal() {
        network.heal();
    }

    void setCalm(boolean calm) {
        network.setCalm(calm);
    }

    void cut(int from, int to, long millis) {
        if (from != to) {
            Link link = link(from, to);
            link.cutUntil = Math.max(link.cutUntil, cluster.time().now() + millis);
        }
    }

    /** Until then, no sender learns that its large messages were written. So their queues fill. */
    void congest(long millis) {
        congestedUntil = cluster.time().now() + millis;
    }

    /** Heartbeats fall further and further behind. A sudden delay would make the nodes use a relay. */
    void delayHeartbeats(int from, int to, long millis) {
        Link link = link(from, to);
        link.lagSince = cluster.time().now();
        link.lagUntil = link.lagSince + millis;
    }

    private Link link(int from, int to) {
        return links.computeIfAbsent(List.of(from, to), first -> new Link());
    }

    /** The connection of one process. */
    final class Port implements ClusterNetwork {
        private final int machine;
        private final SimScheduler time;
        private final String session = EventBusAddresses.newSession(random.generator());
        private final String prefix;
        private final Map<String, Handler<Buffer>> handlers = new HashMap<>();
        private final MemoryBudget memory = cluster.newMemory();
        private Optional<Listener> joined = Optional.empty();

        Port(int machine, String node, SimScheduler time) {
            this.machine = machine;
            this.time = time;
            this.prefix = EventBusAddresses.sessionPrefix(node, session);
        }

        @Override
        public void listen(String endpoint, Executor loop, Handler<Buffer> handler) {
            handlers.put(prefix + endpoint, handler);
        }

        @Override
        public void subscribe(String topic, Executor loop, Handler<Buffer> handler) {
            handlers.put(topic, handler);
        }

        @Override
        public Future<Void> start(Listener listener) {
            return time.delay(cluster.profile().times().join().draw(random)).andThen(waited -> {
                joined = Optional.of(listener);
                ports.put(prefix, this);
            });
        }

        /** The others notice the exit of a process at once, but not the power loss of its machine. */
        void close() {
            boolean noticed = ports.remove(prefix) != null && !random.oneIn(3);
            if (noticed) {
                ports.values()
                        .forEach(other -> sendInOrder(
                                other, () -> other.joined.orElseThrow().onNodeExited(session)));
            }
            joined = Optional.empty();
        }

        @Override
        public String session() {
            return session;
        }

        @Override
        public boolean isJoined() {
            return joined.isPresent();
        }

        @Override
        public MemoryBudget memory() {
            return memory;
        }

        @Override
        public boolean send(String address, Buffer body) {
            // With short limits, a relay would end each cut before the protocol notices it.
            Optional.ofNullable(ports.get(EventBusAddresses.sessionPrefixOf(address)))
                    .filter(to ->
                            cluster.profile().hasRealLimits() || !address.endsWith(EventBusAddresses.RELAY_ENDPOINT))
                    .ifPresent(to -> deliver(to, address, body));
            return isJoined();
        }

        @Override
        public boolean send(String address, Buffer body, Runnable written) {
            long delayMillis = congestedUntil - cluster.time().now();
            return ClusterNetwork.super.send(
                    address,
                    body,
                    delayMillis > 0 && body.length() > SMALL_BYTES
                            ? () -> time.schedule(delayMillis, written)
                            : written);
        }

        @Override
        public void publish(String topic, Buffer body) {
            ports.values().forEach(to -> deliver(to, topic, body));
        }

        private void deliver(Port to, String address, Buffer body) {
            byte[] bytes = body.getBytes();
            cluster.digest().addMessage(machine, to.machine);
            onMessage.accept(address, body);
            Runnable arrive = () -> to.handlers.get(address).handle(Buffer.buffer(bytes));
            Link link = link(machine, to.machine);
            if (cluster.time().now() < link.lagUntil && isHeartbeat(to, address)) {
                to.time.schedule((cluster.time().now() - link.lagSince) / 4, arrive);
            } else if (cluster.profile().hasRealLimits() || !to.takesRequestsAt(address)) {
                sendInOrder(to, arrive);
            } else if (isJoined() && cutMillis(to) == 0) {
                // A gateway relies on its operations arriving at most once. The requests among workers may be repeated.
                if (hasLanes() && to.hasLanes()) {
                    network.send(machine, to.machine, () -> to.time.deliver(arrive));
                } else {
                    network.sendAtMostOnce(machine, to.machine, () -> to.time.deliver(arrive));
                }
            }
        }

        private boolean isHeartbeat(Port to, String address) {
            return address.equals(EventBusAddresses.HEARTBEATS)
                    || address.equals(to.prefix + EventBusAddresses.HEARTBEAT_ENDPOINT);
        }

        private boolean hasLanes() {
            return handlers.containsKey(prefix + EventBusAddresses.laneEndpoint(0));
        }

        /** Lost heartbeats and pings would make the nodes probe each other, which would take most of a run's time. */
        private boolean takesRequestsAt(String address) {
            String endpoint = hasLanes() ? EventBusAddresses.LANE_ENDPOINT_PREFIX : EventBusAddresses.MAIN_ENDPOINT;
            return address.startsWith(prefix + endpoint);
        }

        private long cutMillis(Port to) {
            long now = cluster.time().now();
            return Math.max(0, link(machine, to.machine).cutUntil - now);
        }

        private void sendInOrder(Port to, Runnable arrive) {
            if (isJoined() && cutMillis(to) <= MAX_HELD_MILLIS) {
                Link link = link(machine, to.machine);
                long now = cluster.time().now();
                int slowdown = cluster.isHealed() ? 1 : cluster.profile().slowdown();
                int latency = random.between(1, cluster.profile().network().maxLatencyMillis());
                link.lastArrival = Math.max(link.lastArrival, now + cutMillis(to) + slowdown * latency);
                to.time.schedule(link.lastArrival - now, arrive);
            }
        }
    }
}
