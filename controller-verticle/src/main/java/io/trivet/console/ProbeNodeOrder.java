package io.trivet.console;

import java.util.ArrayList;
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
        List<Target> rotated = rotateToPreferred(
                all.get().stream().sorted(Comparator.comparing(Target::name)).toList());
        List<Target> order = new ArrayList<>(rotated);
        order.removeIf(target -> avoidedUntil.containsKey(target.name()));
        rotated.stream()
                .filter(target -> avoidedUntil.containsKey(target.name()))
                .forEach(order::add);
        return order;
    }

    private List<Target> rotateToPreferred(List<Target> all) {
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).name().equals(preferredNode)) {
                List<Target> rotated = new ArrayList<>(all.subList(i, all.size()));
                rotated.addAll(all.subList(0, i));
                return rotated;
            }
        }
        return all;
    }

    void avoid(Target target, long now) {
        avoidedUntil.put(target.name(), now + AVOID_MILLIS);
    }

    record Target(String name, String url) {}
}
