package io.trivet.system.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.trivet.api.LockOptions;
import io.trivet.client.Lease;
import io.trivet.client.TrivetClient;
import io.trivet.system.support.RepeatedCalls;
import io.trivet.system.support.WriteOutcomes;
import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Stream;

/** Lets clients read a number and write the next one. Only a lock keeps two of them from writing the same number. */
final class LockedCounter {
    private static final String KEY = "locked/counter";
    private static final int CLIENTS = 3;
    private static final Duration PAUSE = Duration.ofMillis(500);

    /** Many faults last longer, so that holders lose their locks. */
    private static final Duration LEASE = Duration.ofSeconds(3);

    private final TrivetClient client;
    private final NavigableMap<Long, Long> fencingNumbersByCount = new ConcurrentSkipListMap<>();
    private final WriteOutcomes counts = new WriteOutcomes();
    private final List<RepeatedCalls> clients;

    LockedCounter(TrivetClient client) {
        this.client = client;
        client.put(KEY, "0").await();
        clients = Stream.generate(() -> new RepeatedCalls("lock-holder", PAUSE, this::count))
                .limit(CLIENTS)
                .toList();
    }

    private void count() {
        Lease lease = client.lock("counter", new LockOptions().setLease(LEASE))
                .acquire(Duration.ofSeconds(10))
                .await();
        try {
            long count = read() + 1;
            if (counts.count(client.transaction()
                    .ifHeld(lease)
                    .put(KEY, Long.toString(count))
                    .commit())) {
                assertNull(
                        fencingNumbersByCount.put(count, lease.fencingNumber()), "Two holders have written " + count);
            }
        } finally {
            lease.release().await();
        }
    }

    private long read() {
        return Long.parseLong(client.get(KEY).await().orElseThrow().text());
    }

    /** Stops the clients, checks their counts, and returns a summary. */
    String stopAndVerify() {
        clients.forEach(RepeatedCalls::close);
        clients.forEach(calls -> calls.stop(Duration.ofMinutes(4)));
        counts.assertExplains(read());
        List<Long> fencingNumbers = List.copyOf(fencingNumbersByCount.values());
        assertEquals(
                fencingNumbers.stream().sorted().distinct().toList(), fencingNumbers, "Fencing numbers must rise.");
        return "counts under a lock " + counts;
    }
}
