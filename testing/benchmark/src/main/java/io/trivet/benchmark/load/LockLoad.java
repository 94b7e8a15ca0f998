package io.trivet.benchmark.load;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Lock;
import io.trivet.benchmark.load.ClosedLoop.Verdict;
import io.trivet.client.TrivetClient;
import io.trivet.local.tools.Cancellation;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.IntFunction;

/** Lets all clients compete for one lock. Each holder releases it at once, and joins the queue again. */
public record LockLoad(IntFunction<ClosedLoop.Client> contenders, int count, Cancellation cancellation)
        implements Load {
    private static final String NAME = "contended";
    private static final Duration LEASE = Duration.ofHours(1);

    public static ClosedLoop.Client of(TrivetClient client) {
        return () -> client.lock(NAME)
                .acquire(Duration.ofSeconds(30))
                .toCompletionStage()
                .thenCompose(lease -> lease.release().toCompletionStage())
                .handle(Verdict::of);
    }

    /** Keeps one lease of etcd for all turns, which is the cheapest way to use its lock. */
    public static ClosedLoop.Client of(Client client) {
        long lease = client.getLeaseClient().grant(LEASE.toSeconds()).join().getID();
        Lock lock = client.getLockClient();
        return () -> lock.lock(ByteSequence.from(NAME, StandardCharsets.UTF_8), lease)
                .thenCompose(held -> lock.unlock(held.getKey()))
                .handle(Verdict::of);
    }

    @Override
    public LoadSample run(Duration duration) {
        return new ClosedLoop(count, contenders, cancellation).run(duration).sample();
    }
}
