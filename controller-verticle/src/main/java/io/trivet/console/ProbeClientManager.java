package io.trivet.console;

import io.trivet.auth.Credentials;
import io.trivet.auth.Privilege;
import io.trivet.auth.User;
import io.trivet.core.Scheduler;
import io.trivet.core.data.OperationId;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.NodeHealth;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.NodeStatus;
import io.trivet.http.server.Caller;
import io.vertx.core.Vertx;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Runs one probe client per node while an operator's page wants them, and publishes their results every second. The
 * clients send that operator's token, so nodes need no credentials of their own and a viewer never causes a write.
 */
final class ProbeClientManager {
    private static final int MAX_CLIENTS = 8;
    private static final String KEY_PREFIX = "trivet-console";
    private static final int MAX_KEY_TRIES = 2_000;

    private final Vertx vertx;
    private final ClusterInfo cluster;
    private final Supplier<String> localUrl;
    private final Supplier<HttpClientOptions> clientOptions;
    private final LiveUpdates updates;
    private final ClientWaits waits;
    private final Scheduler scheduler;

    private final SplittableRandom random;
    private final AvailabilityStrip strip = new AvailabilityStrip();
    private final OneSecondTimer ticker;
    private final Map<String, ProbeClient> clients = new LinkedHashMap<>();
    private Optional<ProbeHttpClient> http = Optional.empty();
    private Optional<String> token = Optional.empty();
    private long mapVersion;

    /**
     * @param localUrl the URL at which this controller reaches itself; its public URL may not work locally
     */
    ProbeClientManager(
            Vertx vertx,
            ClusterInfo cluster,
            Supplier<String> localUrl,
            Supplier<HttpClientOptions> clientOptions,
            LiveUpdates updates,
            ClientWaits waits,
            Scheduler scheduler) {
        this.vertx = vertx;
        this.cluster = cluster;
        this.localUrl = localUrl;
        this.clientOptions = clientOptions;
        this.updates = updates;
        this.waits = waits;
        this.scheduler = scheduler;

        this.random = new SplittableRandom(scheduler.wallClockMillis());
        this.ticker = new OneSecondTimer(scheduler, strip::skip, this::endSecond);
    }

    /** Runs until no page is open. */
    void start() {
        ticker.start();
    }

    void stop() {
        ticker.stop();
        stopClients();
    }

    private void endSecond(boolean uninterrupted) {
        Optional<Caller> operator =
                updates.probingCallers().filter(ProbeClientManager::mayProbe).findFirst();
        Optional<String> newToken = operator.flatMap(ProbeClientManager::tokenOf);
        if (operator.isEmpty() || !newToken.equals(token)) {
            stopClients();
            token = newToken;
        }
        // A stall of this controller delays its clients, but no client of the cluster.
        waits.endSecond(scheduler.nowMillis(), uninterrupted ? results() : List.of());
        if (updates.isEmpty()) {
            strip.skip(1);
            stop();
            return;
        }
        updates.publishState("probing", String.valueOf(operator.isPresent()));
        if (operator.isPresent()) {
            cluster.map().ifPresent(this::updateClients);
        }
        JsonObject cells = strip.endSecond(clients, uninterrupted);
        updates.setInitialState(
                "strip", currentSecond().put("rows", strip.history()).encode());
        updates.publishEvent("second", currentSecond().put("clients", cells).encode());
    }

    private List<ClientWaits.Results> results() {
        return clients.values().stream()
                .flatMap(client -> client.stats().results().stream())
                .toList();
    }

    /** The clients cannot act for an operator who has only a certificate. */
    private static boolean mayProbe(Caller caller) {
        return caller.users().stream().anyMatch(user -> user.has(Privilege.ADMIN))
                && (tokenOf(caller).isPresent() || caller.user().equals(User.ANONYMOUS));
    }

    private static Optional<String> tokenOf(Caller caller) {
        return caller.credentials() instanceof Credentials.BearerToken bearer
                ? Optional.of(bearer.token())
                : Optional.empty();
    }

    private JsonObject currentSecond() {
        return new JsonObject().put("n", strip.lastSecond()).put("at", scheduler.wallClockMillis());
    }

    /** Starts a client for each node that is up, and stops the clients of nodes that have left. */
    private void updateClients(ClusterMap map) {
        List<NodeStatus> nodes = cluster.nodes();
        Set<String> known = nodes.stream().map(node -> node.node().name()).collect(Collectors.toSet());
        clients.entrySet().stream()
                .filter(client -> !known.contains(client.getKey()))
                .forEach(client -> client.getValue().stop());
        clients.keySet().retainAll(known);
        if (map.version() != mapVersion) {
            mapVersion = map.version();
            // Choose new keys, so that the clients also cover workers that have joined.
            clients.forEach((preferredNode, client) -> client.useKeys(keys(preferredNode, map)));
        }
        nodes.stream()
                .filter(node ->
                        node.health() == NodeHealth.UP && !node.node().url().isEmpty())
                .map(node -> node.node().name())
                .filter(name -> clients.size() < MAX_CLIENTS && !clients.containsKey(name))
                .forEach(name -> clients.computeIfAbsent(name, preferredNode -> newClient(preferredNode, map))
                        .start());
    }

    private ProbeClient newClient(String preferredNode, ClusterMap map) {
        ProbeHttpClient sharedHttp = http.orElseGet(() -> new ProbeHttpClient(vertx, clientOptions.get(), token));
        http = Optional.of(sharedHttp);
        String self = cluster.self().node().name();
        return new ProbeClient(
                sharedHttp,
                new ProbeNodeOrder(this::targets, preferredNode),
                keys(preferredNode, map),
                scheduler,
                this::newOperationId,
                (target, key, read) -> {
                    // Requests to this controller are already recorded by Console.
                    if (!target.equals(self)) {
                        updates.recordTraffic(target, partitionOf(key, map), read);
                    }
                });
    }

    private List<String> keys(String preferredNode, ClusterMap map) {
        return chooseKeys(cluster.self().node().name(), preferredNode, map);
    }

    /**
     * Chooses one key per preferred leader, so that a client notices the failure of any worker. The keys contain the
     * controller's name, because every controller runs its own clients.
     */
    static List<String> chooseKeys(String controller, String client, ClusterMap map) {
        long leaders = map.partitions().stream()
                .mapToInt(ClusterMap.Assignment::preferredLeader)
                .distinct()
                .count();
        Map<Integer, String> byLeader = new LinkedHashMap<>();
        for (int i = 0; i < MAX_KEY_TRIES && byLeader.size() < leaders; i++) {
            String key = KEY_PREFIX + "/" + controller + "/" + client + "/" + i;
            byLeader.putIfAbsent(map.assignment(partitionOf(key, map)).preferredLeader(), key);
        }
        return List.copyOf(byLeader.values());
    }

    static int partitionOf(String key, ClusterMap map) {
        return map.partitionOf(key.getBytes(StandardCharsets.UTF_8));
    }

    private List<ProbeNodeOrder.Target> targets() {
        return targets(cluster.nodes(), cluster.self().node().name(), localUrl.get());
    }

    /** A token that has reached this controller over HTTPS must not leave it unencrypted. */
    static List<ProbeNodeOrder.Target> targets(List<NodeStatus> nodes, String self, String localUrl) {
        return nodes.stream()
                .map(NodeStatus::node)
                .filter(node -> !node.url().isEmpty())
                .map(node -> new ProbeNodeOrder.Target(node.name(), node.name().equals(self) ? localUrl : node.url()))
                .filter(target -> isHttps(target.url()) || !isHttps(localUrl))
                .toList();
    }

    private static boolean isHttps(String url) {
        return url.toLowerCase(Locale.ROOT).startsWith("https://");
    }

    private OperationId newOperationId() {
        return OperationId.of(scheduler.wallClockMillis(), random.nextLong(), random.nextLong());
    }

    /** Closing the connections fails the requests in flight. Their results are no longer needed. */
    private void stopClients() {
        clients.values().forEach(ProbeClient::stop);
        clients.clear();
        http.ifPresent(ProbeHttpClient::close);
        http = Optional.empty();
    }

    /** Recent results, with one letter per client and second. See {@link ProbeStats#endSecond}. */
    private static final class AvailabilityStrip {
        private static final int SECONDS = 180;
        private static final char NO_DATA = 'n';

        private final Map<String, StringBuilder> rows = new LinkedHashMap<>();
        private long lastSecond;

        /** Skips seconds without measurements, because this controller was frozen or no page was open. */
        void skip(int seconds) {
            lastSecond += seconds;
            for (int i = 0; i < Math.min(seconds, SECONDS); i++) {
                rows.values().forEach(row -> add(row, NO_DATA));
            }
        }

        /** Appends a cell to each client's row, and returns the new cells with the clients' latencies. */
        JsonObject endSecond(Map<String, ProbeClient> clients, boolean uninterrupted) {
            lastSecond++;
            JsonObject cells = new JsonObject();
            clients.forEach((name, client) -> {
                char cell = client.stats().endSecond(uninterrupted);
                add(rows.computeIfAbsent(name, fresh -> new StringBuilder()), cell);
                cells.put(name, client.stats().toJson().put("cell", String.valueOf(cell)));
            });
            rows.keySet().retainAll(clients.keySet());
            return cells;
        }

        private static void add(StringBuilder row, char cell) {
            row.append(cell);
            if (row.length() > SECONDS) {
                row.deleteCharAt(0);
            }
        }

        /** The sequence number of the last second. Pages use it to align the cells. */
        long lastSecond() {
            return lastSecond;
        }

        /** All rows, for a page that has just connected. The last letter of a row is the last second. */
        JsonArray history() {
            JsonArray json = new JsonArray();
            rows.forEach(
                    (name, row) -> json.add(new JsonObject().put("client", name).put("cells", row.toString())));
            return json;
        }
    }
}
