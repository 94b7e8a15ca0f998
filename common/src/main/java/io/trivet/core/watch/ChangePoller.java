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
 * What is told to all who watch here: asks each lane that leads something, again and again, one question at a time,
 * and follows the leaderships as they move. It holds no changes, only how far each partition has been told.
 */
final class ChangePoller {
    static final long REFRESH_INTERVAL_MILLIS = 100;
    private static final long LONG_POLL_MILLIS = 5_000;
    private static final long GRACE_MILLIS = 1_000;

    private final ChangeSource source;
    private final Consumer<PartitionChanges> listener;
    private final Map<Integer, WatchPosition> positions = new TreeMap<>();
    private final Map<String, OpenPoll> openPolls = new HashMap<>();
    private boolean includeValues;

    /** A question that waits for its answer. */
    private record OpenPoll(List<Integer> partitions, boolean includeValues) {}

    ChangePoller(ChangeSource source, Consumer<PartitionChanges> listener) {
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

    /** Nobody watches any more: what comes now is of no interest, and next time it begins anew. */
    void stop() {
        openPolls.clear();
        positions.clear();
    }

    /** Now and then: sees to it that everybody who leads is asked, and nobody else. */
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
            if (!new OpenPoll(led, includeValues).equals(openPolls.get(address))) {
                poll(address, led);
            }
        });
    }

    private void poll(String address, List<Integer> partitions) {
        OpenPoll poll = new OpenPoll(partitions, includeValues);
        openPolls.put(address, poll);
        List<PartitionPosition> from = partitions.stream()
                .map(partition ->
                        new PartitionPosition(partition, positions.getOrDefault(partition, WatchPosition.NONE)))
                .toList();
        source.poll(address, new ChangePoll(from, includeValues, LONG_POLL_MILLIS), LONG_POLL_MILLIS + GRACE_MILLIS)
                .onComplete(response -> onResponse(address, poll, response));
    }

    private void onResponse(String address, OpenPoll poll, AsyncResult<ChangeBatch> response) {
        boolean current = openPolls.get(address) == poll;
        // Who has come since wants values, too: the next question brings the same changes with them.
        boolean lacksValues = includeValues && !poll.includeValues;
        if (response.succeeded() && !lacksValues && (current || !openPolls.isEmpty())) {
            response.result().partitions().forEach(this::deliver);
        }
        if (!current) {
            return;
        }
        // Who does not lead what he should, or does not answer, is asked again at the next look.
        List<Integer> led = new ArrayList<>(poll.partitions);
        boolean gone = response.failed() || led.removeAll(response.result().notLeading()) && led.isEmpty();
        if (gone) {
            openPolls.remove(address);
        } else {
            poll(address, led);
        }
    }

    /** An answer counts only where it goes on from what is known. */
    private void deliver(PartitionChanges changes) {
        WatchPosition known = positions.getOrDefault(changes.partition(), WatchPosition.NONE);
        if (changes.from().equals(known)
                && (known.equals(WatchPosition.NONE) || changes.to().isAbove(known))) {
            positions.put(changes.partition(), changes.to());
            listener.accept(changes);
        }
    }
}
