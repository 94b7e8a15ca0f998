package io.trivet.benchmark.load;

import io.trivet.benchmark.load.ClosedLoop.Client;
import io.trivet.benchmark.load.TransferLoad.NumberStore;
import io.trivet.local.tools.Cancellation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Increments one key from many clients, and verifies that each increment was applied exactly once. */
public record HotKeyLoad(NumberStore store, List<Integer> ports, int clients, Cancellation cancellation)
        implements Load {
    private static final String KEY = "bench/hot";

    @Override
    public LoadSample run(Duration duration) {
        long before = value();
        ClosedLoop.Outcome outcome = new ClosedLoop(clients, this::client, cancellation).run(duration);
        return verify(outcome, value() - before);
    }

    private Client client(int number) {
        return () -> store.increment(ports.get(number % ports.size()), KEY).toCompletionStage();
    }

    private long value() {
        return store.awaitSum(ports.get(0), List.of(KEY));
    }

    /** The increase must equal the acknowledged increments, plus at most those with an unknown outcome. */
    static LoadSample verify(ClosedLoop.Outcome outcome, long increase) {
        LoadSample sample = outcome.sample();
        long acknowledged = sample.operations();
        List<String> remarks = new ArrayList<>(sample.remarks());
        if (increase < acknowledged) {
            remarks.add((acknowledged - increase) + " increments LOST");
        } else if (increase > acknowledged + outcome.unknown()) {
            remarks.add((increase - acknowledged - outcome.unknown()) + " increments APPLIED TWICE");
        }
        long violations = remarks.size() - sample.remarks().size();
        return new LoadSample(
                acknowledged, sample.errors() + violations, sample.seconds(), sample.latencies(), List.copyOf(remarks));
    }
}
