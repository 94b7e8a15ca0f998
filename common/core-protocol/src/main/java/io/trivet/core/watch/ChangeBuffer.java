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
 * A leader's bounded buffer of the latest changes in one partition, oldest first. It keeps only the newest change per
 * key, so a hot key cannot evict the others.
 *
 * <p>The buffer survives a ballot renewal if no other worker has led in between.
 */
final class ChangeBuffer {
    /** The sequence number of changes found by a scan. It sorts before all live changes. */
    private static final long SCANNED_SEQUENCE = 0;

    private final WatchFeed.Limits limits;
    private final Ballot firstBallot;
    private final Map<Bytes, NumberedChange> changes = new LinkedHashMap<>();
    private Ballot lastBallot;
    private long evictedSequence;
    private long newestSequence;
    private long totalBytes;
    /** If present, the buffer holds every key that was written under this or a later ballot. */
    private Optional<Ballot> scannedSince = Optional.empty();

    private Optional<Ballot> gapUpTo = Optional.empty();

    private record NumberedChange(long sequence, Change change) {}

    /** The result of looking up the changes after a position. */
    sealed interface Lookup {
        /** The changes up to {@code to}. More may follow if the size limit was reached. */
        record Available(List<Change> changes, WatchPosition to) implements Lookup {}

        /** The buffer does not reach back far enough, so a {@link MissedChangeScan} must run first. */
        record NeedsScan() implements Lookup {}

        /** Some changes are no longer available. */
        record Gap(WatchPosition to) implements Lookup {}

        /** The position comes from a newer leader than this one. */
        record NewerLeader() implements Lookup {}
    }

    /**
     * @param sequence must exceed all earlier numbers of the lane, so that no position of an older buffer matches
     */
    ChangeBuffer(WatchFeed.Limits limits, Ballot ballot, long sequence) {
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
     * Inserts the result of a scan before the buffered changes, which win if both contain a key. Marks a gap if the
     * result does not fit, or if a change made during the scan was evicted. The scan may have missed that change.
     *
     * @param stored the stored rows whose ballot is {@code since} or later
     * @param startSequence the newest sequence number when the scan began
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

    /** Notes that a scan cannot provide all changes for positions at or before this ballot. */
    void markGap(Ballot since) {
        gapUpTo = Optional.of(since);
    }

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
            return new Lookup.Available(changesFromBallot(from.ballot()), position());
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

    private List<Change> changesFromBallot(Ballot since) {
        return changes.values().stream()
                .map(NumberedChange::change)
                .filter(change -> MissedChangeScan.mayBeMissed(change.stamp(), since))
                .toList();
    }
}
