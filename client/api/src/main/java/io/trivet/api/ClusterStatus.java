package io.trivet.api;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The cluster as one node sees it. {@code /openapi.yaml} describes the fields, at {@code GET /v1/cluster}. A later
 * release may add values for the texts. An absent text is empty, and an absent number is 0.
 *
 * @param replicas the configured number for each partition
 */
public record ClusterStatus(
        String id,
        String answeredBy,
        Optional<String> activeController,
        long mapVersion,
        int replicas,
        Partitions partitions,
        Upgrade upgrade,
        List<Node> nodes) {
    /** Counts the partitions by their state. The {@code outage} says what has no quorum. */
    public record Partitions(
            int count,
            int moving,
            int waiting,
            int underReplicated,
            int unavailable,
            Optional<String> outage,
            double movesPerSecond,
            Optional<Integer> secondsLeft) {
        /** Returns whether all partitions are in place, fully replicated and available. */
        public boolean areSettled() {
            return moving + waiting + underReplicated + unavailable == 0;
        }
    }

    /** An upgrade is {@code pending} until its finalization, which the {@code obstacle} prevents. */
    public record Upgrade(int clusterVersion, boolean pending, Optional<String> obstacle) {}

    /** A worker or controller. Its {@code status} is {@code UP}, {@code SUSPECT} or {@code DOWN}, by its heartbeats. */
    public record Node(
            String name,
            boolean isWorker,
            String status,
            boolean hasLeft,
            String url,
            String zone,
            Versions versions,
            Storage storage) {
        /** Returns whether the node is up and has not left. A worker must also be able to use its database. */
        public boolean isServing() {
            return state() == NodeState.SERVING;
        }

        /** Returns whether the node serves, or else why not. */
        public NodeState state() {
            return NodeState.of(status, hasLeft, isWorker, storage.number >= 0, storage.database);
        }
    }

    /** Says whether a node serves, or else why not. */
    public enum NodeState {
        SERVING,
        SUSPECT,
        DOWN,
        LEFT,
        STARTING,
        NO_DATABASE;

        /** Judges the facts of a {@link Node}. The server uses this method too. */
        public static NodeState of(
                String status, boolean hasLeft, boolean isWorker, boolean hasNumber, String database) {
            if (!status.equals("UP")) {
                return status.equals("SUSPECT") ? SUSPECT : DOWN;
            } else if (hasLeft) {
                return LEFT;
            } else if (!isWorker || hasNumber && database.equals("ok")) {
                return SERVING;
            }
            return hasNumber ? NO_DATABASE : STARTING;
        }
    }

    /** A node's release, the range of cluster versions that it supports, and its newest cluster map. */
    public record Versions(String release, int lowest, int highest, long map) {}

    /** A node's place in the cluster map. A controller, and a worker that is still starting, have the number -1. */
    public record Storage(int number, String membership, String database, int replicas, boolean mapVoter) {}

    /** Reads the JSON, with maps and lists for its objects and arrays. Unknown fields are ignored. */
    public static ClusterStatus of(Map<String, ?> json) {
        if (!(json.get("nodes") instanceof List)) {
            throw new IllegalArgumentException("The status of the cluster lacks the field 'nodes'.");
        }
        Fields cluster = new Fields(json);
        Fields progress = new Fields(json.get("progress"));
        Partitions partitions = new Partitions(
                cluster.count("partitions"),
                progress.count("moving"),
                progress.count("waiting"),
                progress.count("under_replicated"),
                progress.count("unavailable"),
                cluster.find("unavailable_because", String.class),
                progress.number("done_per_second").doubleValue(),
                progress.find("seconds_left", Number.class).map(Number::intValue));
        Optional<String> obstacle = new Fields(json.get("upgrade")).find("obstacle", String.class);
        return new ClusterStatus(
                cluster.text("cluster_id"),
                cluster.text("answered_by"),
                cluster.find("active_controller", String.class),
                cluster.number("map_version").longValue(),
                cluster.count("replicas"),
                partitions,
                new Upgrade(cluster.count("cluster_version"), json.containsKey("upgrade"), obstacle),
                cluster.objects("nodes").stream().map(ClusterStatus::node).toList());
    }

    private static Node node(Fields node) {
        Versions versions = new Versions(
                node.text("version"),
                node.count("lowest_cluster_version"),
                node.count("highest_cluster_version"),
                node.number("map_version").longValue());
        Storage storage = new Storage(
                node.find("number", Number.class).orElse(-1).intValue(),
                node.text("membership"),
                node.text("database"),
                node.count("replicas"),
                node.flag("map_voter"));
        boolean isWorker = node.text("role").equals("worker");
        return new Node(
                node.text("name"),
                isWorker,
                node.text("status"),
                node.flag("leaving"),
                node.text("url"),
                node.text("zone"),
                versions,
                storage);
    }

    /** Returns the nodes that are workers. A name occurs twice after a worker has got an empty database. */
    public List<Node> workers() {
        return nodes.stream().filter(Node::isWorker).toList();
    }

    /** Returns the worker with this name that has the highest number. */
    public Optional<Node> worker(String name) {
        return workers().stream()
                .filter(worker -> worker.name.equals(name))
                .max(Comparator.comparingInt(worker -> worker.storage.number));
    }

    record Fields(Object json) {
        <T> Optional<T> find(String name, Class<T> type) {
            return json instanceof Map<?, ?> map ? Optional.ofNullable(type.cast(map.get(name))) : Optional.empty();
        }

        String text(String name) {
            return find(name, String.class).orElse("");
        }

        boolean flag(String name) {
            return find(name, Boolean.class).orElse(false);
        }

        List<Fields> objects(String name) {
            List<?> items = find(name, List.class).orElse(List.of());
            return items.stream().map(Fields::new).toList();
        }

        Number number(String name) {
            return find(name, Number.class).orElse(0);
        }

        int count(String name) {
            return number(name).intValue();
        }
    }
}
