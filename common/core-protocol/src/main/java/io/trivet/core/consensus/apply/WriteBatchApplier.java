package io.trivet.core.consensus.apply;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.CommitInfo;
import io.trivet.core.data.IntentAndDecisions;
import io.trivet.core.data.KeyClock;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.RecentOperations;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.WriteReply;
import io.trivet.core.data.WriteReply.Kind;
import io.trivet.core.history.HistoryRule;
import io.trivet.core.history.VersionList;
import io.trivet.core.lock.LockChange;
import io.trivet.core.lock.LockCodec;
import io.trivet.core.lock.LockState;
import io.trivet.core.quota.KeyQuota;
import io.trivet.core.sharing.SharedKeyRules;
import io.trivet.core.sharing.SharedRow;
import io.trivet.core.topology.DiskLevel;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Applies the waiting writes of one key in memory, so that only the final row needs to be replicated. The caller must
 * hold back the replies until that row is chosen (rule reply-after-chosen).
 */
public final class WriteBatchApplier {
    private final ConsensusSettings settings;
    private final IdempotencyCheck idempotency;
    private final long wallClockMillis;
    private final Ballot ballot;
    private final long stepBefore;
    private final long fencingFloor;
    private KeyState state;
    private int changes;
    private Optional<SharedKeyRules> shared = Optional.empty();
    private DiskLevel disks = DiskLevel.OK;
    private KeyQuota quota = KeyQuota.NONE;
    private HistoryRecorder history = HistoryRecorder.NONE;
    private boolean tentative;
    private long causalRound;

    public WriteBatchApplier(
            ConsensusSettings settings,
            long wallClockMillis,
            Ballot ballot,
            long stepBefore,
            KeyState state,
            long fencingFloor) {
        this.settings = settings;
        this.idempotency = new IdempotencyCheck(settings, wallClockMillis);
        this.wallClockMillis = wallClockMillis;
        this.ballot = ballot;
        this.stepBefore = stepBefore;
        this.state = state;
        this.fencingFloor = fencingFloor;
    }

    /** Makes the batch follow the rules of linked sites. Call this first. */
    public void share(SharedKeyRules key) {
        shared = Optional.of(key);
    }

    /** Makes the batch record its writes in the key's history. Call this after {@link #limitGrowth}. */
    public void keepHistory(HistoryRule rule) {
        history = new HistoryRecorder(Optional.of(rule), disks, wallClockMillis);
    }

    /** Makes the batch refuse the writes for which disks of this level or the quotas have no room. */
    public void limitGrowth(DiskLevel level, KeyQuota limit) {
        disks = level;
        quota = limit;
    }

    /** Whether this site decides alone about the key. */
    boolean isAtHome() {
        return shared.map(SharedKeyRules::isAtHome).orElse(true);
    }

    boolean isBecomingHome() {
        return shared.filter(SharedKeyRules::isBecomingHome).isPresent();
    }

    /** Deletes an expired value, and versions that are too old. Call this before applying any operation. */
    public void expireIfDue() {
        if (shared.isPresent()) {
            shared.get().expire(state, wallClockMillis).ifPresent(this::store);
        } else if (state.isExpired(wallClockMillis)) {
            KeyState before = state;
            write(KeyState.Content.TOMBSTONE, 0, KeyState.NEVER);
            state = state.withHistory(history.afterExpiry(before, state));
        }
        // A further step after an expiry would make watches take it for a delete.
        if (state.history().dueAt() <= wallClockMillis && !hasChanges() && disks != DiskLevel.EXHAUSTED) {
            changeHistory(UnaryOperator.identity());
        }
    }

    private void changeHistory(UnaryOperator<VersionList> change) {
        state = state.withHistory(history.change(state, change));
        keepValue();
    }

    public OperationOutcome apply(Operation operation, boolean mayBeDuplicate) {
        if (operation.action() instanceof Action.Merge merge) {
            return merge(merge);
        }
        Optional<OperationOutcome> decidedById = tentative ? Optional.empty() : idempotency.check(operation, state);
        if (decidedById.isPresent()) {
            return decidedById.get();
        }
        Action action = operation.action();
        if (action instanceof Action.Erase) {
            return erase(operation, mayBeDuplicate);
        }
        causalRound = 0;
        if (action instanceof Action.Causal causal) {
            action = causal.write();
            causalRound = causal.round();
        }
        if (shared.isPresent() && !shared.get().allows(action, operation.precondition(), tentative)) {
            return isBecomingHome()
                    ? OperationOutcome.Rejected.because(OperationOutcome.Reason.OVERLOADED)
                    : decline(operation, mayBeDuplicate, Kind.NOT_AT_HOME);
        }
        Optional<Action> write = history.resolve(action, state);
        if (write.isEmpty()) {
            return decline(operation, mayBeDuplicate, Kind.PRECONDITION_FAILED);
        }
        if (GrowthRule.refuses(disks, write.get(), state, history.rule().isPresent())) {
            return OperationOutcome.Rejected.DISK_FULL;
        }
        Optional<Kind> failure = operation.precondition().check(state);
        if (failure.isPresent()) {
            return decline(operation, mayBeDuplicate, failure.get());
        }
        return applyWrite(operation, mayBeDuplicate, action, write.get());
    }

    /** Only the result tells whether a write adds data, so a copy of this batch tries the write first. */
    private OperationOutcome applyWrite(Operation operation, boolean mayBeDuplicate, Action action, Action write) {
        if (quota.appliesTo(write, state)) {
            WriteBatchApplier trial = tentative();
            trial.quota = KeyQuota.NONE;
            trial.applyWrite(operation, false, action, write);
            if (quota.refuses(action, operation.precondition(), state, trial.state)) {
                return OperationOutcome.Rejected.DISK_FULL;
            }
        }
        KeyState before = state;
        OperationOutcome outcome = applyAction(operation, mayBeDuplicate, write);
        state = state.withHistory(history.afterOperation(before, state, operation, action));
        return outcome;
    }

    /** Operators erase whole prefixes on full disks, so a key without a history is not written again. */
    private OperationOutcome erase(Operation operation, boolean mayBeDuplicate) {
        if (state.history().isEmpty() && (!mayBeDuplicate || refusesTombstone())) {
            return decline(operation, mayBeDuplicate, Kind.TOUCHED);
        }
        int erased = VersionList.countEarlier(state.history());
        changeHistory(VersionList::erased);
        return record(operation, reply(Kind.TOUCHED, erased));
    }

    /** Repeating a merge changes nothing, so the row need not remember it. */
    private OperationOutcome merge(Action.Merge merge) {
        Optional<SharedRow> theirs = shared.flatMap(key -> key.admit(merge));
        if (theirs.isPresent() && !shared.get().hasRoom(state, theirs.get())) {
            return new OperationOutcome.Done(reply(Kind.LIMIT_EXCEEDED, 0));
        }
        Optional<SharedKeyRules.Change> merged =
                theirs.flatMap(row -> shared.get().merge(state, row, wallClockMillis));
        if (disks.isAtLeast(DiskLevel.FULL)
                && merged.filter(change -> change.content().isValue()).isPresent()) {
            return OperationOutcome.Rejected.DISK_FULL;
        }
        merged.ifPresent(change -> {
            store(change);
            // Watches take a tombstone for an expiry if its ETag is the row's last step.
            if (!state.isPresent()) {
                changes++;
            }
        });
        return new OperationOutcome.Done(reply(theirs.isPresent() ? Kind.REPLACED : Kind.PRECONDITION_FAILED, 0));
    }

    private OperationOutcome applyAction(Operation operation, boolean mayBeDuplicate, Action action) {
        if (action instanceof Action.Put put) {
            Kind kind = state.isPresent() ? Kind.REPLACED : Kind.CREATED;
            write(
                    new KeyState.Content.Value(put.value(), put.mediaType()),
                    put.versionAfter(state.version()),
                    put.saved().map(Action.Saved::expiresAt).orElse(expiry(put.ttlMillis())));
            return record(operation, reply(kind, 0));
        }
        if (action instanceof Action.Increment increment) {
            return increment(operation, mayBeDuplicate, increment);
        }
        if (action instanceof Action.OnLock onLock) {
            return changeLock(operation, mayBeDuplicate, onLock);
        }
        if (!state.isPresent()) {
            return decline(operation, mayBeDuplicate, Kind.ABSENT);
        }
        if (action instanceof Action.Touch touch) {
            return touch(operation, mayBeDuplicate, touch);
        }
        write(KeyState.Content.TOMBSTONE, 0, KeyState.NEVER);
        return record(operation, reply(Kind.DELETED, 0));
    }

    private OperationOutcome touch(Operation operation, boolean mayBeDuplicate, Action.Touch touch) {
        long number = nextFencingNumber();
        Optional<Bytes> versions =
                shared.isEmpty() ? Optional.of(Bytes.EMPTY) : shared.get().touch(state, number, causalRound);
        if (versions.isEmpty()) {
            return decline(operation, mayBeDuplicate, Kind.NOT_AT_HOME);
        }
        KeyClock clock = new KeyClock(number, versions.get());
        change(state.content(), state.etag(), state.version() + 1, expiry(touch.ttlMillis()), clock);
        return record(operation, reply(Kind.TOUCHED, 0));
    }

    private OperationOutcome increment(Operation operation, boolean mayBeDuplicate, Action.Increment increment) {
        long sum;
        try {
            long before =
                    state.content().value().map(Action.Increment::parseDecimal).orElse(0L);
            sum = Math.addExact(before, increment.delta());
        } catch (NumberFormatException | ArithmeticException notANumber) {
            return decline(operation, mayBeDuplicate, Kind.NOT_A_NUMBER);
        }
        if (increment.delta() > 0 && sum > increment.max() || increment.delta() < 0 && sum < increment.min()) {
            long millisLeft = state.expiresAt() == KeyState.NEVER ? 0 : state.expiresAt() - wallClockMillis;
            return decline(operation, mayBeDuplicate, reply(Kind.LIMIT_EXCEEDED, millisLeft));
        }
        Kind kind = state.isPresent() ? Kind.REPLACED : Kind.CREATED;
        long expiresAt = state.isPresent() ? state.expiresAt() : expiry(increment.ttlMillis());
        String type = state.isPresent() ? state.content().mediaType() : "text/plain";
        write(new KeyState.Content.Value(Bytes.utf8(Long.toString(sum)), type), state.version() + 1, expiresAt);
        return record(operation, reply(kind, sum));
    }

    private OperationOutcome changeLock(Operation operation, boolean mayBeDuplicate, Action.OnLock action) {
        Optional<LockState> before = LockCodec.decode(state.content());
        if (before.isEmpty()) {
            return decline(operation, mayBeDuplicate, Kind.NOT_A_LOCK);
        }
        LockChange.Result result =
                LockChange.apply(before.get(), action, operation.precondition(), wallClockMillis, nextFencingNumber());
        LockState after = result.lock();
        if (result.decline().isEmpty() || !after.equals(before.get())) {
            write(LockCodec.encode(after), after.isEmpty() ? 0 : state.version() + 1, after.expiresAt());
        }
        return result.decline().isPresent()
                ? decline(operation, mayBeDuplicate, result.decline().get())
                : record(operation, result.addGrantTo(reply(after.isEmpty() ? Kind.DELETED : Kind.REPLACED, 0)));
    }

    private OperationOutcome decline(Operation operation, boolean mayBeDuplicate, Kind kind) {
        return decline(operation, mayBeDuplicate, reply(kind, 0));
    }

    private OperationOutcome decline(Operation operation, boolean mayBeDuplicate, WriteReply reply) {
        // Another attempt may exist, and must not be applied after this decline (rule record-duplicate-declines).
        if (!mayBeDuplicate) {
            return new OperationOutcome.Done(reply);
        } else if (refusesTombstone()) {
            return OperationOutcome.Rejected.DISK_FULL;
        }
        keepValue();
        return record(operation, reply);
    }

    boolean refusesTombstone() {
        return quota.refusesTombstone(state);
    }

    /** Makes a new row with the same value, ETag and version (rule declines-keep-the-version). */
    private void keepValue() {
        changes++;
        // Restart a tombstone's grace period, or the decline could be purged at once (rule decline-postpones-purge).
        if (!state.isPresent()) {
            state = state.withWrittenAt(wallClockMillis);
        }
    }

    private OperationOutcome record(Operation operation, WriteReply reply) {
        idempotency.record(operation, reply);
        return new OperationOutcome.Done(reply);
    }

    private WriteReply reply(Kind kind, long counter) {
        return WriteReply.of(kind, state, counter);
    }

    /** Each write gets its own ETag, although the batch produces only one row. */
    RowStamp nextStamp() {
        return new RowStamp(ballot, stepBefore + changes + 1);
    }

    private void write(KeyState.Content content, long version, long expiresAt) {
        long number = nextFencingNumber();
        Bytes versions = shared.isEmpty()
                ? Bytes.EMPTY
                : shared.get().write(state, number, content, wallClockMillis, causalRound);
        change(content, nextStamp(), version, expiresAt, new KeyClock(number, versions));
    }

    /** A new ETag makes {@code If-Match} fail, and so protects versions that a writer has not seen. */
    private void store(SharedKeyRules.Change change) {
        boolean same = !change.hasOtherVersions();
        long version = change.content().isValue() ? state.version() + (same ? 0 : 1) : 0;
        KeyClock clock = new KeyClock(nextFencingNumber(), change.shared());
        change(change.content(), same ? state.etag() : nextStamp(), version, change.expiresAt(), clock);
    }

    private void change(KeyState.Content content, RowStamp etag, long version, long expiresAt, KeyClock clock) {
        changes++;
        state = new KeyState(content, etag, version, expiresAt, wallClockMillis, clock, state.recent())
                .withTransactions(state.transactions());
    }

    private long nextFencingNumber() {
        long last = Math.max(state.fencingNumber(), fencingFloor);
        return (shared.isEmpty() ? last : Math.max(last, shared.get().fencingFloor(fencingFloor))) + 1;
    }

    private long expiry(long ttlMillis) {
        return ttlMillis == Action.NO_TTL ? KeyState.NEVER : wallClockMillis + ttlMillis;
    }

    /** Returns the state after the operations so far. It lacks the replies that this batch has recorded. */
    public KeyState state() {
        return state;
    }

    long wallClockMillis() {
        return wallClockMillis;
    }

    long proposeTime() {
        return history.proposeTime(state);
    }

    IdempotencyCheck newIdempotencyCheck() {
        return new IdempotencyCheck(settings, wallClockMillis);
    }

    Optional<RecentOperations.Entry> findRecorded(OperationId id) {
        return idempotency.find(id, state.recent());
    }

    /** Returns a batch that computes an intent's next state. Only the anchor checks ids, so it remembers none. */
    WriteBatchApplier tentative() {
        WriteBatchApplier next = new WriteBatchApplier(
                settings, wallClockMillis, ballot, stepBefore + changes, state.withoutRecentOperations(), fencingFloor);
        next.shared = shared;
        next.disks = disks;
        next.quota = quota;
        next.history = history;
        next.state = next.state.withHistory(state.history());
        next.tentative = true;
        return next;
    }

    void setTransactions(IntentAndDecisions transactions) {
        state = state.withTransactions(transactions);
        keepValue();
    }

    /** Takes over the result of a {@link #tentative} batch. */
    void adopt(KeyState next, CommitInfo info) {
        next.recent().operations().forEach(entry -> idempotency.recordCommitted(entry, state));
        state = history.commit(state, next, info)
                .withRecentOperations(state.recent())
                .withTransactions(state.transactions());
    }

    public boolean hasChanges() {
        return changes > 0;
    }

    /** Returns the row to replicate. If it remembers too many operations, it drops the answered ones first. */
    public Row toRow(Predicate<RecentOperations.Entry> answered) {
        // A key's first row takes the watermark's id, so purged operations stay rejected (rule inherit-the-watermark).
        RecentOperations recent = idempotency.appendTo(state.recent(), answered);
        return new Row(new RowStamp(ballot, stepBefore + changes), state.withRecentOperations(recent));
    }
}
