package io.trivet.core.watch;

import io.trivet.core.watch.ChangeBatch.PartitionChanges;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One who watches. Who came with an id is first told what is missing, partition by partition, by answers of its own.
 * Until it is ready it has no later id to come back with, so it must not be cut off for reading slowly: what it has no
 * room for is not told, nor kept, but asked for later. That has an end, for changes may come faster than it reads.
 */
final class WatchSession {
    /**
     * Turns of the hub within which it has to be ready, a minute of them: in half of that a client that reads 1 MiB a
     * second has read all that the leaders of 128 partitions remember. Who takes longer may never be done. Turns, since
     * a node that stood still must not blame its clients.
     */
    private static final long MAX_TICKS_UNTIL_READY = 60_000 / ChangePoller.REFRESH_INTERVAL_MILLIS;

    private final WatchFilter filter;
    private final WatchListener listener;
    private final WatchBacklog behind = new WatchBacklog();
    private final Map<Integer, WatchPosition> ahead = new TreeMap<>();
    private final boolean resumes;
    private boolean resetRequired;
    private boolean ready;
    private boolean muted;
    private boolean closed;
    private long ticks;

    WatchSession(WatchFilter filter, WatchListener listener, Optional<WatchCursor> since, boolean foreignCursor) {
        this.filter = filter;
        this.listener = listener;
        this.resumes = since.isPresent();
        this.resetRequired = foreignCursor;
        since.ifPresent(cursor -> cursor.positions().forEach(behind::put));
    }

    WatchFilter filter() {
        return filter;
    }

    /** Where it is behind those who are told as changes come. */
    WatchBacklog behind() {
        return behind;
    }

    boolean isBehind(int partition) {
        return behind.positions().containsKey(partition);
    }

    boolean isReady() {
        return ready;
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
            listener.onEvent(event);
        }
    }

    /** What all are told. Where it is behind, or has no room, it is told by a later answer of its own. */
    void onLiveChanges(PartitionChanges changes, WatchEvent.Changed event) {
        int partition = changes.partition();
        WatchPosition known = ahead.getOrDefault(partition, changes.from());
        if (!isBehind(partition) && isNew(changes) && !event.changes().isEmpty()) {
            if (ready || !muted && isWritable()) {
                send(event);
            } else if (!mustList()) {
                behind.put(partition, known);
            }
        }
        if (changes.hasGap()) {
            requireReset();
        }
    }

    /** Whether it was not told as much, or more, while it caught up: it must not be told anything older now. */
    private boolean isNew(PartitionChanges changes) {
        Optional<WatchPosition> known = Optional.ofNullable(ahead.get(changes.partition()));
        if (known.isPresent() && changes.to().isAbove(known.get())) {
            ahead.remove(changes.partition());
        }
        return !ahead.containsKey(changes.partition());
    }

    // ---------------------------------------------------------------- catching up

    /** Whether it has missed something that nobody is being asked for. */
    boolean mustCatchUp() {
        return !closed && behind.mustAsk();
    }

    /**
     * What it has missed, or some of it.
     *
     * @param live how far all others have been told: only who knows as much can go on with them
     */
    void onMissedChanges(PartitionChanges changes, WatchPosition live) {
        List<Change> matching = filter.apply(changes.changes());
        boolean expected = behind.isAt(changes.partition(), changes.from());
        if (!expected || !matching.isEmpty() && !isWritable()) {
            return;
        }
        if (!matching.isEmpty()) {
            send(new WatchEvent.Changed(matching));
        }
        behind.put(changes.partition(), changes.to());
        if (changes.hasGap()) {
            requireReset();
        } else if (!live.isAbove(changes.to())) {
            // Joining the live stream any earlier would leave a gap.
            markCaughtUp(changes.partition(), changes.to());
        }
    }

    /** It knows all of this partition up to here; all others may not be told as much yet. */
    void markCaughtUp(int partition, WatchPosition position) {
        behind.positions().remove(partition);
        ahead.put(partition, position);
    }

    /** Something cannot be told any more. Then it has to list anyway, and need not be told the rest that it missed. */
    void requireReset() {
        resetRequired = true;
        ahead.putAll(behind.positions());
        behind.positions().clear();
    }

    /** When it is ready. So whatever it is not told before is in its list. */
    private boolean mustList() {
        return resetRequired || !resumes;
    }

    /** With room, or it might be cut off before it has read the id. */
    boolean canBeReady() {
        return !ready && behind.positions().isEmpty() && isWritable();
    }

    /** One more turn in which others could be ready, and it could not. */
    void onTickWhileNotReady() {
        ticks++;
        if (ticks == MAX_TICKS_UNTIL_READY) {
            requireReset();
        }
        // Else changes that come faster than it reads would take the room that it needs to be ready.
        muted = mustList();
    }

    /** Nothing is missing any more, or it is told so. */
    void markReady(String id) {
        ready = true;
        if (resetRequired) {
            send(new WatchEvent.Reset(id));
        }
        send(new WatchEvent.Ready(!mustList(), id));
    }
}
