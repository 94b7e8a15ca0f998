package io.trivet.http.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyMetadata;
import io.trivet.core.data.RowStamp;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.watch.Change;
import io.trivet.core.watch.ChangeBatch.PartitionChanges;
import io.trivet.core.watch.WatchEvent;
import io.trivet.core.watch.WatchPosition;
import io.trivet.memory.MemoryBudget;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpServerResponse;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the backlog and the memory accounting of event streams. */
class EventStreamTest {
    private static final WatchEvent LONG = new WatchEvent.Checkpoint("x".repeat(100_000));
    private static final String LONG_TEXT = "id: " + "x".repeat(100_000) + "\n\n";

    private final ManualScheduler scheduler = new ManualScheduler();
    private final MemoryBudget memory = new MemoryBudget(LimitRegistry.unread(), 4 << 20);
    private final EventStreamGroup streams =
            new EventStreamGroup(scheduler, memory.part(LimitName.HTTP_EVENT_MEMORY, 1 << 20));
    private final EventEncoder encoder = new EventEncoder();

    private final class Client {
        private final EventStream stream;
        private final StringBuilder received = new StringBuilder();
        private Promise<Void> reading = Promise.promise();
        private int writes;
        private boolean ended;
        private boolean aborted;

        Client(int backlog) {
            stream = new EventStream(encoder, streams, backlog);
            assertFalse(stream.isWritable(), "it has not begun");
            reading.complete();
            ClassLoader loader = HttpServerResponse.class.getClassLoader();
            stream.start(
                    (HttpServerResponse)
                            Proxy.newProxyInstance(loader, new Class<?>[] {HttpServerResponse.class}, this::respond),
                    () -> aborted = true);
        }

        Client stopReading() {
            reading = Promise.promise();
            return this;
        }

        private Object respond(Object response, Method method, Object[] arguments) {
            ended = method.getName().equals("end");
            received.append(ended ? "" : arguments[0]);
            writes++;
            return reading.future();
        }
    }

    @Test
    void hasRoomOnlyWhileTheClientReads() {
        Client client = new Client(10).stopReading();
        assertTrue(client.stream.isWritable());
        client.stream.onEvent(new WatchEvent.KeepAlive());
        assertFalse(client.stream.isWritable());
        client.reading.complete();
        assertTrue(client.stream.isWritable());
    }

    @Test
    void sendsATextThatIsLongerThanTheBacklog() {
        Client client = new Client(10).stopReading();
        client.stream.onEvent(LONG);
        client.stream.onEvent(new WatchEvent.KeepAlive());
        client.reading.complete();
        assertEquals("retry: 1000\n\n" + LONG_TEXT + ": alive\n\n", client.received.toString());
    }

    @Test
    void finishesTheCurrentEventBeforeItEndsASlowStream() {
        Client client = new Client(10).stopReading();
        client.stream.onEvent(LONG);
        client.stream.onEvent(LONG);
        client.reading.complete();
        assertEquals(
                "retry: 1000\n\n" + LONG_TEXT + EventEncoder.TOO_SLOW.parts().get(0), client.received.toString());
        assertTrue(client.ended);
        assertEquals(0, memory.used());
    }

    @Test
    void disconnectsOnlySlowClientsWhenMemoryIsShort() {
        Client slow = new Client(1 << 30).stopReading();
        Client fast = new Client(1 << 30);
        for (int i = 0; i < 20; i++) {
            WatchEvent received = new WatchEvent.Checkpoint("x".repeat(100_000));
            fast.stream.onEvent(received);
            slow.stream.onEvent(received);
        }
        assertTrue(slow.aborted);
        assertEquals(13 + 20 * encoder.encode(LONG).length(), fast.received.length());
        assertEquals(0, memory.used());
    }

    @Test
    void onlySmallEventsGetThroughWhileOtherWorkFillsTheBudget() {
        Client client = new Client(1 << 20);
        memory.reserve(memory.limit());
        client.stream.onEvent(LONG);
        assertFalse(client.ended);
        assertEquals(13 + encoder.encode(LONG).length(), client.received.length());
        client.stream.onEvent(new WatchEvent.Checkpoint("x".repeat(200_000)));
        assertTrue(client.ended);
    }

    @Test
    void theEventsOfDifferentPrefixesShareTheirChanges() {
        List<Client> clients =
                IntStream.range(0, 40).mapToObj(i -> new Client(1 << 20)).toList();
        List<Change> changes =
                IntStream.range(0, 40).mapToObj(EventStreamTest::largeChange).toList();
        PartitionChanges source = new PartitionChanges(0, WatchPosition.NONE, WatchPosition.NONE, false, changes);
        for (int i = 0; i < 40; i++) {
            clients.get(i).stream.onEvent(new WatchEvent.Changed(changes.subList(i, 40), source));
        }
        assertTrue(memory.used() < 40 * 8_000, "bytes: " + memory.used());

        scheduler.advance(1_000);
        for (int i = 0; i < 40; i++) {
            List<String> keys = clients.get(i)
                    .received
                    .toString()
                    .lines()
                    .filter(line -> line.startsWith("data: "))
                    .map(line -> new JsonObject(line.substring(6)).getString("key"))
                    .toList();
            assertEquals(IntStream.range(i, 40).mapToObj(key -> "k" + key).toList(), keys);
        }
        assertEquals(0, memory.used());
    }

    /** The value takes 6,000 bytes in JSON. */
    private static Change largeChange(int number) {
        KeyMetadata metadata = new KeyMetadata(RowStamp.NONE, 1, 0, 0, "text/plain", 1_000, 1);
        Optional<Bytes> value = Optional.of(Bytes.of(new byte[1_000]));
        return new Change(Bytes.utf8("k" + number), RowStamp.NONE, Change.Kind.PUT, metadata, value);
    }

    @Test
    void manyStreamsShareOneTextAndGetSeveralEventsInOneWrite() {
        List<Client> clients =
                IntStream.range(0, 100).mapToObj(i -> new Client(1 << 20)).toList();
        WatchEvent received = new WatchEvent.Checkpoint("x".repeat(5_000));
        for (int i = 0; i < 3; i++) {
            clients.forEach(client -> client.stream.onEvent(received));
        }
        assertTrue(memory.used() < 20_000, "bytes: " + memory.used());
        scheduler.advance(1_000);
        clients.forEach(client -> assertEquals(2, client.writes));
        assertEquals(0, memory.used());
    }
}
