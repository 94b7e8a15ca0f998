package io.trivet.core.watch;

import io.trivet.core.watch.ChangeBatch.PartitionChanges;
import io.trivet.core.watch.ChangePoll.PartitionPosition;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Tracks one watcher. A watcher that resumes from a cursor first catches up on each partition, then joins the live
 * stream and becomes <em>ready</em>.
 *
 * <p>Before that it has no newer cursor to resume from, so it must not be disconnected for reading slowly. Changes that
 * it cannot take are dropped and fetched again later. A ready watcher catches up again after a gap in the live stream.
 */
final class WatchSession {
    /**
     * A watcher that is not live after a minute gets a reset, because it may never catch up. At 1 MiB/s, reading the
     * buffers of 128 partitions takes half that time. The limit counts ticks, so a frozen node does not use it up.
     */
    private static final long MAX_TICKS_UNTIL_LIVE = 60_000 / ChangePoller.REFRESH_INTERVAL_MILLIS;

    private final WatchFilter filter;
    private final WatchScope scope;
    private final WatchListener listener;
    /** The partitions in which the watcher is behind the live stream, in polling order. */
    private final Map<Integer, WatchPosition> behind = new LinkedHashMap<>();
    /** The partitions with an open catch-up poll. */
    private final Set<Integer> polling = new HashSet<>();
    /** The positions reached by catching up, kept until the live stream has passed them. */
    private final Map<Integer, WatchPosition> ahead = new TreeMap<>();

    private final boolean resumes;
    private boolean resetRequired;
    private boolean ready;
    private boolean muted;
    private boolean closed;
    private boolean hasChangesAfterId;
    private long ticks;

    WatchSession(
            WatchFilter filter,
            WatchScope scope,
            WatchListener listener,
            Optional<WatchCursor> since,
            boolean foreignCursor) {
        this.filter = filter;
        this.scope = scope;
        this.listener = listener;
        this.resumes = since.isPresent();
        this.resetRequired = foreignCursor;
        since.ifPresent(cursor -> scope.select(cursor.positions()).forEach(this::markBehind));
    }

    WatchFilter filter() {
        return filter;
    }

    WatchScope scope() {
        return scope;
    }

    boolean isBehind(int partition) {
        return behind.containsKey(partition);
    }

    /** Whether the position of the live stream is a valid event id for this watcher. */
    boolean isLive() {
        return ready && behind.isEmpty();
    }

    boolean isClosed() {
        return closed;
    }

    void close() {
        closed = true;
    }

    boolean isWritable() {
        return listener.isWritable();
    }

    void send(WatchEvent event) {
        if (!closed) {
            hasChangesAfterId |= event instanceof WatchEvent.Changed;
            listener.onEvent(event);
        }
    }

    void sendResetOrCheckpoint(WatchEvent.Reset reset, WatchEvent.Checkpoint checkpoint) {
        ticks = 0;
        if (resetRequired || !checkpoint.id().isEmpty()) {
            sendId(resetRequired ? reset : checkpoint);
        }
    }

    private void sendId(WatchEvent event) {
        resetRequired = false;
        hasChangesAfterId = false;
        send(event);
    }

    /** Whether the watcher needs a reset, or would get some changes again if it resumed from its last event id. */
    boolean needsId() {
        return resetRequired || hasChangesAfterId;
    }

    /** Handles changes from the live stream. If the watcher is behind or cannot take them, it catches up later. */
    void onLiveChanges(PartitionChanges changes, WatchEvent.Changed event) {
        int partition = changes.partition();
        if (!scope.contains(partition)) {
            return;
        }
        WatchPosition known = Collections.max(List.of(changes.from(), ahead.getOrDefault(partition, changes.from())));
        if (!isBehind(partition) && isNew(changes) && !event.changes().isEmpty()) {
            if (ready || !muted && isWritable()) {
                send(event);
            } else if (!mustList()) {
                markBehind(partition, known);
            }
        }
        if (changes.hasGap()
                && (mustList() || !filter.isStream() || filter.prefix().isEmpty())) {
            requireReset();
        } else if (changes.hasGap()) {
            // Other keys may have caused the gap. The watcher's own poll makes the leader scan only its prefix.
            behind.putIfAbsent(partition, known);
            hasChangesAfterId = true;
        }
    }

    /** Whether the changes go beyond those delivered while catching up. The watcher must not see older states again. */
    private boolean isNew(PartitionChanges changes) {
        Optional<WatchPosition> known = Optional.ofNullable(ahead.get(changes.partition()));
        if (known.isPresent() && changes.to().isAbove(known.get())) {
            ahead.remove(changes.partition());
        }
        return !ahead.containsKey(changes.partition());
    }

    /** Whether the watcher is behind in a partition that is not being polled. */
    boolean mustCatchUp() {
        return !closed && !polling.containsAll(behind.keySet());
    }

    List<PartitionPosition> positionsToPoll() {
        return behind.entrySet().stream()
                .filter(entry -> !polling.contains(entry.getKey()))
                .map(entry -> new PartitionPosition(entry.getKey(), entry.getValue()))
                .toList();
    }

    void startPoll(List<PartitionPosition> polled) {
        for (PartitionPosition from : polled) {
            polling.add(from.partition());
            markBehind(from.partition(), from.position());
        }
    }

    /** Returns whether any of the polled partitions has made progress. */
    boolean finishPoll(List<PartitionPosition> polled) {
        polled.forEach(from -> polling.remove(from.partition()));
        return !polled.stream().allMatch(from -> isBehindAt(from.partition(), from.position()));
    }

    /** Also moves the partition to the end of the polling order, so that it cannot starve the others. */
    private void markBehind(int partition, WatchPosition position) {
        behind.remove(partition);
        behind.put(partition, position);
    }

    private boolean isBehindAt(int partition, WatchPosition position) {
        return position.equals(behind.get(partition));
    }

    /**
     * Handles the response to a catch-up poll.
     *
     * @param live the partition's position in the live stream
     */
    void onMissedChanges(PartitionChanges changes, WatchPosition live) {
        List<Change> matching = filter.apply(changes.changes());
        boolean expected = isBehindAt(changes.partition(), changes.from());
        if (!expected || !matching.isEmpty() && !isWritable()) {
            return;
        }
        if (!matching.isEmpty()) {
            send(new WatchEvent.Changed(matching, changes));
        }
        markBehind(changes.partition(), changes.to());
        if (changes.hasGap()) {
            requireReset();
        } else if (!live.isAbove(changes.to())) {
            // Joining the live stream any earlier would leave a gap.
            markCaughtUp(changes.partition(), changes.to());
        }
    }

    /** Joins the live stream for a partition. The position may be ahead of that stream. */
    void markCaughtUp(int partition, WatchPosition position) {
        behind.remove(partition);
        ahead.put(partition, position);
    }

    /** Stops catching up. After the reset the watcher must list its keys anyway. */
    void requireReset() {
        resetRequired = true;
        ahead.putAll(behind);
        behind.clear();
    }

    /** Whether the watcher must list its keys once it is ready. If so, earlier changes can be skipped. */
    private boolean mustList() {
        return resetRequired || !resumes && !ready;
    }

    /** The watcher must be writable. Otherwise it could be disconnected before it reads its event id. */
    boolean canBeReady() {
        return !ready && behind.isEmpty() && isWritable();
    }

    void onTickWhileNotLive() {
        ticks++;
        if (ticks == MAX_TICKS_UNTIL_LIVE) {
            requireReset();
        }
        // Otherwise a fast live stream could keep the watcher from ever being writable, and thus ready.
        muted = mustList();
    }

    void markReady(String id) {
        boolean resumed = !mustList();
        ready = true;
        ticks = 0;
        if (resetRequired) {
            send(new WatchEvent.Reset(id));
        }
        sendId(new WatchEvent.Ready(resumed, id));
    }
}
