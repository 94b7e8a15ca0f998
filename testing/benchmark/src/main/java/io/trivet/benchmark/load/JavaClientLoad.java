package io.trivet.benchmark.load;

import io.trivet.benchmark.load.ClosedLoop.Verdict;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.client.TrivetClient;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.LocalHttpClient;
import io.trivet.local.tools.LocalPorts;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Sends gets and puts to Trivet from Java. The client library and plain HTTP run in the same loop. */
public record JavaClientLoad(Store store, Measurement measurement, Cancellation cancellation) implements Load {
    /** One way to reach Trivet. */
    public interface Store {
        /** Writes the value, or reads the key if the value is null. Fails unless the key exists afterwards. */
        Future<?> send(String key, Buffer value);
    }

    public static Store library(TrivetClient client) {
        return (key, value) -> value == null ? client.get(key).map(Optional::orElseThrow) : client.put(key, value);
    }

    /** Asks a random worker as cheaply as possible, without a timeout, a retry or an idempotency key. */
    public static Store plainHttp(LocalHttpClient http, List<Integer> ports) {
        return (key, value) -> {
            RequestOptions options = new RequestOptions()
                    .setMethod(value == null ? HttpMethod.GET : HttpMethod.PUT)
                    .setHost(LocalPorts.HOST)
                    .setPort(ports.get(ThreadLocalRandom.current().nextInt(ports.size())))
                    .setURI("/v1/kv/" + key);
            return http.request(options)
                    .compose(request -> (value == null ? request.send() : request.send(value))
                            .compose(response -> response.body().expecting(body -> response.statusCode() / 100 == 2)));
        };
    }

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
        return () -> store.send(data.key(random.nextInt(data.keys())), random.nextInt(100) < readPercent ? null : value)
                .map(Verdict.APPLIED)
                .otherwise(Verdict.UNKNOWN)
                .toCompletionStage();
    }
}
