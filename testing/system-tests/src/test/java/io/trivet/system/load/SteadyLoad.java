package io.trivet.system.load;

import io.trivet.core.data.Precondition;
import io.trivet.system.check.CallRecorder;
import io.trivet.system.check.ClientSeconds;
import io.trivet.system.check.GuaranteeViolation;
import io.trivet.system.check.HttpCallMapper;
import io.trivet.system.check.KeyVersionChecker;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.cluster.TestHttpClient;
import io.trivet.system.support.TimedWait;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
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

    /** Leaves some CPU time for the cluster, whose nine processes may share two cores. */
    private static final long BETWEEN_VISITS_MILLIS = 4;

    private static final int UNCONDITIONAL_ONE_IN = 4;

    private final ClientEventLoop loop;
    private final RetriedOperation.Sender sender;
    private final ResponseCounts counts = new ResponseCounts();
    private final List<KeyVersionChecker> keys;
    /** The clients visit these keys first, because their own orders would take long to cover all keys. */
    private final Queue<KeyVersionChecker> awaited = new ArrayDeque<>();

    private final NodeRotation ports;
    private final ClientSeconds seconds = new ClientSeconds(System.nanoTime());
    private final Map<NodeUnderTest, List<Client>> clients = new LinkedHashMap<>();
    private final RepeatingClients runner;
    private volatile boolean aborting;
    private boolean running;

    public SteadyLoad(ClientEventLoop loop, TestHttpClient http, NodeRotation ports, CallRecorder recorder) {
        this.loop = loop;
        this.ports = ports;
        this.runner = new RepeatingClients(loop.vertx(), "the load", TIMEOUT);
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
                        .mapToObj(i -> new Client(node, node.name() + (char) ('a' + i)))
                        .toList());
    }

    private Stream<Client> clients() {
        return clients.values().stream().flatMap(List::stream);
    }

    public void start() {
        loop.run(() -> {
            running = true;
            clients().forEach(Client::start);
        });
    }

    /** Waits for the operations in flight. */
    public void stop() {
        loop.run(() -> {
            running = false;
            clients().forEach(Client::stop);
        });
        runner.stop();
    }

    /** Stops without further retries. Use this when the whole cluster is down. */
    public void abort() {
        aborting = true;
        stop();
        aborting = false;
    }

    /** Fails if any client has detected a violation. */
    public void check() {
        runner.check();
    }

    /** Call this when a new or restarted node is ready. */
    public void nodeUp(NodeUnderTest node) {
        ports.add(node);
        loop.run(() -> {
            if (clients.containsKey(node)) {
                clients.get(node).forEach(Client::nodeUp);
                return;
            }
            add(node);
            if (running) {
                clients.get(node).forEach(Client::start);
            }
        });
    }

    /** Call this before a node is paused or killed. Its clients keep running and use other nodes. */
    public void nodeDown(NodeUnderTest node) {
        loop.run(() -> clients.get(node).forEach(Client::nodeDown));
    }

    /** Stops the node's clients permanently. */
    public void nodeRemoved(NodeUnderTest node) {
        ports.remove(node);
        loop.run(() -> clients.remove(node).forEach(Client::stop));
    }

    /** Waits until every key has been read and written by operations that started after this call. */
    public void awaitEveryKeyServed() {
        long since = System.nanoTime();
        loop.run(() -> awaited.addAll(keys));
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
        loop.runJobs("reading the keys of the load", TIMEOUT, keys.size(), CLIENTS_PER_NODE * ports.size(), i -> {
            KeyVersionChecker history = keys.get(i);
            return new CheckingClient(sender.at(i)).read(history).map(answer -> {
                assertNoWriteLost(history, answer);
                return answer;
            });
        });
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
        loop.run(() -> {
            counts.clear();
            clients().forEach(Client::resetStatistics);
        });
    }

    public String summary() {
        return loop.call(() -> "responses " + counts + "; longest gap of each client in ms: "
                + clients()
                        .map(client -> client.name + " "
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

    /** Cycles through the keys, reading and then updating each one. */
    private final class Client {
        private final CheckingClient client;
        private final String name;
        private final List<KeyVersionChecker> order = new ArrayList<>(keys);
        private final Random random;
        private boolean running;
        private int visits;
        private int writes;
        private long lastSuccess;
        private long longestGap;

        Client(NodeUnderTest home, String name) {
            this.client = new CheckingClient(sender.at(home));
            this.name = name;
            this.random = new Random(name.hashCode());
            Collections.shuffle(order, random);
        }

        void start() {
            running = true;
            resetStatistics();
            seconds.started(name, System.nanoTime());
            runner.startWhile(() -> running, BETWEEN_VISITS_MILLIS, this::visitNextKey);
        }

        void stop() {
            running = false;
            seconds.stopped(name, System.nanoTime());
        }

        void nodeDown() {
            seconds.nodeDown(name, System.nanoTime());
        }

        void nodeUp() {
            if (running) {
                seconds.started(name, System.nanoTime());
            }
        }

        private Future<?> visitNextKey() {
            KeyVersionChecker history = awaited.isEmpty() ? order.get(visits++ % order.size()) : awaited.remove();
            return client.read(history).compose(answer -> {
                if (answer.isEmpty()) {
                    return Future.succeededFuture();
                }
                succeeded();
                return change(history, answer.get()).onSuccess(kind -> {
                    if (kind == RetriedOperation.Kind.DONE || kind == RetriedOperation.Kind.DECLINED) {
                        succeeded();
                    }
                });
            });
        }

        private Future<RetriedOperation.Kind> change(KeyVersionChecker history, TestHttpClient.Answer read) {
            writes++;
            if (history.isCounter()) {
                return client.increment(history);
            }
            String value = name + " number " + writes;
            if (random.nextInt(UNCONDITIONAL_ONE_IN) == 0) {
                return client.put(history, value, Precondition.NONE);
            }
            return client.put(
                    history,
                    value,
                    HttpCallMapper.stamp(read).map(Precondition::ifMatch).orElse(Precondition.ifAbsent()));
        }

        private void succeeded() {
            longestGap = longestGap();
            lastSuccess = System.nanoTime();
            seconds.succeeded(name, lastSuccess);
        }

        void resetStatistics() {
            lastSuccess = System.nanoTime();
            longestGap = 0;
        }

        /** Returns the longest time without a success in nanoseconds, including the current gap. */
        long longestGap() {
            return Math.max(longestGap, System.nanoTime() - lastSuccess);
        }
    }
}
