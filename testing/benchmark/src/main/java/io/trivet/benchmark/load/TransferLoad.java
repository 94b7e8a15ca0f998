package io.trivet.benchmark.load;

import io.trivet.benchmark.load.ClosedLoop.Client;
import io.trivet.benchmark.load.ClosedLoop.Verdict;
import io.trivet.benchmark.plan.DataSet;
import io.trivet.benchmark.plan.Measurement;
import io.trivet.local.tools.Cancellation;
import io.trivet.local.tools.UserError;
import io.trivet.support.BlockingWait;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/** Moves money between two random accounts. Only a completed transfer counts, however many requests it needs. */
public record TransferLoad(NumberStore store, List<Integer> ports, Measurement measurement, Cancellation cancellation)
        implements Load {
    private static final int MAX_AMOUNT = 100;
    private static final int KEYS_PER_READ = 100;
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** Numbers that are stored under keys. Each call is atomic, and goes to the node at the given port. */
    public interface NumberStore {
        /** Adds each amount to its key, unless a number would fall below 0. The future never fails. */
        Future<Verdict> add(int port, Map<String, Long> amounts);

        /** A missing key counts as 0. */
        Future<Long> sum(int port, List<String> keys);

        default Future<Verdict> increment(int port, String key) {
            return add(port, Map.of(key, 1L));
        }

        default long awaitSum(int port, List<String> keys) {
            Future<Long> sum = sum(port, keys)
                    .recover(cause -> Future.failedFuture(new UserError("Cannot read keys: " + cause.getMessage())));
            return BlockingWait.result("Reading keys", TIMEOUT, sum);
        }
    }

    /** Returns the amounts to add to two different accounts. */
    public static Map<String, Long> randomTransfer(DataSet accounts) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        int from = random.nextInt(accounts.keys());
        int to = (from + random.nextInt(1, accounts.keys())) % accounts.keys();
        long amount = 1 + random.nextInt(MAX_AMOUNT);
        return Map.of(accounts.key(from), -amount, accounts.key(to), amount);
    }

    @Override
    public LoadSample run(Duration duration) {
        ClosedLoop loop = new ClosedLoop(measurement.connections(), this::client, cancellation);
        return loop.run(duration).sample();
    }

    private Client client(int number) {
        int port = ports.get(number % ports.size());
        return () -> store.add(port, randomTransfer(measurement.data())).toCompletionStage();
    }

    @Override
    public void verify() {
        DataSet accounts = measurement.data();
        List<String> keys =
                IntStream.range(0, accounts.keys()).mapToObj(accounts::key).toList();
        long sum = 0;
        for (int first = 0; first < keys.size(); first += KEYS_PER_READ) {
            sum += store.awaitSum(ports.get(0), keys.subList(first, Math.min(first + KEYS_PER_READ, keys.size())));
        }
        long expected = keys.size() * DataSet.OPENING_BALANCE;
        if (sum != expected) {
            throw new UserError("%s: the accounts hold %,d instead of %,d.".formatted(measurement, sum, expected));
        }
    }
}
