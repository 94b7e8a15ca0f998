package io.trivet.core.topology;

import io.trivet.core.codec.ByteReader;
import io.trivet.core.codec.ByteWriter;

/** Partition configs. */
public final class ConfigCodec {
    private ConfigCodec() {}

    public static void write(ByteWriter out, PartitionConfig config) {
        out.writeVarint(config.epoch());
        write(out, config.voters());
        write(out, config.nextVoters());
    }

    public static PartitionConfig read(ByteReader in) {
        return new PartitionConfig(in.readVarint(PartitionConfig.MAX_EPOCH), workers(in), workers(in));
    }

    /** The numbers are ascending, so the gaps between them are what is written. */
    public static void write(ByteWriter out, WorkerSet set) {
        out.writeVarint(set.size());
        int least = 0;
        for (int i = 0; i < set.size(); i++) {
            out.writeVarint(set.get(i) - least);
            least = set.get(i) + 1;
        }
    }

    public static WorkerSet workers(ByteReader in) {
        int[] numbers = new int[in.readCount(1)];
        int least = 0;
        for (int i = 0; i < numbers.length; i++) {
            numbers[i] = least + in.readVarint(WorkerSet.MAX_NUMBER);
            ByteReader.require(numbers[i] <= WorkerSet.MAX_NUMBER, "a worker number above its limit");
            least = numbers[i] + 1;
        }
        return WorkerSet.of(numbers);
    }
}
