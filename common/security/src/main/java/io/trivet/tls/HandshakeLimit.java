package io.trivet.tls;

import io.trivet.core.limit.Limit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Limits the unfinished TLS handshakes of a port. Above the limit, the heaviest sender loses its oldest handshake, so a
 * flood displaces itself. Rejecting new handshakes instead would let stalled clients lock out all others.
 *
 * <p>This class is thread-safe.
 */
public final class HandshakeLimit<H> {
    private final Limit totalCost;
    private final Weight weight;
    /** The oldest handshake comes first. */
    private final Map<H, Usage> usages = new LinkedHashMap<>();

    private final Map<Object, Long> costBySender = new HashMap<>();

    /** The measure by which a sender is the heaviest. */
    public enum Weight {
        COST,
        COST_TIMES_AGE
    }

    private record Usage(Object sender, long cost, long sinceNanos) {}

    public HandshakeLimit(Limit totalCost, Weight weight) {
        this.totalCost = totalCost;
        this.weight = weight;
    }

    /** Sets the cost of a handshake. Returns the handshakes that must make room, which the caller must close. */
    public synchronized List<H> update(H handshake, Object sender, long cost) {
        long now = System.nanoTime();
        Usage before = usages.getOrDefault(handshake, new Usage(sender, 0, now));
        usages.put(handshake, new Usage(sender, cost, before.sinceNanos));
        charge(sender, cost - before.cost);
        List<H> evicted = new ArrayList<>();
        while (!totalCost.hasRoom(0)) {
            totalCost.refuse();
            H heaviest = Collections.max(
                            usages.entrySet(), Comparator.comparingDouble(each -> weigh(each.getValue(), now)))
                    .getKey();
            remove(heaviest);
            evicted.add(heaviest);
        }
        return evicted;
    }

    public synchronized void remove(H handshake) {
        Usage usage = usages.remove(handshake);
        if (usage != null) {
            charge(usage.sender, -usage.cost);
        }
    }

    private void charge(Object sender, long cost) {
        totalCost.add(cost);
        costBySender.merge(sender, cost, Long::sum);
        costBySender.remove(sender, 0L);
    }

    private double weigh(Usage usage, long nowNanos) {
        double cost = costBySender.getOrDefault(usage.sender, 0L);
        return weight == Weight.COST ? cost : cost * (nowNanos - usage.sinceNanos);
    }
}
