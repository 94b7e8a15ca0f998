package io.trivet.core.undo;

import io.trivet.core.data.KeyState;
import io.trivet.core.history.HistoryEntry;
import io.trivet.core.history.VersionList;
import java.util.List;
import java.util.Optional;

/**
 * The part of an undo that concerns one key.
 *
 * @param target the version to go back to. It is empty if the history does not reach that far.
 * @param undone the changes after the target, with the present state last
 */
public record KeyUndo(Optional<HistoryEntry> target, List<HistoryEntry> undone) {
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
    public static Optional<KeyUndo> of(VersionList history, Optional<Long> time) {
        List<HistoryEntry> entries = history.entries();
        int kept = entries.size();
        while (kept > 0
                && entries.get(kept - 1).kind() != HistoryEntry.Kind.EARLIER
                && (time.isPresent() ? entries.get(kept - 1).time() > time.get() : kept == entries.size())) {
            kept--;
        }
        Optional<HistoryEntry> target = kept == 0 ? Optional.empty() : Optional.of(entries.get(kept - 1));
        return Optional.of(new KeyUndo(target, entries.subList(kept, entries.size())))
                .filter(undo -> !undo.undone.isEmpty());
    }

    public HistoryEntry present() {
        return undone.get(undone.size() - 1);
    }

    public Verdict verdict(long wallClockMillis) {
        KeyState now = present().state();
        if (present().isLock() || target.filter(HistoryEntry::isLock).isPresent()) {
            return Verdict.LOCK;
        } else if (target.isEmpty()) {
            // A busy lock pushes its versions out quickly, and must not stop every undo of its prefix.
            boolean onlyLocks = undone.stream()
                    .allMatch(entry -> entry.isLock() || !entry.state().isPresent());
            return onlyLocks && undone.size() > 1 ? Verdict.LOCK : Verdict.TRUNCATED;
        }
        KeyState then = target.get().state();
        if (!then.isPresent()) {
            return now.isPresent() ? Verdict.DELETE : Verdict.UNCHANGED;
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
