package io.trivet.http.service;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.routing.ClientOperation;
import io.trivet.http.backend.Backend;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.backend.KeyListing;
import io.trivet.http.server.ApiRequest;
import io.vertx.core.Future;
import java.util.Optional;

/** Reads and writes single keys. All faces go through here, so they obey the same rules. */
public final class KeyValueService {
    private final Backend ports;
    private final HttpApiSettings settings;
    private final ClusterLookup names;
    private final OutcomeMapper outcomes;
    private final WorkerStorageReader storage;
    private final Reading reading;

    public KeyValueService(Backend ports, HttpApiSettings settings) {
        this.ports = ports;
        this.settings = settings;
        this.names = new ClusterLookup(ports.cluster());
        this.outcomes = new OutcomeMapper(names);
        this.storage = new WorkerStorageReader(ports, names, settings.sizes().page());
        this.reading = new Reading(ports.operations(), storage, names, outcomes);
    }

    /** How a write is to be made. */
    public record WriteOptions(Precondition condition, long timeoutMillis, Optional<OperationId> id) {
        public WriteOptions withCondition(Precondition other) {
            return new WriteOptions(other, timeoutMillis, id);
        }
    }

    public ClusterLookup names() {
        return names;
    }

    public OutcomeMapper outcomes() {
        return outcomes;
    }

    public WorkerStorageReader storage() {
        return storage;
    }

    public HttpApiSettings settings() {
        return settings;
    }

    public long wallClock() {
        return ports.wallClock().getAsLong();
    }

    /** As the fields and parameters of a call have it. */
    public WriteOptions writeOptions(ApiRequest call) {
        return new WriteOptions(
                RequestPreconditions.of(call),
                timeoutMillis(call),
                call.header(ApiHeaders.IDEMPOTENCY_KEY).map(OperationIds::idempotencyKey));
    }

    public long timeoutMillis(ApiRequest call) {
        return Durations.timeoutMillis(call.query(), settings.timeouts().requestMillis());
    }

    public Future<WriteReceipt> write(Bytes key, Operation.Action action, ApiRequest call) {
        return write(key, action, writeOptions(call));
    }

    /** Fails with a refusal unless the write was made. */
    public Future<WriteReceipt> write(Bytes key, Operation.Action action, WriteOptions options) {
        ClientOperation operation = new ClientOperation(
                key,
                action,
                options.condition(),
                RequestFingerprint.of(key, action, options.condition()),
                options.timeoutMillis(),
                options.id());
        return ports.operations()
                .submit(operation)
                .map(result -> outcomes.requireWritten(result, options.id().isPresent()));
    }

    /** Fails with a refusal unless the key is there. */
    public Future<StoredValue> read(Bytes key, ApiRequest call) {
        return reading.read(key, Reading.Terms.of(call, timeoutMillis(call)));
    }

    /** Fails with a refusal when some partition cannot be listed. */
    public Future<KeyListing.Page> list(KeyListing listing, KeyListing.Query query) {
        return listing.page(query).recover(WorkerStorageReader::toProblem);
    }

    /** What was just written, for faces that tell more of it than a write is answered. */
    public Future<StoredValue> readLinearizable(Bytes key, long timeoutMillis) {
        return reading.read(key, Reading.Terms.linearizable(timeoutMillis));
    }
}
