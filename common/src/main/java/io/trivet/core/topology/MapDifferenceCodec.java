package io.trivet.core.topology;

import java.util.List;

/** Differences between maps as bytes. The first byte tells the format. */
public final class MapDifferenceCodec {

    private static final int FORMAT = 1;

    private static final int LEAST_MOVED_BYTES = 1 + MapParts.LEAST_ASSIGNMENT_BYTES;

    private MapDifferenceCodec() {}

    public static byte[] encode(ClusterMapDiff difference) {
        MapByteWriter out = new MapByteWriter();
        out.octet(FORMAT);
        out.uuid(difference.clusterId());
        out.number(difference.baseVersion());
        ClusterMapDiff.Header head = difference.header();
        out.number(head.version());
        out.number(head.replicationFactor());
        out.number(head.nextWorkerNumber());
        out.number(head.recoveredInVersion());
        out.number(difference.changedWorkers().size());
        difference.changedWorkers().forEach(worker -> MapParts.write(out, worker));
        out.workers(difference.forgottenWorkers());
        out.number(difference.changedPartitions().size());
        int least = 0;
        for (ClusterMapDiff.ChangedPartition each : difference.changedPartitions()) {
            out.number(each.partition() - least);
            MapParts.write(out, each.assignment());
            least = each.partition() + 1;
        }
        MapParts.write(out, difference.mapVoters());
        return out.bytes();
    }

    /** @throws IllegalArgumentException for anything that {@link #encode} does not produce */
    public static ClusterMapDiff decode(byte[] bytes) {
        MapByteReader in = new MapByteReader(bytes);
        int format = in.octet();
        if (format != FORMAT) {
            throw new IllegalArgumentException("a difference of maps in an unknown format: " + format);
        }
        ClusterMapDiff difference = new ClusterMapDiff(
                in.uuid(),
                in.number(),
                new ClusterMapDiff.Header(
                        in.number(), in.number(Integer.MAX_VALUE), in.number(WorkerSet.CONTROLLER_BIT), in.number()),
                MapParts.list(in.count(MapParts.LEAST_WORKER_BYTES), () -> MapParts.readWorker(in)),
                in.workers(),
                readMoved(in),
                MapParts.readConfig(in));
        in.end();
        return difference;
    }

    private static List<ClusterMapDiff.ChangedPartition> readMoved(MapByteReader in) {
        int[] least = {0};
        return MapParts.list(in.count(LEAST_MOVED_BYTES), () -> {
            int partition = least[0] + in.number(ClusterMap.MAX_PARTITIONS - 1 - least[0]);
            least[0] = partition + 1;
            return new ClusterMapDiff.ChangedPartition(partition, MapParts.readAssignment(in));
        });
    }
}
