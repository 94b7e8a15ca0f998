package io.trivet.http.service;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Row;
import io.trivet.core.routing.ClientOperation;
import io.trivet.core.routing.OperationResult;
import io.trivet.http.backend.Backend;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.vertx.core.Future;
import java.util.Optional;

/** Reads of single keys, at each consistency. */
final class Reading {
    private static final String WORKER = "worker";

    private final Backend.Operations operations;
    private final WorkerStorageReader stores;
    private final ClusterLookup names;
    private final OutcomeMapper outcomes;

    Reading(Backend.Operations operations, WorkerStorageReader stores, ClusterLookup names, OutcomeMapper outcomes) {
        this.operations = operations;
        this.stores = stores;
        this.names = names;
        this.outcomes = outcomes;
    }

    /** @param worker whose store is read, if only one is */
    record Terms(StoredValue.Consistency consistency, Optional<String> worker, long timeoutMillis) {
        static Terms linearizable(long timeoutMillis) {
            return new Terms(StoredValue.Consistency.LINEARIZABLE, Optional.empty(), timeoutMillis);
        }

        static Terms of(ApiRequest call, long timeoutMillis) {
            StoredValue.Consistency consistency = call.query()
                    .get("consistency")
                    .map(StoredValue.Consistency::of)
                    .orElse(StoredValue.Consistency.LINEARIZABLE);
            Optional<String> worker = call.query().get(WORKER);
            if (worker.isPresent() && consistency != StoredValue.Consistency.LOCAL) {
                throw new ProblemException(
                        ProblemType.MALFORMED_PARAMETER,
                        "'worker' goes with consistency=local: others ask the leader.");
            }
            // The leader, which is asked, has seen all that any client has; the field need only be well-formed.
            call.header(ApiHeaders.SEEN).ifPresent(seen -> RequestPreconditions.parseSingleTag("Trivet-Seen", seen));
            return new Terms(consistency, worker, timeoutMillis);
        }
    }

    Future<StoredValue> read(Bytes key, Terms terms) {
        return terms.consistency() == StoredValue.Consistency.LOCAL ? local(key, terms) : leader(key, terms);
    }

    private Future<StoredValue> leader(Bytes key, Terms terms) {
        ClientOperation submission =
                ClientOperation.of(key, new Operation.Action.Get()).withTimeoutMillis(terms.timeoutMillis());
        return operations.submit(submission).map(result -> {
            OperationResult.Found found = outcomes.requireFound(result);
            return seen(found.row(), names.nameOf(found.worker()), terms.consistency(), Optional.of(found.id()));
        });
    }

    private Future<StoredValue> local(Bytes key, Terms terms) {
        int worker = stores.worker(terms.worker());
        return stores.row(worker, key, terms.timeoutMillis())
                .map(row -> seen(row, names.nameOf(worker), StoredValue.Consistency.LOCAL, Optional.empty()));
    }

    private static StoredValue seen(
            Optional<Row> row, String replica, StoredValue.Consistency consistency, Optional<OperationId> id) {
        if (row.isPresent() && row.get().state().content() instanceof KeyState.Content.Value value) {
            return new StoredValue(row.get().state(), value, replica, consistency, id);
        }
        ProblemException absent = new ProblemException(ProblemType.NO_SUCH_KEY, "There is no such key.")
                .withHeader(ApiHeaders.REPLICA, replica)
                .withHeader(ApiHeaders.CONSISTENCY, consistency.text());
        throw id.map(operation -> absent.withHeader(ApiHeaders.OPERATION, operation.toString()))
                .orElse(absent);
    }
}
