package io.trivet.core.consensus.apply;

import static io.trivet.core.consensus.replica.ConsensusFixtures.WALL_CLOCK;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.replica.ConsensusFixtures;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.CommitInfo;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.data.WriteReply;
import io.trivet.core.history.HistoryRule;
import io.trivet.core.quota.KeyQuota;
import io.trivet.core.quota.QuotaRule;
import io.trivet.core.sharing.SharedKeyRules;
import io.trivet.core.topology.DiskLevel;
import java.util.List;
import java.util.Optional;

/** Runs successive write batches on one key. */
final class WriteBatchFixture {
    static final Ballot BALLOT = Ballot.of(1, 2, 3);
    static final Operation.Action DELETE = new Operation.Action.Delete();

    private KeyState state = KeyState.absent(0, OperationId.NONE);
    private long step;
    private long wallClockMillis = WALL_CLOCK;
    private long ids;
    private Optional<SharedKeyRules> shared = Optional.empty();
    private WriteBatchApplier batch = begin();

    private WriteBatchApplier begin() {
        WriteBatchApplier next =
                new WriteBatchApplier(ConsensusSettings.DEFAULT, wallClockMillis, BALLOT, step, state, 0);
        shared.ifPresent(next::share);
        return next;
    }

    void share(SharedKeyRules rules) {
        shared = Optional.of(rules);
        batch.share(rules);
    }

    /** Makes the key absent, in a partition with this purge watermark. */
    WriteBatchFixture withWatermark(OperationId watermark, long fencingNumber) {
        state = KeyState.absent(fencingNumber, watermark);
        batch = begin();
        return this;
    }

    /** Treats the current batch as chosen, advances the clock and starts the next batch. */
    Row chosen(long millis) {
        Row row = row();
        state = row.state();
        step = row.stamp().step();
        wallClockMillis += millis;
        batch = begin();
        return row;
    }

    Row row() {
        return batch.toRow(recorded -> false);
    }

    void fillDisks() {
        batch.limitGrowth(DiskLevel.FULL, KeyQuota.NONE);
    }

    void fillQuota(QuotaRule rule) {
        fillQuota(rule, false);
    }

    void fillQuota(QuotaRule rule, boolean hasAllowance) {
        batch.limitGrowth(DiskLevel.OK, new KeyQuota(rule, growth -> hasAllowance));
    }

    void keepHistory(HistoryRule rule) {
        batch.keepHistory(rule);
    }

    void expireIfDue() {
        batch.expireIfDue();
    }

    boolean changed() {
        return batch.hasChanges();
    }

    OperationOutcome send(Operation operation, boolean mayBeDuplicate) {
        return batch.apply(operation, mayBeDuplicate);
    }

    /** Applies the write as a transaction does at a key that is not its anchor. */
    WriteReply commit(Operation operation) {
        WriteBatchApplier tentative = batch.tentative();
        WriteReply reply = reply(tentative.apply(operation, true));
        batch.adopt(tentative.toRow(recorded -> false).state(), CommitInfo.NONE);
        return reply;
    }

    /** Asks for an intent. Without a write, the transaction only reads the key. */
    OperationOutcome claim(Optional<Operation.Action> write) {
        TransactionStep step = new TransactionStep.WriteIntent(
                9, 200, Optional.empty(), write, new TransactionStep.Query(List.of(), 0));
        return new IntentApplier(batch, OperationId.NONE, answered -> false)
                .apply(operation(++ids, step, Precondition.NONE), step);
    }

    WriteReply apply(Operation.Action action) {
        return apply(action, Precondition.NONE);
    }

    WriteReply apply(Operation.Action action, Precondition condition) {
        return reply(send(operation(++ids, action, condition), false));
    }

    /** Creates an operation whose id is {@code millis} after the start of the test. */
    static Operation operation(long millis, Operation.Action action, Precondition condition) {
        return ConsensusFixtures.operation(ConsensusFixtures.id(millis), "k", action, condition);
    }

    static WriteReply reply(OperationOutcome outcome) {
        return ((OperationOutcome.Done) outcome).reply();
    }

    static Operation.Action put(String value) {
        return new Operation.Action.Put(Bytes.utf8(value), "text/x", Operation.Action.NO_TTL);
    }

    static KeyState.Content value(String value) {
        return new KeyState.Content.Value(Bytes.utf8(value), "text/x");
    }

    static RowStamp etag(long step) {
        return new RowStamp(BALLOT, step);
    }
}
