package io.trivet.worker;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.leader.Leader;
import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Row;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads keys at their leaders as a client would. */
final class LaneReads {
    private static final long READ_TIMEOUT_MILLIS = 5_000;
    private static final int NO_GATEWAY = 0;

    private final Scheduler scheduler;

    LaneReads(Scheduler scheduler) {
        this.scheduler = scheduler;
    }

    /** Fails when one of them cannot be read: a list with a hole would be wrong. */
    Future<SortedMap<Bytes, Optional<Row>>> readAll(SortedMap<Bytes, Leader> keys) {
        SortedMap<Bytes, Optional<Row>> rows = new TreeMap<>();
        List<Future<Void>> reads = new ArrayList<>();
        for (Map.Entry<Bytes, Leader> key : keys.entrySet()) {
            reads.add(key.getValue()
                    .execute(readRequest(key.getKey()))
                    .compose(LaneReads::rowOf)
                    .onSuccess(row -> rows.put(key.getKey(), row))
                    .mapEmpty());
        }
        return Future.all(reads).map(all -> rows);
    }

    private OperationRequest readRequest(Bytes key) {
        Operation read = new Operation(
                OperationId.NONE, key, new Operation.Action.Get(), Precondition.NONE, 0, NO_GATEWAY, OperationId.NONE);
        return new OperationRequest(0, read, false, false, scheduler.nowMillis() + READ_TIMEOUT_MILLIS, 0);
    }

    private static Future<Optional<Row>> rowOf(OperationResponse response) {
        return response.outcome() instanceof OperationOutcome.Found found
                ? Future.succeededFuture(found.row())
                : Future.failedFuture("a key could not be read: " + response.outcome());
    }
}
