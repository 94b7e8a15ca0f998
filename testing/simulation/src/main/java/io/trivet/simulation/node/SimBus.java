package io.trivet.simulation.node;

import io.trivet.fixture.SimScheduler;
import io.trivet.memory.MemoryBudget;
import io.trivet.simulation.run.SeededRandom;
import io.trivet.simulation.workload.TestedCluster;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.SessionId;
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

/** Models the event bus: each direction between two machines keeps its messages in order, and can be cut. */
final class SimBus {
    /** TCP delivers the messages of a short cut late. A longer cut closes the connection, which loses them. */
    private static final long MAX_HELD_MILLIS = 2_000;

    private final TestedCluster cluster;
    private final SeededRandom random;
    private final Map<String, Port> ports = new TreeMap<>();
    private final Map<List<Integer>, Link> links = new HashMap<>();

    private static final class Link {
        private long cutUntil;
        private long lastArrival;
    }

    SimBus(TestedCluster cluster, SeededRandom random) {
        this.cluster = cluster;
        this.random = random;
    }

    void cut(int from, int to, long millis) {
        if (from != to) {
            Link link = link(from, to);
            link.cutUntil = Math.max(link.cutUntil, cluster.time().now() + millis);
        }
    }

    private Link link(int from, int to) {
        return links.computeIfAbsent(List.of(from, to), first -> new Link());
    }

    /** The connection of one process. */
    final class Port implements ClusterNetwork {
        private final int machine;
        private final SimScheduler time;
        private final String session = SessionId.ofNewProcess(random.generator());
        private final String prefix;
        private final Map<String, Handler<Buffer>> handlers = new HashMap<>();
        private final MemoryBudget memory = new MemoryBudget(64 << 20);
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
            return time.delay(random.between(300, 3_000)).andThen(waited -> {
                joined = Optional.of(listener);
                ports.put(prefix, this);
            });
        }

        /** The others notice the exit of a process at once, but not the power loss of its machine. */
        void close() {
            boolean noticed = ports.remove(prefix) != null && !random.oneIn(3);
            if (noticed) {
                ports.values()
                        .forEach(other ->
                                transmit(other, () -> other.joined.orElseThrow().onNodeExited(session)));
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
            Optional.ofNullable(ports.get(EventBusAddresses.sessionPrefixOf(address)))
                    .ifPresent(to -> deliver(to, address, body));
            return isJoined();
        }

        @Override
        public void publish(String topic, Buffer body) {
            ports.values().forEach(to -> deliver(to, topic, body));
        }

        private void deliver(Port to, String address, Buffer body) {
            byte[] bytes = body.getBytes();
            cluster.digest().addMessage(machine, to.machine, bytes);
            transmit(to, () -> to.handlers.get(address).handle(Buffer.buffer(bytes)));
        }

        private void transmit(Port to, Runnable arrive) {
            Link link = link(machine, to.machine);
            long now = cluster.time().now();
            if (isJoined() && link.cutUntil - now <= MAX_HELD_MILLIS) {
                int latency = random.between(1, cluster.profile().network().maxLatencyMillis());
                link.lastArrival = Math.max(link.lastArrival, Math.max(link.cutUntil, now) + latency);
                to.time.schedule(link.lastArrival - now, arrive);
            }
        }
    }
}
