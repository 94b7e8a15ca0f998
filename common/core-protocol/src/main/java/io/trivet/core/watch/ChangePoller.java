package io.trivet.core.watch;

import io.trivet.core.watch.ChangeBatch.PartitionChanges;
import io.trivet.core.watch.ChangePoll.PartitionPosition;
import io.vertx.core.AsyncResult;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Produces the live stream that all watchers of a gateway share. It keeps one long poll open to every lane that leads a
 * partition, and follows leader changes. It stores only positions, not changes.
 */
final class ChangePoller {
    static final long REFRESH_INTERVAL_MILLIS = 100;
    private static final long LONG_POLL_MILLIS = 5_000;
    private static final long GRACE_MILLIS = 1_000;

    private final WatchFeedClient source;
    private final Consumer<PartitionChanges> listener;
    private final Map<Integer, WatchPosition> positions = new TreeMap<>();
    private final Map<String, OpenPoll> openPolls = new HashMap<>();
    private boolean includeValues;
    private PrefixSet prefixes = PrefixSet.EMPTY;
    private boolean mustSendPrefixes;

    private record OpenPoll(List<Integer> partitions, boolean includeValues) {}

    ChangePoller(WatchFeedClient source, Consumer<PartitionChanges> listener) {
        this.source = source;
        this.listener = listener;
    }

    Optional<WatchPosition> position(int partition) {
        return Optional.ofNullable(positions.get(partition));
    }

    Map<Integer, WatchPosition> positions() {
        return positions;
    }

    void setIncludeValues(boolean wanted) {
        includeValues = wanted;
    }

    PrefixSet prefixes() {
        return prefixes;
    }

    /** The next refresh sends the prefixes to all lanes. The polls that follow a response leave them out. */
    void sendPrefixes(PrefixSet watched) {
        mustSendPrefixes |= !watched.isEmpty() || !prefixes.isEmpty();
        prefixes = watched;
    }

    /** Forgets all positions and ignores outstanding responses. The next refresh starts from the present. */
    void stop() {
        openPolls.clear();
        positions.clear();
    }

    /** Adjusts the open polls to the current leaders. The hub calls this on every tick. */
    void refresh() {
        Map<String, List<Integer>> byLane = new TreeMap<>();
        int partitions = source.map().map(map -> map.partitions().size()).orElse(0);
        for (int i = 0; i < partitions; i++) {
            int partition = i;
            source.leaderAddress(partition)
                    .ifPresent(address -> byLane.computeIfAbsent(address, a -> new ArrayList<>())
                            .add(partition));
        }
        openPolls.keySet().retainAll(byLane.keySet());
        byLane.forEach((address, led) -> {
            if (mustSendPrefixes || !new OpenPoll(led, includeValues).equals(openPolls.get(address))) {
                poll(address, led, Optional.of(prefixes));
            }
        });
        mustSendPrefixes = false;
    }

    private void poll(String address, List<Integer> partitions, Optional<PrefixSet> watched) {
        OpenPoll poll = new OpenPoll(partitions, includeValues);
        openPolls.put(address, poll);
        List<PartitionPosition> from = partitions.stream()
                .map(partition ->
                        new PartitionPosition(partition, positions.getOrDefault(partition, WatchPosition.NONE)))
                .toList();
        source.poll(
                        address,
                        new ChangePoll(from, includeValues, LONG_POLL_MILLIS, watched),
                        LONG_POLL_MILLIS + GRACE_MILLIS)
                .onComplete(response -> onResponse(address, poll, response));
    }

    private void onResponse(String address, OpenPoll poll, AsyncResult<ChangeBatch> response) {
        boolean current = openPolls.get(address) == poll;
        // If a new watcher needs values, drop this response. The next poll returns the same changes with values.
        boolean lacksValues = includeValues && !poll.includeValues;
        if (response.succeeded() && !lacksValues && (current || !openPolls.isEmpty())) {
            response.result().partitions().forEach(this::deliver);
        }
        if (!current) {
            return;
        }
        // A lane that failed, or leads none of its partitions, is not polled again before the next refresh.
        List<Integer> led = new ArrayList<>(poll.partitions);
        boolean gone = response.failed() || led.removeAll(response.result().notLeading()) && led.isEmpty();
        if (gone) {
            openPolls.remove(address);
        } else {
            poll(address, led, Optional.empty());
        }
    }

    /** Passes changes on only if they continue exactly from the known position. */
    private void deliver(PartitionChanges changes) {
        WatchPosition known = positions.getOrDefault(changes.partition(), WatchPosition.NONE);
        if (changes.from().equals(known)
                && (known.equals(WatchPosition.NONE) || changes.to().isAbove(known))) {
            positions.put(changes.partition(), changes.to());
            listener.accept(changes);
        }
    }
}
