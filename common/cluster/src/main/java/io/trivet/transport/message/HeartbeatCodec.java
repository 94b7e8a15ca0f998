package io.trivet.transport.message;

import static io.trivet.core.data.ByteReader.require;

import io.trivet.core.consensus.protocol.DamageReport;
import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.data.DatabaseLineage;
import io.trivet.core.topology.DiskLevel;
import io.trivet.core.topology.WorkerSet;
import io.trivet.core.upgrade.Release;
import io.trivet.transport.message.Heartbeat.Cluster;
import io.trivet.transport.message.Heartbeat.Header;
import io.trivet.transport.message.Heartbeat.Node;
import io.trivet.transport.message.Heartbeat.PartitionReport;
import io.trivet.transport.message.Heartbeat.Role;
import io.trivet.transport.message.Heartbeat.Status;
import io.trivet.transport.message.Heartbeat.StoreReport;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;

/** Encodes heartbeats and database lineages. */
public final class HeartbeatCodec {
    private static final int FORMAT = 1;
    private static final int FORMAT_WITH_IMPAIRMENTS = 2;
    private static final int FORMAT_WITH_WORKERS_BEHIND = 3;

    private static final List<Role> ROLES = List.of(Role.WORKER, Role.CONTROLLER);
    private static final List<Status> STATUSES =
            List.of(Status.HEALTHY, Status.SLOW, Status.UNAVAILABLE, Status.LEAVING);

    private HeartbeatCodec() {}

    /** Encodes a heartbeat without a body, which only tells the other nodes about the sender's release. */
    public static Buffer encode(Header header) {
        ByteWriter out = new ByteWriter();
        writeHeader(out, header);
        return Buffer.buffer(out.toByteArray());
    }

    public static Buffer encode(Heartbeat heartbeat) {
        ByteWriter out = new ByteWriter();
        writeHeader(out, heartbeat.header());
        out.writeByte(formatOf(heartbeat.partitions()));
        writeNode(out, heartbeat.node());
        out.writeOptional(heartbeat.lineage(), HeartbeatCodec::writeLineage);
        out.writeVarint(heartbeat.mapVersion());
        writePartitionReport(out, heartbeat.partitions());
        writeStoreReport(out, heartbeat.store());
        out.writeVarint(heartbeat.eligibleForMillis());
        out.writeVarint(heartbeat.sentAtMillis());
        return Buffer.buffer(out.toByteArray());
    }

    /** Throws an {@link IllegalArgumentException} if the bytes are malformed. */
    public static Heartbeat decode(Buffer body) {
        ByteReader in = new ByteReader(body.getBytes());
        Header header = readHeader(in);
        int format = in.readByte();
        require(format >= FORMAT && format <= FORMAT_WITH_WORKERS_BEHIND, "unknown heartbeat format");
        Heartbeat heartbeat = new Heartbeat(
                readNode(in, header),
                header.cluster(),
                in.readOptional(HeartbeatCodec::readLineage),
                in.readVarint(),
                readPartitionReport(in, format),
                readStoreReport(in),
                in.readVarint(),
                in.readVarint());
        in.requireEnd();
        return heartbeat;
    }

    /** Reads the header of any release, and ignores what follows. Throws like {@link #decode}. */
    public static Header decodeHeader(Buffer body) {
        return readHeader(new ByteReader(body.getBytes()));
    }

    private static void writeHeader(ByteWriter out, Header header) {
        out.writeString(header.name());
        out.writeString(header.release().name());
        out.writeVarint(header.release().lowest());
        out.writeVarint(header.release().highest());
        out.writeOptional(header.cluster(), (to, cluster) -> {
            to.writeUuid(cluster.id());
            to.writeVarint(cluster.version());
        });
    }

    private static Header readHeader(ByteReader in) {
        return new Header(
                in.readString(),
                new Release(in.readString(), in.readVarint(Integer.MAX_VALUE), in.readVarint(Integer.MAX_VALUE)),
                in.readOptional(from -> new Cluster(from.readUuid(), from.readVarint(Integer.MAX_VALUE))));
    }

    private static void writeNode(ByteWriter out, Node node) {
        out.writeByte(ROLES.indexOf(node.role()));
        out.writeString(node.session());
        out.writeVarint(node.number().orElse(-1) + 1);
        out.writeVarint(node.lanes());
        out.writeString(node.httpUrl());
        out.writeString(node.zone());
    }

    private static Node readNode(ByteReader in, Header header) {
        return new Node(
                ROLES.get(in.readByte(ROLES.size() - 1)),
                header.name(),
                in.readString(),
                readWorkerNumber(in),
                in.readVarint(Integer.MAX_VALUE),
                in.readString(),
                in.readString(),
                header.release());
    }

    private static OptionalInt readWorkerNumber(ByteReader in) {
        int number = in.readVarint(WorkerSet.MAX_NUMBER + 1);
        return number == 0 ? OptionalInt.empty() : OptionalInt.of(number - 1);
    }

    private static void writePartitionReport(ByteWriter out, PartitionReport report) {
        out.writeMap(report.leaderBallots(), ByteWriter::writePartition, ByteWriter::writeBallot);
        out.writeMap(report.syncedEpochs(), ByteWriter::writePartition, (to, epoch) -> to.writeVarint(epoch));
        out.writeVarint(report.verifiedCount());
        out.writeVarint(report.missedWrites());
        if (formatOf(report) >= FORMAT_WITH_IMPAIRMENTS) {
            out.writeBoolean(report.impairments().wrongClock());
            out.writeBoolean(report.impairments().slow());
            out.writeList(new TreeSet<>(report.impairments().damagedPartitions()), ByteWriter::writePartition);
            out.writeByte(report.impairments().disk().ordinal());
            out.writeVarint(report.impairments().damage().rows());
            out.writeVarint(report.impairments().damage().unrepairableRows());
            out.writeVarint(report.impairments().damage().keysInDoubt());
            writeWorkers(out, report.foundSlow());
        }
        if (formatOf(report) >= FORMAT_WITH_WORKERS_BEHIND) {
            writeWorkers(out, report.foundBehind());
        }
    }

    private static int formatOf(PartitionReport report) {
        if (!report.foundBehind().isEmpty()) {
            return FORMAT_WITH_WORKERS_BEHIND;
        }
        return report.impairments().equals(Impairments.NONE)
                        && report.foundSlow().isEmpty()
                ? FORMAT
                : FORMAT_WITH_IMPAIRMENTS;
    }

    private static void writeWorkers(ByteWriter out, WorkerSet workers) {
        out.writeList(workers.stream().boxed().toList(), (to, worker) -> to.writeVarint(worker));
    }

    private static PartitionReport readPartitionReport(ByteReader in, int format) {
        return new PartitionReport(
                in.readMap(ByteReader::readPartition, ByteReader::readBallot),
                in.readMap(ByteReader::readPartition, each -> each.readVarint(Integer.MAX_VALUE)),
                in.readVarint(Integer.MAX_VALUE),
                in.readVarint(Integer.MAX_VALUE),
                format >= FORMAT_WITH_IMPAIRMENTS ? readImpairments(in) : Impairments.NONE,
                format >= FORMAT_WITH_IMPAIRMENTS ? readWorkers(in) : WorkerSet.empty(),
                format >= FORMAT_WITH_WORKERS_BEHIND ? readWorkers(in) : WorkerSet.empty());
    }

    private static WorkerSet readWorkers(ByteReader in) {
        return WorkerSet.copyOf(in.readList(1, each -> each.readVarint(WorkerSet.MAX_NUMBER)));
    }

    private static Impairments readImpairments(ByteReader in) {
        return new Impairments(
                in.readBoolean(),
                in.readBoolean(),
                Set.copyOf(in.readList(1, ByteReader::readPartition)),
                DiskLevel.values()[in.readByte(DiskLevel.EXHAUSTED.ordinal())],
                new DamageReport(in.readVarint(), in.readVarint(), in.readVarint()));
    }

    private static void writeStoreReport(ByteWriter out, StoreReport store) {
        out.writeByte(STATUSES.indexOf(store.status()));
        out.writeString(store.reason());
        out.writeVarint(store.commitMicros());
        out.writeVarint(store.keys());
        out.writeVarint(store.bytes());
    }

    private static StoreReport readStoreReport(ByteReader in) {
        return new StoreReport(
                STATUSES.get(in.readByte(STATUSES.size() - 1)),
                in.readString(),
                in.readVarint(),
                in.readVarint(),
                in.readVarint());
    }

    public static void writeLineage(ByteWriter out, DatabaseLineage lineage) {
        out.writeUuid(lineage.identity());
        out.writeVarint(lineage.incarnation());
        out.writeFixed(lineage.nonce());
        out.writeVarint(lineage.commitCount());
    }

    public static DatabaseLineage readLineage(ByteReader in) {
        return new DatabaseLineage(in.readUuid(), in.readVarint(), in.readFixedLong(), in.readVarint());
    }
}
