package io.trivet.deploy.walk;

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
 * Clients of all ports that read and write the same few hundred keys as long as it runs. Which clients there are is
 * changed on their event loop only.
 */
final class SteadyLoad {
    /** All of them have to be served again after each fault, so fewer make a shorter walk. */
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

    SteadyLoad(ClientEventLoop loop, WalkHttpClient http, NodeRotation ports, CallRecorder recorder) {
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

    void start() {
        onLoop(() -> {
            running = true;
            ends.clear();
            clients().map(SteadyLoadClient::start).forEach(ends::add);
        });
    }

    /** Returns when nothing is under way any more. */
    void stop() {
        onLoop(() -> {
            running = false;
            clients().forEach(SteadyLoadClient::stop);
        });
        Waits.result("the end of the load", TIMEOUT, Future.join(ends));
    }

    /** The same, when nobody is there any more who could answer. */
    void abort() {
        aborting = true;
        stop();
        aborting = false;
    }

    /** Fails if something happened that must not. */
    void check() {
        List<Future<Void>> all = loop.call(() -> List.copyOf(ends));
        all.stream().filter(Future::failed).forEach(end -> Waits.result("the load", TIMEOUT, end));
    }

    // ---------------------------------------------------------------- nodes that come and go

    /** A node that serves: one that came, or came back. */
    void nodeUp(NodeUnderTest node) {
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

    /** A node that is about to be away; its clients go to others meanwhile. */
    void nodeDown(NodeUnderTest node) {
        onLoop(() -> clients.get(node).forEach(SteadyLoadClient::nodeDown));
    }

    /** A node that never comes back; nor do its clients. */
    void nodeRemoved(NodeUnderTest node) {
        ports.remove(node);
        onLoop(() -> clients.remove(node).forEach(SteadyLoadClient::stop));
    }

    // ---------------------------------------------------------------- coverage

    /** Waits until every key has been read and written by something that began after now. */
    void awaitEveryKeyServed() {
        long since = System.nanoTime();
        Waits.until("reads and writes of every key under load", TIMEOUT, () -> {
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
                : Optional.of(
                        missing.size() + " keys are not served, " + missing.get(0) + " among them; answers: " + counts);
    }

    /** Reads every key once more, the load being stopped, and compares it with all that is known of it. */
    void assertNoWriteLost() {
        Waits.result(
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

    private static void assertNoWriteLost(KeyVersionChecker history, Optional<WalkHttpClient.Answer> answer) {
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

    // ---------------------------------------------------------------- figures

    /** Begins a new span of time to measure. */
    void resetStatistics() {
        loop.call(() -> {
            counts.clear();
            clients().forEach(SteadyLoadClient::resetStatistics);
            return true;
        });
    }

    String summary() {
        return loop.call(() -> "answers " + counts + "; longest gap of each client in ms: "
                + clients()
                        .map(client -> client.name() + " "
                                + Duration.ofNanos(client.longestGap()).toMillis())
                        .collect(Collectors.joining(", "))
                + "; the slowest operation " + counts.slowest());
    }

    ClientSeconds seconds() {
        return seconds;
    }

    String writeTotals() {
        return loop.call(() -> "%,d acknowledged and %,d unknown writes to %d keys"
                .formatted(
                        keys.stream().mapToInt(KeyVersionChecker::acknowledged).sum(),
                        keys.stream().mapToInt(KeyVersionChecker::unknownWrites).sum(),
                        keys.size()));
    }
}
