package io.trivet.system.load;

import io.trivet.core.data.Precondition;
import io.trivet.fixture.TestRun;
import io.trivet.system.check.CallRecorder;
import io.trivet.system.check.GuaranteeViolation;
import io.trivet.system.check.KeyVersionChecker;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.TestHttpClient;
import io.trivet.system.support.ProgressLog;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** A large set of keys that the tests write and read back in full. */
public final class BulkKeys {
    static final int SIZE = TestRun.LONG ? 10_000 : 1_000;
    public static final String PREFIX = "stock/";

    private static final int CONCURRENCY_PER_NODE = 3;
    private static final int WORDS = 20;
    private static final List<String> SUFFIXES = List.of("plain", "a b+c", "50%", "п/л/у/м", "//..", "?#&=");
    private static final Duration TIMEOUT = Duration.ofSeconds(240);

    private final ClientEventLoop loop;
    private final NodeRotation ports;
    private final ResponseCounts counts = new ResponseCounts();
    private final RetriedOperation.Sender sender;
    private final List<KeyVersionChecker> keys = IntStream.range(0, SIZE)
            .mapToObj(i -> new KeyVersionChecker(PREFIX + i + "/" + SUFFIXES.get(i % SUFFIXES.size()), false))
            .toList();
    private final Map<String, String> values = new HashMap<>();
    private int generation;

    public BulkKeys(ClientEventLoop loop, TestHttpClient http, NodeRotation ports, CallRecorder recorder) {
        this.loop = loop;
        this.ports = ports;
        this.sender = new RetriedOperation.Sender(
                loop.vertx(), http, ports, new RetriedOperation.Recorders(counts, recorder));
    }

    /** Writes a new value to every key, using all nodes. Returns a summary for the log. */
    public String write() {
        generation++;
        return forAllKeys("writing", this::write);
    }

    private Future<?> write(int i) {
        KeyVersionChecker history = keys.get(i);
        String value = "generation %d of %d".formatted(generation, i) + " and so on".repeat(i % WORDS);
        return client(i).put(history, value, Precondition.NONE).map(kind -> {
            if (kind != RetriedOperation.Kind.DONE) {
                throw new GuaranteeViolation(
                        "Key %s: the write, first sent to %s, ended as %s; responses: %s",
                        history.key(), ports.at(i + generation), kind, counts);
            }
            values.put(history.key(), value);
            return value;
        });
    }

    /** Reads each key through a different node than the one that wrote it. Returns a summary for the log. */
    public String read() {
        return forAllKeys("reading", this::read);
    }

    private Future<?> read(int i) {
        KeyVersionChecker history = keys.get(i);
        int home = i + 1 + i % (ports.size() - 1);
        return client(home).read(history).map(read -> {
            String expected = values.get(history.key());
            String found = read.map(TestHttpClient.Answer::content).orElse("no response");
            if (!found.equals(expected)) {
                throw new GuaranteeViolation(
                        "Key %s: expected '%s' from the read first sent to %s, found '%s'.",
                        history.key(), expected, ports.at(home + generation), found);
            }
            return found;
        });
    }

    private CheckingClient client(int home) {
        return new CheckingClient(sender.at(home + generation));
    }

    private String forAllKeys(String what, IntFunction<Future<?>> work) {
        long startNanos = System.nanoTime();
        loop.run(counts::clear);
        loop.runJobs(what + " all keys", TIMEOUT, SIZE, CONCURRENCY_PER_NODE * ports.size(), work);
        return loop.call(() -> ProgressLog.rate(SIZE, startNanos) + "; responses " + counts);
    }

    /** Checks the responses of the last pass. Without faults, no request should need a retry. */
    public void assertOnlyStatuses(String... answers) {
        loop.run(() -> {
            if (!counts.isOnly(answers)) {
                throw new GuaranteeViolation("Expected only the statuses %s, found %s.", List.of(answers), counts);
            }
        });
    }

    public Map<String, String> values() {
        return Map.copyOf(values);
    }
}
