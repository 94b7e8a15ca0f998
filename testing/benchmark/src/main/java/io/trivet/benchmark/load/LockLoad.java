package io.trivet.benchmark.load;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Lock;
import io.trivet.benchmark.load.ClosedLoop.Verdict;
import io.trivet.client.TrivetClient;
import io.trivet.local.tools.Cancellation;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Lets all clients compete for one lock. Each holder releases it at once, and joins the queue again. */
public record LockLoad(IntFunction<Contender> contenders, int count, Cancellation cancellation) implements Load {
    private static final String NAME = "contended";
    private static final Duration LEASE = Duration.ofHours(1);

    /** One client of the lock. */
    public interface Contender {
        /** The result releases the lock. */
        CompletionStage<Supplier<CompletionStage<?>>> acquire();
    }

    public static Contender of(TrivetClient client) {
        return () -> client.lock(NAME)
                .acquire(Duration.ofSeconds(30))
                .toCompletionStage()
                .thenApply(lease -> () -> lease.release().toCompletionStage());
    }

    /** Keeps one lease of etcd for all turns, which is the cheapest way to use its lock. */
    public static Contender of(Client client) {
        long lease = client.getLeaseClient().grant(LEASE.toSeconds()).join().getID();
        Lock lock = client.getLockClient();
        return () -> lock.lock(ByteSequence.from(NAME, StandardCharsets.UTF_8), lease)
                .thenApply(held -> () -> lock.unlock(held.getKey()));
    }

    @Override
    public LoadSample run(Duration duration) {
        List<ClosedLoop.Client> clients = IntStream.range(0, count)
                .mapToObj(contenders)
                .map(LockLoad::client)
                .toList();
        return new ClosedLoop(clients, cancellation).run(duration).sample();
    }

    private static ClosedLoop.Client client(Contender contender) {
        return () -> contender
                .acquire()
                .thenCompose(release -> release.get().thenApply(released -> Verdict.APPLIED))
                .exceptionally(failure -> Verdict.UNKNOWN);
    }
}
