package io.trivet.deploy.local;

import io.trivet.deploy.tools.UserError;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a cluster consists of.
 *
 * @param replicas on how many workers each key is, as controllers were told when they were last started
 * @param port of the first controller; the workers' follow
 */
record ClusterSpec(Workers workers, int replicas, int controllers, int port) {
    static final ClusterSpec DEFAULT = new ClusterSpec(4, 1, 8000);

    private static final int REPLICAS = 3;
    /** Where a controller would have its PostgreSQL, if it had one. */
    private static final int SWITCHBOARD = 20_000;

    private static final int BETWEEN_CONTROLLERS = 100;
    private static final int MOST_CONTROLLERS = 9;
    private static final int LOWEST_PORT = 1_024;
    private static final int HIGHEST_PORT = 44_000;

    ClusterSpec(int workers, int controllers, int port) {
        this(Workers.ofFirst(workers), controllers, port);
    }

    /** A new one. */
    private ClusterSpec(Workers workers, int controllers, int port) {
        this(workers, copies(workers), controllers, port);
    }

    ClusterSpec {
        require(
                workers.size() >= 1 && workers.size() < BETWEEN_CONTROLLERS,
                "There can be 1 to 99 workers, not " + workers.size() + ".");
        require(
                workers.next() <= BETWEEN_CONTROLLERS,
                "w1 to w99 are all the workers that a cluster here can ever have: no number is used twice, since the"
                        + " ports follow from it.");
        require(
                controllers >= 1 && controllers <= MOST_CONTROLLERS,
                "There can be 1 to " + MOST_CONTROLLERS + " controllers, not " + controllers + ".");
        require(
                port >= LOWEST_PORT && port <= HIGHEST_PORT,
                "The port is from " + LOWEST_PORT + " to " + HIGHEST_PORT + ", not " + port
                        + ": others are derived from it.");
    }

    private static void require(boolean condition, String sentence) {
        if (!condition) {
            throw UserError.usage(sentence);
        }
    }

    /** What so many workers are good for: two copies would survive no more than one does. */
    private static int copies(Workers workers) {
        return workers.present().size() < REPLICAS ? 1 : REPLICAS;
    }

    /** The workers come right after the first controller, and other controllers well after any number of workers. */
    List<NodeSpec> nodes() {
        List<NodeSpec> members = new ArrayList<>();
        IntStream.rangeClosed(1, controllers)
                .mapToObj(i -> new NodeSpec(NodeSpec.Role.CONTROLLER, i, port + (i - 1) * BETWEEN_CONTROLLERS))
                .forEach(members::add);
        workers.numbers().stream()
                .map(number -> new NodeSpec(NodeSpec.Role.WORKER, number, port + number))
                .forEach(members::add);
        return members;
    }

    int switchboardPort() {
        return port + SWITCHBOARD;
    }

    /** The settings of a member's verticle, but for its PostgreSQL. */
    JsonObject settings(NodeSpec member) {
        JsonArray endpoints = new JsonArray();
        nodes().forEach(each -> endpoints.add(NodeSpec.HOST + ":" + each.clusterPort()));
        // Whoever kills a worker here wants to see what becomes of it, and not to wait whether it comes back.
        JsonObject settings = member.settings().put("SEED_NODES", endpoints).put("REPLACE_AFTER", "0s");
        if (!member.isWorker()) {
            JsonArray electors = new JsonArray();
            nodes().stream()
                    .filter(NodeSpec::isWorker)
                    .limit(copies(workers))
                    .map(NodeSpec::name)
                    .forEach(electors::add);
            settings.put("MAP_VOTERS", electors).put("REPLICAS", replicas).put("BOOTSTRAP_WORKERS", workers.size());
        }
        return settings;
    }

    /** Without workers that must not be started any more. */
    ClusterSpec withoutRemoved() {
        return with(workers.present());
    }

    /** Workers that must not be started any more. */
    List<NodeSpec> removedWorkers() {
        List<NodeSpec> present = withoutRemoved().nodes();
        return nodes().stream().filter(member -> !present.contains(member)).toList();
    }

    // ---------------------------------------------------------------- changed and kept

    /** Workers hold data, so their number is not simply another one the next time; nothing hangs on the rest. */
    ClusterSpec with(Overrides wishes) {
        int wished = wishes.workers().orElse(workers.size());
        if (wished != workers.size()) {
            throw new UserError("The cluster there has " + workers.size() + " workers, not " + wished
                    + ". Leave --workers out: 'add' and 'remove' change their number. Or start another one with --data"
                    + " and --port.");
        }
        return new ClusterSpec(
                workers,
                replicas,
                wishes.controllers().orElse(controllers),
                wishes.port().orElse(port));
    }

    /** What was asked for of a new cluster; the rest is as usual. */
    record Overrides(Optional<Integer> workers, Optional<Integer> controllers, Optional<Integer> port) {
        ClusterSpec applyTo(ClusterSpec usual) {
            Workers crew = workers.map(Workers::ofFirst).orElse(usual.workers);
            return new ClusterSpec(crew, controllers.orElse(usual.controllers), port.orElse(usual.port));
        }
    }

    ClusterSpec with(Workers crew) {
        return new ClusterSpec(crew, replicas, controllers, port);
    }

    /**
     * What controllers are to be started with: as many replicas as there are workers for, but never fewer than before,
     * since copies would be deleted. Those that run have not heard of it, so it must not be kept before.
     */
    ClusterSpec withRaisedReplicas() {
        return new ClusterSpec(workers, Math.max(replicas, copies(workers)), controllers, port);
    }

    /** The cluster has removed the workers of these names for good. */
    ClusterSpec markRemoved(List<String> names) {
        List<Integer> numbers = nodes().stream()
                .filter(member -> names.contains(member.name()))
                .map(NodeSpec::number)
                .toList();
        return with(workers.removing(numbers));
    }

    JsonObject toJson() {
        return workers.toJson()
                .put("replicas", replicas)
                .put("controllers", controllers)
                .put("port", port);
    }

    /** Before replicas were kept, controllers were told at each start as many as there were workers for. */
    static ClusterSpec fromJson(JsonObject json) {
        Workers crew = Workers.of(json);
        int replicas = json.getInteger("replicas", copies(crew));
        return new ClusterSpec(crew, replicas, json.getInteger("controllers"), json.getInteger("port"));
    }

    /**
     * The workers of a plan. A number is never used again: another worker by the name of one that was removed would be
     * taken for it in logs, in the cluster's map and by whoever remembers it.
     *
     * @param numbers in ascending order
     * @param next the number of the next one
     * @param removed those of them that the cluster has removed for good, but whose data is still here: they must not be
     *     started with it
     */
    record Workers(List<Integer> numbers, int next, List<Integer> removed) {
        private static final String NUMBERS = "workers";
        private static final String NEXT = "next_worker";
        private static final String REMOVED = "removed_workers";

        Workers {
            numbers = List.copyOf(numbers);
            removed = List.copyOf(removed);
        }

        static Workers ofFirst(int count) {
            return new Workers(List.of(), 1, List.of()).plus(count);
        }

        Workers plus(int count) {
            Stream<Integer> more = IntStream.range(next, next + count).boxed();
            return new Workers(Stream.concat(numbers.stream(), more).toList(), next + Math.max(0, count), removed);
        }

        /** Nothing of it is left here. */
        Workers without(int number) {
            return new Workers(others(numbers, number), next, others(removed, number));
        }

        /** It has an empty disk, and may be started as a new one. */
        Workers markReplaced(int number) {
            return new Workers(numbers, next, others(removed, number));
        }

        private static List<Integer> others(List<Integer> all, int number) {
            return all.stream().filter(each -> each != number).toList();
        }

        /** The cluster has removed these, and their data is still here. */
        Workers removing(List<Integer> more) {
            List<Integer> all =
                    Stream.concat(removed.stream(), more.stream()).distinct().toList();
            return new Workers(numbers, next, all);
        }

        /** Those that may be started. */
        Workers present() {
            List<Integer> present =
                    numbers.stream().filter(each -> !removed.contains(each)).toList();
            return new Workers(present, next, List.of());
        }

        int size() {
            return numbers.size();
        }

        JsonObject toJson() {
            return new JsonObject()
                    .put(NUMBERS, new JsonArray(numbers))
                    .put(NEXT, next)
                    .put(REMOVED, new JsonArray(removed));
        }

        /** A plan from before workers came and went has their number only. */
        static Workers of(JsonObject json) {
            if (json.getValue(NUMBERS) instanceof Integer count) {
                return ofFirst(count);
            }
            List<Integer> removed = integers(json.getJsonArray(REMOVED, new JsonArray()));
            return new Workers(integers(json.getJsonArray(NUMBERS)), json.getInteger(NEXT), removed);
        }

        private static List<Integer> integers(JsonArray json) {
            return json.stream().map(Integer.class::cast).toList();
        }
    }
}
