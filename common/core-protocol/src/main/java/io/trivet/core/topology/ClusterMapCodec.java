package io.trivet.core.topology;

import static io.trivet.core.data.ByteReader.malformed;
import static io.trivet.core.data.ByteReader.require;

import io.trivet.core.data.ByteReader;
import io.trivet.core.data.ByteWriter;
import io.trivet.core.upgrade.Release;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Encodes cluster maps, their diffs and partition configs, both for messages and for databases. All decoding methods
 * throw an {@link IllegalArgumentException} if the bytes are malformed.
 */
public final class ClusterMapCodec {

    private static final byte MAP_UPDATE = 0;
    private static final byte DIFF_UPDATE = 1;

    private static final int MIN_WORKER_BYTES = 23;
    private static final int MIN_ASSIGNMENT_BYTES = 5;

    private static final List<WorkerInfo.State> STATES =
            List.of(WorkerInfo.State.ACTIVE, WorkerInfo.State.DRAINING, WorkerInfo.State.REMOVED);

    private ClusterMapCodec() {}

    /** A controller can fail before it announces a finalization. Only the map has the new version then. */
    public static final class LaterVersionException extends IllegalArgumentException {
        private LaterVersionException(Release reader) {
            super("this node runs " + reader + ", but an upgrade was finalized. No data was changed."
                    + " Install the later release on that node again.");
        }
    }

    public static byte[] encode(ClusterMap map) {
        ByteWriter out = new ByteWriter();
        writeHeader(out, map.header());
        out.writeList(map.workers(), ClusterMapCodec::writeWorker);
        out.writeList(map.partitions(), ClusterMapCodec::writeAssignment);
        writeConfig(out, map.mapVoters());
        writeUsers(out, map.users());
        return out.toByteArray();
    }

    public static ClusterMap decode(byte[] bytes) {
        return decode(bytes, Release.OWN);
    }

    /** Refuses the map of a cluster version above the reader's, so that an old node can neither use nor change it. */
    public static ClusterMap decode(byte[] bytes, Release reader) {
        ByteReader in = new ByteReader(bytes);
        ClusterMap map = new ClusterMap(
                readHeader(in, reader),
                in.readList(MIN_WORKER_BYTES, ClusterMapCodec::readWorker),
                in.readList(MIN_ASSIGNMENT_BYTES, ClusterMapCodec::readAssignment),
                readConfig(in),
                readUsers(in, bytes.length));
        in.requireEnd();
        return map;
    }

    /** The cluster version comes first, because it selects the format of all that follows. */
    private static void writeHeader(ByteWriter out, ClusterMap.Header header) {
        out.writeVarint(header.clusterVersion());
        out.writeUuid(header.clusterId());
        out.writeVarint(header.version());
        out.writeVarint(header.policy().replicationFactor());
        out.writeList(header.policy().leaderZones(), ByteWriter::writeString);
        out.writeVarint(header.nextWorkerNumber());
        out.writeVarint(header.recoveredInVersion());
    }

    private static ClusterMap.Header readHeader(ByteReader in, Release reader) {
        int clusterVersion = in.readVarint(Integer.MAX_VALUE);
        if (clusterVersion > reader.highest()) {
            throw new LaterVersionException(reader);
        }
        return new ClusterMap.Header(
                clusterVersion,
                in.readUuid(),
                readNonNegative(in),
                new ClusterPolicy(in.readVarint(Integer.MAX_VALUE), in.readList(1, ByteReader::readString)),
                in.readVarint(WorkerSet.CONTROLLER_BIT),
                readNonNegative(in));
    }

    public static byte[] encodeDiff(ClusterMapDiff diff) {
        ByteWriter out = new ByteWriter();
        writeHeader(out, diff.header());
        out.writeVarint(diff.baseVersion());
        out.writeList(diff.changedWorkers(), ClusterMapCodec::writeWorker);
        writeWorkerSet(out, diff.forgottenWorkers());
        out.writeVarint(diff.changedPartitions().size());
        int next = 0;
        for (ClusterMapDiff.ChangedPartition changed : diff.changedPartitions()) {
            out.writeVarint(changed.partition() - next);
            writeAssignment(out, changed.assignment());
            next = changed.partition() + 1;
        }
        writeConfig(out, diff.mapVoters());
        writeUsers(out, diff.changedUsers());
        return out.toByteArray();
    }

    public static ClusterMapDiff decodeDiff(byte[] bytes) {
        ByteReader in = new ByteReader(bytes);
        ClusterMapDiff diff = new ClusterMapDiff(
                readHeader(in, Release.OWN),
                readNonNegative(in),
                in.readList(MIN_WORKER_BYTES, ClusterMapCodec::readWorker),
                readWorkerSet(in),
                readChangedPartitions(in),
                readConfig(in),
                readUsers(in, bytes.length));
        in.requireEnd();
        return diff;
    }

    private static List<ClusterMapDiff.ChangedPartition> readChangedPartitions(ByteReader in) {
        int count = in.readCount(1 + MIN_ASSIGNMENT_BYTES);
        List<ClusterMapDiff.ChangedPartition> changed = new ArrayList<>(count);
        int next = 0;
        for (int i = 0; i < count; i++) {
            int partition = next + in.readVarint(ClusterMap.MAX_PARTITIONS - 1 - next);
            changed.add(new ClusterMapDiff.ChangedPartition(partition, readAssignment(in)));
            next = partition + 1;
        }
        return changed;
    }

    /** Encodes a whole map for publishing to all nodes. */
    public static byte[] encodeUpdate(ClusterMap map) {
        return withType(MAP_UPDATE, encode(map));
    }

    public static byte[] encodeUpdate(ClusterMapDiff diff) {
        return withType(DIFF_UPDATE, encodeDiff(diff));
    }

    private static byte[] withType(byte type, byte[] body) {
        return ByteBuffer.allocate(1 + body.length).put(type).put(body).array();
    }

    /** Returns the published map, or empty if the update is a diff that does not apply to the known map. */
    public static Optional<ClusterMap> decodeUpdate(byte[] update, Optional<ClusterMap> known) {
        require(update.length > 0, "empty cluster map update");
        byte[] body = Arrays.copyOfRange(update, 1, update.length);
        return switch (update[0]) {
            case MAP_UPDATE -> Optional.of(decode(body));
            case DIFF_UPDATE -> known.flatMap(decodeDiff(body)::applyTo);
            default -> throw malformed("unknown update type " + update[0]);
        };
    }

    /** The users come last, because they are optional. */
    private static void writeUsers(ByteWriter out, StoredUsers users) {
        if (!users.equals(StoredUsers.NONE)) {
            out.writeVarint(users.version());
            out.writeBytes(users.json());
        }
    }

    private static StoredUsers readUsers(ByteReader in, int end) {
        if (in.position() == end) {
            return StoredUsers.NONE;
        }
        long version = in.readVarint();
        require(version > 0, "the users have no version");
        return new StoredUsers(version, in.readBytes());
    }

    private static void writeWorker(ByteWriter out, WorkerInfo worker) {
        out.writeVarint(worker.number());
        out.writeUuid(worker.identity());
        out.writeString(worker.name());
        out.writeVarint(worker.incarnation());
        out.writeVarint(worker.commitCount());
        out.writeByte(STATES.indexOf(worker.state()));
        out.writeString(worker.address());
        out.writeString(worker.zone());
    }

    private static WorkerInfo readWorker(ByteReader in) {
        return new WorkerInfo(
                in.readVarint(WorkerSet.MAX_NUMBER),
                in.readUuid(),
                in.readString(),
                readNonNegative(in),
                readNonNegative(in),
                STATES.get(in.readVarint(STATES.size() - 1)),
                in.readString(),
                in.readString());
    }

    private static void writeAssignment(ByteWriter out, ClusterMap.Assignment assignment) {
        writeConfig(out, assignment.config());
        out.writeVarint(assignment.preferredLeader());
    }

    private static ClusterMap.Assignment readAssignment(ByteReader in) {
        return new ClusterMap.Assignment(readConfig(in), in.readVarint(WorkerSet.MAX_NUMBER));
    }

    private static long readNonNegative(ByteReader in) {
        long value = in.readVarint();
        require(value >= 0, "number out of range");
        return value;
    }

    public static void writeConfig(ByteWriter out, PartitionConfig config) {
        out.writeVarint(config.epoch());
        writeWorkerSet(out, config.voters());
        writeWorkerSet(out, config.nextVoters());
    }

    public static PartitionConfig readConfig(ByteReader in) {
        return new PartitionConfig(in.readVarint(PartitionConfig.MAX_EPOCH), readWorkerSet(in), readWorkerSet(in));
    }

    /** Writes the gaps between the sorted worker numbers, because they take fewer bytes than the numbers. */
    public static void writeWorkerSet(ByteWriter out, WorkerSet set) {
        out.writeVarint(set.size());
        int next = 0;
        for (int i = 0; i < set.size(); i++) {
            out.writeVarint(set.get(i) - next);
            next = set.get(i) + 1;
        }
    }

    public static WorkerSet readWorkerSet(ByteReader in) {
        int[] numbers = new int[in.readCount(1)];
        int next = 0;
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = next + in.readVarint(WorkerSet.MAX_NUMBER);
            require(numbers[i] <= WorkerSet.MAX_NUMBER, "worker number out of range");
            next = numbers[i] + 1;
        }
        return WorkerSet.of(numbers);
    }
}
