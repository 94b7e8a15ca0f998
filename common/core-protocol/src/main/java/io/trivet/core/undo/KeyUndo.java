package io.trivet.core.undo;

import io.trivet.core.data.KeyState;
import io.trivet.core.history.HistoryEntry;
import io.trivet.core.history.VersionList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The part of an undo that concerns one key.
 *
 * @param target the version to go back to. It is empty if the history does not reach that far.
 * @param undone the changes after the target, with the present state last
 * @param timeUnclear whether a wrong clock hides which versions came after the time of the undo
 */
public record KeyUndo(Optional<HistoryEntry> target, List<HistoryEntry> undone, boolean timeUnclear) {
    /** The action and the reason are those of the HTTP API. */
    public enum Verdict {
        RESTORE("restore", ""),
        REVIVE("revive", ""),
        DELETE("delete", ""),
        DELETE_AS_EXPIRED("delete", "expired"),
        UNCHANGED("none", ""),
        LOCK("skip", "lock"),
        EXPIRED("skip", "expired"),
        TRUNCATED("unknown", "truncated"),
        TOO_LARGE("unknown", "too-large");

        public final String action;
        public final String reason;

        Verdict(String action, String reason) {
            this.action = action;
            this.reason = reason;
        }
    }

    /**
     * Returns empty if there is nothing to take back.
     *
     * @param time must not be before {@link HistoryRule#earliest}. If it is empty, only the last change is undone.
     */
    public static Optional<KeyUndo> of(VersionList history, Optional<Long> time, long now) {
        List<HistoryEntry> entries = history.entries();
        int kept = entries.size();
        if (time.isEmpty() && history.present().kind() != HistoryEntry.Kind.EARLIER) {
            kept--;
        }
        while (time.isPresent() && kept > 0 && isChangeAfter(entries.get(kept - 1), time.get(), now)) {
            kept--;
        }
        Optional<HistoryEntry> target = kept == 0 ? Optional.empty() : Optional.of(entries.get(kept - 1));
        boolean timeUnclear = time.isPresent() && crossesJump(entries, kept, time.get(), now);
        if (timeUnclear && kept == entries.size()) {
            // The newest version only seems to be older than the time, so the key must not pass for unchanged.
            return Optional.of(new KeyUndo(Optional.empty(), List.of(history.present()), true));
        }
        return Optional.of(new KeyUndo(target, entries.subList(kept, entries.size()), timeUnclear))
                .filter(undo -> !undo.undone.isEmpty());
    }

    /**
     * Clocks that were far ahead have aged all versions, and only the value's own time still shows its change. That
     * time proves nothing for a tombstone or a key with an expiry, because declines and renewals move it too.
     */
    private static boolean isChangeAfter(HistoryEntry entry, long time, long now) {
        if (entry.kind() != HistoryEntry.Kind.EARLIER) {
            return entry.time() > time;
        }
        boolean permanent = entry.state().isPresent() && entry.state().expiresAt() == KeyState.NEVER;
        return permanent && entry.time() > time + VersionList.MAX_SKEW_MILLIS && entry.time() <= now;
    }

    /** A kept version from the future is harmless, because a later version shows that it came before the time. */
    private static boolean crossesJump(List<HistoryEntry> entries, int kept, long time, long now) {
        long future = now + VersionList.MAX_SKEW_MILLIS;
        for (int i = kept; i < entries.size(); i++) {
            if (entries.get(i).time()
                    > (i + 1 < entries.size() ? entries.get(i + 1).time() : future)) {
                return true;
            }
        }
        return entries.subList(0, kept).stream()
                .anyMatch(entry -> isChangeAfter(entry, time, now) && entry.time() <= future);
    }

    public HistoryEntry present() {
        return undone.getLast();
    }

    public Verdict verdict(long wallClockMillis) {
        KeyState now = present().state();
        if (!now.isPresent()
                && target.filter(entry -> !entry.state().isPresent()).isPresent()) {
            return Verdict.UNCHANGED;
        } else if (Stream.concat(target.stream(), undone.stream()).anyMatch(HistoryEntry::isLock)) {
            return Verdict.LOCK;
        } else if (target.isEmpty()) {
            return Verdict.TRUNCATED;
        }
        KeyState then = target.get().state();
        if (!then.isPresent()) {
            return Verdict.DELETE;
        } else if (then.isExpired(wallClockMillis)) {
            return now.isPresent() ? Verdict.DELETE_AS_EXPIRED : Verdict.EXPIRED;
        } else if (target.get().lacksValue()) {
            return Verdict.TOO_LARGE;
        } else if (!now.isPresent()) {
            return Verdict.REVIVE;
        }
        boolean same =
                !present().lacksValue() && now.content().equals(then.content()) && now.expiresAt() == then.expiresAt();
        return same ? Verdict.UNCHANGED : Verdict.RESTORE;
    }
}
