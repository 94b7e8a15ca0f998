package io.trivet.system.chaos;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition;
import io.trivet.fixture.Waits;
import io.trivet.system.check.CallRecorder;
import io.trivet.system.check.GuaranteeViolation;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.cluster.NodeUnderTest;
import io.trivet.system.cluster.TestHttpClient;
import io.trivet.system.load.CheckingClient;
import io.trivet.system.load.NodeRotation;
import io.trivet.system.load.ResponseCounts;
import io.trivet.system.load.RetriedOperation;
import io.trivet.system.support.ParallelJobs;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Runs several {@link ChaosClient}s per node, all on the same keys. */
final class ChaosLoad {

    private static final int KEYS = 300;

    private static final double PINNED_SHARE = 0.4;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final ClientEventLoop loop;
    private final NodeRotation ports;
    private final RetriedOperation.Sender longTimeout;
    private final RetriedOperation.Sender shortTimeout;
    private final ResponseCounts counts = new ResponseCounts();
    private final SplittableRandom random;
    private final AtomicLong numbers = new AtomicLong();
    private final List<String> keys;
    private final LoadPace pace;
    private final List<ChaosClient> clients = new ArrayList<>();
    private final List<Future<Void>> ends = new ArrayList<>();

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
        this.longTimeout = new RetriedOperation.Sender(
                loop.vertx(), longTimeout, ports, ports.at(0), recorders, longTimeout::isClosed);
        this.shortTimeout = new RetriedOperation.Sender(
                loop.vertx(), shortTimeout, ports, ports.at(0), recorders, shortTimeout::isClosed);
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
        loop.call(() -> {
            for (int i = 0; i < pace.clientsPerNode(); i++) {
                boolean pinned = i < Math.round(PINNED_SHARE * pace.clientsPerNode());
                ChaosClient client = new ChaosClient(
                        (pinned ? longTimeout : shortTimeout).at(node),
                        pinned,
                        pace.pauseMillis(),
                        keys,
                        random.split(),
                        numbers::incrementAndGet);
                clients.add(client);
                ends.add(client.start());
            }
            return true;
        });
    }

    /** The node's clients keep running and use other nodes. */
    void nodeRemoved(NodeUnderTest node) {
        ports.remove(node);
    }

    /** Fails if any client has received an invalid response. */
    void check() {
        List<Future<Void>> all = loop.call(() -> List.copyOf(ends));
        all.stream().filter(Future::failed).forEach(end -> Waits.await("the clients", TIMEOUT, end));
    }

    void stop() {
        loop.call(() -> {
            clients.forEach(ChaosClient::stop);
            return true;
        });
        Waits.await("stopping the clients", TIMEOUT, Future.join(ends));
    }

    /** Writes every key, because successful reads do not prove that writes are available. */
    void writeAll() {
        Waits.await(
                "writing all keys",
                TIMEOUT,
                loop.submit(() -> ParallelJobs.run(
                        keys.size(),
                        ports.size(),
                        i -> new CheckingClient(longTimeout.at(ports.at(i)))
                                .perform(keys.get(i), put("in the end " + i), Precondition.NONE)
                                .map(completion -> {
                                    if (completion.kind() != RetriedOperation.Kind.DONE) {
                                        throw new GuaranteeViolation("Key %s: the final write failed.", keys.get(i));
                                    }
                                    return completion;
                                }))));
    }

    private static Operation.Action put(String value) {
        return new Operation.Action.Put(Bytes.utf8(value), "text/plain", Operation.Action.NO_TTL);
    }

    /** Reads every key, so that a lost write shows up in the history. Returns the values found. */
    Map<String, String> readAll() {
        Map<String, String> found = new HashMap<>();
        Waits.await(
                "reading all keys",
                TIMEOUT,
                loop.submit(() -> ParallelJobs.run(
                        keys.size(),
                        ports.size(),
                        i -> new CheckingClient(longTimeout.at(ports.at(i)))
                                .perform(keys.get(i), new Operation.Action.Get(), Precondition.NONE)
                                .map(completion -> {
                                    if (completion.kind() != RetriedOperation.Kind.DONE) {
                                        throw new GuaranteeViolation("Key %s: the final read failed.", keys.get(i));
                                    }
                                    if (completion.answer().status() == 200) {
                                        found.put(
                                                keys.get(i), completion.answer().content());
                                    }
                                    return found;
                                }))));
        return found;
    }

    String summary() {
        return loop.call(() -> "responses " + counts);
    }
}
