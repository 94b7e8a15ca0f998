package io.trivet.system.backup;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.client.TrivetClient;
import io.trivet.system.support.TimedWait;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Creates numbered keys one after another, and deletes the oldest. At every moment, its keys have consecutive numbers.
 * The keys lie in different partitions, so a backup that mixes moments has gaps.
 */
public final class SlidingWriter {
    private static final int WINDOW = 20;

    private final String prefix;
    private final CompletableFuture<Void> task;
    private volatile int confirmed;
    private volatile boolean stopped;

    public SlidingWriter(TrivetClient client, String prefix) {
        this.prefix = prefix;
        task = CompletableFuture.runAsync(() -> write(client), work -> new Thread(work).start());
    }

    private void write(TrivetClient client) {
        for (int number = 1; !stopped; number++) {
            client.put(prefix + number, "x").await();
            confirmed = number;
            if (number > WINDOW) {
                client.delete(prefix + (number - WINDOW)).await();
            }
        }
    }

    public int confirmed() {
        return confirmed;
    }

    public boolean hasDeleted() {
        return confirmed > WINDOW + 1 || task.isDone();
    }

    /** Fails if a write has failed. */
    public void stop() {
        stopped = true;
        TimedWait.join(Duration.ofMinutes(1), task);
    }

    public void assertOneMomentIn(Collection<String> keys, int confirmedBefore) {
        List<Integer> numbers = keys.stream()
                .filter(key -> key.startsWith(prefix))
                .map(key -> Integer.valueOf(key.substring(prefix.length())))
                .sorted()
                .toList();
        assertTrue(numbers.size() == WINDOW || numbers.size() == WINDOW + 1, numbers::toString);
        int newest = numbers.get(numbers.size() - 1);
        assertEquals(IntStream.rangeClosed(numbers.get(0), newest).boxed().toList(), numbers);
        assertTrue(newest >= confirmedBefore, "The backup lacks the confirmed key " + prefix + confirmedBefore);
    }
}
