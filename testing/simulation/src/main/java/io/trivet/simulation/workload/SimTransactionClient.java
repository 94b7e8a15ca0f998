package io.trivet.simulation.workload;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Condition;
import io.trivet.core.data.Decision;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.RowStamp;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.routing.RequestTimeline;
import io.trivet.core.transaction.TransactionOutcome;
import io.trivet.core.transaction.TransactionRequest;
import io.trivet.core.transaction.TransactionRequest.StoredLimit;
import io.trivet.simulation.run.SeededRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Runs random transactions one at a time. It often freezes or restarts its gateway in the middle of one, and retries
 * at another gateway with the same id.
 */
final class SimTransactionClient {
    private static final int MAX_SUBMISSIONS = 4;
    private static final int MAX_KEYS = 3;

    private final TestedCluster cluster;
    private final TransactionHistory history;
    private final SeededRandom random;
    private final Map<Bytes, RowStamp> etags = new HashMap<>();
    private final int gatewayFaultOdds;
    private final int patienceMillis;
    private int remaining;

    /** Counts the submissions of all transactions, so that a late response or timeout is ignored. */
    private int awaited;

    SimTransactionClient(TestedCluster cluster, SeededRandom random, int transactions) {
        this.cluster = cluster;
        this.history = cluster.transactions().orElseThrow();
        this.random = random;
        this.remaining = transactions;
        this.gatewayFaultOdds = random.pick(List.of(4, 20, 1_000));
        this.patienceMillis = random.pick(List.of(40, 150, 900));
    }

    void start() {
        cluster.time().schedule(random.below(60), this::nextTransaction);
    }

    private void nextTransaction() {
        if (remaining-- <= 0) {
            cluster.clientDone();
            return;
        }
        List<TransactionRequest.Item> operations = new ArrayList<>();
        someKeys(0).forEach(key -> operations.add(new TransactionRequest.Item(key, randomWrite())));
        someKeys(operations.isEmpty() ? 2 : 0)
                .forEach(key -> operations.add(new TransactionRequest.Item(key, new Operation.Action.Get())));
        List<Condition> conditions = random.oneIn(2)
                ? List.of()
                : someKeys(1).stream().limit(2).map(this::randomCondition).toList();
        // A small limit leaves some values out of the first attempt, and declines some transactions.
        int maxReadBytes = random.oneIn(8) ? random.between(4, 14) : 1_000;
        StoredLimit small = new StoredLimit(random.between(2, 6), random.between(8, 20), false);
        StoredLimit stored = random.oneIn(8) ? random.pick(List.of(small, small.forLargeValues())) : StoredLimit.NONE;
        cluster.counters().transactions++;
        TransactionRequest request = new TransactionRequest(
                conditions,
                operations,
                maxReadBytes,
                stored,
                history.nextNumber(),
                cluster.profile().timeoutMillis(random.pick(List.of(100, 700, 700))),
                Optional.empty(),
                RequestTimeline.NONE,
                cluster.versions().begin(history.nextNumber(), operations));
        Optional<OperationId> id = random.below(4) < cluster.profile().load().clientIdQuarters() + 1
                ? Optional.of(OperationId.of(
                        cluster.pickGateway(random).time().wallClockMillis(), random.nextLong(), random.nextLong()))
                : Optional.empty();
        submit(history.begin(request, cluster.nowMicros()), id, 1);
    }

    private List<Bytes> someKeys(int min) {
        List<Bytes> keys = new ArrayList<>();
        IntStream.range(0, cluster.profile().shape().keys())
                .forEach(number -> keys.add(random.below(number + 1), cluster.key(number)));
        return keys.subList(0, random.between(min, Math.min(MAX_KEYS, keys.size())));
    }

    private Operation.Action randomWrite() {
        if (cluster.profile().shape().keys() == 2) {
            // Keys must come and go often, so that it can happen between the two reads of a transaction.
            return random.oneIn(2) ? new Operation.Action.Delete() : RandomOperations.put(random, cluster);
        }
        return switch (random.below(4)) {
            case 0 -> new Operation.Action.Delete();
            case 1 -> randomIncrement();
            default -> RandomOperations.put(random, cluster);
        };
    }

    private Operation.Action randomIncrement() {
        int delta = random.pick(List.of(1, 2, -2));
        return new Operation.Action.Increment(
                delta, Operation.Action.NO_TTL, random.oneIn(6) ? 100 : Long.MAX_VALUE, 0);
    }

    private Condition randomCondition(Bytes key) {
        return new Condition.Matches(
                key,
                switch (random.below(5)) {
                    case 0 -> Precondition.ifAbsent();
                    case 1 -> Precondition.ifMatch(etags.getOrDefault(key, RowStamp.NONE));
                    case 2 -> Precondition.ifNextVersion(random.between(1, 3));
                    default -> Precondition.ifPresent();
                });
    }

    private void submit(TransactionHistory.Sent sent, Optional<OperationId> id, int submission) {
        ClientGateway gateway = cluster.pickGateway(random);
        TransactionRequest plain = sent.request;
        TransactionRequest request = new TransactionRequest(
                plain.conditions(),
                plain.operations(),
                plain.maxReadBytes(),
                plain.stored(),
                plain.fingerprint(),
                plain.timeoutMillis(),
                id,
                RequestTimeline.NONE,
                plain.user());
        cluster.trace().add(() -> "transaction " + plain.fingerprint() + " at " + gateway + ": " + request);
        int number = ++awaited;
        gateway.submit(request)
                .onFailure(bug -> cluster.invariants().report("a transaction failed with " + bug))
                .onSuccess(result -> {
                    cluster.trace()
                            .add(() -> "transaction " + plain.fingerprint() + " at " + gateway + " ends: " + result);
                    if (result instanceof TransactionOutcome.Undecided) {
                        countFailure();
                    }
                    if (number == awaited) {
                        onResult(sent, id, submission, result);
                    }
                });
        int waitMillis = id.isPresent() && submission < MAX_SUBMISSIONS ? patienceMillis : 900;
        cluster.time().schedule(cluster.profile().timeoutMillis(waitMillis), () -> {
            if (number == awaited) {
                countFailure();
                retryOrEnd(sent, id, submission);
            }
        });
        if (random.oneIn(gatewayFaultOdds)) {
            cluster.time().schedule(random.below(60), () -> disturb(gateway));
        }
    }

    /** In all other runs, this client causes failures itself. */
    private void countFailure() {
        if (cluster.profile().hasRealLimits()) {
            cluster.counters().failed++;
        }
    }

    private void disturb(ClientGateway gateway) {
        if (cluster.isHealed() || cluster.profile().hasRealLimits()) {
            return;
        }
        if (random.oneIn(4)) {
            gateway.restart();
        } else {
            gateway.time().pause(cluster.time().now() + random.between(10, 400));
        }
    }

    private void onResult(
            TransactionHistory.Sent sent, Optional<OperationId> id, int submission, TransactionOutcome result) {
        switch (result) {
            // The limits on sizes hold only for this submission.
            case TransactionOutcome.TooLarge large -> onResult(sent, id, submission, refusal(large.id()));
            case TransactionOutcome.Decided decided
            when decided.decision().kind() == Decision.Kind.RESULT_TOO_LARGE ->
                onResult(sent, id, submission, refusal(decided.id()));
            case TransactionOutcome.Decided decided -> {
                sent.onDecided(decided, cluster.nowMicros());
                decided.writes().forEach((key, reply) -> etags.put(key, reply.etag()));
                if (decided.decision().isCommitted()) {
                    decided.writes().forEach(cluster::onWritten);
                    cluster.counters().committed++;
                }
                if (decided.replayed()) {
                    cluster.counters().replayed++;
                }
                end();
            }
            case TransactionOutcome.IdReused _ ->
                cluster.invariants().report("a retry was taken for another transaction: " + sent.request);
            case TransactionOutcome.Undecided(GatewayResult.NotApplied _)
            when submission == 1 -> {
                sent.onRefused();
                end();
            }
            case TransactionOutcome.Undecided(GatewayResult last) ->
                retryOrEnd(sent, id.or(() -> Optional.of(last.id())), submission);
        }
    }

    private static TransactionOutcome refusal(OperationId id) {
        return new TransactionOutcome.Undecided(new GatewayResult.NotApplied(id, GatewayResult.Reason.OVERLOADED));
    }

    private void retryOrEnd(TransactionHistory.Sent sent, Optional<OperationId> id, int submission) {
        if (id.isPresent() && submission < MAX_SUBMISSIONS) {
            submit(sent, id, submission + 1);
        } else {
            end();
        }
    }

    private void end() {
        awaited++;
        cluster.think(random, this::nextTransaction);
    }
}
