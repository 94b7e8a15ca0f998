package io.trivet.core.history;

import io.trivet.core.data.Author;
import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.CommitInfo;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.StoredHistory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The history of one key, within the limits of its rule. It has no gaps, and ends with the present state.
 *
 * @param entries the oldest first. A key without a recorded change has one entry, of the kind {@code EARLIER}.
 */
public record VersionList(HistoryRule rule, List<HistoryEntry> entries) {
    /** Each write replicates the history again. So it may cost no more than a value that counts as small. */
    public static final int MAX_BYTES = KeyState.Content.LARGE_BYTES;

    /** A node can overlook a clock error of half this time. A larger difference means that a clock has jumped. */
    public static final long MAX_SKEW_MILLIS = 5_000;

    private static final int SWEEPS_PER_AGE = 16;
    private static final long MAX_SWEEP_STEP_MILLIS = 3_600_000;

    public static VersionList of(KeyState state, HistoryRule rule, long wallClockMillis) {
        List<HistoryEntry> entries = new ArrayList<>();
        if (!state.history().isEmpty()) {
            entries.addAll(decode(state.history()));
            // Only the row has the present value, and the effect of later touches.
            entries.add(entries.removeLast().withState(state));
        }
        while (!entries.isEmpty() && (areTooMany(entries, rule) || oldestEndsAt(entries, rule) <= wallClockMillis)) {
            entries.remove(0);
        }
        return new VersionList(
                rule,
                entries.isEmpty() ? List.of(HistoryEntry.withoutAuthor(HistoryEntry.Kind.EARLIER, state)) : entries);
    }

    /** Counts the stored versions before the present one, even if they have aged or their rule is gone. */
    public static int countEarlier(StoredHistory history) {
        return history.isEmpty() ? 0 : decode(history).size() - 1;
    }

    /** Gives the newest version the time and the size of its transaction (rule one-time-per-transaction). */
    public static StoredHistory committed(StoredHistory history, CommitInfo info) {
        List<HistoryEntry> entries = new ArrayList<>(decode(history));
        HistoryEntry newest = entries.removeLast();
        int writes = newest.transaction().isPresent() ? info.changedKeys() : 0;
        entries.add(newest.withOrigin(new Author(newest.author().user(), writes), info.time()));
        return new StoredHistory(encode(entries), history.dueAt());
    }

    private static Bytes encode(List<HistoryEntry> entries) {
        ByteWriter out =
                new ByteWriter(entries.stream().mapToInt(HistoryEntry::maxBytes).sum());
        out.writeList(entries, (to, entry) -> entry.write(to));
        return Bytes.of(out.toByteArray());
    }

    private static List<HistoryEntry> decode(StoredHistory history) {
        return new ByteReader(history.bytes().array()).readList(1, HistoryEntry::read);
    }

    /** An undo must not push out the version that it restores. Otherwise an interrupted undo could not be repeated. */
    private static boolean areTooMany(List<HistoryEntry> entries, HistoryRule rule) {
        int earlier = entries.size() - 1;
        return earlier > rule.versions() + (entries.get(earlier).kind() == HistoryEntry.Kind.UNDO ? 1 : 0);
    }

    /** A version ages once it is replaced, because an undo may go to just before that (rule age-from-replacement). */
    private static long oldestEndsAt(List<HistoryEntry> entries, HistoryRule rule) {
        return entries.get(Math.min(1, entries.size() - 1)).time() + rule.ageMillis();
    }

    public HistoryEntry present() {
        return entries.getLast();
    }

    /** Whether older versions were pushed out, have aged or were erased. */
    public boolean isTruncated() {
        return entries.get(0).kind() != HistoryEntry.Kind.EARLIER;
    }

    /** A touch is stored as a put that keeps the ETag. */
    public boolean isTouch(int index) {
        return index > 0
                && entries.get(index)
                        .state()
                        .etag()
                        .equals(entries.get(index - 1).state().etag());
    }

    /** A time falls only if a clock was set back, so that no wrong time passes on (rule version-times-never-fall). */
    public long timeInOrder(long time) {
        return present().time() - time > MAX_SKEW_MILLIS
                ? time
                : Math.max(time, present().time());
    }

    /**
     * Leaves out the versions that a stopped rule has left behind. Rows keep them until they age, so that a wrong clock
     * destroys nothing. A rule that starts in the future comes from such a clock.
     */
    public VersionList readable(long wallClockMillis) {
        long since = rule.since() > wallClockMillis + MAX_SKEW_MILLIS ? 0 : rule.since();
        int first = 0;
        while (first + 1 < entries.size() && entries.get(first + 1).time() < since) {
            first++;
        }
        return new VersionList(rule, entries.subList(first, entries.size()));
    }

    public VersionList append(HistoryEntry next) {
        List<HistoryEntry> longer = new ArrayList<>(entries);
        longer.add(next.withOrigin(next.author(), timeInOrder(next.time())));
        return new VersionList(rule, longer);
    }

    public VersionList erased() {
        return new VersionList(rule, List.of(present()));
    }

    /** Returns the write that restores the version, or empty to decline the revert (rule revert-only-planned-state). */
    public Optional<Operation.Action> writeFor(Operation.Action.Revert revert, long wallClockMillis) {
        if (present().state().fencingNumber() != revert.from() || present().isLock()) {
            return Optional.empty();
        } else if (revert.to() == Operation.Action.Revert.TO_ABSENT) {
            return Optional.of(new Operation.Action.Delete());
        }
        return readable(wallClockMillis).entries.stream()
                .filter(entry -> !entry.lacksValue())
                .map(HistoryEntry::state)
                .filter(state -> state.fencingNumber() == revert.to()
                        && !state.isExpired(wallClockMillis)
                        && !wasLockSince(revert.to()))
                .findAny()
                .map(VersionList::writeOf);
    }

    /** Even a released lock must not go back, because Consul's LockIndex would repeat. */
    private boolean wasLockSince(long fencingNumber) {
        return entries.subList(0, entries.size() - 1).stream()
                .anyMatch(entry -> entry.isLock() && entry.state().fencingNumber() >= fencingNumber);
    }

    private static Operation.Action writeOf(KeyState state) {
        Optional<Operation.Action.Saved> expiry = Optional.of(new Operation.Action.Saved(1, state.expiresAt()));
        return state.content() instanceof KeyState.Content.Value value
                ? new Operation.Action.Put(value.bytes(), value.mediaType(), Operation.Action.NO_TTL, expiry)
                : new Operation.Action.Delete();
    }

    public StoredHistory toStored() {
        if (present().kind() == HistoryEntry.Kind.EARLIER) {
            return StoredHistory.NONE;
        }
        List<HistoryEntry> kept = new ArrayList<>(entries);
        kept.set(kept.size() - 1, present().withState(present().state().withValueBytes(Bytes.EMPTY)));
        int bytes = kept.stream().mapToInt(HistoryEntry::maxBytes).sum();
        if (present().kind() == HistoryEntry.Kind.UNDO && kept.size() > 1) {
            // As with the number of versions, the bytes that an undo adds count only from the next write on.
            bytes -= kept.getLast().maxBytes()
                    + kept.get(kept.size() - 2).state().content().length();
        }
        while (kept.size() > 1 && (bytes > MAX_BYTES || areTooMany(kept, rule))) {
            bytes -= kept.remove(0).maxBytes();
        }
        // With a rounded time, most writes leave PostgreSQL's index of due times alone.
        long step = Math.min(MAX_SWEEP_STEP_MILLIS, 1 + rule.ageMillis() / SWEEPS_PER_AGE);
        return new StoredHistory(encode(kept), (oldestEndsAt(kept, rule) / step + 1) * step);
    }
}
