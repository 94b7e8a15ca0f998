package io.trivet.core.consensus.apply;

import io.trivet.core.data.Author;
import io.trivet.core.data.CommitInfo;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.StoredHistory;
import io.trivet.core.history.HistoryEntry;
import io.trivet.core.history.HistoryEntry.Kind;
import io.trivet.core.history.HistoryRule;
import io.trivet.core.history.VersionList;
import io.trivet.core.topology.DiskLevel;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Computes a key's history for one batch. Without a rule, each change drops the history, so that it never has a gap.
 */
record HistoryRecorder(Optional<HistoryRule> rule, DiskLevel disks, long wallClockMillis) {
    static final HistoryRecorder NONE = new HistoryRecorder(Optional.empty(), DiskLevel.OK, 0);

    /** A renewal adds no version, and neither does the change of a lock that stays in use. */
    StoredHistory afterOperation(KeyState before, KeyState after, Operation operation, Action action) {
        boolean renews = action instanceof Action.Touch && after.expiresAt() >= before.expiresAt()
                || action instanceof Action.OnLock && before.isPresent() == after.isPresent();
        if (renews && rule.isPresent() || after.fencingNumber() == before.fencingNumber()) {
            return before.history();
        }
        Author author = operation.author();
        return change(before, versions -> {
            Optional<OperationId> transaction =
                    Optional.of(operation.id()).filter(id -> author.transactionWrites() > 0);
            return versions.append(HistoryEntry.of(kindOf(action, after), author, transaction, after));
        });
    }

    private static Kind kindOf(Action action, KeyState after) {
        if (action instanceof Action.Revert) {
            return Kind.UNDO;
        }
        return action instanceof Action.Increment ? Kind.INCREMENT : putOrDelete(after);
    }

    private static Kind putOrDelete(KeyState after) {
        return after.isPresent() ? Kind.PUT : Kind.DELETE;
    }

    /** The value has been gone since its expiry, however late the leader notices that. */
    StoredHistory afterExpiry(KeyState before, KeyState after) {
        long time = Math.max(before.expiresAt(), before.writtenAt());
        return change(
                before,
                versions -> versions.append(HistoryEntry.withoutAuthor(Kind.EXPIRE, after.withWrittenAt(time))));
    }

    long proposeTime(KeyState state) {
        return versionsOf(state)
                .map(versions -> versions.timeInOrder(wallClockMillis))
                .orElse(CommitInfo.NO_TIME);
    }

    /** Returns an intent's next state with its final history. */
    KeyState commit(KeyState before, KeyState next, CommitInfo info) {
        StoredHistory history = afterCommit(before, next);
        if (!info.isPresent() || history.isEmpty() || history.equals(before.history())) {
            return next.withHistory(history);
        }
        // An undo finds changed keys by the row's time. Snapshots need that time not to be ahead of this clock
        // (rule prove-expiry-at-mark).
        return next.withHistory(VersionList.committed(history, info))
                .withWrittenAt(Math.min(info.time(), wallClockMillis));
    }

    /** An intent from before the rule has not recorded its write (rule intent-holds-next-history). */
    private StoredHistory afterCommit(KeyState before, KeyState next) {
        return next.history().isEmpty() && next.fencingNumber() != before.fencingNumber()
                ? change(before, versions -> versions.append(HistoryEntry.withoutAuthor(putOrDelete(next), next)))
                : next.history();
    }

    /** Also drops the versions that are too old. On exhausted disks, a delete must free space, so it keeps none. */
    StoredHistory change(KeyState state, UnaryOperator<VersionList> change) {
        return versionsOf(state)
                .map(change)
                .map(versions -> disks == DiskLevel.EXHAUSTED ? versions.erased() : versions)
                .map(VersionList::toStored)
                .orElse(StoredHistory.NONE);
    }

    /** Turns a revert into a put or a delete. Returns empty if it must be declined. */
    Optional<Action> resolve(Action action, KeyState state) {
        return action instanceof Action.Revert revert
                ? versionsOf(state).flatMap(versions -> versions.writeFor(revert, wallClockMillis))
                : Optional.of(action);
    }

    private Optional<VersionList> versionsOf(KeyState state) {
        return rule.map(present -> VersionList.of(state, present, wallClockMillis));
    }
}
