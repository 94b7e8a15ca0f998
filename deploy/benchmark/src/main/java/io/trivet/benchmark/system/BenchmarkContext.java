package io.trivet.benchmark.system;

import io.trivet.benchmark.load.Http;
import io.trivet.benchmark.load.Load;
import io.trivet.benchmark.load.Waits;
import io.trivet.benchmark.load.WrkLoad;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.deploy.tools.Cancellation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * What all stands need.
 *
 * @param script of wrk
 * @param said is told how far something is
 */
public record BenchmarkContext(
        WorkDirectory directory, Path script, Http http, Cancellation cancellation, Consumer<String> said) {
    private static final Duration LOADING = Duration.ofMinutes(30);

    public Load wrk(Measurement measurement, String api, List<Integer> ports, int round) {
        DataSet data = measurement.data();
        List<String> arguments = List.of(
                api,
                Integer.toString(measurement.workload().readPercent()),
                data.prefix(),
                Integer.toString(data.keys()),
                Integer.toString(data.valueBytes()));
        return new WrkLoad(script, ports, measurement.connections(), arguments, round, cancellation);
    }

    void preload(DataSet data, String store, int most, DataLoader.Writer writer) {
        DataLoader preload = new DataLoader(
                http.vertx(),
                data,
                most,
                writer,
                stored -> said.accept("Loading %s: %,d of %,d keys".formatted(store, stored, data.keys())));
        Waits.result("Loading " + store, LOADING, preload.run());
    }
}
