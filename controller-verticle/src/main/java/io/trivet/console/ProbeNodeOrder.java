package io.trivet.console;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The order in which a probe client tries the nodes: its preferred node first, then the others by name. A node that did
 * not answer moves to the end for a while.
 */
final class ProbeNodeOrder {
    private static final long AVOID_MILLIS = 3_000;

    private final Supplier<List<Target>> all;
    private final String preferredNode;
    private final Map<String, Long> avoidedUntil = new HashMap<>();

    ProbeNodeOrder(Supplier<List<Target>> all, String preferredNode) {
        this.all = all;
        this.preferredNode = preferredNode;
    }

    List<Target> inOrder(long now) {
        avoidedUntil.values().removeIf(until -> until < now);
        List<Target> order = new ArrayList<>(all.get());
        order.sort(Comparator.comparing(Target::name));
        int preferred = order.stream().map(Target::name).toList().indexOf(preferredNode);
        Collections.rotate(order, -Math.max(0, preferred));
        order.sort(Comparator.comparing(target -> avoidedUntil.containsKey(target.name())));
        return order;
    }

    void avoid(Target target, long now) {
        avoidedUntil.put(target.name(), now + AVOID_MILLIS);
    }

    record Target(String name, String url) {}
}
