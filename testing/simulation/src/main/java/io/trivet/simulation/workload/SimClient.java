package io.trivet.simulation.workload;

import io.trivet.core.data.Author;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.transaction.TransactionRequest;
import io.trivet.simulation.answer.AnswerCheck;
import io.trivet.simulation.history.CallResult;
import io.trivet.simulation.run.SeededRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs random operations and lists one at a time. It sometimes retries an operation at a random gateway. */
final class SimClient {
    private static final int TIMEOUT_MILLIS = 900;
    private static final int OPERATIONS_PER_LIST = 16;

    private final TestedCluster cluster;
    private final SeededRandom random;
    private final Map<Bytes, RowStamp> etags = new HashMap<>();
    private int remaining;

    SimClient(TestedCluster cluster, SeededRandom random, int operations) {
        this.cluster = cluster;
        this.random = random;
        this.remaining = operations;
    }

    static void delete(TestedCluster cluster, SeededRandom random, Bytes key) {
        SimClient client = new SimClient(cluster, random, 0);
        cluster.clientStarted();
        RandomOperations.Choice choice =
                new RandomOperations.Choice(key, new Operation.Action.Delete(), Precondition.NONE);
        client.submit(client.new PendingOperation(choice), Optional.empty());
    }

    void start() {
        cluster.time().schedule(random.below(60), this::nextOperation);
    }

    private void nextOperation() {
        if (remaining-- <= 0) {
            cluster.clientDone();
            return;
        }
        if (random.oneIn(cluster.transactions().isPresent() ? OPERATIONS_PER_LIST / 4 : OPERATIONS_PER_LIST)) {
            SimList.runAny(cluster, random).onSuccess(listed -> think());
            return;
        }
        RandomOperations.Choice choice = RandomOperations.choose(random, cluster, etags);
        submit(new PendingOperation(choice), Optional.empty());
    }

    /** One call in the history, which may take several submissions. */
    private final class PendingOperation {
        private final RandomOperations.Choice choice;
        private final int number;
        private final String user;
        private final long invoked = cluster.nowMicros();
        private final long fencingNumberBefore;
        private boolean ended;
        private int submissions;

        PendingOperation(RandomOperations.Choice choice) {
            this.choice = choice;
            this.fencingNumberBefore = cluster.fencing().highest(choice.key(), choice.action());
            this.number = cluster.beginOperation(choice.key(), choice.action(), choice.condition());
            this.user = cluster.versions()
                    .begin(number, List.of(new TransactionRequest.Item(choice.key(), choice.action())));
        }
    }

    private void submit(PendingOperation operation, Optional<OperationId> id) {
        ClientGateway gateway = cluster.pickGateway(random);
        int submission = ++operation.submissions;
        boolean clientChoosesId =
                id.isPresent() || random.below(4) < cluster.profile().load().clientIdQuarters();
        OperationId used = id.orElseGet(
                () -> OperationId.of(gateway.time().wallClockMillis(), random.nextLong(), random.nextLong()));
        GatewayRequest plain = GatewayRequest.of(operation.choice.key(), operation.choice.action())
                .withCondition(operation.choice.condition())
                .withFingerprint(operation.number)
                .withAuthor(new Author(operation.user, 0));
        cluster.trace()
                .add(() -> "client " + operation.number + " at " + gateway + ": " + operation.choice
                        + (clientChoosesId ? " id " + used : ""));
        gateway.submit(clientChoosesId ? plain.withId(used) : plain)
                .onSuccess(result -> onResult(operation, submission, result));
        cluster.time()
                .schedule(
                        cluster.profile().timeoutMillis(TIMEOUT_MILLIS),
                        () -> onTimeout(operation, submission, clientChoosesId ? Optional.of(used) : Optional.empty()));
    }

    private void onResult(PendingOperation operation, int submission, GatewayResult result) {
        if (operation.ended || operation.submissions != submission) {
            return;
        }
        cluster.trace().add(() -> "client " + operation.number + " receives " + result);
        cluster.digest().addClientResult(operation.number, result);
        cluster.fencing()
                .check(operation.choice.key(), operation.fencingNumberBefore, result)
                .ifPresent(cluster.invariants()::report);
        if (result instanceof GatewayResult.Unknown && operation.choice.action() instanceof Operation.Action.Get) {
            cluster.invariants().report("a read ends as unknown: " + operation.choice);
        }
        if (result instanceof GatewayResult.Done done) {
            cluster.onWritten(operation.choice.key(), done.reply());
            end(operation, new CallResult.Wrote(done.reply()));
            etags.put(operation.choice.key(), done.reply().etag());
        } else if (result instanceof GatewayResult.Found found) {
            end(operation, read(operation, found.row()));
        } else if (result instanceof GatewayResult.NotApplied && submission == 1) {
            end(operation, CallResult.FAILED);
        } else {
            retryOrGiveUp(operation, Optional.of(result.id()));
        }
    }

    private CallResult read(PendingOperation operation, Optional<Row> row) {
        row.ifPresent(found -> etags.put(operation.choice.key(), found.state().etag()));
        AnswerCheck.Request request =
                new AnswerCheck.Request("GET", operation.invoked, cluster.nowMicros(), operation.choice);
        cluster.answers().addPage(request, SimAnswers.pageOf(operation.choice.key(), row));
        return CallResult.found(row);
    }

    private void onTimeout(PendingOperation operation, int submission, Optional<OperationId> id) {
        if (!operation.ended && operation.submissions == submission) {
            retryOrGiveUp(operation, id);
        }
    }

    /** A retry is safe only if the client knows the operation's id. */
    private void retryOrGiveUp(PendingOperation operation, Optional<OperationId> id) {
        if (id.isPresent() && operation.submissions < 3 && random.oneIn(2)) {
            cluster.counters().retried++;
            submit(operation, id);
        } else {
            end(operation, CallResult.UNKNOWN);
        }
    }

    private void end(PendingOperation operation, CallResult result) {
        operation.ended = true;
        cluster.finishOperation(operation.number, result);
        think();
    }

    private void think() {
        cluster.think(random, this::nextOperation);
    }
}
