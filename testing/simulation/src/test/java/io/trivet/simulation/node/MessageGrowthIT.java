package io.trivet.simulation.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.Operation;
import io.trivet.core.listing.ClusterKeyListing;
import io.trivet.core.listing.KeyListing;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.routing.LeaderSearch;
import io.trivet.core.routing.RequestTimeline;
import io.trivet.core.transaction.TransactionOutcome;
import io.trivet.core.transaction.TransactionRequest;
import io.trivet.fixture.VirtualTime;
import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.RunProfile;
import io.trivet.simulation.run.SeededRandom;
import io.trivet.transport.message.EventBusAddresses;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Prints and limits the messages of one client in clusters without faults, for docs/explanation/benchmarks.md. */
final class MessageGrowthIT {
    private static final int FOLDERS = 50;
    private static final int FOLDER_KEYS = 10;
    private static final int TIMEOUT_MILLIS = 5_000;

    /** The messages of the idle cluster are subtracted, but they vary a little. */
    private static final double SLACK = 0.5;

    private static final Operation.Action PUT = new Operation.Action.Put(Bytes.utf8("v"), "", Operation.Action.NO_TTL);

    private final SeededRandom random = new SeededRandom(1);
    private NodeCluster cluster;
    private long messages;

    /** Every operation talks to lanes. Counting only these messages keeps the many heartbeats and pings out. */
    private long laneMessages;

    private double idleLaneMessagesPerMilli;

    /** The partitions are the defaults for these sizes. */
    @ParameterizedTest
    @CsvSource({"3, 128", "6, 128", "9, 128", "30, 256", "100, 512"})
    void onlyListsAndTheIdleClusterCostMoreWithMoreWorkers(int workers, int partitions) {
        start(workers, partitions);
        System.out.printf("%d workers, %d partitions%n", workers, partitions);
        // A list asks each other worker once.
        int perList = 2 * (workers - 1);

        check("idle second", countIdleSecond(), (int) (workers * (2.4 * workers + 40)));
        check("get", count(node -> get(node, anyKey())), 5);
        // Only small queries fill the cache, so this load must come before them.
        check("list, not cached", count(node -> list(node, "app/", false)), perList + SLACK);
        check("list, cached", count(node -> list(node, "app/", true)), perList + SLACK);
        check("list of a group", count(node -> list(node, "app/@", true)), 5);
        check("put", count(node -> put(node, anyKey())), 12);
        check("transaction of 4 puts", count(this::putFourKeys), 80);
    }

    private static void check(String name, double count, double limit) {
        System.out.printf("  %-24s%,10.1f%n", name, count);
        assertTrue(count > 1 && count <= limit, name + " takes " + count + " messages, and its limit is " + limit);
    }

    private void start(int workers, int partitions) {
        RunProfile any = RunProfile.ofHealing(random, 0);
        RunProfile.Shape shape = new RunProfile.Shape(workers, 3, partitions, 0, 1, 0, 1);
        RunProfile.Network quick = new RunProfile.Network(0, 0, 0, 1);
        RunProfile profile = new RunProfile(any.kind(), shape, quick, any.faults(), any.load(), any.settings());
        do {
            cluster = new NodeCluster(new VirtualTime(), random, profile, RunOptions.DEFAULT, SmallLimits.NONE);
        } while (cluster.settings().hasZones());
        cluster.bus().onMessage((address, body) -> {
            messages++;
            // A batch contains the address of its sender as text.
            String ends = address + body.toString(StandardCharsets.ISO_8859_1);
            laneMessages += ends.contains("." + EventBusAddresses.laneEndpoint(0)) ? 1 : 0;
        });
        // The controller comes last, so that its first map has all workers.
        IntStream.range(0, workers).forEach(worker -> cluster.addNode(true));
        pass(profile.times().join().maxMillis());
        cluster.addNode(false);
        HealingCheck health = new HealingCheck(cluster);
        cluster.await(60_000, () -> health.problem().isEmpty());
        assertEquals(Optional.empty(), health.problem());
        for (int i = 0; i < FOLDERS * FOLDER_KEYS; i++) {
            String name = i / FOLDER_KEYS + "/" + i % FOLDER_KEYS;
            List.of("app/", "app/@").forEach(root -> put(random.pick(cluster.workers()), Bytes.utf8(root + name)));
        }
        // Leaders settle their rows for about 20 s after the last write.
        pass(25_000);
    }

    private double countIdleSecond() {
        long before = messages;
        long lanesBefore = laneMessages;
        pass(5_000);
        idleLaneMessagesPerMilli = (laneMessages - lanesBefore) / 5_000.0;
        return (messages - before) / 5.0;
    }

    /** The first seconds fill the caches, and start the background work that follows writes. */
    private double count(Function<SimNode, Future<?>> operation) {
        repeat(operation, 3_000);
        long before = laneMessages;
        long start = cluster.time().now();
        int operations = repeat(operation, 3_000);
        return (laneMessages
                        - before
                        - idleLaneMessagesPerMilli * (cluster.time().now() - start))
                / operations;
    }

    private int repeat(Function<SimNode, Future<?>> operation, long millis) {
        int operations = 0;
        for (long end = cluster.time().now() + millis; cluster.time().now() < end; operations++) {
            Future<?> result = operation.apply(random.pick(cluster.workers()));
            cluster.runUntil(cluster.time().now() + TIMEOUT_MILLIS, result::isComplete);
            assertTrue(
                    result.succeeded(),
                    () -> result + " " + cluster.invariants().violation());
        }
        return operations;
    }

    private void pass(long millis) {
        cluster.time().runUntil(cluster.time().now() + millis);
    }

    private Bytes anyKey() {
        return Bytes.utf8("app/" + random.below(FOLDERS) + "/" + random.below(FOLDER_KEYS));
    }

    private static Future<?> get(SimNode node, Bytes key) {
        return node.submit(GatewayRequest.of(key, new Operation.Action.Get()))
                .expecting(GatewayResult.Found.class::isInstance);
    }

    private static Future<?> put(SimNode node, Bytes key) {
        return node.submit(GatewayRequest.of(key, PUT)).expecting(GatewayResult.Done.class::isInstance);
    }

    private Future<?> putFourKeys(SimNode node) {
        String folder = "app/" + random.below(FOLDERS) + "/";
        List<TransactionRequest.Item> puts = IntStream.range(0, 4)
                .mapToObj(i -> new TransactionRequest.Item(Bytes.utf8(folder + i), PUT))
                .toList();
        TransactionRequest.StoredLimit anySize = TransactionRequest.StoredLimit.NONE;
        return node.submit(new TransactionRequest(
                        List.of(), puts, 0, anySize, 0, TIMEOUT_MILLIS, Optional.empty(), RequestTimeline.NONE, ""))
                .expecting(outcome -> outcome instanceof TransactionOutcome.Decided decided
                        && decided.writes().size() == puts.size());
    }

    private Future<?> list(SimNode node, String root, boolean small) {
        KeySpan span = KeySpan.of(Bytes.utf8(root + random.below(FOLDERS) + "/"), Bytes.EMPTY);
        KeyListing.Query query = new KeyListing.Query(span, 1_000, true, 1 << 20, false, TIMEOUT_MILLIS);
        KeyListing listing = new ClusterKeyListing(
                node.listingTransport(), node.time(), new LeaderSearch(node.gateway()), random::nextLong);
        Promise<KeyListing.Page> page = Promise.promise();
        node.time().deliver(() -> listing.page(small ? query.asSmall() : query).onComplete(page));
        return page.future().expecting(listed -> listed.items().size() == FOLDER_KEYS);
    }
}
