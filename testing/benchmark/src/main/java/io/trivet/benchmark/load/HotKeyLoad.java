package io.trivet.benchmark.load;

import io.trivet.benchmark.load.ClosedLoop.Client;
import io.trivet.benchmark.load.ClosedLoop.Verdict;
import io.trivet.local.tools.BlockingWait;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.LocalHttpClient;
import io.trivet.local.tools.UserError;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;

/** Increments one key from many clients, and verifies that each increment was applied exactly once. */
public record HotKeyLoad(Counter counter, List<Integer> ports, int clients, Cancellation cancellation) implements Load {
    private static final String LOST = " increments LOST";
    private static final String TWICE = " increments APPLIED TWICE";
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

    /** Returns whether the remark reports lost or duplicated increments. */
    public static boolean isViolation(String remark) {
        return remark.endsWith(LOST) || remark.endsWith(TWICE);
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
            remarks.add((acknowledged - increase) + LOST);
        } else if (increase > acknowledged + outcome.unknown()) {
            remarks.add((increase - acknowledged - outcome.unknown()) + TWICE);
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
        private static final int UNAVAILABLE = 503;

        @Override
        public Future<Verdict> increment(int port) {
            return http.post(port, PATH + "?increment=1", Buffer.buffer())
                    .map(response -> response.isOk()
                            ? Verdict.APPLIED
                            : response.status() == UNAVAILABLE ? Verdict.REJECTED : Verdict.UNKNOWN)
                    .otherwise(Verdict.UNKNOWN);
        }

        @Override
        public Future<Long> value(int port) {
            return http.get(port, PATH)
                    .compose(response -> response.isOk() || response.status() == NOT_FOUND
                            ? Future.succeededFuture(response.isOk() ? Long.parseLong(response.text()) : 0L)
                            : Future.failedFuture("status " + response.status()));
        }
    }

    /**
     * Increments by compare-and-swap, because etcd has no increment operation. A failed transaction returns the current
     * value, which saves a read before the retry.
     */
    public record EtcdCounter(LocalHttpClient http) implements Counter {
        private static final String KEY = encoded("bench/hot");
        private static final Versioned ABSENT = new Versioned(0, "0");

        private record Versioned(long value, String revision) {
            static Versioned of(JsonObject range) {
                JsonArray found = range.getJsonArray("kvs", new JsonArray());
                if (found.isEmpty()) {
                    return ABSENT;
                }
                JsonObject entry = found.getJsonObject(0);
                return new Versioned(
                        Long.parseLong(decoded(entry.getString("value"))), entry.getString("mod_revision"));
            }
        }

        private static String encoded(String text) {
            return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
        }

        private static String decoded(String text) {
            return new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8);
        }

        private static JsonObject range() {
            return new JsonObject().put("key", KEY);
        }

        @Override
        public Future<Long> value(int port) {
            return read(port).map(Versioned::value);
        }

        private Future<Versioned> read(int port) {
            return http.post(port, "/v3/kv/range", range().toBuffer())
                    .compose(response -> response.isOk()
                            ? Future.succeededFuture(Versioned.of(response.json()))
                            : Future.failedFuture("status " + response.status()));
        }

        @Override
        public Future<Verdict> increment(int port) {
            return read(port)
                    .map(current -> write(port, current))
                    .otherwise(Future.succeededFuture(Verdict.REJECTED))
                    .compose(verdict -> verdict);
        }

        private Future<Verdict> write(int port, Versioned current) {
            return http.post(port, "/v3/kv/txn", transaction(current).toBuffer())
                    .compose(response -> {
                        if (!response.isOk()) {
                            return Future.succeededFuture(Verdict.UNKNOWN);
                        }
                        JsonObject result = response.json();
                        return result.getBoolean("succeeded", false)
                                ? Future.succeededFuture(Verdict.APPLIED)
                                : write(port, currentValue(result));
                    })
                    .otherwise(Verdict.UNKNOWN);
        }

        private static Versioned currentValue(JsonObject result) {
            return Versioned.of(
                    result.getJsonArray("responses").getJsonObject(0).getJsonObject("response_range"));
        }

        private static JsonObject transaction(Versioned current) {
            JsonObject condition = new JsonObject()
                    .put("key", KEY)
                    .put("target", "MOD")
                    .put("result", "EQUAL")
                    .put("mod_revision", current.revision);
            JsonObject put = new JsonObject().put("key", KEY).put("value", encoded(Long.toString(current.value + 1)));
            return new JsonObject()
                    .put("compare", new JsonArray().add(condition))
                    .put("success", new JsonArray().add(new JsonObject().put("request_put", put)))
                    .put("failure", new JsonArray().add(new JsonObject().put("request_range", range())));
        }
    }
}
