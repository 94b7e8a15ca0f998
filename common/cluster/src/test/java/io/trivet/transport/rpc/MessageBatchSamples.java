package io.trivet.transport.rpc;

import io.trivet.core.backup.BackupRequest;
import io.trivet.core.backup.BackupResponse;
import io.trivet.core.backup.FencingFloor;
import io.trivet.core.consensus.protocol.ReplicaStorage.ListPage;
import io.trivet.core.consensus.protocol.RowDamage;
import io.trivet.core.consensus.protocol.ScrubProgress;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyMetadata;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.RowStamp;
import io.trivet.core.data.ScannedKey;
import io.trivet.core.history.HistoryRules;
import io.trivet.core.link.LinkRequest;
import io.trivet.core.link.PullCursor;
import io.trivet.core.link.PullPage;
import io.trivet.core.listing.LanePage;
import io.trivet.core.listing.LaneQuery;
import io.trivet.core.listing.SnapshotMark;
import io.trivet.core.planning.AdminCommand;
import io.trivet.core.quota.PartitionUse;
import io.trivet.core.quota.QuotaUse;
import io.trivet.core.sharing.PartitionSharing;
import io.trivet.core.sharing.SharedRow;
import io.trivet.core.sharing.SiteId;
import io.trivet.core.sharing.SitePlan;
import io.trivet.core.sharing.VectorClock;
import io.trivet.core.sharing.Version;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.Quota;
import io.trivet.core.topology.WorkerInfo;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.watch.Change;
import io.trivet.core.watch.ChangeBatch;
import io.trivet.core.watch.ChangePoll;
import io.trivet.core.watch.PrefixSet;
import io.trivet.core.watch.WatchPosition;
import io.trivet.transport.message.NodeFacts;
import io.trivet.transport.message.NodeInventory;
import io.trivet.transport.message.ProtocolSamples;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.message.RpcResponse.CommandResult.Status;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Generates random requests, responses and batches. */
public final class MessageBatchSamples extends ProtocolSamples {
    public MessageBatchSamples(long seed) {
        super(seed);
    }

    List<Supplier<? extends RpcRequest<?>>> rpcRequests() {
        return List.of(
                () -> new RpcRequest.ToReplica(oneOf(replicaRequests())),
                () -> new RpcRequest.Execute(operationRequest()),
                RpcRequest.GetMap::new,
                RpcRequest.GetFacts::new,
                RpcRequest.GetInventory::new,
                RpcRequest.GetClock::new,
                () -> new RpcRequest.GetLineage(uuid()),
                () -> new RpcRequest.DeclareLost(uuid(), listOf(3, this::uuid)),
                () -> new RpcRequest.TakeLeadership(partition()),
                () -> new RpcRequest.TransferLeadership(partition(), natural()),
                () -> new RpcRequest.ListKeys(laneQuery(false)),
                () -> new RpcRequest.ListKeys(laneQuery(true)),
                RpcRequest.GetActivity::new,
                RpcRequest.GetQuotaUse::new,
                () -> new RpcRequest.ScrubNow(partition(), bytes(), random.nextBoolean()),
                () -> new RpcRequest.ReportDamage(partition(), bytes(), RowDamage.Kind.UNREPAIRABLE),
                () -> new RpcRequest.Mark(new SnapshotMark(laneQuery(false), SnapshotMark.Step.HOLD)),
                () -> new RpcRequest.GetStoredRow(partition(), bytes()),
                () -> new RpcRequest.ListStoredKeys(bytes(), natural(), random.nextBoolean()),
                () -> new RpcRequest.PollChanges(poll()),
                () -> new RpcRequest.Backup(backupRequest()),
                () -> new RpcRequest.Link(linkRequest()),
                RpcRequest.Ping::new,
                () -> new RpcRequest.RunCommand(command()));
    }

    List<Supplier<? extends RpcResponse>> rpcResponses() {
        return List.of(
                () -> new RpcResponse.FromReplica(oneOf(replicaResponses())),
                () -> new RpcResponse.Executed(operationOutcome()),
                () -> new RpcResponse.NewestMap(optional(this::map)),
                () -> new RpcResponse.Lineage(optional(this::lineage)),
                () -> new RpcResponse.Inventory(new NodeInventory(
                        natural(),
                        listOf(3, () -> new NodeInventory.Reading(text(), text(), natural())),
                        listOf(3, () -> new NodeInventory.Shared(text(), text(), text())))),
                () -> new RpcResponse.Facts(new NodeFacts(listOf(3, this::link), optional(this::postgres), text())),
                () -> new RpcResponse.Clock(random.nextLong()),
                RpcResponse.Ok::new,
                () -> new RpcResponse.KeyPage(new LanePage(
                        new LanePage.Led(
                                listOf(4, this::ballot),
                                listOf(4, this::listedKey),
                                listOf(4, this::bytes),
                                random.nextBoolean(),
                                natural()),
                        new LanePage.Witnessed(
                                listOf(4, this::ballot),
                                Optional.of(this.<ScannedKey>listOf(4, this::listedKey))
                                        .filter(any -> random.nextBoolean())),
                        Optional.of(bytes()).filter(any -> random.nextBoolean()))),
                () -> new RpcResponse.StoredPage(new ListPage(listOf(4, this::listedKey), false)),
                () -> new RpcResponse.Activity(bytes()),
                () -> new RpcResponse.QuotaReport(Map.of(
                        bytes(),
                        Map.of(
                                7,
                                new PartitionUse(
                                        new QuotaUse(natural(), natural(), natural(), natural(), natural()), true)))),
                () -> new RpcResponse.Scrubbed(new ScrubProgress(
                        natural(), natural(), WorkerSet.of(2), WorkerSet.of(3), Optional.of(bytes()))),
                () -> new RpcResponse.Marked(new SnapshotMark.Answer(random.nextBoolean(), natural())),
                () -> new RpcResponse.StoredRow(optional(this::row)),
                () -> new RpcResponse.CommandResult(oneOf(statuses()), natural(), text()),
                () -> new RpcResponse.PolledChanges(changes()),
                () -> new RpcResponse.BackupPart(backupResponse()),
                () -> new RpcResponse.LinkPage(pullPage()),
                () -> new RpcResponse.Failed(text()));
    }

    private LinkRequest linkRequest() {
        SitePlan plan = SitePlan.NONE.next(Map.of("eu", text()), Map.of(text(), optional(() -> "eu")));
        SiteId site = plan.sites().firstKey();
        List<LinkRequest> requests = List.of(
                new LinkRequest.Install(partition(), plan, site),
                new LinkRequest.Read(partition(), random.nextLong(), pullPage().cursor()),
                new LinkRequest.Acknowledge(
                        partition(), random.nextLong(), site, new PartitionSharing.Receipt(ballot(), natural())));
        return requests.get(random.nextInt(requests.size()));
    }

    private PullPage pullPage() {
        SiteId site = new SiteId(text(), 1);
        Version version = new Version(site, 7, natural(), KeyState.NEVER, new KeyState.Content.Value(bytes(), text()));
        SharedRow row = new SharedRow(VectorClock.NONE.raise(site, 9), VectorClock.NONE, List.of(version));
        return new PullPage(
                Map.of(bytes(), row),
                new PullCursor(
                        ballot(),
                        ballot(),
                        natural(),
                        optional(this::bytes),
                        optional(() -> new PullCursor.Sent(bytes(), ballot()))),
                random.nextBoolean());
    }

    private BackupRequest backupRequest() {
        List<BackupRequest.Step> steps = List.of(
                new BackupRequest.Step.Start(Bytes.utf8(text())),
                new BackupRequest.Step.Copy(Bytes.utf8(text()), random.nextInt(5_000)),
                new BackupRequest.Step.TakeChanges(random.nextInt(1 << 20), random.nextBoolean(), random.nextInt(999)),
                new BackupRequest.Step.Check(),
                new BackupRequest.Step.End(),
                new BackupRequest.Step.InstallHistoryRules(new HistoryRules(natural(), List.of())),
                new BackupRequest.Step.RaiseFencingFloor(random.nextLong(FencingFloor.LIMIT)));
        return new BackupRequest(
                random.nextInt(5_000),
                new UUID(natural(), natural()),
                natural(),
                natural(),
                natural(),
                steps.get(random.nextInt(steps.size())));
    }

    private BackupResponse backupResponse() {
        return new BackupResponse(
                BackupResponse.Status.values()[random.nextInt(BackupResponse.Status.values().length)],
                listOf(3, this::listedKey),
                listOf(3, () -> Bytes.utf8(text())),
                random.nextBoolean() ? Map.of() : Map.of(bytes(), intent()));
    }

    private NodeFacts.Link link() {
        return new NodeFacts.Link(text(), number(), random.nextBoolean(), random.nextLong());
    }

    private NodeFacts.Postgres postgres() {
        return new NodeFacts.Postgres(
                text(),
                text(),
                random.nextBoolean(),
                new NodeFacts.Settings(listOf(3, this::text), random.nextBoolean(), random.nextBoolean(), natural()),
                natural(),
                number(),
                optional(() -> new NodeFacts.OpenTransaction(text(), number(), number())));
    }

    private ChangePoll poll() {
        return new ChangePoll(
                listOf(4, () -> new ChangePoll.PartitionPosition(partition(), position())),
                random.nextBoolean(),
                natural(),
                random.nextBoolean()
                        ? Optional.empty()
                        : Optional.of(new PrefixSet(listOf(3, () -> Bytes.utf8("p" + natural())))),
                random.nextBoolean() ? PrefixSet.ALL : new PrefixSet(listOf(3, this::bytes)));
    }

    private ChangeBatch changes() {
        return new ChangeBatch(listOf(3, this::partitionChanges), listOf(4, this::partition));
    }

    private ChangeBatch.PartitionChanges partitionChanges() {
        return new ChangeBatch.PartitionChanges(
                partition(), position(), position(), random.nextBoolean(), listOf(3, this::change));
    }

    private WatchPosition position() {
        RowStamp stamp = stamp();
        return new WatchPosition(stamp.ballot(), stamp.step());
    }

    private Change change() {
        Change.Kind kind = Change.Kind.values()[random.nextInt(3)];
        return new Change(bytes(), stamp(), kind, metadata(), optional(this::bytes));
    }

    private AdminCommand command() {
        return oneOf(List.of(
                () -> new AdminCommand.Drain(worker()),
                () -> new AdminCommand.Undrain(worker()),
                () -> new AdminCommand.Remove(worker()),
                () -> new AdminCommand.Conditional(new AdminCommand.Drain(worker()), natural()),
                AdminCommand.Rebalance::new,
                AdminCommand.FinalizeUpgrade::new,
                () -> new AdminCommand.SetUsers(natural(), Bytes.utf8("{}")),
                () -> new AdminCommand.SetQuota(new Quota(bytes(), natural(), natural())),
                () -> new AdminCommand.Recover(WorkerSet.of(worker(), worker()))));
    }

    private int worker() {
        return natural() & WorkerSet.MAX_NUMBER;
    }

    private static List<Supplier<? extends Status>> statuses() {
        return Stream.of(Status.values())
                .<Supplier<? extends Status>>map(status -> () -> status)
                .toList();
    }

    private LaneQuery laneQuery(boolean small) {
        return new LaneQuery(
                listOf(5, this::partition),
                span(),
                natural(),
                random.nextBoolean(),
                random.nextInt(2),
                small,
                listOf(5, this::partition),
                random.nextBoolean(),
                listOf(3, this::bytes));
    }

    private ListedKey listedKey() {
        Optional<Bytes> value = optional(this::bytes);
        return new ListedKey(bytes(), metadata(), value, bytes(), natural());
    }

    private KeyMetadata metadata() {
        return new KeyMetadata(stamp(), number(), number(), number(), text(), natural(), number());
    }

    public ClusterMap map() {
        WorkerInfo worker =
                new WorkerInfo(3, uuid(), text(), natural(), natural(), WorkerInfo.State.ACTIVE, text(), text());
        PartitionConfig config = PartitionConfig.of(natural() >>> 12, WorkerSet.of(3));
        return ClusterMap.initial(uuid(), 3, List.of(worker), List.of(new ClusterMap.Assignment(config, 3)), config);
    }

    MessageBatch.Message message() {
        long correlationId = number();
        if (random.nextBoolean()) {
            return new MessageBatch.ResponseMessage(correlationId, oneOf(rpcResponses()));
        }
        RpcRequest<?> request = oneOf(rpcRequests());
        return new MessageBatch.RequestMessage(correlationId, request.expires() ? natural() : 0, request);
    }

    MessageBatch batch(int maxMessages) {
        MessageBatch.Sender from =
                new MessageBatch.Sender(text(), new MessageBatch.SenderState(optional(this::lineage), number()));
        return new MessageBatch(from, number(), listOf(maxMessages, this::message));
    }

    Stream<MessageBatch> oneOfEachType() {
        Stream<MessageBatch.Message> requests = Stream.concat(
                        rpcRequests().stream().map(Supplier::get),
                        replicaRequests().stream().map(request -> new RpcRequest.ToReplica(request.get())))
                .map(request -> new MessageBatch.RequestMessage(1, 0, request));
        Stream<MessageBatch.Message> responses = Stream.concat(
                        rpcResponses().stream().map(Supplier::get),
                        replicaResponses().stream().map(response -> new RpcResponse.FromReplica(response.get())))
                .map(response -> new MessageBatch.ResponseMessage(1, response));
        return Stream.concat(requests, responses)
                .map(message -> new MessageBatch(batch(0).from(), 1, List.of(message)));
    }
}
