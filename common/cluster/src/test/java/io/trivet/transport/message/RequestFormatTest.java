package io.trivet.transport.message;

import static io.trivet.fixture.FixedValues.BALLOT;
import static io.trivet.fixture.FixedValues.CONFIG;
import static io.trivet.fixture.FixedValues.CURSOR;
import static io.trivet.fixture.FixedValues.EU;
import static io.trivet.fixture.FixedValues.FULL_ROW;
import static io.trivet.fixture.FixedValues.ID;
import static io.trivet.fixture.FixedValues.INTENT_NAME;
import static io.trivet.fixture.FixedValues.KEY;
import static io.trivet.fixture.FixedValues.OLDER_OPERATION;
import static io.trivet.fixture.FixedValues.OLDER_STAMP;
import static io.trivet.fixture.FixedValues.OPERATION;
import static io.trivet.fixture.FixedValues.OTHER_KEY;
import static io.trivet.fixture.FixedValues.PLAN;
import static io.trivet.fixture.FixedValues.STAMP;
import static io.trivet.fixture.FixedValues.TIME;
import static io.trivet.fixture.FixedValues.TOMBSTONE;
import static io.trivet.fixture.FixedValues.VALUE;

import io.trivet.core.backup.BackupRequest;
import io.trivet.core.backup.BackupRequest.Step;
import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.RowDamage;
import io.trivet.core.data.Author;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.CommitInfo;
import io.trivet.core.data.Condition;
import io.trivet.core.data.Decision;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Row;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.history.HistoryRule;
import io.trivet.core.history.HistoryRules;
import io.trivet.core.link.LinkRequest;
import io.trivet.core.listing.LaneQuery;
import io.trivet.core.listing.SnapshotMark;
import io.trivet.core.planning.AdminCommand;
import io.trivet.core.sharing.PartitionSharing;
import io.trivet.core.topology.Quota;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.watch.ChangePoll;
import io.trivet.core.watch.PrefixSet;
import io.trivet.core.watch.WatchPosition;
import io.trivet.fixture.SampleFile;
import io.trivet.fixture.SampleFormat;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Checks a sample of every kind of request between nodes. */
final class RequestFormatTest {
    private static final SampleFormat<RpcRequest<?>> FORMAT =
            SampleFormat.ofFields(RpcCodec.REQUEST::write, RpcCodec.REQUEST::read);

    private static final LaneQuery SPAN = new LaneQuery(
            List.of(5, 200),
            new KeySpan(KEY, Bytes.utf8("a"), Bytes.utf8("z"), true, Bytes.utf8("/"), OTHER_KEY, false, 0),
            100,
            true,
            7);

    private final SampleFile file = new SampleFile("requests");

    @Test
    void requests() throws IOException {
        addNodeRequests();
        addLists();
        addCommands();
        addReplicaRequests();
        addOperations();
        addTransactionSteps();
        addHistories();
        addBackupsAndLinks();
        file.verify(RpcRequest.class);
    }

    private void addLists() {
        add("list-keys", new RpcRequest.ListKeys(SPAN));
        add(
                "list-small",
                new RpcRequest.ListKeys(new LaneQuery(
                        List.of(5, 200),
                        SPAN.span().withExpiryCutoff(TIME),
                        100,
                        false,
                        LaneQuery.OWN_MARK,
                        true,
                        List.of(6),
                        true,
                        List.of(KEY))));
        file.addEach(
                FORMAT, "mark", SnapshotMark.Step.values(), step -> new RpcRequest.Mark(new SnapshotMark(SPAN, step)));
    }

    private void addNodeRequests() {
        add("ping", new RpcRequest.Ping());
        add("get-map", new RpcRequest.GetMap());
        add("get-facts", new RpcRequest.GetFacts());
        add("get-clock", new RpcRequest.GetClock());
        add("get-lineage", new RpcRequest.GetLineage(ID));
        add("declare-lost", new RpcRequest.DeclareLost(ID, List.of(new UUID(1, 2))));
        add("take-leadership", new RpcRequest.TakeLeadership(-1));
        add("transfer-leadership", new RpcRequest.TransferLeadership(5, 3));
        add("get-inventory", new RpcRequest.GetInventory());
        add("get-activity", new RpcRequest.GetActivity());
        add("get-quota-use", new RpcRequest.GetQuotaUse());
        add("scrub-now", new RpcRequest.ScrubNow(5, KEY, true));
        file.addEach(
                FORMAT, "report-damage", RowDamage.Kind.values(), kind -> new RpcRequest.ReportDamage(5, KEY, kind));
        add("get-stored-row", new RpcRequest.GetStoredRow(5, KEY));
        add("list-stored-keys", new RpcRequest.ListStoredKeys(KEY, 100, true));
        List<ChangePoll.PartitionPosition> positions =
                List.of(new ChangePoll.PartitionPosition(5, new WatchPosition(BALLOT, 9)));
        add(
                "poll-changes",
                new RpcRequest.PollChanges(new ChangePoll(
                        positions,
                        true,
                        500,
                        Optional.of(new PrefixSet(List.of(KEY))),
                        new PrefixSet(List.of(OTHER_KEY)))));
    }

    private void addCommands() {
        addCommand("drain", new AdminCommand.Drain(3));
        addCommand("undrain", new AdminCommand.Undrain(3));
        addCommand("remove", new AdminCommand.Remove(3));
        addCommand("rebalance", new AdminCommand.Rebalance());
        addCommand("finalize-upgrade", new AdminCommand.FinalizeUpgrade());
        addCommand("recover", new AdminCommand.Recover(WorkerSet.of(1, 3)));
        addCommand("set-users", new AdminCommand.SetUsers(40, KEY));
        addCommand("set-quota", new AdminCommand.SetQuota(new Quota(KEY, 1L << 30, 500)));
        addCommand("conditional", new AdminCommand.Conditional(new AdminCommand.Drain(3), 40));
    }

    private void addReplicaRequests() {
        addToReplica("prepare", new ReplicaRequest.Prepare(5, BALLOT, -7, CONFIG));
        addToReplica(
                "accept",
                new ReplicaRequest.Accept(
                        5, BALLOT, List.of(new Row.Entry(KEY, FULL_ROW), new Row.Entry(OTHER_KEY, TOMBSTONE))));
        addToReplica("read", new ReplicaRequest.Read(5, BALLOT, List.of(KEY, OTHER_KEY)));
        List<ReplicaRequest.PartitionBallot> ballots = List.of(new ReplicaRequest.PartitionBallot(5, BALLOT));
        addToReplica("confirm", new ReplicaRequest.Confirm(ballots));

        addToReplica("read-stamp", new ReplicaRequest.ReadStamp(5, BALLOT, KEY));
        addToReplica("check-range", new ReplicaRequest.CheckRange(5, BALLOT, KEY, 100));
        addToReplica("purge", new ReplicaRequest.Purge(5, BALLOT, KEY, OLDER_STAMP));
        addToReplica("digest", new ReplicaRequest.Digest(5, BALLOT, KEY, 100));
        addToReplica("read-range", new ReplicaRequest.ReadRange(5, BALLOT, KEY, 100));
        addToReplica("settle", new ReplicaRequest.Settle(5, BALLOT, 900));
        addToReplica("probe-leader", new ReplicaRequest.ProbeLeader(5, true));
        addToReplica("list-all", new ReplicaRequest.ListKeys(5, BALLOT, new KeySelection.All(KEY), 100));
        addToReplica("list-unsettled", new ReplicaRequest.ListKeys(5, BALLOT, new KeySelection.Unsettled(KEY), 100));
        addToReplica("list-due", new ReplicaRequest.ListKeys(5, BALLOT, new KeySelection.Due(TIME, 8, KEY), 100));
    }

    private void addOperations() {
        addAction("get", new Action.Get(1_000, false, false));
        addAction("get-even-if-deleted", new Action.Get(1_000, true, false));
        addAction("put", new Action.Put(VALUE.bytes(), "text/plain", 60_000, Optional.empty()));
        addAction("restore", new Action.Put(VALUE.bytes(), "", 0, Optional.of(new Action.Saved(7, TIME))));
        addAction("delete", new Action.Delete());
        addAction("increment", new Action.Increment(-1, 60_000, 100, -5));
        addAction("touch", new Action.Touch(60_000));
        addAction("acquire", new Action.Acquire(ID, "owner", 3, 5_000, 400));
        addAction("renew", new Action.Renew(ID));
        addAction("release", new Action.Release(ID));
        addAction("abandon", new Action.Abandon(ID, 40));
        addAction("causal", new Action.Causal(new Action.Delete(), 12));
        addAction("merge", new Action.Merge(Bytes.utf8("pulled")));
        Precondition condition =
                new Precondition(new Precondition.Match.Tags(List.of(STAMP)), Precondition.Match.ANY, 7);
        add("execute.conditional", execute(new Action.Delete(), condition, true));
    }

    private void addTransactionSteps() {
        TransactionStep.Query query = new TransactionStep.Query(
                List.of(new Condition.Held(KEY, ID, 300), new Condition.Matches(KEY, Precondition.ifAbsent())), 1_000);
        addAction(
                "write-intent",
                new TransactionStep.WriteIntent(
                        9, 500, Optional.of(INTENT_NAME), Optional.of(new Action.Delete()), query, 700));
        addAction("inspect", new TransactionStep.Inspect(query, true));
        CommitInfo info = new CommitInfo(TIME, 2);
        addAction("resolve", new TransactionStep.Resolve(STAMP, true, info));
        file.addEach(
                FORMAT,
                "execute.decide",
                Decision.Kind.values(),
                kind -> execute(
                        new TransactionStep.Decide(
                                STAMP, Optional.of(new Decision(kind, 7)), List.of(INTENT_NAME), info),
                        Precondition.NONE,
                        false));
    }

    private void addHistories() {
        addWithAuthor("get-with-history", Action.Get.WITH_HISTORY);
        addWithAuthor("revert", new Action.Revert(40, 30));
        addWithAuthor("erase", new Action.Erase());
        Step install =
                new Step.InstallHistoryRules(new HistoryRules(7, List.of(new HistoryRule(KEY, 10, 900, TIME, 800))));
        add("backup.install-history-rules", new RpcRequest.Backup(new BackupRequest(5, ID, 0, 0, 0, install)));
        add(
                "list-deleted",
                new RpcRequest.ListKeys(new LaneQuery(List.of(5), SPAN.span().andDeletedKeys(), 100, false, 0)));
    }

    private void addWithAuthor(String name, Action action) {
        Operation operation =
                new Operation(OPERATION, KEY, action, Precondition.NONE, 14, 15, OLDER_OPERATION, new Author("ann", 2));
        add("execute." + name, new RpcRequest.Execute(new OperationRequest(5, operation, false, false, 0, 40)));
    }

    private void addBackupsAndLinks() {
        addBackup("start", new Step.Start(KEY));
        addBackup("copy", new Step.Copy(KEY, 100));
        addBackup("take-changes", new Step.TakeChanges(1_000, true, 50));
        addBackup("check", new Step.Check());
        addBackup("end", new Step.End());
        addBackup("raise-fencing-floor", new Step.RaiseFencingFloor(900));
        add("feed.install", new RpcRequest.Link(new LinkRequest.Install(5, PLAN, EU)));
        add("feed.read", new RpcRequest.Link(new LinkRequest.Read(5, -1, CURSOR)));
        add(
                "feed.acknowledge",
                new RpcRequest.Link(new LinkRequest.Acknowledge(5, -1, EU, new PartitionSharing.Receipt(BALLOT, 12))));
    }

    private void add(String name, RpcRequest<?> request) {
        file.add(FORMAT, name, request);
    }

    private void addCommand(String name, AdminCommand command) {
        add("command." + name, new RpcRequest.RunCommand(command));
    }

    private void addToReplica(String name, ReplicaRequest<?> request) {
        add("replica." + name, new RpcRequest.ToReplica(request));
    }

    private void addBackup(String name, Step step) {
        add("backup." + name, new RpcRequest.Backup(new BackupRequest(5, ID, 6, TIME, 8, step)));
    }

    private void addAction(String name, Action action) {
        add("execute." + name, execute(action, Precondition.NONE, false));
    }

    private static RpcRequest<?> execute(Action action, Precondition condition, boolean failover) {
        Operation operation = new Operation(OPERATION, KEY, action, condition, 14, 15, OLDER_OPERATION, Author.UNKNOWN);
        return new RpcRequest.Execute(new OperationRequest(5, operation, !failover, failover, 0, 40));
    }
}
