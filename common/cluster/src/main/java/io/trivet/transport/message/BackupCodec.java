package io.trivet.transport.message;

import static io.trivet.core.data.ByteReader.malformed;
import static io.trivet.core.data.ByteReader.require;

import io.trivet.core.backup.BackupRequest;
import io.trivet.core.backup.BackupRequest.Step;
import io.trivet.core.backup.BackupResponse;
import io.trivet.core.backup.BackupResponse.Status;
import io.trivet.core.backup.FencingFloor;
import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.IntentCodec;
import io.trivet.core.history.HistoryRules;
import java.util.List;

/** The part of {@link RpcCodec} that encodes the requests of backups and restores, and their responses. */
final class BackupCodec {
    private static final int START = 0;
    private static final int COPY = 1;
    private static final int TAKE_CHANGES = 2;
    private static final int CHECK = 3;
    private static final int END = 4;
    private static final int RAISE_FENCING_FLOOR = 5;
    private static final int INSTALL_HISTORY_RULES = 6;

    /** The index is the code on the wire. */
    private static final List<Status> STATUSES =
            List.of(Status.DONE, Status.MORE, Status.NOT_NOW, Status.START_AGAIN, Status.IN_DOUBT);

    private BackupCodec() {}

    static void writeRequest(ByteWriter out, BackupRequest request) {
        out.writePartition(request.partition());
        out.writeUuid(request.backup());
        out.writeVarint(request.number());
        out.writeVarint(request.startedBy());
        out.writeVarint(request.received());
        writeStep(out, request.step());
    }

    static BackupRequest readRequest(ByteReader in) {
        int partition = in.readPartition();
        require(partition >= 0, "a backup of the cluster map");
        return new BackupRequest(
                partition, in.readUuid(), in.readVarint(), in.readVarint(), in.readVarint(), readStep(in));
    }

    private static void writeStep(ByteWriter out, Step step) {
        if (step instanceof Step.Start start) {
            out.writeByte(START);
            out.writeBytes(start.prefix());
        } else if (step instanceof Step.Copy copy) {
            out.writeByte(COPY);
            out.writeBytes(copy.after());
            out.writeVarint(copy.limit());
        } else if (step instanceof Step.TakeChanges take) {
            out.writeByte(TAKE_CHANGES);
            out.writeVarint(take.maxBytes());
            out.writeBoolean(take.atLeastOne());
            out.writeVarint(take.holdMillis());
        } else if (step instanceof Step.RaiseFencingFloor raise) {
            out.writeByte(RAISE_FENCING_FLOOR);
            out.writeVarint(raise.floor());
        } else if (step instanceof Step.InstallHistoryRules install) {
            out.writeByte(INSTALL_HISTORY_RULES);
            out.writeBytes(install.rules().encode());
        } else {
            out.writeByte(step instanceof Step.Check ? CHECK : END);
        }
    }

    private static Step readStep(ByteReader in) {
        return switch (in.readByte()) {
            case START -> new Step.Start(in.readBytes());
            case COPY -> new Step.Copy(in.readBytes(), in.readVarint(Integer.MAX_VALUE));
            case TAKE_CHANGES ->
                new Step.TakeChanges(
                        in.readVarint(Integer.MAX_VALUE), in.readBoolean(), in.readVarint(Integer.MAX_VALUE));
            case CHECK -> new Step.Check();
            case END -> new Step.End();
            case RAISE_FENCING_FLOOR -> readFloor(in);
            case INSTALL_HISTORY_RULES -> new Step.InstallHistoryRules(HistoryRules.decode(in.readBytes()));
            default -> throw malformed("unknown step of a backup");
        };
    }

    private static Step readFloor(ByteReader in) {
        long floor = in.readVarint();
        require(floor >= 0 && floor < FencingFloor.LIMIT, "fencing floor out of range");
        return new Step.RaiseFencingFloor(floor);
    }

    static void writeResponse(ByteWriter out, BackupResponse response) {
        out.writeByte(STATUSES.indexOf(response.status()));
        out.writeList(response.values(), (to, item) -> ListCodec.writeKey(to, item, false));
        out.writeList(response.deleted(), ByteWriter::writeBytes);
        out.writeMap(response.intents(), ByteWriter::writeBytes, IntentCodec::write);
    }

    static BackupResponse readResponse(ByteReader in) {
        return new BackupResponse(
                STATUSES.get(in.readByte(STATUSES.size() - 1)),
                ListCodec.readKeys(in, false),
                in.readList(1, ByteReader::readBytes),
                in.readMap(ByteReader::readBytes, IntentCodec::read));
    }
}
