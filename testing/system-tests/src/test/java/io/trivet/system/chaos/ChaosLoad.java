package io.trivet.system.chaos;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.RowStamp;
import io.trivet.system.check.CallRecorder;
import io.trivet.system.check.GuaranteeViolation;
import io.trivet.system.check.HttpCallMapper;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.cluster.TestHttpClient;
import io.trivet.system.cluster.TestHttpClient.Answer;
import io.trivet.system.load.CheckingClient;
import io.trivet.system.load.NodeRotation;
import io.trivet.system.load.RepeatingClients;
import io.trivet.system.load.ResponseCounts;
import io.trivet.system.load.RetriedOperation;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Runs several clients per node, which send random operations to the same keys. Their history is checked later. */
final class ChaosLoad {
    private static final int KEYS = 300;
    private static final int HOT_KEYS = 4;
    private static final int RETURN_HOME_ONE_IN = 50;

    private static final long SLOW_PAUSE_MILLIS = 2_000;
    private static final double PINNED_SHARE = 0.4;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final ClientEventLoop loop;
    private final NodeRotation ports;
    private final RetriedOperation.Sender longTimeout;
    private final RetriedOperation.Sender shortTimeout;
    private final ResponseCounts counts = new ResponseCounts();
    private final SplittableRandom random;
    /** Supplies unique numbers, so that no value is written twice. */
    private final AtomicLong numbers = new AtomicLong();

    private final List<String> keys;
    private final LoadPace pace;
    private final RepeatingClients clients;
    private volatile boolean isSlow;

    ChaosLoad(
            ClientEventLoop loop,
            TestHttpClient longTimeout,
            TestHttpClient shortTimeout,
            NodeRotation ports,
            CallRecorder recorder,
            CheckedLoad.Options options,
            SplittableRandom random) {
        this.loop = loop;
        this.ports = ports;
        this.random = random;
        this.keys = IntStream.range(0, KEYS).mapToObj(i -> options.prefix() + i).toList();
        this.pace = options.pace();
        RetriedOperation.Recorders recorders = new RetriedOperation.Recorders(counts, recorder);
        this.longTimeout = new RetriedOperation.Sender(loop.vertx(), longTimeout, ports, recorders);
        this.shortTimeout = new RetriedOperation.Sender(loop.vertx(), shortTimeout, ports, recorders);
        this.clients = new RepeatingClients(loop.vertx(), "the clients", TIMEOUT);
    }

    /** The bank shares the nodes and the response counts with this load. */
    BankLoad createBank(SplittableRandom bankRandom) {
        return new BankLoad(loop, longTimeout, shortTimeout, pace.bankPauseMillis(), bankRandom);
    }

    void start() {
        ports.all().forEach(this::nodeUp);
    }

    /** Starts the clients of a new node. */
    void nodeUp(NodeUnderTest node) {
        ports.add(node);
        loop.run(() -> {
            for (int i = 0; i < pace.clientsPerNode(); i++) {
                boolean pinned = i < Math.round(PINNED_SHARE * pace.clientsPerNode());
                Client client = new Client((pinned ? longTimeout : shortTimeout).at(node), pinned, random.split());
                clients.start(pace.pauseMillis(), client::step);
            }
        });
    }

    /** The node's clients keep running and use other nodes. */
    void nodeRemoved(NodeUnderTest node) {
        ports.remove(node);
    }

    /** Fails if any client has received an invalid response. */
    void check() {
        clients.check();
    }

    void slowDown() {
        isSlow = true;
    }

    void stop() {
        clients.stop();
    }

    /** Writes every key, because successful reads do not prove that writes are available. */
    void writeAll() {
        performOnAllKeys("write", i -> put("in the end " + i));
    }

    /** Reads every key, so that a lost write shows up in the history. Returns the values found. */
    Map<String, String> readAll() {
        return performOnAllKeys("read", i -> new Operation.Action.Get()).entrySet().stream()
                .filter(read -> read.getValue().status() == 200)
                .collect(Collectors.toMap(
                        Map.Entry::getKey, read -> read.getValue().content()));
    }

    /** Every operation must succeed. Returns the answer for each key. */
    private Map<String, Answer> performOnAllKeys(String what, IntFunction<Operation.Action> action) {
        Map<String, Answer> answers = new HashMap<>();
        loop.runJobs("the final " + what + " of all keys", TIMEOUT, keys.size(), ports.size(), i -> {
            String key = keys.get(i);
            CheckingClient client = new CheckingClient(longTimeout.at(i));
            return client.perform(key, action.apply(i), Precondition.NONE).map(completion -> {
                if (completion.kind() != RetriedOperation.Kind.DONE) {
                    throw new GuaranteeViolation("Key %s: the final %s failed.", key, what);
                }
                answers.put(key, completion.answer());
                return completion;
            });
        });
        return answers;
    }

    private static Operation.Action put(String value) {
        return new Operation.Action.Put(Bytes.utf8(value), "text/plain", Operation.Action.NO_TTL);
    }

    String summary() {
        return loop.call(() -> "responses " + counts);
    }

    /** Sends one operation at a time. */
    private final class Client {
        private final RetriedOperation.Sender home;
        private final boolean pinned;
        private final SplittableRandom random;
        private final Map<String, RowStamp> stamps = new HashMap<>();
        private CheckingClient client;

        /**
         * @param pinned whether to always try the home node first, so that requests are waiting when that node resumes.
         *     Otherwise the client stays for a while with the node that responded.
         */
        Client(RetriedOperation.Sender home, boolean pinned, SplittableRandom random) {
            this.home = home;
            this.pinned = pinned;
            this.random = random;
            this.client = new CheckingClient(home);
        }

        Future<?> step() {
            return sendRandomOperation().compose(completion -> {
                switchTo(completion.through());
                return isSlow ? loop.vertx().timer(SLOW_PAUSE_MILLIS) : Future.succeededFuture();
            });
        }

        private void switchTo(NodeUnderTest answered) {
            if (!pinned) {
                client = new CheckingClient(random.nextInt(RETURN_HOME_ONE_IN) == 0 ? home : home.at(answered));
            }
        }

        /**
         * Half of the operations use a few hot keys, to cause conflicts. Pinned clients mostly read, because a resumed
         * leader is the most likely source of a stale value.
         */
        private Future<RetriedOperation.Completion> sendRandomOperation() {
            String key = keys.get(random.nextInt(random.nextInt(2) == 0 ? HOT_KEYS : keys.size()));
            int draw = random.nextInt(100);
            if (draw < (pinned ? 70 : 40)) {
                return client.perform(key, new Operation.Action.Get(), Precondition.NONE)
                        .onSuccess(completion -> rememberStamp(key, completion));
            }
            if (draw < (pinned ? 75 : 50)) {
                return client.perform(key, uniquePut(), Precondition.NONE);
            }
            if (draw < (pinned ? 85 : 75)) {
                return client.perform(
                        key, random.nextInt(8) == 0 ? new Operation.Action.Delete() : uniquePut(), ifUnchanged(key));
            }
            if (draw < 97) {
                return client.perform(key, new Operation.Action.Increment(1 + random.nextInt(3)), Precondition.NONE);
            }
            return client.perform(key, new Operation.Action.Delete(), Precondition.NONE);
        }

        private void rememberStamp(String key, RetriedOperation.Completion completion) {
            if (completion.kind() == RetriedOperation.Kind.DONE) {
                Answer answer = completion.answer();
                HttpCallMapper.stamp(answer).ifPresentOrElse(stamp -> stamps.put(key, stamp), () -> stamps.remove(key));
            }
        }

        private Precondition ifUnchanged(String key) {
            return stamps.containsKey(key) ? Precondition.ifMatch(stamps.get(key)) : Precondition.ifAbsent();
        }

        /** The values are far apart, so that increments never turn one value into another. */
        private Operation.Action uniquePut() {
            return put(Long.toString(numbers.incrementAndGet() * 1_000_000));
        }
    }
}
