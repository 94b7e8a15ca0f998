package io.trivet.system.consul;

import static org.junit.jupiter.api.Assertions.assertNull;

import io.trivet.fixture.Waits;
import io.trivet.local.tools.HttpAccess;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.consul.ConsulClient.Reply;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.stream.IntStream;

/** Keeps ten blocking queries open on each of 100 prefixes. The queries of one prefix are spread over all nodes. */
public final class BlockingQueries {
    public static final int PREFIXES = 100;
    private static final int QUERIES = 10 * PREFIXES;

    /** The end of a full wait would also reveal a change, so this limit is shorter. */
    private static final Duration WAKE_TIMEOUT = Duration.ofSeconds(20);

    private static final int FULL_WAIT_MILLIS = 54_000;

    private final AtomicLongArray seenFlags = new AtomicLongArray(QUERIES);
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();
    private final ConsulClient consul;
    private final List<NodeUnderTest> nodes;
    private long flags;

    /** Returns when each query has its first result. The queries end when you close the loop. */
    public BlockingQueries(ClientEventLoop loop, List<NodeUnderTest> nodes) {
        this.consul = new ConsulClient(loop, HttpAccess.PLAIN, Duration.ofMinutes(1));
        this.nodes = nodes;
        write(PREFIXES);
        // The lowest index that can block.
        IntStream.range(0, QUERIES).forEach(query -> ask(query, new Reply(0, 2, "")));
        awaitSeen(PREFIXES);
    }

    private void ask(int query, Reply last) {
        String path = "/v1/kv/watched/%d/?recurse&index=%d&wait=%dms"
                .formatted(query * PREFIXES / QUERIES, last.index(), FULL_WAIT_MILLIS);
        consul.get(nodes.get(query % nodes.size()), path).onSuccess(reply -> {
            boolean changed = !reply.text().equals(last.text());
            if (reply.status() != 200 || Long.signum(reply.index() - last.index()) != (changed ? 1 : 0)) {
                failures.add(reply + " after " + last);
            } else {
                ask(query, reply);
                seenFlags.set(
                        query, new JsonArray(reply.text()).getJsonObject(0).getLong("Flags"));
            }
        });
    }

    /** Changes this many prefixes at once. Returns the milliseconds from the write's answer to the last query's. */
    public long change(int prefixes) {
        write(prefixes);
        long start = System.nanoTime();
        awaitSeen(prefixes);
        return Duration.ofNanos(System.nanoTime() - start).toMillis();
    }

    private void write(int prefixes) {
        flags++;
        JsonArray operations = new JsonArray();
        for (int i = 0; i < prefixes; i++) {
            operations.add(
                    JsonObject.of("KV", JsonObject.of("Verb", "set", "Key", "watched/" + i + "/key", "Flags", flags)));
        }
        Waits.awaitInCluster(
                () -> consul.put(nodes.get(0), "/v1/txn", operations.encode()).status() == 200);
    }

    private void awaitSeen(int prefixes) {
        Waits.within(WAKE_TIMEOUT).until(() -> {
            assertNull(failures.peek());
            return IntStream.range(0, prefixes * QUERIES / PREFIXES).allMatch(query -> seenFlags.get(query) == flags);
        });
    }
}
