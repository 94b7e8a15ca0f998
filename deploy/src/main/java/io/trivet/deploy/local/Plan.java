package io.trivet.deploy.local;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * What a cluster consists of.
 *
 * @param replicas on how many workers each key is, as controllers were told when they were last started
 * @param port of the first controller; the workers' follow
 */
record Plan(Crew workers, int replicas, int controllers, int port) {
    static final Plan USUAL = new Plan(4, 1, 8000);

    private static final int REPLICAS = 3;
    /** Where a controller would have its PostgreSQL, if it had one. */
    private static final int SWITCHBOARD = 20_000;

    private static final int BETWEEN_CONTROLLERS = 100;
    private static final int MOST_CONTROLLERS = 9;
    private static final int LOWEST_PORT = 1_024;
    private static final int HIGHEST_PORT = 44_000;

    Plan(int workers, int controllers, int port) {
        this(Crew.ofFirst(workers), controllers, port);
    }

    /** A new one. */
    private Plan(Crew workers, int controllers, int port) {
        this(workers, copies(workers), controllers, port);
    }

    Plan {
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
            throw Refusal.misuse(sentence);
        }
    }

    /** What so many workers are good for: two copies would survive no more than one does. */
    private static int copies(Crew workers) {
        return workers.present().size() < REPLICAS ? 1 : REPLICAS;
    }

    /** The workers come right after the first controller, and other controllers well after any number of workers. */
    List<Member> members() {
        List<Member> members = new ArrayList<>();
        IntStream.rangeClosed(1, controllers)
                .mapToObj(i -> new Member(Member.Role.CONTROLLER, i, port + (i - 1) * BETWEEN_CONTROLLERS))
                .forEach(members::add);
        workers.numbers().stream()
                .map(number -> new Member(Member.Role.WORKER, number, port + number))
                .forEach(members::add);
        return members;
    }

    int switchboardPort() {
        return port + SWITCHBOARD;
    }

    /** The settings of a member's verticle, but for its PostgreSQL. */
    JsonObject settings(Member member) {
        JsonArray endpoints = new JsonArray();
        members().forEach(each -> endpoints.add(Member.HOST + ":" + each.clusterPort()));
        // Whoever kills a worker here wants to see what becomes of it, and not to wait whether it comes back.
        JsonObject settings = member.settings().put("SEED_NODES", endpoints).put("REPLACE_AFTER", "0s");
        if (!member.isWorker()) {
            JsonArray electors = new JsonArray();
            members().stream()
                    .filter(Member::isWorker)
                    .limit(copies(workers))
                    .map(Member::name)
                    .forEach(electors::add);
            settings.put("MAP_VOTERS", electors).put("REPLICAS", replicas).put("BOOTSTRAP_WORKERS", workers.size());
        }
        return settings;
    }

    /** Without workers that must not be started any more. */
    Plan present() {
        return with(workers.present());
    }

    /** Workers that must not be started any more. */
    List<Member> removed() {
        List<Member> present = present().members();
        return members().stream().filter(member -> !present.contains(member)).toList();
    }

    // ---------------------------------------------------------------- changed and kept

    /** Workers hold data, so their number is not simply another one the next time; nothing hangs on the rest. */
    Plan with(Wishes wishes) {
        int wished = wishes.workers().orElse(workers.size());
        if (wished != workers.size()) {
            throw new Refusal("The cluster there has " + workers.size() + " workers, not " + wished
                    + ". Leave --workers out: 'add' and 'remove' change their number. Or start another one with --data"
                    + " and --port.");
        }
        return new Plan(
                workers,
                replicas,
                wishes.controllers().orElse(controllers),
                wishes.port().orElse(port));
    }

    /** What was asked for of a new cluster; the rest is as usual. */
    record Wishes(Optional<Integer> workers, Optional<Integer> controllers, Optional<Integer> port) {
        Plan on(Plan usual) {
            Crew crew = workers.map(Crew::ofFirst).orElse(usual.workers);
            return new Plan(crew, controllers.orElse(usual.controllers), port.orElse(usual.port));
        }
    }

    Plan with(Crew crew) {
        return new Plan(crew, replicas, controllers, port);
    }

    /**
     * What controllers are to be started with: as many replicas as there are workers for, but never fewer than before,
     * since copies would be deleted. Those that run have not heard of it, so it must not be kept before.
     */
    Plan replicated() {
        return new Plan(workers, Math.max(replicas, copies(workers)), controllers, port);
    }

    /** The cluster has removed the workers of these names for good. */
    Plan removing(List<String> names) {
        List<Integer> numbers = members().stream()
                .filter(member -> names.contains(member.name()))
                .map(Member::number)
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
    static Plan of(JsonObject json) {
        Crew crew = Crew.of(json);
        int replicas = json.getInteger("replicas", copies(crew));
        return new Plan(crew, replicas, json.getInteger("controllers"), json.getInteger("port"));
    }
}
