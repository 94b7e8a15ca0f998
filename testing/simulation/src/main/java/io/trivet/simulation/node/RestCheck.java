package io.trivet.simulation.node;

import io.trivet.core.limit.Limit;
import io.trivet.core.limit.LimitName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that the nodes of an idle cluster have given back what they took. It reads their lists of limits. */
record RestCheck(NodeCluster cluster) {
    private static final int METADATA_BYTES = 1_000;
    private static final int SETTLE_MILLIS = 300;
    private static final int PATIENCE_MILLIS = 70_000;

    /** The longest timeout for abandoned work is that of a backup. */
    private static final int LONGEST_TIMEOUT_MILLIS = 60_000;

    private record NodeLimit(SimNode node, Limit limit) {
        boolean isOpen() {
            return node.process().node().limits().named(limit.name()).anyMatch(limit::equals);
        }

        String name() {
            return "the limit " + limit.name().label() + " of " + node;
        }
    }

    void checkWorkEnds() {
        awaitEach(
                name -> name.use() != LimitName.Use.CACHE,
                limit -> limit.used() == 0 || awaitsLostReplica(limit),
                "leak: %s stays at %d");
        awaitEach(name -> name.use() == LimitName.Use.CACHE, limit -> limit.used() >= 0, "%s is negative: %d");
        awaitEach(name -> true, limit -> limit.stuckMillis() < 1_000, "doctor would report %s as stuck at %d");
        cluster.nodes().forEach(this::checkFormerOwnersAreGone);
    }

    /** Only a real controller replaces a lost worker after the faults. */
    private boolean awaitsLostReplica(Limit limit) {
        return limit.name() == LimitName.MISSED_KEYS
                && cluster.map().config(limit.partition().orElseThrow()).replicas().stream()
                        .anyMatch(number -> cluster.worker(number).isEmpty());
    }

    /** Call this once absent keys have displaced all others. The rest is the metadata of the partitions. */
    void checkCachesAreEmpty(int maxKeys) {
        awaitEach(LimitName.CACHED_KEYS::equals, limit -> limit.used() <= maxKeys, "leak: %s stays at %d");
        awaitEach(LimitName.CACHED_VALUES::equals, limit -> limit.used() < METADATA_BYTES, "leak: %s stays at %d");
    }

    boolean areCachesEmpty(int maxKeys) {
        return maxUse(LimitName.CACHED_KEYS) <= maxKeys && maxUse(LimitName.CACHED_VALUES) < METADATA_BYTES;
    }

    private long maxUse(LimitName name) {
        return cluster.nodes().stream()
                .flatMap(node -> node.process().node().limits().named(name))
                .mapToLong(Limit::used)
                .max()
                .orElse(0);
    }

    private void checkFormerOwnersAreGone(SimNode node) {
        List<Integer> led = node.process()
                .node()
                .limits()
                .named(LimitName.LEADER_OPERATIONS)
                .map(limit -> limit.partition().orElseThrow())
                .sorted()
                .toList();
        if (Set.copyOf(led).size() < led.size()) {
            cluster.invariants().report("leak: " + node + " still lists the limits of a former leader: " + led);
        }
    }

    /** Simulating an idle minute would take longer than all the rest of a run. So all nodes pause for that time. */
    private void skipTimeouts() {
        long end = cluster.time().now() + LONGEST_TIMEOUT_MILLIS;
        cluster.trace().add(() -> "all nodes pause until " + end);
        cluster.nodes().forEach(node -> node.time().pause(end));
        cluster.runUntil(end, () -> false);
    }

    /** Background work never ends, so each limit must be at rest at some moment, and not all at the same one. */
    private void awaitEach(Predicate<LimitName> names, Predicate<Limit> isAtRest, String message) {
        List<NodeLimit> busy = cluster.nodes().stream()
                .flatMap(node -> Stream.of(LimitName.values())
                        .filter(names)
                        .flatMap(node.process().node().limits()::named)
                        .map(limit -> new NodeLimit(node, limit)))
                .collect(Collectors.toCollection(ArrayList::new));
        BooleanSupplier areAllAtRest = () -> {
            busy.removeIf(each -> isAtRest.test(each.limit) || !each.isOpen());
            return busy.isEmpty();
        };
        cluster.runUntil(cluster.time().now() + SETTLE_MILLIS, areAllAtRest);
        // A new leader would start without the leak of its predecessor.
        if (!busy.isEmpty()
                && busy.stream().allMatch(each -> each.limit.partition().isEmpty())) {
            skipTimeouts();
        }
        cluster.runUntil(cluster.time().now() + PATIENCE_MILLIS, areAllAtRest);
        busy.stream()
                .map(each -> message.formatted(each.name(), each.limit.used()))
                .min(Comparator.naturalOrder())
                .ifPresent(cluster.invariants()::report);
    }
}
