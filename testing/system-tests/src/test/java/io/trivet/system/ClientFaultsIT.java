package io.trivet.system;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.api.ReadOptions;
import io.trivet.client.TrivetClient;
import io.trivet.client.TrivetClientOptions;
import io.trivet.fixture.TestRun;
import io.trivet.fixture.Waits;
import io.trivet.junit5.TrivetCluster;
import io.trivet.junit5.TrivetClusterOptions;
import io.trivet.support.StallMonitor;
import io.trivet.system.check.IncrementTally;
import io.trivet.system.support.TimedWait;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Clients of the library increment counters while nodes are killed and paused in turn. With {@code -Dshort}, only one
 * worker crashes. With {@code -Dlong}, the test also limits how long the clients wait.
 */
final class ClientFaultsIT {
    private static final int CLIENTS = TestRun.LONG ? 64 : 8;
    private static final List<String> COUNTERS =
            IntStream.range(0, 1_000).mapToObj(number -> "counter/" + number).toList();
    private static final int MINUTES = Integer.getInteger("minutes", TestRun.LONG ? 10 : 0);

    private static final int TOLERATED_PER_THOUSAND = 10;

    private static final Duration TIMEOUT = new TrivetClientOptions().getTimeout();

    /** A timer on a busy event loop fires a little late. Longer stalls of this JVM are measured and added. */
    private static final Duration TIMER_DELAY = Duration.ofMillis(100);

    /** Longer than a call's timeout, and long enough for the node to count as down. */
    private static final Duration FAULT = Duration.ofSeconds(7);

    /** A fault in a cluster that has only just started would measure the compiler of Java. */
    private static final Duration WARM_UP = Duration.ofSeconds(MINUTES == 1 ? 20 : 60);

    private static final Duration REST = Duration.ofSeconds(3);

    /** Enough to kill and to pause both a worker and a controller. */
    private static final int MIN_ROUNDS = 4;

    private final AtomicLong longestStallNanos = new AtomicLong();
    private IncrementTally tally;
    private volatile boolean stopped;

    @Test
    void countersStayExactAndClientsAreServed() throws TimeoutException, IOException {
        TrivetClusterOptions options = TestRun.SHORT
                ? new TrivetClusterOptions().setWorkers(3).setControllers(1)
                : new TrivetClusterOptions().setWorkers(4).setControllers(2).setRealistic(true);
        StallMonitor stalls =
                StallMonitor.ofJvm((from, until) -> longestStallNanos.accumulateAndGet(until - from, Math::max));
        try (stalls;
                TrivetCluster cluster = TrivetCluster.start(options)) {
            try {
                run(cluster);
            } finally {
                stopped = true;
                saveLogs(cluster, cluster.workers());
                saveLogs(cluster, cluster.controllers());
            }
        }
    }

    private void run(TrivetCluster cluster) throws TimeoutException {
        List<TrivetClient> clients = Stream.generate(() -> TrivetClient.create(
                        cluster.vertx(), cluster.clientOptions().setTimeout(TIMEOUT)))
                .limit(CLIENTS)
                .toList();
        clients.forEach(client -> read(client, COUNTERS.get(0)));
        longestStallNanos.set(0);
        tally = new IncrementTally(CLIENTS);
        List<Future<Void>> loops = IntStream.range(0, CLIENTS)
                .mapToObj(number -> Future.<Void>future(ended -> increment(number, clients.get(number), ended)))
                .toList();
        TimedWait.sleep(TestRun.LONG ? WARM_UP : Duration.ZERO);
        int from = tally.seconds();
        if (TestRun.SHORT) {
            crashAWorker(cluster, clients.get(0));
        } else {
            for (int round = 0; round < MIN_ROUNDS || tally.seconds() - from < MINUTES * 60; round++) {
                causeFault(cluster, round);
            }
        }
        int until = tally.seconds();
        stopped = true;
        Future.all(loops).await(1, TimeUnit.MINUTES);
        check(clients.get(0), from, until);
    }

    private void increment(int number, TrivetClient client, Promise<Void> ended) {
        if (stopped) {
            ended.complete();
            return;
        }
        String key = COUNTERS.get(ThreadLocalRandom.current().nextInt(COUNTERS.size()));
        long startNanos = System.nanoTime();
        client.increment(key, 1).onComplete(result -> {
            tally.record(number, key, System.nanoTime() - startNanos, result);
            increment(number, client, ended);
        });
    }

    private void crashAWorker(TrivetCluster cluster, TrivetClient reader) {
        awaitAllClientsServed();
        cluster.kill(cluster.leaderOf(COUNTERS.get(0)));
        awaitAllClientsServed();
        read(reader, COUNTERS.get(0));
        cluster.heal();
        awaitAllClientsServed();
    }

    private void awaitAllClientsServed() {
        int from = tally.seconds() + 1;
        Waits.awaitInCluster(() -> tally.allSucceededSince(from));
    }

    /** Workers and controllers take turns. Within 16 rounds, each node is both killed and paused. */
    private void causeFault(TrivetCluster cluster, int round) {
        List<String> nodes = round % 2 == 0 ? cluster.workers() : cluster.controllers();
        String node = nodes.get(round / 2 % nodes.size());
        boolean kill = (round + round / 2 + round / 8) % 2 == 0;
        int from = tally.seconds();
        TimedWait.sleep(REST);
        if (kill) {
            cluster.kill(node);
        } else {
            cluster.pause(node);
        }
        TimedWait.sleep(FAULT);
        cluster.heal();
        int until = tally.seconds();
        System.out.printf(
                "%4d s: %s %s, %d client-seconds without a success; so far %s%n",
                until, kill ? "killed" : "paused", node, tally.clientSecondsWithoutSuccess(from, until), tally);
    }

    private void check(TrivetClient reader, int from, int until) {
        int seconds = until - from;
        List<String> wrong = COUNTERS.stream()
                .flatMap(key -> tally.check(key, read(reader, key)).stream())
                .toList();
        int missed = tally.clientSecondsWithoutSuccess(from, until);
        double perThousand = 1_000.0 * missed / (CLIENTS * seconds);
        Duration stall = Duration.ofNanos(longestStallNanos.get());
        System.out.printf(
                "Increments: %s, by %d clients in %d s, of which %d s were warm-up%n", tally, CLIENTS, until, from);
        System.out.println("Unknown outcomes by reason: " + tally.unknownByReason());
        System.out.printf("Wrong counters: %d of %,d%n", wrong.size(), COUNTERS.size());
        System.out.printf(
                "Longest call: %,d ms; timeout %,d ms; longest stall of this JVM %,d ms%n",
                tally.longestCall().toMillis(), TIMEOUT.toMillis(), stall.toMillis());
        System.out.printf(
                "Client-seconds without a success: %,d of %,d, or %.1f of 1,000; %d allowed%n",
                missed, CLIENTS * seconds, perThousand, TOLERATED_PER_THOUSAND);
        assertEquals(List.of(), wrong);
        assertEquals(Optional.empty(), tally.untypedFailure());
        if (!TestRun.LONG) {
            return;
        }
        assertAll(
                () -> assertTrue(
                        tally.longestCall().compareTo(TIMEOUT.plus(TIMER_DELAY).plus(stall)) <= 0,
                        "A call took longer than its timeout."),
                () -> assertTrue(perThousand <= TOLERATED_PER_THOUSAND, "Too many client-seconds had no success."));
    }

    private static long read(TrivetClient client, String key) {
        return client.get(key, new ReadOptions().setTimeout(Duration.ofSeconds(20)))
                .await()
                .map(value -> Long.parseLong(value.text()))
                .orElse(0L);
    }

    private static void saveLogs(TrivetCluster cluster, List<String> nodes) throws IOException {
        Path directory = Files.createDirectories(Path.of("target", "client-faults-logs"));
        for (String node : nodes) {
            Files.writeString(directory.resolve(node + ".log"), cluster.log(node));
        }
    }
}
