package io.trivet.core.watch;

import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.watch.ChangeBatch.PartitionChanges;
import io.trivet.core.watch.ChangePoll.PartitionPosition;
import io.vertx.core.AsyncResult;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Produces the live stream that all watchers of a gateway share. It keeps one long poll open to every lane that leads a
 * watched partition, and follows leader changes. It stores only positions, not changes.
 */
final class ChangePoller {
    static final long REFRESH_INTERVAL_MILLIS = 100;
    private static final long LONG_POLL_MILLIS = 5_000;
    private static final long GRACE_MILLIS = 1_000;
    private static final long MAX_UPDATE_MILLIS = 500;
    private static final long UPDATE_PAUSE_MILLIS = 10;
    /** Each poll carries the prefixes of its keys, so they must be small. */
    private static final int MAX_KEYS_BYTES = 8 << 10;

    private final WatchFeedClient source;
    private final Scheduler scheduler;
    private final Consumer<PartitionChanges> listener;
    private final Runnable onCovered;
    private final Map<Integer, WatchPosition> positions = new TreeMap<>();
    private final Map<String, OpenPoll> openPolls = new HashMap<>();
    private final BitSet watchedPartitions = new BitSet();
    private boolean includeValues;
    private PrefixSet prefixes = PrefixSet.EMPTY;
    private boolean mustSendPrefixes;
    /** An update makes the wanted keys the keys of all polls. At its end, they become the answered keys. */
    private PrefixSet wantedKeys = PrefixSet.EMPTY;

    private PrefixSet keys = PrefixSet.EMPTY;
    private PrefixSet answeredKeys = PrefixSet.EMPTY;
    private boolean isUpdatingKeys;

    private record OpenPoll(List<Integer> partitions, boolean includeValues, PrefixSet keys) {}

    ChangePoller(WatchFeedClient source, Scheduler scheduler, Consumer<PartitionChanges> listener, Runnable onCovered) {
        this.source = source;
        this.scheduler = scheduler;
        this.listener = listener;
        this.onCovered = onCovered;
    }

    Optional<WatchPosition> position(int partition) {
        return Optional.ofNullable(positions.get(partition));
    }

    Map<Integer, WatchPosition> positions() {
        return positions;
    }

    /** Returns whether the scope has a new partition. The next refresh polls that partition. */
    boolean addScope(WatchScope scope) {
        boolean isNew = watchedPartitions.nextClearBit(scope.from()) < scope.to();
        watchedPartitions.set(scope.from(), scope.to());
        return isNew;
    }

    /** Forgets the positions of all other partitions. Otherwise a later watcher would get their old changes. */
    void setScopes(Stream<WatchScope> scopes) {
        watchedPartitions.clear();
        scopes.forEach(this::addScope);
        positions.keySet().removeIf(partition -> !watchedPartitions.get(partition));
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

    /** The first responses for a new prefix may have changes from long before the watch, so they do not count. */
    boolean covers(WatchFilter filter) {
        return answeredKeys.matches(filter.prefix()) && keys.matches(filter.prefix());
    }

    void addKeys(Bytes prefix) {
        if (!wantedKeys.matches(prefix)) {
            setKeys(Stream.concat(wantedKeys.prefixes().stream(), Stream.of(prefix)));
        }
    }

    void setKeys(Stream<Bytes> watched) {
        wantedKeys = new PrefixSet(PrefixSet.shorten(watched.toList(), MAX_KEYS_BYTES));
        if (!isUpdatingKeys) {
            isUpdatingKeys = true;
            scheduler.runAtEndOfTurn(this::updateKeys);
        }
    }

    /** One update runs at a time, because each update drops the responses to earlier polls. */
    private void updateKeys() {
        isUpdatingKeys = !wantedKeys.equals(keys);
        if (isUpdatingKeys) {
            keys = wantedKeys;
            List<Future<ChangeBatch>> polls = new ArrayList<>();
            new TreeMap<>(openPolls)
                    .forEach((lane, open) -> polls.add(poll(lane, open.partitions, Optional.empty(), 1)));
            Future<?> all = Future.join(polls).otherwiseEmpty(); // The next refresh repeats a failed poll.
            Future.any(all, scheduler.delay(MAX_UPDATE_MILLIS)).onComplete(first -> finishUpdate(all.isComplete()));
        }
    }

    private void finishUpdate(boolean inTime) {
        if (!inTime) {
            // Otherwise each new prefix would wait for the slow lane, and would drop that lane's response.
            wantedKeys = PrefixSet.ALL;
            keys = PrefixSet.ALL;
        }
        answeredKeys = keys;
        scheduler.schedule(UPDATE_PAUSE_MILLIS, this::updateKeys);
        onCovered.run();
    }

    /** Forgets all positions and ignores outstanding responses. The next refresh starts from the present. */
    void stop() {
        openPolls.clear();
        setScopes(Stream.empty());
    }

    /** Adjusts the open polls to the current leaders. The hub calls this on every tick. */
    void refresh() {
        Map<String, List<Integer>> byLane = new TreeMap<>();
        int partitions = source.map().map(map -> map.partitions().size()).orElse(0);
        for (int partition : watchedPartitions.get(0, partitions).stream().toArray()) {
            source.leaderAddress(partition)
                    .ifPresent(address -> byLane.computeIfAbsent(address, a -> new ArrayList<>())
                            .add(partition));
        }
        openPolls.keySet().retainAll(byLane.keySet());
        byLane.forEach((address, led) -> {
            if (mustSendPrefixes || !new OpenPoll(led, includeValues, keys).equals(openPolls.get(address))) {
                poll(address, led, Optional.of(prefixes), LONG_POLL_MILLIS);
            }
        });
        mustSendPrefixes = false;
    }

    private Future<ChangeBatch> poll(
            String address, List<Integer> partitions, Optional<PrefixSet> watched, long waitMillis) {
        OpenPoll poll = new OpenPoll(partitions, includeValues, keys);
        openPolls.put(address, poll);
        List<PartitionPosition> from = partitions.stream()
                .map(partition ->
                        new PartitionPosition(partition, positions.getOrDefault(partition, WatchPosition.NONE)))
                .toList();
        return source.poll(
                        address,
                        new ChangePoll(from, includeValues, waitMillis, watched, keys),
                        LONG_POLL_MILLIS + GRACE_MILLIS)
                .andThen(response -> onResponse(address, poll, response));
    }

    private void onResponse(String address, OpenPoll poll, AsyncResult<ChangeBatch> response) {
        boolean current = openPolls.get(address) == poll;
        // If a new watcher needs values or more keys, drop this response. The next poll starts at the same positions.
        boolean lacksValues = includeValues && !poll.includeValues;
        boolean lacksKeys = !keys.equals(poll.keys) && !keys.beyond(poll.keys).isEmpty();
        if (response.succeeded() && !lacksValues && !lacksKeys && (current || !openPolls.isEmpty())) {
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
            poll(address, led, Optional.empty(), LONG_POLL_MILLIS);
        }
    }

    /** Passes changes on only if they continue exactly from the known position. */
    private void deliver(PartitionChanges changes) {
        WatchPosition known = positions.getOrDefault(changes.partition(), WatchPosition.NONE);
        if (watchedPartitions.get(changes.partition())
                && changes.from().equals(known)
                && (known.equals(WatchPosition.NONE) || changes.to().isAbove(known))) {
            positions.put(changes.partition(), changes.to());
            listener.accept(changes);
        }
    }
}
