package io.trivet.benchmark.load;

import io.trivet.benchmark.load.ClosedLoop.Client;
import io.trivet.benchmark.load.ClosedLoop.Verdict;
import io.trivet.local.tools.BlockingWait;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.LocalHttpClient;
import io.trivet.local.tools.UserError;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Increments one key from many clients, and verifies that each increment was applied exactly once. */
public record HotKeyLoad(Counter counter, List<Integer> ports, int clients, Cancellation cancellation) implements Load {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @Override
    public LoadSample run(Duration duration) {
        long before = value();
        ClosedLoop.Outcome outcome = new ClosedLoop(
                        IntStream.range(0, clients)
                                .mapToObj(number -> client(ports.get(number % ports.size())))
                                .toList(),
                        cancellation)
                .run(duration);
        return verify(outcome, value() - before);
    }

    private Client client(int port) {
        return () -> counter.increment(port).toCompletionStage();
    }

    private long value() {
        Future<Long> value = counter.value(ports.get(0))
                .recover(failure ->
                        Future.failedFuture(new UserError("Cannot read the counter: " + failure.getMessage())));
        return BlockingWait.result("Reading the counter", TIMEOUT, value);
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

    /** A number stored under one key. Each call goes to the node at the given port. */
    public interface Counter {
        /** Adds one. The future never fails. */
        Future<Verdict> increment(int port);

        Future<Long> value(int port);
    }

    /** Uses Trivet's atomic increment. */
    public record TrivetCounter(LocalHttpClient http) implements Counter {
        private static final String PATH = "/v1/kv/bench/hot";
        private static final int NOT_FOUND = 404;

        @Override
        public Future<Verdict> increment(int port) {
            return TrivetNumbers.verdict(http.post(port, PATH + "?increment=1", Buffer.buffer()));
        }

        @Override
        public Future<Long> value(int port) {
            return http.get(port, PATH)
                    .compose(response -> response.isOk() || response.status() == NOT_FOUND
                            ? Future.succeededFuture(response.isOk() ? Long.parseLong(response.text()) : 0L)
                            : Future.failedFuture("status " + response.status()));
        }
    }

    /** Increments by compare-and-swap. */
    public record EtcdCounter(EtcdNumbers numbers) implements Counter {
        private static final String KEY = "bench/hot";

        @Override
        public Future<Verdict> increment(int port) {
            return numbers.add(port, Map.of(KEY, 1L));
        }

        @Override
        public Future<Long> value(int port) {
            return numbers.sum(port, List.of(KEY));
        }
    }
}
