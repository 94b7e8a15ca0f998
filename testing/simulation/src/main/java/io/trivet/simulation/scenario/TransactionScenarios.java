package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;

import io.trivet.core.consensus.protocol.ConsensusSettings.Maintenance;
import io.trivet.core.consensus.protocol.OperationOutcome.Rejected;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.consensus.protocol.StepReply;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Decision;
import io.trivet.core.data.Operation;
import io.trivet.core.data.TransactionStep;
import io.trivet.core.routing.Gateway;
import io.trivet.core.routing.GatewaySettings;
import io.trivet.core.routing.RequestTimeline;
import io.trivet.core.routing.WorkerClient;
import io.trivet.core.topology.ClusterMap;
import io.trivet.core.transaction.TransactionDriver;
import io.trivet.core.transaction.TransactionOutcome;
import io.trivet.core.transaction.TransactionRequest;
import io.trivet.core.transaction.TransactionRequest.Item;
import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;

/** The {@link Scenario}s in which a script disturbs the steps of a real {@link TransactionDriver}. */
final class TransactionScenarios {
    /** The first key belongs to partition 0. */
    private static final List<String> KEYS = List.of("e", "f");

    private static final String KEY = KEYS.get(0);

    private final ScriptedCluster cluster = new ScriptedCluster(Maintenance.withoutCooldown(5_000));
    private final Random random = new Random(1);
    private Future<?> moves = Future.succeededFuture();
    private int gateways;

    TransactionScenarios() {
        cluster.worker(A).replica().tryToLead(1);
        cluster.lead(A);
    }

    /**
     * A client always keeps one of two keys. It deletes each key just before a transaction reads it or first claims it,
     * and outwaits the anchor's intent for that.
     */
    Optional<String> alternatingKeys() {
        Set<String> claimed = new HashSet<>();
        Function<OperationRequest, Future<OperationResponse>> network = request -> {
            String key = request.operation().key().text();
            Operation.Action step = request.operation().action();
            if (step instanceof TransactionStep.Inspect
                    || step instanceof TransactionStep.WriteIntent && claimed.add(key)) {
                String other = KEYS.get(1 - KEYS.indexOf(key));
                moves = moves.compose(any -> write(other, new Operation.Action.Increment(1)))
                        .compose(any -> write(key, new Operation.Action.Delete()));
            }
            Future<OperationResponse> response = moves.compose(any -> deliver(request));
            moves = response;
            return response;
        };
        Future<TransactionOutcome> read = start(network, KEYS, new Operation.Action.Get());
        cluster.run(3_000);
        if (!(read.result() instanceof TransactionOutcome.Decided decided)) {
            return Optional.of("a transaction has no result");
        }
        return decided.reads().isEmpty() ? Optional.of("a transaction has found both keys absent") : Optional.empty();
    }

    /**
     * A transaction writes two keys and reads a third. Its second claim is slow, and a client creates the third key
     * meanwhile. That client could still read the old value of the second key, so the transaction must see its write.
     */
    Optional<String> slowClaim() {
        Future<?> created = newScheduler().delay(20).compose(any -> write("g", new Operation.Action.Increment(1)));
        Function<OperationRequest, Future<OperationResponse>> network = request -> {
            boolean isSlow =
                    request.operation().action() instanceof TransactionStep.WriteIntent step && step.holdsIntents();
            return isSlow ? created.compose(any -> deliver(request)) : deliver(request);
        };
        Future<TransactionOutcome> outcome = start(
                network,
                List.of(
                        new Item(Bytes.utf8("e"), new Operation.Action.Increment(1)),
                        new Item(Bytes.utf8("f"), new Operation.Action.Increment(1)),
                        new Item(Bytes.utf8("g"), new Operation.Action.Get())));
        cluster.run(3_000);
        if (!(outcome.result() instanceof TransactionOutcome.Decided decided)) {
            return Optional.of("a transaction has no result");
        }
        return decided.reads().isEmpty() ? Optional.of("a transaction has missed an earlier write") : Optional.empty();
    }

    /** The response to a commit is lost. Later transactions make the anchor forget it before the gateway asks again. */
    Optional<String> forgottenCommit() {
        Promise<Void> reconnected = Promise.promise();
        Function<OperationRequest, Future<OperationResponse>> network = request -> {
            boolean isCommit = request.operation().action() instanceof TransactionStep.Decide;
            Future<OperationResponse> response = deliver(request);
            return isCommit && !reconnected.future().isComplete()
                    ? Promise.<OperationResponse>promise().future()
                    : response;
        };
        start(network, List.of(KEY), new Operation.Action.Increment(1));
        for (int i = 0; i < 2 * cluster.settings().limits().recentIds(); i++) {
            cluster.run(20);
            start(this::deliver, List.of(KEY), new Operation.Action.Increment(0));
        }
        cluster.run(20);
        reconnected.complete();
        cluster.run(3_000);
        return checkValue("1", "a transaction was not applied exactly once");
    }

    /**
     * A transaction deletes a key, and the tombstone is purged. A client creates the key again, and a gateway that was
     * frozen then repeats the transaction.
     */
    Optional<String> purgedDecision() {
        List<Operation> steps = new ArrayList<>();
        write(KEY, new Operation.Action.Increment(1));
        cluster.run(50);
        Function<OperationRequest, Future<OperationResponse>> network = request -> {
            steps.add(request.operation());
            return deliver(request);
        };
        start(network, List.of(KEY), new Operation.Action.Delete());
        cluster.run(cluster.settings().times().retention().purgeGraceMillis() * 3 / 2);
        write(KEY, new Operation.Action.Increment(2));
        cluster.run(50);
        Future<OperationResponse> claim =
                deliver(new OperationRequest(0, steps.get(0), true, false, Long.MAX_VALUE, 0));
        cluster.run(50);
        if (claim.result().outcome() instanceof StepReply.Observed seen) {
            write(KEY, new TransactionStep.Decide(seen.intent(), Optional.of(Decision.COMMITTED), List.of()));
        }
        return checkValue("2", "a transaction was applied twice");
    }

    private Optional<String> checkValue(String expected, String violation) {
        cluster.run(50);
        Future<OperationResponse> read = cluster.worker(A).get(KEY);
        cluster.run(50);
        String value = ScriptedWorker.valueOf(read).orElse("unreadable");
        return value.equals(expected) ? Optional.empty() : Optional.of(violation + ": its key is " + value);
    }

    /** Repeats the write while an intent blocks it. */
    private Future<OperationResponse> write(String key, Operation.Action action) {
        return cluster.worker(A)
                .execute(cluster.map().partitionOf(Bytes.utf8(key).array()), key, action)
                .compose(response -> response.outcome().equals(Rejected.BLOCKED)
                        ? write(key, action)
                        : Future.succeededFuture(response));
    }

    private Future<OperationResponse> deliver(OperationRequest request) {
        return cluster.worker(A).replica().execute(request);
    }

    /** Starts a transaction with the same action on each key, at a new gateway. */
    private Future<TransactionOutcome> start(
            Function<OperationRequest, Future<OperationResponse>> network, List<String> keys, Operation.Action action) {
        return start(
                network,
                keys.stream().map(key -> new Item(Bytes.utf8(key), action)).toList());
    }

    private SimScheduler newScheduler() {
        return new SimScheduler(cluster.time(), 0, SimWallClock.exact());
    }

    private Future<TransactionOutcome> start(
            Function<OperationRequest, Future<OperationResponse>> network, List<Item> items) {
        WorkerClient workers = new WorkerClient() {
            @Override
            public Future<OperationResponse> send(int worker, OperationRequest request) {
                return network.apply(request);
            }

            @Override
            public Future<ClusterMap> fetchNewestMap() {
                return Future.succeededFuture(cluster.map());
            }
        };
        Gateway gateway = new Gateway(++gateways, GatewaySettings.DEFAULTS, newScheduler(), random::nextLong, workers);
        gateway.updateMap(cluster.map());
        TransactionRequest.StoredLimit limit = TransactionRequest.StoredLimit.NONE;
        return TransactionDriver.run(
                gateway,
                new TransactionRequest(
                        List.of(), items, 1_000, limit, 0, 5_000, Optional.empty(), RequestTimeline.NONE, ""));
    }
}
