package io.trivet.transport.message;

import static io.trivet.core.data.ByteReader.malformed;

import io.trivet.core.consensus.protocol.RowDamage;
import io.trivet.core.consensus.protocol.ScrubProgress;
import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.RowCodec;
import io.trivet.core.link.LinkCodec;
import io.trivet.core.listing.LanePage;
import io.trivet.core.listing.SnapshotMark;
import io.trivet.core.planning.AdminCommand;
import io.trivet.core.topology.ClusterMapCodec;
import io.trivet.core.topology.WorkerSet;
import io.trivet.transport.message.RpcResponse.CommandResult.Status;
import java.util.List;

/**
 * Encodes every {@link RpcRequest} and {@link RpcResponse} as one byte for the type, followed by the fields. The larger
 * message families are delegated to {@link OperationCodec}, {@link ReplicaMessageCodec}, {@link WatchCodec} and
 * {@link BackupCodec}.
 */
public final class RpcCodec {
    // Requests
    private static final int TO_REPLICA = 0;
    private static final int EXECUTE = 1;
    private static final int GET_MAP = 2;
    private static final int GET_LINEAGE = 3;
    private static final int TAKE_LEADERSHIP = 4;
    private static final int TRANSFER_LEADERSHIP = 5;
    private static final int LIST_KEYS = 6;
    private static final int GET_STORED_ROW = 7;
    private static final int LIST_STORED_KEYS = 8;
    private static final int PING = 9;
    private static final int RUN_COMMAND = 10;
    private static final int POLL_CHANGES = 11;
    private static final int DECLARE_LOST = 12;
    private static final int BACKUP = 13;
    private static final int GET_FACTS = 14;
    private static final int GET_CLOCK = 15;
    private static final int LINK = 16;
    private static final int GET_INVENTORY = 17;
    private static final int LIST_SPAN = 18;
    private static final int MARK = 19;
    private static final int SCRUB_NOW = 20;
    private static final int REPORT_DAMAGE = 21;
    private static final int GET_ACTIVITY = 22;
    private static final int POLL_FILTERED_CHANGES = 23;

    // Responses
    private static final int FROM_REPLICA = 0;
    private static final int EXECUTED = 1;
    private static final int NEWEST_MAP = 2;
    private static final int LINEAGE = 3;
    private static final int OK = 4;
    private static final int KEY_PAGE = 5;
    private static final int STORED_ROW = 6;
    private static final int FAILED = 7;
    private static final int COMMAND_RESULT = 8;
    private static final int POLLED_CHANGES = 9;
    private static final int BACKUP_PART = 10;
    private static final int FACTS = 11;
    private static final int CLOCK = 12;
    private static final int LINK_PAGE = 13;
    private static final int INVENTORY = 14;
    private static final int NUMBERED_KEY_PAGE = 15;
    private static final int MARKED = 16;
    private static final int SCRUBBED = 17;
    private static final int ACTIVITY = 18;

    private static final List<SnapshotMark.Step> STEPS = List.of(SnapshotMark.Step.values());
    private static final List<RowDamage.Kind> DAMAGES = List.of(RowDamage.Kind.values());
    private static final List<Status> STATUSES =
            List.of(Status.DONE, Status.REFUSED, Status.NOT_STARTED, Status.UNKNOWN, Status.OUTDATED);

    // Admin commands
    private static final int DRAIN = 0;
    private static final int UNDRAIN = 1;
    private static final int REMOVE = 2;
    private static final int REBALANCE = 3;
    private static final int RECOVER = 4;
    private static final int CONDITIONAL = 5;
    private static final int FINALIZE_UPGRADE = 6;
    private static final int SET_USERS = 7;

    private RpcCodec() {}

    // ---------------------------------------------------------------- requests

    public static void writeRequest(ByteWriter out, RpcRequest<?> request) {
        if (request instanceof RpcRequest.ToReplica toReplica) {
            out.writeByte(TO_REPLICA);
            ReplicaMessageCodec.writeRequest(out, toReplica.request());
        } else if (request instanceof RpcRequest.Execute execute) {
            out.writeByte(EXECUTE);
            OperationCodec.writeRequest(out, execute.request());
        } else if (request instanceof RpcRequest.Ping) {
            out.writeByte(PING);
        } else if (request instanceof RpcRequest.GetMap) {
            out.writeByte(GET_MAP);
        } else if (request instanceof RpcRequest.GetLineage get) {
            out.writeByte(GET_LINEAGE);
            out.writeUuid(get.identity());
        } else if (request instanceof RpcRequest.DeclareLost lost) {
            out.writeByte(DECLARE_LOST);
            out.writeUuid(lost.cluster());
            out.writeList(lost.workers(), ByteWriter::writeUuid);
        } else if (request instanceof RpcRequest.TakeLeadership take) {
            out.writeByte(TAKE_LEADERSHIP);
            out.writePartition(take.partition());
        } else if (request instanceof RpcRequest.TransferLeadership transfer) {
            out.writeByte(TRANSFER_LEADERSHIP);
            out.writePartition(transfer.partition());
            out.writeVarint(transfer.targetWorker());
        } else if (request instanceof RpcRequest.RunCommand run) {
            out.writeByte(RUN_COMMAND);
            writeCommand(out, run.command());
        } else if (request instanceof RpcRequest.ListKeys keys) {
            out.writeByte(keys.query().isPlain() ? LIST_KEYS : LIST_SPAN);
            ListCodec.writeQuery(out, keys.query(), !keys.query().isPlain());
        } else if (request instanceof RpcRequest.Mark marking) {
            out.writeByte(MARK);
            ListCodec.writeQuery(out, marking.mark().query(), true);
            out.writeByte(STEPS.indexOf(marking.mark().step()));
        } else if (request instanceof RpcRequest.GetFacts) {
            out.writeByte(GET_FACTS);
        } else if (request instanceof RpcRequest.GetInventory) {
            out.writeByte(GET_INVENTORY);
        } else if (request instanceof RpcRequest.GetActivity) {
            out.writeByte(GET_ACTIVITY);
        } else if (request instanceof RpcRequest.GetClock) {
            out.writeByte(GET_CLOCK);
        } else if (request instanceof RpcRequest.GetStoredRow stored) {
            out.writeByte(GET_STORED_ROW);
            out.writePartition(stored.partition());
            out.writeBytes(stored.key());
        } else if (request instanceof RpcRequest.ListStoredKeys page) {
            out.writeByte(LIST_STORED_KEYS);
            out.writeBytes(page.after());
            out.writeVarint(page.limit());
            out.writeBoolean(page.includeValues());
        } else if (request instanceof RpcRequest.PollChanges watch) {
            out.writeByte(watch.poll().isFiltered() ? POLL_FILTERED_CHANGES : POLL_CHANGES);
            WatchCodec.writeRequest(out, watch.poll());
        } else if (request instanceof RpcRequest.Backup backup) {
            out.writeByte(BACKUP);
            BackupCodec.writeRequest(out, backup.request());
        } else if (request instanceof RpcRequest.ScrubNow scrub) {
            out.writeByte(SCRUB_NOW);
            out.writePartition(scrub.partition());
            out.writeBytes(scrub.from());
            out.writeBoolean(scrub.resolvesDoubts());
        } else if (request instanceof RpcRequest.ReportDamage damage) {
            out.writeByte(REPORT_DAMAGE);
            out.writePartition(damage.partition());
            out.writeBytes(damage.key());
            out.writeByte(DAMAGES.indexOf(damage.kind()));
        } else if (request instanceof RpcRequest.Link link) {
            out.writeByte(LINK);
            LinkCodec.writeLinkRequest(out, link.request());
        }
    }

    public static RpcRequest<?> readRequest(ByteReader in) {
        return switch (in.readByte()) {
            case TO_REPLICA -> new RpcRequest.ToReplica(ReplicaMessageCodec.readRequest(in));
            case EXECUTE -> new RpcRequest.Execute(OperationCodec.readRequest(in));
            case GET_MAP -> new RpcRequest.GetMap();
            case GET_FACTS -> new RpcRequest.GetFacts();
            case GET_INVENTORY -> new RpcRequest.GetInventory();
            case GET_ACTIVITY -> new RpcRequest.GetActivity();
            case GET_CLOCK -> new RpcRequest.GetClock();
            case GET_LINEAGE -> new RpcRequest.GetLineage(in.readUuid());
            case DECLARE_LOST -> new RpcRequest.DeclareLost(in.readUuid(), in.readList(16, ByteReader::readUuid));
            case TAKE_LEADERSHIP -> new RpcRequest.TakeLeadership(in.readPartition());
            case TRANSFER_LEADERSHIP ->
                new RpcRequest.TransferLeadership(in.readPartition(), in.readVarint(Integer.MAX_VALUE));
            case LIST_KEYS -> new RpcRequest.ListKeys(ListCodec.readQuery(in, false));
            case LIST_SPAN -> new RpcRequest.ListKeys(ListCodec.readQuery(in, true));
            case MARK ->
                new RpcRequest.Mark(
                        new SnapshotMark(ListCodec.readQuery(in, true), STEPS.get(in.readByte(STEPS.size() - 1))));
            case GET_STORED_ROW -> new RpcRequest.GetStoredRow(in.readPartition(), in.readBytes());
            case LIST_STORED_KEYS ->
                new RpcRequest.ListStoredKeys(in.readBytes(), in.readVarint(Integer.MAX_VALUE), in.readBoolean());
            case PING -> new RpcRequest.Ping();
            case POLL_CHANGES -> new RpcRequest.PollChanges(WatchCodec.readRequest(in));
            case POLL_FILTERED_CHANGES -> new RpcRequest.PollChanges(WatchCodec.readFilteredRequest(in));
            case BACKUP -> new RpcRequest.Backup(BackupCodec.readRequest(in));
            case LINK -> new RpcRequest.Link(LinkCodec.readLinkRequest(in));
            case SCRUB_NOW -> new RpcRequest.ScrubNow(in.readPartition(), in.readBytes(), in.readBoolean());
            case REPORT_DAMAGE ->
                new RpcRequest.ReportDamage(
                        in.readPartition(), in.readBytes(), DAMAGES.get(in.readByte(DAMAGES.size() - 1)));
            case RUN_COMMAND -> new RpcRequest.RunCommand(readCommand(in));
            default -> throw malformed("unknown request type");
        };
    }

    // ---------------------------------------------------------------- responses

    public static void writeResponse(ByteWriter out, RpcResponse response) {
        if (response instanceof RpcResponse.FromReplica fromReplica) {
            out.writeByte(FROM_REPLICA);
            ReplicaMessageCodec.writeResponse(out, fromReplica.response());
        } else if (response instanceof RpcResponse.Executed executed) {
            out.writeByte(EXECUTED);
            OperationCodec.writeResponse(out, executed.response());
        } else if (response instanceof RpcResponse.Ok) {
            out.writeByte(OK);
        } else if (response instanceof RpcResponse.NewestMap map) {
            out.writeByte(NEWEST_MAP);
            out.writeOptional(map.map(), (to, present) -> to.writeBytes(ClusterMapCodec.encode(present)));
        } else if (response instanceof RpcResponse.Lineage lineage) {
            out.writeByte(LINEAGE);
            out.writeOptional(lineage.lineage(), HeartbeatCodec::writeLineage);
        } else if (response instanceof RpcResponse.Facts facts) {
            out.writeByte(FACTS);
            NodeFactsCodec.write(out, facts.facts());
        } else if (response instanceof RpcResponse.Inventory inventory) {
            out.writeByte(INVENTORY);
            NodeFactsCodec.writeInventory(out, inventory.inventory());
        } else if (response instanceof RpcResponse.Activity activity) {
            out.writeByte(ACTIVITY);
            out.writeBytes(activity.snapshot());
        } else if (response instanceof RpcResponse.Clock clock) {
            out.writeByte(CLOCK);
            out.writeFixed(clock.wallClockMillis());
        } else if (response instanceof RpcResponse.KeyPage keys) {
            LanePage page = keys.page();
            out.writeByte(keys.withFencingNumbers() ? NUMBERED_KEY_PAGE : KEY_PAGE);
            out.writeList(page.items(), (to, item) -> ListCodec.writeKey(to, item, keys.withFencingNumbers()));
            out.writeBoolean(page.hasMore());
            out.writeList(page.unservedPartitions(), ByteWriter::writePartition);
        } else if (response instanceof RpcResponse.Marked marked) {
            out.writeByte(MARKED);
            out.writeBoolean(marked.answer().unchanged());
            out.writeVarint(marked.answer().restMillis());
        } else if (response instanceof RpcResponse.StoredRow stored) {
            out.writeByte(STORED_ROW);
            out.writeOptional(stored.row(), RowCodec::write);
        } else if (response instanceof RpcResponse.CommandResult result) {
            out.writeByte(COMMAND_RESULT);
            out.writeByte(STATUSES.indexOf(result.status()));
            out.writeVarint(result.mapVersion());
            out.writeString(result.reason());
        } else if (response instanceof RpcResponse.BackupPart part) {
            out.writeByte(BACKUP_PART);
            BackupCodec.writeResponse(out, part.response());
        } else if (response instanceof RpcResponse.LinkPage part) {
            out.writeByte(LINK_PAGE);
            LinkCodec.writePage(out, part.page());
        } else if (response instanceof RpcResponse.PolledChanges polled) {
            out.writeByte(POLLED_CHANGES);
            WatchCodec.writeResponse(out, polled.changes());
        } else if (response instanceof RpcResponse.Scrubbed scrubbed) {
            out.writeByte(SCRUBBED);
            out.writeVarint(scrubbed.progress().rows());
            out.writeVarint(scrubbed.progress().keysInDoubt());
            ClusterMapCodec.writeWorkerSet(out, scrubbed.progress().unchecked());
            ClusterMapCodec.writeWorkerSet(out, scrubbed.progress().unrepairable());
            out.writeOptional(scrubbed.progress().next(), ByteWriter::writeBytes);
        } else if (response instanceof RpcResponse.Failed failed) {
            out.writeByte(FAILED);
            out.writeString(failed.reason());
        }
    }

    public static RpcResponse readResponse(ByteReader in) {
        return switch (in.readByte()) {
            case FROM_REPLICA -> new RpcResponse.FromReplica(ReplicaMessageCodec.readResponse(in));
            case EXECUTED -> new RpcResponse.Executed(OperationCodec.readResponse(in));
            case NEWEST_MAP ->
                new RpcResponse.NewestMap(in.readOptional(each -> ClusterMapCodec.decode(each.readByteArray())));
            case LINEAGE -> new RpcResponse.Lineage(in.readOptional(HeartbeatCodec::readLineage));
            case FACTS -> new RpcResponse.Facts(NodeFactsCodec.read(in));
            case INVENTORY -> new RpcResponse.Inventory(NodeFactsCodec.readInventory(in));
            case ACTIVITY -> new RpcResponse.Activity(in.readBytes());
            case CLOCK -> new RpcResponse.Clock(in.readFixedLong());
            case OK -> new RpcResponse.Ok();
            case KEY_PAGE -> ListCodec.readPage(in, false);
            case NUMBERED_KEY_PAGE -> ListCodec.readPage(in, true);
            case MARKED -> new RpcResponse.Marked(new SnapshotMark.Answer(in.readBoolean(), in.readVarint()));
            case STORED_ROW -> new RpcResponse.StoredRow(in.readOptional(RowCodec::read));
            case COMMAND_RESULT ->
                new RpcResponse.CommandResult(
                        STATUSES.get(in.readByte(STATUSES.size() - 1)), in.readVarint(), in.readString());
            case BACKUP_PART -> new RpcResponse.BackupPart(BackupCodec.readResponse(in));
            case LINK_PAGE -> new RpcResponse.LinkPage(LinkCodec.readPage(in));
            case POLLED_CHANGES -> new RpcResponse.PolledChanges(WatchCodec.readResponse(in));
            case SCRUBBED ->
                new RpcResponse.Scrubbed(new ScrubProgress(
                        in.readVarint(),
                        in.readVarint(),
                        ClusterMapCodec.readWorkerSet(in),
                        ClusterMapCodec.readWorkerSet(in),
                        in.readOptional(ByteReader::readBytes)));
            case FAILED -> new RpcResponse.Failed(in.readString());
            default -> throw malformed("unknown response type");
        };
    }

    // ---------------------------------------------------------------- admin commands

    private static void writeCommand(ByteWriter out, AdminCommand command) {
        if (command instanceof AdminCommand.Drain drain) {
            out.writeByte(DRAIN);
            out.writeVarint(drain.worker());
        } else if (command instanceof AdminCommand.Undrain undrain) {
            out.writeByte(UNDRAIN);
            out.writeVarint(undrain.worker());
        } else if (command instanceof AdminCommand.Remove remove) {
            out.writeByte(REMOVE);
            out.writeVarint(remove.worker());
        } else if (command instanceof AdminCommand.Rebalance) {
            out.writeByte(REBALANCE);
        } else if (command instanceof AdminCommand.FinalizeUpgrade) {
            out.writeByte(FINALIZE_UPGRADE);
        } else if (command instanceof AdminCommand.SetUsers users) {
            out.writeByte(SET_USERS);
            out.writeVarint(users.seenVersion());
            out.writeBytes(users.json());
        } else if (command instanceof AdminCommand.Recover recover) {
            out.writeByte(RECOVER);
            ClusterMapCodec.writeWorkerSet(out, recover.lost());
        } else if (command instanceof AdminCommand.Conditional conditional) {
            out.writeByte(CONDITIONAL);
            writeCommand(out, conditional.command());
            out.writeVarint(conditional.seenMapVersion());
        }
    }

    private static AdminCommand readCommand(ByteReader in) {
        int type = in.readByte();
        return switch (type) {
            case REBALANCE -> new AdminCommand.Rebalance();
            case FINALIZE_UPGRADE -> new AdminCommand.FinalizeUpgrade();
            case SET_USERS -> new AdminCommand.SetUsers(in.readVarint(), in.readBytes());
            case RECOVER -> new AdminCommand.Recover(ClusterMapCodec.readWorkerSet(in));
            case CONDITIONAL -> new AdminCommand.Conditional(readWorkerCommand(in.readByte(), in), in.readVarint());
            default -> readWorkerCommand(type, in);
        };
    }

    private static AdminCommand.OnWorker readWorkerCommand(int type, ByteReader in) {
        return switch (type) {
            case DRAIN -> new AdminCommand.Drain(readWorker(in));
            case UNDRAIN -> new AdminCommand.Undrain(readWorker(in));
            case REMOVE -> new AdminCommand.Remove(readWorker(in));
            default -> throw malformed("unknown admin command");
        };
    }

    private static int readWorker(ByteReader in) {
        return in.readVarint(WorkerSet.MAX_NUMBER);
    }
}
