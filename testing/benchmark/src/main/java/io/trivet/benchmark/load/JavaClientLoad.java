package io.trivet.benchmark.load;

import io.trivet.benchmark.load.ClosedLoop.Verdict;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.client.TrivetClient;
import io.trivet.local.tools.Cancellation;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;

/** Sends gets and puts to Trivet through its Java client. */
public record JavaClientLoad(TrivetClient trivet, Measurement measurement, Cancellation cancellation) implements Load {
    @Override
    public LoadSample run(Duration duration) {
        Buffer value = Buffer.buffer(DataSet.randomText(measurement.data().valueBytes()));
        List<ClosedLoop.Client> clients = IntStream.range(0, measurement.connections())
                .mapToObj(number -> client(new Random(), value))
                .toList();
        return new ClosedLoop(clients, cancellation).run(duration).sample();
    }

    private ClosedLoop.Client client(Random random, Buffer value) {
        DataSet data = measurement.data();
        int readPercent = measurement.workload().readPercent();
        return () -> {
            String key = data.key(random.nextInt(data.keys()));
            Future<?> operation = random.nextInt(100) < readPercent
                    ? trivet.get(key).map(Optional::orElseThrow)
                    : trivet.put(key, value);
            return operation.map(Verdict.APPLIED).otherwise(Verdict.UNKNOWN).toCompletionStage();
        };
    }
}
