package io.trivet.core.watch;

import io.trivet.core.watch.ChangePoll.PartitionPosition;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Where one who watches knows less than all others. That is asked for in turns, and what was told comes last: there may
 * not be room for all, and no partition must take it each time.
 */
final class WatchBacklog {
    private final Map<Integer, WatchPosition> positions = new LinkedHashMap<>();
    private final Set<Integer> asked = new HashSet<>();

    Map<Integer, WatchPosition> positions() {
        return positions;
    }

    boolean isAt(int partition, WatchPosition position) {
        return position.equals(positions.get(partition));
    }

    /** All others have their turn before it. */
    void put(int partition, WatchPosition position) {
        positions.remove(partition);
        positions.put(partition, position);
    }

    /** Whether there is something that nobody is being asked for. */
    boolean mustAsk() {
        return !asked.containsAll(positions.keySet());
    }

    List<PartitionPosition> toAsk() {
        return positions.entrySet().stream()
                .filter(entry -> !asked.contains(entry.getKey()))
                .map(entry -> new PartitionPosition(entry.getKey(), entry.getValue()))
                .toList();
    }

    void asks(List<PartitionPosition> places) {
        for (PartitionPosition place : places) {
            asked.add(place.partition());
            put(place.partition(), place.position());
        }
    }

    /** Nobody is being asked for these any more. Says whether anything came of it. */
    boolean wasAnswered(List<PartitionPosition> places) {
        places.forEach(place -> asked.remove(place.partition()));
        return !places.stream().allMatch(place -> isAt(place.partition(), place.position()));
    }
}
