package io.trivet.core.watch;

import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The changes of one partition that its leader keeps in mind, the oldest first: of each key the newest one only, so a
 * key that changes all the time takes one place. Bounded: the oldest go.
 *
 * <p>A leadership that prepares again and keeps what it knows goes on with the same ring; nobody led in between.
 */
final class ChangeBuffer {
    /** The number of what was found among the stored rows: before all that was noted. */
    private static final long SCANNED_SEQUENCE = 0;

    private final ChangeFeed.Limits limits;
    private final Ballot firstBallot;
    private final Map<Bytes, NumberedChange> changes = new LinkedHashMap<>();
    private Ballot lastBallot;
    private long evictedSequence;
    private long newestSequence;
    private long totalBytes;
    private Optional<Ballot> scannedSince = Optional.empty();
    private Optional<Ballot> gapUpTo = Optional.empty();

    private record NumberedChange(long sequence, Change change) {}

    /** What a ring has for a position. */
    sealed interface Lookup {
        /** @param changes all since, or the first of them */
        record Available(List<Change> changes, WatchPosition to) implements Lookup {}

        /** There may be more among the stored rows, and those have to be looked through first. */
        record NeedsScan() implements Lookup {}

        /** It cannot be told. */
        record Gap(WatchPosition to) implements Lookup {}

        /** Whoever asks has heard of a later leader. */
        record NewerLeader() implements Lookup {}
    }

    /** @param sequence above all of the lane so far: no position of a former ring reaches it */
    ChangeBuffer(ChangeFeed.Limits limits, Ballot ballot, long sequence) {
        this.limits = limits;
        this.firstBallot = ballot;
        this.lastBallot = ballot;
        this.evictedSequence = sequence;
        this.newestSequence = sequence;
    }

    void onBallotRenewed(Ballot to) {
        lastBallot = to;
    }

    void add(long sequence, Change change) {
        newestSequence = sequence;
        put(sequence, change);
        enforceLimits();
    }

    private void put(long sequence, Change change) {
        Optional.ofNullable(changes.remove(change.key())).ifPresent(old -> totalBytes -= old.change.estimatedBytes());
        changes.put(change.key(), new NumberedChange(sequence, change));
        totalBytes += change.estimatedBytes();
    }

    private void enforceLimits() {
        while (changes.size() > limits.maxKeys() || totalBytes > limits.maxBytes()) {
            evictEldest();
        }
    }

    private void evictEldest() {
        Iterator<NumberedChange> eldest = changes.values().iterator();
        NumberedChange evicted = eldest.next();
        eldest.remove();
        totalBytes -= evicted.change.estimatedBytes();
        evictedSequence = Math.max(evictedSequence, evicted.sequence);
        scannedSince = Optional.empty();
    }

    /**
     * All that is stored, of this ballot or a later one: it goes before what was noted, unless that is newer. Does not
     * fit, or something was forgotten that may not have been found: then nobody who asks from there can be told.
     *
     * @param startSequence number of the newest change when the search began
     */
    void addScanned(Ballot since, long startSequence, List<Change> stored) {
        if (evictedSequence > startSequence) {
            markGap(since);
            return;
        }
        List<NumberedChange> buffered = List.copyOf(changes.values());
        changes.clear();
        totalBytes = 0;
        stored.forEach(change -> put(SCANNED_SEQUENCE, change));
        buffered.forEach(later -> put(later.sequence, later.change));
        scannedSince = Optional.of(since);
        enforceLimits();
        if (scannedSince.isEmpty()) {
            markGap(since);
        }
    }

    /** What is stored is too much, or does not hold all that there was. */
    void markGap(Ballot since) {
        gapUpTo = Optional.of(since);
    }

    // ---------------------------------------------------------------- asking

    WatchPosition position() {
        return new WatchPosition(lastBallot, newestSequence);
    }

    Lookup changesSince(WatchPosition from, int maxBytes) {
        if (from.equals(WatchPosition.NONE)) {
            return new Lookup.Available(List.of(), position());
        }
        if (from.ballot().isAbove(lastBallot)) {
            return new Lookup.NewerLeader();
        }
        boolean sameLeadership = !from.ballot().isBelow(firstBallot);
        if (sameLeadership && from.sequence() >= evictedSequence && from.sequence() <= newestSequence) {
            return changesAfter(from.sequence(), maxBytes);
        }
        if (scannedSince.filter(since -> !from.ballot().isBelow(since)).isPresent()) {
            return new Lookup.Available(addScanned(from.ballot()), position());
        }
        return gapUpTo.filter(since -> !from.ballot().isAbove(since)).isPresent()
                ? new Lookup.Gap(position())
                : new Lookup.NeedsScan();
    }

    private Lookup changesAfter(long after, int maxBytes) {
        List<Change> result = new ArrayList<>();
        int bytes = 0;
        for (NumberedChange buffered : changes.values()) {
            if (buffered.sequence > after) {
                if (bytes > maxBytes) {
                    NumberedChange end =
                            changes.get(result.get(result.size() - 1).key());
                    return new Lookup.Available(result, new WatchPosition(lastBallot, end.sequence));
                }
                result.add(buffered.change);
                bytes += buffered.change.estimatedBytes();
            }
        }
        return new Lookup.Available(result, position());
    }

    private List<Change> addScanned(Ballot since) {
        return changes.values().stream()
                .map(NumberedChange::change)
                .filter(change -> MissedChangeScan.mayBeMissed(change.stamp(), since))
                .toList();
    }
}
