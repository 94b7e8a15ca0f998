package io.trivet.benchmark.load;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import io.trivet.benchmark.load.ClosedLoop.Client;
import io.trivet.benchmark.load.ClosedLoop.Verdict;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.local.tools.Cancellation;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/**
 * Sends gets, puts and deletes through etcd's native gRPC API, over one connection to each node.
 *
 * @param firstNode the node at which the round-robin assignment of clients starts
 */
public record EtcdGrpcLoad(List<KV> nodes, Measurement measurement, int firstNode, Cancellation cancellation)
        implements Load {
    @Override
    public LoadSample run(Duration duration) {
        ByteSequence value = bytes(DataSet.randomText(measurement.data().valueBytes()));
        ClosedLoop loop = new ClosedLoop(measurement.connections(), index -> client(index, value), cancellation);
        return loop.run(duration).sample();
    }

    private Client client(int index, ByteSequence value) {
        KV node = nodes.get((firstNode + index) % nodes.size());
        DataSet data = measurement.data();
        Measurement.Workload workload = measurement.workload();
        Random random = new Random();
        return () -> {
            int number = workload == Measurement.Workload.SKEWED
                    ? data.skewedNumber(random.nextDouble())
                    : random.nextInt(data.keys());
            ByteSequence key = bytes(data.key(number));
            int percent = random.nextInt(100);
            CompletableFuture<?> operation;
            if (percent < workload.readPercent()) {
                operation = node.get(key);
            } else if (percent < workload.readPercent() + workload.deletePercent()) {
                operation = node.delete(key);
            } else {
                operation =
                        node.put(key, value.substring(0, random.nextInt(data.minValueBytes(), data.valueBytes() + 1)));
            }
            return operation.handle(Verdict::of);
        };
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }
}
