package io.trivet.simulation.node;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.OperationId;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.routing.RequestTimeline;
import io.trivet.core.transaction.TransactionOutcome;
import io.trivet.core.transaction.TransactionRequest;
import io.trivet.simulation.run.RunOptions;
import io.trivet.simulation.run.SeededRandom;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Makes all clocks wrong for a while, and checks that writes and purges work within a minute of the correction. */
final class WrongClocks {
    private static final int SEEDS_PER_RUN = 16;
    private static final long MINUTE = 60_000;
    private static final long DAY = 1_440 * MINUTE;
    private static final List<Long> ERRORS = List.of(15 * MINUTE, 50 * MINUTE, DAY, 365 * DAY, -DAY);
    private static final Action PUT = new Action.Put(Bytes.utf8("1"), "text/plain", Action.NO_TTL);

    private final NodeCluster cluster;
    private final SeededRandom random;
    private long deadline;

    private WrongClocks(NodeCluster cluster, SeededRandom random) {
        this.cluster = cluster;
        this.random = random;
    }

    /** The checks of expiries, backups and histories need the right time, and a run without faults allows no error. */
    static Optional<WrongClocks> forSeed(long seed, RunOptions options, NodeCluster cluster) {
        boolean needsRightTime = cluster.profile().load().expiry() || options.backedUp() || options.undo();
        return Math.floorMod(seed, SEEDS_PER_RUN) != 4 || needsRightTime || options.watched()
                ? Optional.empty()
                : Optional.of(new WrongClocks(cluster, new SeededRandom(~seed)));
    }

    /**
     * The check of transactions finds their ids in the written rows, and rows leave out ids that are far ahead. So the
     * clocks of such a run go back only after that check.
     */
    void start() {
        long error = random.pick(ERRORS);
        int startMillis = random.below(500);
        if (cluster.transactions().isPresent()) {
            cluster.time().schedule(startMillis, () -> cluster.setClockError(Math.abs(error)));
        } else {
            cluster.time().schedule(startMillis, () -> cluster.setClockError(error));
            cluster.time().schedule(startMillis + random.between(200, 3_000), () -> cluster.setClockError(0));
        }
    }

    /** Call this after the check of the history, because these writes are not part of it. */
    Optional<String> checkRecovery() {
        cluster.invariants().onChosenRow((key, row) -> Optional.empty());
        cluster.setClockError(0);
        deadline = cluster.time().now() + MINUTE;
        int keys = cluster.profile().shape().keys();
        for (int i = 0; i < keys; i++) {
            Bytes used = cluster.key(i);
            Bytes unused = cluster.key(keys + i);
            require("a transaction with a client's id", () -> succeedsWithOneRetry(id -> transact(used, unused, id)));
            require("a write with a client's id", () -> succeedsWithOneRetry(id -> write(used, PUT, id)));
            require(
                    "a transaction",
                    () -> transact(used, unused, Optional.empty()).isEmpty());
            require("a write", () -> write(used, PUT, Optional.empty()).isEmpty());
            require(
                    "a delete",
                    () -> write(unused, new Action.Delete(), Optional.empty()).isEmpty());
        }
        // A purge needs all replicas, and a worker that is gone for good may still be one.
        if (cluster.profile().settings().times().retention().purgeGraceMillis() < MINUTE
                && cluster.map().workersWithReplicas().stream()
                        .allMatch(number -> cluster.worker(number).isPresent())) {
            require(
                    "a purge",
                    () -> IntStream.range(keys, 2 * keys).mapToObj(cluster::key).allMatch(this::isPurged));
        }
        return cluster.invariants().violation();
    }

    /** Repeats the step, because a change of the leader can still fail a request. */
    private void require(String name, BooleanSupplier step) {
        while (cluster.invariants().violation().isEmpty() && !step.getAsBoolean()) {
            cluster.runUntil(cluster.time().now() + 100, () -> false);
            if (cluster.time().now() > deadline) {
                cluster.invariants().report("stuck: " + name + " fails a minute after the clocks were corrected");
            }
        }
    }

    /** The gateways restart before the retry, which must not depend on their memory. */
    private boolean succeedsWithOneRetry(Function<Optional<OperationId>, Optional<GatewayResult>> request) {
        Optional<GatewayResult> failure =
                request.apply(idAt(cluster.pickGateway(random).time().wallClockMillis()));
        if (failure.isPresent() && failure.get() instanceof GatewayResult.NotApplied refusal) {
            cluster.gateways().forEach(SimNode::restart);
            cluster.await(MINUTE, cluster::areGatewaysReady);
            return request.apply(idAt(refusal.newestId().timeMillis() + 1)).isEmpty();
        }
        return failure.isEmpty();
    }

    private Optional<OperationId> idAt(long millis) {
        return Optional.of(OperationId.of(millis, random.nextLong(), random.nextLong()));
    }

    /** Returns the failure, if there is one. */
    private Optional<GatewayResult> write(Bytes key, Action action, Optional<OperationId> id) {
        GatewayRequest plain = GatewayRequest.of(key, action);
        GatewayResult result =
                await(cluster.pickGateway(random).submit(id.map(plain::withId).orElse(plain)));
        return result instanceof GatewayResult.Done ? Optional.empty() : Optional.ofNullable(result);
    }

    /** Returns the failure, if there is one. */
    private Optional<GatewayResult> transact(Bytes first, Bytes second, Optional<OperationId> id) {
        List<TransactionRequest.Item> writes =
                List.of(new TransactionRequest.Item(first, PUT), new TransactionRequest.Item(second, PUT));
        TransactionRequest request = new TransactionRequest(
                List.of(), writes, 0, TransactionRequest.StoredLimit.NONE, 0, 1_000, id, RequestTimeline.NONE, "");
        return await(cluster.pickGateway(random).submit(request)) instanceof TransactionOutcome.Undecided undecided
                ? Optional.of(undecided.result())
                : Optional.empty();
    }

    private <T> T await(Future<T> request) {
        cluster.runUntil(deadline + MINUTE, request::isComplete);
        if (!request.succeeded() && cluster.invariants().violation().isEmpty()) {
            cluster.invariants().report("a request has no result after the clocks were corrected: " + request);
        }
        return request.result();
    }

    private boolean isPurged(Bytes key) {
        return cluster.newestChosenRow(key).isEmpty();
    }
}
