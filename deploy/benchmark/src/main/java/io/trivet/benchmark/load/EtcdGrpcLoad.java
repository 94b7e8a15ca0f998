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
 * etcd's own face: requests of gRPC, so many at a time, over one connection to each node.
 *
 * @param nodes a client of each node, bound to it
 * @param readPercent of 100 requests
 * @param firstNode the node that is asked when there are fewer loops than nodes
 */
public record EtcdGrpcLoad(
        List<KV> nodes, DataSet data, int connections, int readPercent, int firstNode, Cancellation cancellation)
        implements Load {
    @Override
    public LoadSample run(Duration duration) {
        ByteSequence value = value();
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

    private ByteSequence value() {
        return bytes(new Random(data.valueBytes())
                .ints(data.valueBytes(), 'a', 'z' + 1)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString());
    }

    private static ByteSequence bytes(String text) {
        return ByteSequence.from(text, StandardCharsets.UTF_8);
    }
}
