package io.trivet.doctor;

import static io.trivet.doctor.CheckResult.Status.PROBLEM;
import static io.trivet.doctor.CheckResult.Status.WARNING;
import static io.trivet.doctor.CheckResult.list;

import io.trivet.core.topology.RoundTrips;
import io.trivet.doctor.CheckResult.Finding;
import io.trivet.http.backend.NodeStatus;
import io.trivet.transport.message.NodeFacts.Link;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/** Checks the connections between the nodes that have answered, in both directions, and their clocks. */
record NetworkChecks(Examination found) {
    /** Within a zone, a failover waits only 100 ms for a leader's answer, unless it has seen that leader to be slow. */
    private static final long SLOW_MICROS = 50_000;

    private static final long CLOCK_WARNING_MILLIS = 500;

    /** Two clocks that are this far off in opposite directions use up the margin of a lock with the default lease. */
    private static final long CLOCK_PROBLEM_MILLIS = 1_500;

    /** After a fault, Hazelcast merges its parts within about half of this time. */
    private static final long LASTING_SPLIT_SECONDS = 60;

    private static final String ALONE = "No other node has answered.";
    private static final String CHECK_PORTS =
            "Check the network and the firewalls. Each node must reach CLUSTER_PORT and BUS_PORT of every other node.";

    /** One direction between two nodes. The link is empty if the receiver has not answered the sender. */
    private record Direction(String from, String to, Optional<Link> link) {
        @Override
        public String toString() {
            return from + " to " + to;
        }
    }

    CheckResult network() {
        List<Direction> all = directions();
        if (all.isEmpty()) {
            return CheckResult.skipped("network", ALONE);
        }
        List<Finding> findings = new ArrayList<>();
        describe(all, direction -> direction.link.isEmpty(), Direction::toString)
                .ifPresent(broken -> findings.add(new Finding(
                        PROBLEM,
                        "Requests get no answer from " + broken + ".",
                        "These nodes cannot replicate to each other or forward requests.",
                        CHECK_PORTS)));
        describe(all, direction -> direction.link.filter(Link::relayed).isPresent(), Direction::toString)
                .ifPresent(relayed -> findings.add(new Finding(
                        WARNING,
                        "Messages need a third node as a relay from " + relayed + ".",
                        "The direct connection is broken. Requests are slower, and depend on the third node.",
                        CHECK_PORTS)));
        describe(all, this::isSlow, slow -> slow + " (" + millis(micros(slow)) + ")")
                .ifPresent(slow -> findings.add(new Finding(
                        WARNING,
                        "Round trips are slow from " + slow + ".",
                        "Every read and write waits for a round trip between replicas.",
                        "Check whether these nodes are overloaded."
                                + " Regions need their own ZONE, and may be up to 400 ms apart.")));
        lastingSplit().ifPresent(findings::add);
        LongSummaryStatistics micros =
                all.stream().mapToLong(NetworkChecks::micros).summaryStatistics();
        return CheckResult.of(
                "network",
                "%d nodes reach each other directly. Round trips take %s to %s."
                        .formatted(found.facts().size(), millis(micros.getMin()), millis(micros.getMax())),
                findings);
    }

    private Optional<Finding> lastingSplit() {
        List<String> split = found.inventories().keySet().stream()
                .filter(node -> found.reading(node, InventorySource.SPLIT) >= LASTING_SPLIT_SECONDS)
                .toList();
        return split.isEmpty()
                ? Optional.empty()
                : Optional.of(new Finding(
                        WARNING,
                        "For over a minute, Hazelcast on " + list(split) + " has not listed all nodes that are up.",
                        "Clients notice nothing, but a node that starts may not find all others.",
                        CHECK_PORTS));
    }

    private boolean isSlow(Direction direction) {
        boolean sameZone = zone(direction.from).equals(zone(direction.to));
        return micros(direction) > (sameZone ? SLOW_MICROS : TimeUnit.MILLISECONDS.toMicros(RoundTrips.MAX_MILLIS));
    }

    private Optional<String> zone(String name) {
        return found.nodes().stream()
                .map(NodeStatus::node)
                .filter(node -> node.name().equals(name))
                .map(NodeStatus.Node::zone)
                .findFirst();
    }

    private List<Direction> directions() {
        List<Direction> all = new ArrayList<>();
        found.facts().forEach((from, facts) -> {
            Map<String, Link> links = new TreeMap<>();
            facts.links().forEach(link -> links.put(link.to(), link));
            found.facts().keySet().stream()
                    .filter(to -> !to.equals(from))
                    .forEach(to -> all.add(new Direction(from, to, Optional.ofNullable(links.get(to)))));
        });
        return all;
    }

    private static Optional<String> describe(
            List<Direction> all, Predicate<Direction> filter, Function<Direction, String> text) {
        List<String> matches = all.stream().filter(filter).map(text).toList();
        return matches.isEmpty() ? Optional.empty() : Optional.of(list(matches));
    }

    private static long micros(Direction direction) {
        return direction.link.map(Link::roundTripMicros).orElse(0L);
    }

    private static String millis(long micros) {
        return String.format(Locale.ROOT, "%.1f ms", micros / 1_000.0);
    }

    /** Compares each clock with the median, because the wrong clock may be that of the node that measures. */
    CheckResult clocks() {
        List<Link> clocks = new ArrayList<>(found.facts().get(found.self()).links());
        if (clocks.isEmpty()) {
            return CheckResult.skipped("clocks", ALONE);
        }
        clocks.add(new Link(found.self(), 0, false, 0));
        clocks.sort(Comparator.comparing(Link::clockAheadMillis));
        Link median = clocks.get(clocks.size() / 2);
        long spread = clocks.getLast().clockAheadMillis() - clocks.getFirst().clockAheadMillis();
        return CheckResult.of(
                "clocks",
                "The clocks differ by about " + spread + " ms.",
                clocks.stream().flatMap(clock -> judge(clock, median).stream()).toList());
    }

    private static Optional<Finding> judge(Link clock, Link median) {
        long ahead = clock.clockAheadMillis() - median.clockAheadMillis();
        long errorMillis = (clock.roundTripMicros() + median.roundTripMicros()) / 2 / 1_000;
        long certainMillis = Math.abs(ahead) - errorMillis;
        if (certainMillis < CLOCK_WARNING_MILLIS) {
            return Optional.empty();
        }
        return Optional.of(new Finding(
                certainMillis < CLOCK_PROBLEM_MILLIS ? WARNING : PROBLEM,
                String.format(
                        Locale.ROOT,
                        "The clock of %s is %.1f s %s that of %s.",
                        clock.to(),
                        Math.abs(ahead) / 1_000.0,
                        ahead > 0 ? "ahead of" : "behind",
                        median.to()),
                "Keys and locks can expire early or late, unless the node can use the time of a majority.",
                "Run NTP on all machines, for example chrony. \"timedatectl\" shows whether a clock is synchronized."));
    }
}
