package io.trivet.console;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * In which order a client tries the nodes: its own first, then the others in a circle. One that did not answer is left
 * alone for a while, and tried last.
 */
final class NodeOrder {
    private static final long AVOID_MILLIS = 3_000;

    private final Supplier<List<Target>> all;
    private final String home;
    private final Map<String, Long> avoidedUntil = new HashMap<>();

    /** @param all those there are, in any order */
    NodeOrder(Supplier<List<Target>> all, String home) {
        this.all = all;
        this.home = home;
    }

    List<Target> inOrder(long now) {
        avoidedUntil.values().removeIf(until -> until < now);
        List<Target> rotated = rotateToPreferred(
                all.get().stream().sorted(Comparator.comparing(Target::name)).toList());
        List<Target> order = new ArrayList<>(rotated);
        order.removeIf(door -> avoidedUntil.containsKey(door.name()));
        rotated.stream().filter(door -> avoidedUntil.containsKey(door.name())).forEach(order::add);
        return order;
    }

    private List<Target> rotateToPreferred(List<Target> all) {
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).name().equals(home)) {
                List<Target> rotated = new ArrayList<>(all.subList(i, all.size()));
                rotated.addAll(all.subList(0, i));
                return rotated;
            }
        }
        return all;
    }

    void avoid(Target door, long now) {
        avoidedUntil.put(door.name(), now + AVOID_MILLIS);
    }

    /** A node that clients can ask. */
    record Target(String name, String url) {}
}
