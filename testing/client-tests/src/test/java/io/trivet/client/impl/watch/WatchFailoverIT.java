package io.trivet.client.impl.watch;

import static io.trivet.fixture.Waits.awaitInCluster;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.KeyEvent;
import io.trivet.api.KeyEvent.Type;
import io.trivet.api.KeyValue;
import io.trivet.api.WatchOptions;
import io.trivet.api.WriteOptions;
import io.trivet.client.KeyView;
import io.trivet.client.TrivetClient;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.WithTrivet;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests watches and views on a real cluster. */
@WithTrivet(workers = 3, controllers = 1)
@Timeout(120)
class WatchFailoverIT {
    private static final String LARGE = " ".repeat(5_000);

    @Test
    void reportsExistingKeysAndChanges(TrivetClient client) throws InterruptedException {
        client.put("a b/old", "1").await();
        BlockingQueue<KeyEvent> events = new LinkedBlockingQueue<>();
        client.watch("a b/", new WatchOptions().setExisting(true)).await().handler(events::add);
        assertEquals(Type.RESET, events.take().type());
        assertEquals("1", events.take().entry().text());
        assertEquals(Type.READY, events.take().type());

        client.put("a b/large", LARGE, new WriteOptions().setTtl(Duration.ofHours(1)))
                .await();
        awaitInCluster(() -> events.stream()
                .anyMatch(event -> event.entry() != null && event.entry().text().equals(LARGE)));
        client.delete("a b/old").await();
        awaitInCluster(() -> events.contains(new KeyEvent(Type.DELETE, "a b/old", null)));
        client.touch("a b/large", Duration.ofMillis(200)).await();
        awaitInCluster(() -> events.contains(new KeyEvent(Type.EXPIRE, "a b/large", null)));
    }

    @Test
    void viewsOnlyMoveForwardWhileNodesFail(TrivetClient client, TrivetCluster cluster) {
        List<KeyView.Update> backwards = new CopyOnWriteArrayList<>();
        AtomicInteger disconnects = new AtomicInteger();
        // The nodes take turns, so views that start together use all of them.
        List<KeyView> views = Stream.generate(() -> client.view("v/")).limit(12).toList().stream()
                .map(loading -> loading.await())
                .toList();
        for (KeyView view : views) {
            view.onConnectionChange(connected -> disconnects.addAndGet(connected ? 0 : 1));
            view.onChange(update -> {
                if (round(update.after(), Integer.MAX_VALUE) < round(update.before(), 0)) {
                    backwards.add(update);
                }
            });
        }
        writeAndCompare(client, views, 0);
        cluster.pause("w1");
        writeAndCompare(client, views, 5);
        cluster.heal();
        cluster.kill("w2");
        writeAndCompare(client, views, 10);

        assertEquals(List.of(), backwards);
        assertTrue(disconnects.get() > 0);

        // The remaining nodes still answer, but they reach no majority.
        cluster.pause("w1");
        awaitInCluster(() -> views.stream().noneMatch(KeyView::isConnected));
    }

    private int round(Optional<KeyValue> entry, int ifAbsent) {
        return entry.map(found -> Integer.parseInt(found.text().strip())).orElse(ifAbsent);
    }

    private void writeAndCompare(TrivetClient client, List<KeyView> views, int firstRound) {
        for (int round = firstRound; round < firstRound + 5; round++) {
            for (int key = 0; key < 4; key++) {
                client.put("v/" + key, round + (round % 3 == key ? LARGE : "")).await();
            }
            client.delete("v/" + round % 4).await();
        }
        List<KeyValue> expected = client.list("v/").await().entries();
        awaitInCluster(() -> views.stream()
                .allMatch(view -> view.isConnected()
                        && expected.equals(List.copyOf(view.asMap().values()))));
    }
}
