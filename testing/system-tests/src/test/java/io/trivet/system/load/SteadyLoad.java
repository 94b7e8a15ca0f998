package io.trivet.system.load;

import io.trivet.fixture.Waits;
import io.trivet.system.check.CallRecorder;
import io.trivet.system.check.ClientSeconds;
import io.trivet.system.check.GuaranteeViolation;
import io.trivet.system.check.KeyVersionChecker;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.cluster.TestHttpClient;
import io.trivet.system.support.ParallelJobs;
import io.trivet.system.support.TimedWait;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Continuously reads and writes a few hundred keys through every node. The set of clients changes only on their event
 * loop.
 */
public final class SteadyLoad {
    /** Every key must be served again after each fault, so fewer keys make the test faster. */
    private static final int COUNTERS = Math.min(200, BulkKeys.SIZE / 10);

    private static final int REGISTERS = COUNTERS;
    private static final int CLIENTS_PER_NODE = 2;
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    private final ClientEventLoop loop;
    private final RetriedOperation.Sender sender;
    private final ResponseCounts counts = new ResponseCounts();
    private final List<KeyVersionChecker> keys;
    private final NodeRotation ports;
    private final ClientSeconds seconds = new ClientSeconds(System.nanoTime());
    private final Map<NodeUnderTest, List<SteadyLoadClient>> clients = new LinkedHashMap<>();
    private final List<Future<Void>> ends = new ArrayList<>();
    private volatile boolean aborting;
    private boolean running;

    public SteadyLoad(ClientEventLoop loop, TestHttpClient http, NodeRotation ports, CallRecorder recorder) {
        this.loop = loop;
        this.ports = ports;
        this.sender = new RetriedOperation.Sender(
                loop.vertx(),
                http,
                ports,
                ports.at(0),
                new RetriedOperation.Recorders(counts, recorder),
                () -> aborting || http.isClosed());
        this.keys = Stream.concat(
                        IntStream.range(0, COUNTERS).mapToObj(i -> new KeyVersionChecker("load/counter/" + i, true)),
                        IntStream.range(0, REGISTERS).mapToObj(i -> new KeyVersionChecker("load/register/" + i, false)))
                .toList();
        ports.all().forEach(this::add);
    }

    private void add(NodeUnderTest node) {
        clients.put(
                node,
                IntStream.range(0, CLIENTS_PER_NODE)
                        .mapToObj(i ->
                                new SteadyLoadClient(sender.at(node), node.name() + (char) ('a' + i), keys, seconds))
                        .toList());
    }

    private Stream<SteadyLoadClient> clients() {
        return clients.values().stream().flatMap(List::stream);
    }

    private void onLoop(Runnable action) {
        loop.call(() -> {
            action.run();
            return true;
        });
    }

    public void start() {
        onLoop(() -> {
            running = true;
            ends.clear();
            clients().map(SteadyLoadClient::start).forEach(ends::add);
        });
    }

    /** Waits for the operations in flight. */
    public void stop() {
        onLoop(() -> {
            running = false;
            clients().forEach(SteadyLoadClient::stop);
        });
        Waits.await("stopping the load", TIMEOUT, Future.join(ends));
    }

    /** Stops without further retries. Use this when the whole cluster is down. */
    public void abort() {
        aborting = true;
        stop();
        aborting = false;
    }

    /** Fails if any client has detected a violation. */
    public void check() {
        List<Future<Void>> all = loop.call(() -> List.copyOf(ends));
        all.stream().filter(Future::failed).forEach(end -> Waits.await("the load", TIMEOUT, end));
    }

    /** Call this when a new or restarted node is ready. */
    public void nodeUp(NodeUnderTest node) {
        ports.add(node);
        onLoop(() -> {
            if (clients.containsKey(node)) {
                clients.get(node).forEach(SteadyLoadClient::nodeUp);
                return;
            }
            add(node);
            if (running) {
                clients.get(node).stream().map(SteadyLoadClient::start).forEach(ends::add);
            }
        });
    }

    /** Call this before a node is paused or killed. Its clients keep running and use other nodes. */
    public void nodeDown(NodeUnderTest node) {
        onLoop(() -> clients.get(node).forEach(SteadyLoadClient::nodeDown));
    }

    /** Stops the node's clients permanently. */
    public void nodeRemoved(NodeUnderTest node) {
        ports.remove(node);
        onLoop(() -> clients.remove(node).forEach(SteadyLoadClient::stop));
    }

    /** Waits until every key has been read and written by operations that started after this call. */
    public void awaitEveryKeyServed() {
        long since = System.nanoTime();
        TimedWait.until("waiting for a read and a write of every key", TIMEOUT, () -> {
            check();
            return loop.call(() -> notServed(since));
        });
    }

    private Optional<String> notServed(long since) {
        List<String> missing = keys.stream()
                .filter(history -> !history.servedSince(since))
                .map(KeyVersionChecker::key)
                .toList();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(missing.size() + " keys are not served, " + missing.get(0) + " among them; responses: "
                        + counts);
    }

    /** Compares each key's version with the number of writes to it. The load must be stopped. */
    public void assertNoWriteLost() {
        Waits.await(
                "reading the keys of the load",
                TIMEOUT,
                loop.submit(() -> ParallelJobs.run(
                        keys.size(),
                        CLIENTS_PER_NODE * ports.size(),
                        i -> new CheckingClient(sender.at(ports.at(i)))
                                .read(keys.get(i))
                                .map(answer -> {
                                    assertNoWriteLost(keys.get(i), answer);
                                    return answer;
                                }))));
    }

    private static void assertNoWriteLost(KeyVersionChecker history, Optional<TestHttpClient.Answer> answer) {
        long version = answer.orElseThrow(() -> new GuaranteeViolation("Key %s: cannot be read.", history.key()))
                .version()
                .orElse(0L);
        int done = history.acknowledged();
        if (version < done || version > done + history.unknownWrites()) {
            throw new GuaranteeViolation(
                    "Key %s: expected a version from %d (acknowledged writes) to %d (with unknown ones), found %d.",
                    history.key(), done, done + history.unknownWrites(), version);
        }
    }

    public void resetStatistics() {
        loop.call(() -> {
            counts.clear();
            clients().forEach(SteadyLoadClient::resetStatistics);
            return true;
        });
    }

    public String summary() {
        return loop.call(() -> "responses " + counts + "; longest gap of each client in ms: "
                + clients()
                        .map(client -> client.name() + " "
                                + Duration.ofNanos(client.longestGap()).toMillis())
                        .collect(Collectors.joining(", "))
                + "; the slowest operation " + counts.slowest());
    }

    public ClientSeconds seconds() {
        return seconds;
    }

    public String writeTotals() {
        return loop.call(() -> "%,d acknowledged and %,d unknown writes to %d keys"
                .formatted(
                        keys.stream().mapToInt(KeyVersionChecker::acknowledged).sum(),
                        keys.stream().mapToInt(KeyVersionChecker::unknownWrites).sum(),
                        keys.size()));
    }
}
