package io.trivet.system.chaos;

import io.trivet.system.chaos.ChaosFault.Kind;
import io.trivet.system.cluster.ClusterUnderTest;
import io.trivet.system.cluster.NodeUnderTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** Generates network faults: one-way cuts, two-way cuts and packet loss. Clients can always reach every node. */
final class NetworkFaults {
    static final double LOSS_PROBABILITY = 0.3;

    private final ClusterUnderTest.Network network;
    private final ClusterUnderTest cluster;

    NetworkFaults(ClusterUnderTest.Network network, ClusterUnderTest cluster) {
        this.network = network;
        this.cluster = cluster;
    }

    ChaosFault next(SplittableRandom random, Duration time) {
        List<String> nodes = cluster.nodes().stream().map(NodeUnderTest::name).toList();
        String one = nodes.get(random.nextInt(nodes.size()));
        List<String> others = nodes.stream().filter(node -> !node.equals(one)).toList();
        String other = others.get(random.nextInt(others.size()));
        String worker = cluster.workersWithData()
                .get(random.nextInt(cluster.workersWithData().size()));
        List<String> target = List.of(one);
        return switch (random.nextInt(6)) {
            case 0 ->
                cut(
                        Kind.NODE_ISOLATED,
                        one,
                        one + " isolated",
                        time,
                        1,
                        List.of(link(target, others), link(others, target)));
            case 1 -> cut(Kind.OUTBOUND_BLOCKED, one, one + " cannot send", time, 1, List.of(link(target, others)));
            case 2 -> cut(Kind.INBOUND_BLOCKED, one, one + " cannot receive", time, 1, List.of(link(others, target)));
            case 3 ->
                cut(
                        Kind.NODE_LOSES_PACKETS,
                        one,
                        one + " loses packets",
                        time,
                        LOSS_PROBABILITY,
                        List.of(link(target, others), link(others, target)));
            case 4 ->
                cut(
                        Kind.LINK_CUT,
                        one,
                        one + " and " + other + " disconnected",
                        time,
                        1,
                        List.of(link(target, List.of(other)), link(List.of(other), target)));
            default -> database(worker, time);
        };
    }

    private ChaosFault database(String worker, Duration time) {
        List<String> target = List.of(worker);
        List<String> database = List.of(ClusterUnderTest.databaseOf(worker));
        return cut(
                Kind.DATABASE_ISOLATED,
                worker,
                database.get(0) + " isolated",
                time,
                1,
                List.of(link(target, database), link(database, target)));
    }

    private record Link(List<String> from, List<String> to) {}

    private static Link link(List<String> from, List<String> to) {
        return new Link(from, to);
    }

    private ChaosFault cut(Kind kind, String target, String text, Duration time, double loss, List<Link> links) {
        List<AutoCloseable> cuts = new ArrayList<>();
        return ChaosFault.lasting(
                kind,
                target,
                text,
                time,
                () -> links.forEach(link -> cuts.add(network.dropPackets(loss, link.from, link.to))),
                () -> cuts.forEach(NetworkFaults::restore));
    }

    private static void restore(AutoCloseable cut) {
        try {
            cut.close();
        } catch (Exception e) {
            throw new AssertionError("Cannot restore the network.", e);
        }
    }
}
