package io.trivet.console;

import io.trivet.core.Scheduler;
import io.trivet.core.data.OperationId;
import io.trivet.core.topology.ClusterMap;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.NodeStatus;
import io.trivet.membership.NodeHealth;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The clients of the console, one for each node. They work while somebody looks on, and each second is told. */
public final class ProbeClients {
    private static final int MAX_CLIENTS = 8;

    private final Vertx vertx;
    private final ClusterInfo cluster;
    private final Supplier<String> localUrl;
    private final LiveUpdates audience;
    private final TrafficSample traffic;
    private final Scheduler timing;
    private final Optional<String> token;
    private final SplittableRandom random;
    private final AvailabilityStrip strip = new AvailabilityStrip();
    private final SecondTicker ticker;
    private final Map<String, ProbeClient> clients = new LinkedHashMap<>();
    private Optional<ProbeHttpClient> http = Optional.empty();
    private long mapVersion;

    /** @param localUrl of this very node, which need not be reachable from here as it is from elsewhere */
    public ProbeClients(
            Vertx vertx,
            ClusterInfo cluster,
            Supplier<String> localUrl,
            LiveUpdates audience,
            TrafficSample traffic,
            Scheduler timing,
            Optional<String> token) {
        this.vertx = vertx;
        this.cluster = cluster;
        this.localUrl = localUrl;
        this.audience = audience;
        this.traffic = traffic;
        this.timing = timing;
        this.token = token;
        this.random = new SplittableRandom(timing.wallClockMillis());
        this.ticker = new SecondTicker(timing, strip::skip, this::endSecond);
    }

    public void start() {
        ticker.start();
    }

    public void stop() {
        ticker.stop();
        stopClients();
    }

    private void endSecond(boolean whole) {
        if (audience.isEmpty()) {
            stopClients();
            strip.skip(1);
            return;
        }
        cluster.map().ifPresent(this::updateClients);
        JsonObject cells = strip.endSecond(clients, whole);
        audience.setInitialState(
                "strip", currentSecond().put("rows", strip.history()).encode());
        audience.publishEvent("second", currentSecond().put("clients", cells).encode());
    }

    private JsonObject currentSecond() {
        return new JsonObject().put("n", strip.lastSecond()).put("at", timing.wallClockMillis());
    }

    /** A client for each node that is up; those of nodes that the cluster has given up go. */
    private void updateClients(ClusterMap map) {
        List<NodeStatus> nodes = cluster.nodes();
        Set<String> known = nodes.stream().map(node -> node.node().name()).collect(Collectors.toSet());
        clients.entrySet().stream()
                .filter(client -> !known.contains(client.getKey()))
                .forEach(client -> client.getValue().stop());
        clients.keySet().retainAll(known);
        if (map.version() != mapVersion) {
            mapVersion = map.version();
            // So that they meet a worker that has joined since they began.
            clients.forEach((home, client) -> client.useKeys(keys(home, map)));
        }
        nodes.stream()
                .filter(node ->
                        node.health() == NodeHealth.UP && !node.node().url().isEmpty())
                .map(node -> node.node().name())
                .filter(name -> clients.size() < MAX_CLIENTS && !clients.containsKey(name))
                .forEach(name -> clients.computeIfAbsent(name, home -> newClient(home, map))
                        .start());
    }

    private ProbeClient newClient(String home, ClusterMap map) {
        ProbeHttpClient sharedHttp = http.orElseGet(() -> new ProbeHttpClient(vertx, token));
        http = Optional.of(sharedHttp);
        String self = cluster.self().node().name();
        return new ProbeClient(
                sharedHttp,
                new NodeOrder(this::targets, home),
                keys(home, map),
                timing,
                this::newOperationId,
                (door, key, read) -> {
                    // What this controller is asked is seen by it anyway.
                    if (!door.equals(self)) {
                        traffic.add(door, OwnKeys.partition(key, map), read);
                    }
                });
    }

    private List<String> keys(String home, ClusterMap map) {
        return OwnKeys.of(cluster.self().node().name(), home, map);
    }

    private List<NodeOrder.Target> targets() {
        String self = cluster.self().node().name();
        return cluster.nodes().stream()
                .map(NodeStatus::node)
                .filter(node -> !node.url().isEmpty())
                .map(node -> new NodeOrder.Target(node.name(), node.name().equals(self) ? localUrl.get() : node.url()))
                .toList();
    }

    private OperationId newOperationId() {
        return OperationId.of(timing.wallClockMillis(), random.nextLong(), random.nextLong());
    }

    /** Closing the connections fails what is under way, whose outcome nobody asks for any more. */
    private void stopClients() {
        clients.values().forEach(ProbeClient::stop);
        clients.clear();
        http.ifPresent(ProbeHttpClient::close);
        http = Optional.empty();
    }
}
