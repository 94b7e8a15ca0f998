package io.trivet.benchmark.load;

import io.trivet.benchmark.load.ClosedLoop.Verdict;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.client.TrivetClient;
import io.trivet.local.tools.Cancellation;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;

/** Sends gets and puts to Trivet through its Java client. */
public record JavaClientLoad(TrivetClient trivet, Measurement measurement, Cancellation cancellation) implements Load {
    @Override
    public LoadSample run(Duration duration) {
        Buffer value = Buffer.buffer(DataSet.randomText(measurement.data().valueBytes()));
        ClosedLoop loop = new ClosedLoop(measurement.connections(), number -> client(value), cancellation);
        return loop.run(duration).sample();
    }

    private ClosedLoop.Client client(Buffer value) {
        Random random = new Random();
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
