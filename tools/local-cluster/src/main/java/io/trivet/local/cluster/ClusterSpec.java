package io.trivet.local.cluster;

import io.trivet.local.tools.LocalPorts;
import io.trivet.local.tools.UserError;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The nodes and ports of a local cluster, as saved in {@code cluster.json}.
 *
 * @param replicas the replica count that the controllers were last started with
 * @param port the HTTP port of the first controller, from which all other ports are derived
 * @param consul whether each node has a {@code CONSUL_PORT}
 */
public record ClusterSpec(Workers workers, int replicas, int controllers, int port, TlsMode tls, boolean consul) {
    public static final ClusterSpec DEFAULT = new ClusterSpec(4, 1, 8000);

    private static final int FULL_REPLICAS = 3;
    /** The ports of all workers lie between those of the first two controllers. */
    private static final int CONTROLLER_PORT_STEP = 100;

    private static final int MAX_CONTROLLERS = 9;
    private static final int MIN_PORT = 1_024;
    private static final int MAX_PORT = 44_000;

    public ClusterSpec(int workers, int controllers, int port) {
        this(Workers.first(workers), controllers, port, TlsMode.OFF, false);
    }

    public ClusterSpec(Workers workers, int controllers, int port, TlsMode tls, boolean consul) {
        this(workers, replicasFor(workers), controllers, port, tls, consul);
    }

    public ClusterSpec {
        require(
                workers.size() >= 1 && workers.size() < CONTROLLER_PORT_STEP,
                "A local cluster must have 1 to 99 workers, not " + workers.size() + ".");
        require(
                workers.next() <= CONTROLLER_PORT_STEP,
                "Cannot add workers beyond w99, and worker numbers are never reused. Start a new cluster with --data.");
        require(
                controllers >= 0 && controllers <= MAX_CONTROLLERS,
                "A local cluster must have 0 to " + MAX_CONTROLLERS + " controllers, not " + controllers + ".");
        require(
                !consul || controllers * CONTROLLER_PORT_STEP <= NodeSpec.CONSUL_PORT_OFFSET,
                "--consul takes the ports of a sixth controller. Use at most 5 controllers, or --no-consul.");
        require(
                port >= MIN_PORT && port <= MAX_PORT,
                "--port must be from " + MIN_PORT + " to " + MAX_PORT + ", not " + port
                        + ". The cluster derives its other, higher ports from it.");
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw UserError.usage(message);
        }
    }

    /** Never returns two: a majority of two replicas tolerates no more failures than a single replica. */
    private static int replicasFor(Workers workers) {
        return workers.withoutRemoved().size() < FULL_REPLICAS ? 1 : FULL_REPLICAS;
    }

    public List<NodeSpec> nodes() {
        return Stream.concat(separateControllers().stream(), workerNodes().stream())
                .toList();
    }

    public List<NodeSpec> controllerNodes() {
        return nodes().stream().filter(NodeSpec::runsController).toList();
    }

    private List<NodeSpec> separateControllers() {
        return IntStream.rangeClosed(1, controllers)
                .mapToObj(i -> new NodeSpec(
                        NodeSpec.Role.CONTROLLER, i, port + (i - 1) * CONTROLLER_PORT_STEP, tls.usesHttps(), consul))
                .toList();
    }

    public List<NodeSpec> workerNodes() {
        NodeSpec.Role role = controllers == 0 ? NodeSpec.Role.BOTH : NodeSpec.Role.WORKER;
        return workers.numbers().stream()
                .map(number -> new NodeSpec(role, number, port + number, tls.usesHttps(), consul))
                .toList();
    }

    public List<NodeSpec> removedWorkers() {
        return workerNodes().stream()
                .filter(worker -> workers.removed().contains(worker.number()))
                .toList();
    }

    /** This port is unused otherwise, because the first controller has no PostgreSQL server. */
    public int faultServerPort() {
        return port + NodeSpec.POSTGRES_PORT_OFFSET;
    }

    /** Returns a node's settings, except those for PostgreSQL, security and the console. */
    public JsonObject settings(NodeSpec node) {
        JsonArray seedNodes = new JsonArray();
        nodes().forEach(seed -> seedNodes.add(LocalPorts.HOST + ":" + seed.clusterPort()));
        JsonObject settings = new JsonObject()
                .put("NAME", node.name())
                .put("HTTP_PORT", node.httpPort())
                .put("CLUSTER_PORT", node.clusterPort())
                .put("BUS_PORT", node.busPort())
                .put("SEED_NODES", seedNodes)
                // A user who kills or stops a local worker wants to see the cluster react immediately.
                .put("REPLACE_AFTER", "0s")
                .put("STOP_TIMEOUT", "0s");
        node.consulPort().ifPresent(consulPort -> settings.put("CONSUL_PORT", consulPort));
        if (node.runsController()) {
            JsonArray mapVoters = new JsonArray();
            workerNodes().stream()
                    .limit(replicasFor(workers))
                    .map(NodeSpec::name)
                    .forEach(mapVoters::add);
            settings.put("MAP_VOTERS", mapVoters).put("REPLICAS", replicas).put("BOOTSTRAP_WORKERS", workers.size());
        }
        return settings;
    }

    /** Applies the options of a restart. They cannot change the number of workers, because workers hold data. */
    public ClusterSpec with(Overrides overrides) {
        int requested = overrides.workers().orElse(workers.size());
        if (requested != workers.size()) {
            throw new UserError("The existing cluster has " + workers.size() + " workers, not " + requested
                    + ". Start it without --workers, then use 'add' or 'remove'."
                    + " To start a second cluster, use --data and --port.");
        }
        return new ClusterSpec(
                workers,
                replicas,
                overrides.controllers().orElse(controllers),
                overrides.port().orElse(port),
                overrides.tls().orElse(tls),
                overrides.consul().orElse(consul));
    }

    public ClusterSpec with(Workers newWorkers) {
        return new ClusterSpec(newWorkers, replicas, controllers, port, tls, consul);
    }

    public ClusterSpec withoutRemoved() {
        return with(workers.withoutRemoved());
    }

    /**
     * Raises the replica count if there are enough workers. Never lowers it, because that would delete replicas. Save
     * the result only when you start the controllers with it.
     */
    public ClusterSpec withRaisedReplicas() {
        return new ClusterSpec(workers, Math.max(replicas, replicasFor(workers)), controllers, port, tls, consul);
    }

    public ClusterSpec markRemoved(List<String> names) {
        return with(workers.markRemoved(nodes().stream()
                .filter(node -> names.contains(node.name()))
                .map(NodeSpec::number)
                .toList()));
    }

    public JsonObject toJson() {
        return new JsonObject()
                .put("workers", new JsonArray(workers.numbers()))
                .put("next_worker", workers.next())
                .put("removed_workers", new JsonArray(workers.removed()))
                .put("replicas", replicas)
                .put("controllers", controllers)
                .put("port", port)
                .put("tls", tls.text())
                .put("consul", consul);
    }

    public static ClusterSpec fromJson(JsonObject json) {
        return new ClusterSpec(
                new Workers(
                        integers(json.getJsonArray("workers")),
                        json.getInteger("next_worker"),
                        integers(json.getJsonArray("removed_workers"))),
                json.getInteger("replicas"),
                json.getInteger("controllers"),
                json.getInteger("port"),
                TlsMode.parse(Objects.requireNonNull(json.getString("tls"), "tls")),
                json.getBoolean("consul", false));
    }

    private static List<Integer> integers(JsonArray json) {
        return json.stream().map(Integer.class::cast).toList();
    }

    /** The options of {@code up} that a cluster remembers. */
    public record Overrides(
            Optional<Integer> workers,
            Optional<Integer> controllers,
            Optional<Integer> port,
            Optional<TlsMode> tls,
            Optional<Boolean> consul) {
        public static final Overrides NONE =
                new Overrides(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

        /** Returns the spec of a new cluster. */
        public ClusterSpec applyTo(ClusterSpec defaults) {
            return new ClusterSpec(
                    workers.map(Workers::first).orElse(defaults.workers),
                    controllers.orElse(defaults.controllers),
                    port.orElse(defaults.port),
                    tls.orElse(defaults.tls),
                    consul.orElse(defaults.consul));
        }
    }

    /**
     * The worker numbers. A number is never reused, so logs and the cluster map cannot confuse two workers.
     *
     * @param numbers all workers that have data on this machine, in ascending order
     * @param next the number for the next new worker
     * @param removed the workers that the cluster has removed; they must not be started with their old data
     */
    public record Workers(List<Integer> numbers, int next, List<Integer> removed) {
        public Workers {
            numbers = List.copyOf(numbers);
            removed = List.copyOf(removed);
        }

        public static Workers first(int count) {
            return new Workers(List.of(), 1, List.of()).plus(count);
        }

        public int size() {
            return numbers.size();
        }

        public Workers plus(int count) {
            Stream<Integer> added = IntStream.range(next, next + count).boxed();
            return new Workers(Stream.concat(numbers.stream(), added).toList(), next + Math.max(0, count), removed);
        }

        public Workers without(int number) {
            return new Workers(except(numbers, List.of(number)), next, except(removed, List.of(number)));
        }

        Workers withoutRemoved() {
            return new Workers(except(numbers, removed), next, List.of());
        }

        Workers markRemoved(List<Integer> more) {
            return new Workers(
                    numbers,
                    next,
                    Stream.concat(removed.stream(), more.stream()).distinct().toList());
        }

        /** Allows a removed worker to start again, now that its old data is deleted. */
        public Workers markReplaced(int number) {
            return new Workers(numbers, next, except(removed, List.of(number)));
        }

        private static List<Integer> except(List<Integer> all, List<Integer> excluded) {
            return all.stream().filter(number -> !excluded.contains(number)).toList();
        }
    }
}
