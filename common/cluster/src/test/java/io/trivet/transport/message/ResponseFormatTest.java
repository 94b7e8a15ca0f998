package io.trivet.transport.message;

import static io.trivet.fixture.FixedValues.BALLOT;
import static io.trivet.fixture.FixedValues.CONFIG;
import static io.trivet.fixture.FixedValues.FULL_ROW;
import static io.trivet.fixture.FixedValues.INTENT;
import static io.trivet.fixture.FixedValues.KEY;
import static io.trivet.fixture.FixedValues.LINEAGE;
import static io.trivet.fixture.FixedValues.NEXT_MAP;
import static io.trivet.fixture.FixedValues.OLDER_BALLOT;
import static io.trivet.fixture.FixedValues.OLDER_STAMP;
import static io.trivet.fixture.FixedValues.OPERATION;
import static io.trivet.fixture.FixedValues.OTHER_KEY;
import static io.trivet.fixture.FixedValues.PAGE;
import static io.trivet.fixture.FixedValues.ROW;
import static io.trivet.fixture.FixedValues.STAMP;
import static io.trivet.fixture.FixedValues.TIME;
import static io.trivet.fixture.FixedValues.TOMBSTONE;
import static io.trivet.fixture.FixedValues.VALUE;
import static io.trivet.fixture.FixedValues.reply;

import io.trivet.core.backup.BackupResponse;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage.ListPage;
import io.trivet.core.consensus.protocol.ScrubProgress;
import io.trivet.core.consensus.protocol.StepReply;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Decision;
import io.trivet.core.data.DoubtfulKey;
import io.trivet.core.data.KeyMetadata;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Row;
import io.trivet.core.data.ScannedKey;
import io.trivet.core.data.StoredDecision;
import io.trivet.core.data.WriteReply;
import io.trivet.core.limit.LimitName;
import io.trivet.core.listing.LanePage;
import io.trivet.core.listing.SnapshotMark;
import io.trivet.core.quota.PartitionUse;
import io.trivet.core.quota.QuotaUse;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.watch.Change;
import io.trivet.core.watch.ChangeBatch;
import io.trivet.core.watch.WatchPosition;
import io.trivet.fixture.SampleFile;
import io.trivet.fixture.SampleFormat;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Checks a sample of every kind of response between nodes. */
final class ResponseFormatTest {
    private static final SampleFormat<RpcResponse> FORMAT =
            SampleFormat.ofFields(RpcCodec.RESPONSE::write, RpcCodec.RESPONSE::read);
    private static final ListedKey WITH_VALUE =
            ListedKey.of(KEY, FULL_ROW, true).orElseThrow();

    private final SampleFile file = new SampleFile("responses");

    @Test
    void responses() throws IOException {
        addNodeResponses();
        addPages();
        addReplicaResponses();
        addOutcomes();
        addReports();
        file.verify(RpcResponse.class);
    }

    private void addReports() {
        add(
                "inventory",
                new RpcResponse.Inventory(new NodeInventory(
                        300,
                        List.of(new NodeInventory.Reading("gauge", "subject", 7)),
                        List.of(new NodeInventory.Shared("REPLICAS", "4e074085", "3")))));
        add(
                "scrubbed",
                new RpcResponse.Scrubbed(
                        new ScrubProgress(300, 2, WorkerSet.of(3), WorkerSet.of(4), Optional.of(KEY))));
        add("activity", new RpcResponse.Activity(KEY));
        PartitionUse use = new PartitionUse(new QuotaUse(-2, 900, 300, 4, 50), false);
        add("quota-report", new RpcResponse.QuotaReport(Map.of(KEY, Map.of(5, use))));
    }

    private void addNodeResponses() {
        add("ok", new RpcResponse.Ok());
        add("failed", new RpcResponse.Failed("reason"));
        add("clock", new RpcResponse.Clock(TIME));
        add("newest-map", new RpcResponse.NewestMap(Optional.of(NEXT_MAP)));
        add("lineage", new RpcResponse.Lineage(Optional.of(LINEAGE)));
        add("stored-row", new RpcResponse.StoredRow(Optional.of(ROW)));
        file.addEach(
                FORMAT,
                "command",
                RpcResponse.CommandResult.Status.values(),
                status -> new RpcResponse.CommandResult(status, 40, "reason"));
        NodeFacts.Postgres postgres = new NodeFacts.Postgres(
                "id",
                "17.1",
                true,
                new NodeFacts.Settings(List.of("fsync"), true, false, 100),
                6,
                7,
                Optional.of(new NodeFacts.OpenTransaction("psql", 8, 9)));
        add(
                "facts",
                new RpcResponse.Facts(new NodeFacts(
                        List.of(new NodeFacts.Link("w2", 250, true, -3)), Optional.of(postgres), "error")));
    }

    private void addPages() {
        List<ListedKey> items =
                List.of(WITH_VALUE.withHistoryBytes(300), WITH_VALUE.withoutValue(), ListedKey.folder(OTHER_KEY));
        List<Ballot> ballots = List.of(BALLOT, Ballot.NONE);
        List<ScannedKey> copies = List.of(WITH_VALUE.withoutValue(), new DoubtfulKey(OTHER_KEY));
        LanePage.Led led = new LanePage.Led(ballots, items, List.of(KEY), true, TIME);
        LanePage page = new LanePage(led, new LanePage.Witnessed(ballots, Optional.of(copies)), Optional.of(OTHER_KEY));
        add("key-page", new RpcResponse.KeyPage(page));
        add("stored-page", new RpcResponse.StoredPage(new ListPage(List.copyOf(items), true)));
        add("marked", new RpcResponse.Marked(new SnapshotMark.Answer(true, 300)));
        add("feed", new RpcResponse.LinkPage(PAGE));
        file.addEach(
                FORMAT,
                "backup",
                BackupResponse.Status.values(),
                status -> new RpcResponse.BackupPart(
                        new BackupResponse(status, List.of(WITH_VALUE), List.of(OTHER_KEY), Map.of(KEY, INTENT))));
        file.addEach(FORMAT, "changes", Change.Kind.values(), ResponseFormatTest::changes);
    }

    private static RpcResponse changes(Change.Kind kind) {
        KeyMetadata metadata = new KeyMetadata(OLDER_STAMP, 7, TIME + 1, TIME, "text/plain", 5, 300);
        Change change = new Change(KEY, STAMP, kind, metadata, Optional.of(VALUE.bytes()));
        ChangeBatch.PartitionChanges changes = new ChangeBatch.PartitionChanges(
                5, new WatchPosition(OLDER_BALLOT, 8), new WatchPosition(BALLOT, 9), false, List.of(change));
        return new RpcResponse.PolledChanges(new ChangeBatch(List.of(changes), List.of(6)));
    }

    private void addReplicaResponses() {
        addFromReplica("promised", new ReplicaResponse.Promised(BALLOT));
        addFromReplica("refused", new ReplicaResponse.Refused(BALLOT));
        addFromReplica("wrong-epoch", new ReplicaResponse.WrongEpoch(Optional.of(CONFIG)));
        addFromReplica("accepted", new ReplicaResponse.Accepted(List.of(true, false)));
        addFromReplica("rows", new ReplicaResponse.Rows(List.of(Optional.of(TOMBSTONE), Optional.empty())));
        addFromReplica(
                "confirmed", new ReplicaResponse.Confirmed(List.of(new ReplicaRequest.PartitionBallot(5, BALLOT))));
        addFromReplica("purged", new ReplicaResponse.Purged());
        addFromReplica("range-digest", new ReplicaResponse.RangeDigest(-7, Optional.of(KEY)));
        addFromReplica(
                "key-page",
                new ReplicaResponse.KeyPage(List.of(new ReplicaResponse.RowSummary(KEY, STAMP, true, TIME)), false));
        addFromReplica("row-page", new ReplicaResponse.RowPage(List.of(new Row.Entry(KEY, FULL_ROW)), true));
        addFromReplica("stamp", new ReplicaResponse.Stamp(Optional.of(STAMP)));
        addFromReplica("unreadable", new ReplicaResponse.Unreadable(KEY));

        addFromReplica("position", new ReplicaResponse.Position(900));
        addFromReplica("leading", new ReplicaResponse.Leading(BALLOT));
        addFromReplica("not-leading", new ReplicaResponse.NotLeading());
    }

    private void addOutcomes() {
        add("executed.found", executed(new OperationOutcome.Found(Optional.of(ROW))));
        add("executed.too-large", executed(new OperationOutcome.TooLarge(1_000)));
        add("executed.unknown", executed(new OperationOutcome.Unknown()));
        add(
                "executed.observed",
                executed(new StepReply.Observed(
                        40, 2, 5, Optional.of(ROW), OLDER_STAMP, Optional.of(reply(WriteReply.Kind.CREATED)), TIME)));
        file.addEach(
                FORMAT,
                "executed.done",
                WriteReply.Kind.values(),
                kind -> executed(new OperationOutcome.Done(reply(kind))));
        file.addEach(
                FORMAT,
                "executed.rejected",
                OperationOutcome.Reason.values(),
                reason -> executed(new OperationOutcome.Rejected(reason, 30, OPERATION, "")));
        add("executed.overloaded", executed(OperationOutcome.Rejected.overloaded(LimitName.CACHED_KEYS)));
        file.addEach(
                FORMAT,
                "executed.ended",
                StepReply.Fate.values(),
                fate -> executed(new StepReply.Ended(fate, Optional.empty())));
        file.addEach(
                FORMAT,
                "executed.decided",
                Decision.Kind.values(),
                kind -> executed(new StepReply.Ended(
                        StepReply.Fate.REMOVED, Optional.of(new StoredDecision(STAMP, new Decision(kind, 7))))));
    }

    private void add(String name, RpcResponse response) {
        file.add(FORMAT, name, response);
    }

    private void addFromReplica(String name, ReplicaResponse response) {
        add("replica." + name, new RpcResponse.FromReplica(response));
    }

    private static RpcResponse executed(OperationOutcome outcome) {
        return new RpcResponse.Executed(new OperationResponse(outcome, TIME));
    }
}
