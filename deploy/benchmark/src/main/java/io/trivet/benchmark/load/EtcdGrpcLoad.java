package io.trivet.benchmark.load;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import io.trivet.benchmark.load.ClosedLoop.Client;
import io.trivet.benchmark.load.ClosedLoop.Verdict;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.deploy.tools.Cancellation;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Sends gets and puts through etcd's native gRPC API, over one connection to each node.
 *
 * @param connections the number of concurrent requests
 * @param firstNode the node at which the round-robin assignment of clients starts
 */
public record EtcdGrpcLoad(
        List<KV> nodes, DataSet data, int connections, int readPercent, int firstNode, Cancellation cancellation)
        implements Load {
    @Override
    public LoadSample run(Duration duration) {
        ByteSequence value = bytes(DataSet.randomText(data.valueBytes()));
        return new ClosedLoop(
                        IntStream.range(0, connections)
                                .mapToObj(
                                        number -> client(nodes.get((firstNode + number) % nodes.size()), value, number))
                                .toList(),
                        cancellation)
                .run(duration)
                .sample();
    }

    private Client client(KV node, ByteSequence value, int seed) {
        Random random = new Random(seed);
        return () -> {
            ByteSequence key = bytes(data.key(random.nextInt(data.keys())));
            CompletableFuture<?> operation = random.nextInt(100) < readPercent ? node.get(key) : node.put(key, value);
            return operation.handle((response, failure) -> failure == null ? Verdict.APPLIED : Verdict.UNKNOWN);
        };
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }
}
