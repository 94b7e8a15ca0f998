package io.trivet.http.service;

import io.trivet.auth.User;
import io.trivet.core.data.Author;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.data.Row;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.core.listing.KeyListing.Query;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.http.backend.Backend;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.Caller;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.RequestAudit;
import io.trivet.http.service.ListParameters.ResultPage;
import io.trivet.http.service.ReadResponse.Consistency;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Reads, writes and lists keys for all three APIs, so that they follow the same rules. Every outcome other than success
 * becomes a {@link ProblemException}, including a missing key. Every access first checks the {@link Caller}.
 */
public final class KeyValueService {
    private static final int MAX_SNAPSHOT_KEYS = 10_000;

    private final Backend backend;
    private final ClusterCalls calls;
    private final BiFunction<Caller, GatewayRequest, Future<GatewayResult>> operations;
    private final HttpApiSettings settings;
    private final OutcomeMapper outcomes;
    private final WorkerStorageReader storage;

    public KeyValueService(Backend backend, ClusterCalls calls, HttpApiSettings settings, LimitRegistry limits) {
        this(backend, calls, calls::submit, settings, new OutcomeMapper(backend.cluster(), limits));
    }

    private KeyValueService(
            Backend backend,
            ClusterCalls calls,
            BiFunction<Caller, GatewayRequest, Future<GatewayResult>> operations,
            HttpApiSettings settings,
            OutcomeMapper outcomes) {
        this.calls = calls;
        this.operations = operations;
        this.backend = backend;
        this.settings = settings;
        this.outcomes = outcomes;
        this.storage = new WorkerStorageReader(backend, calls);
    }

    /**
     * @param id the client's idempotency key, if it sent one
     */
    public record WriteOptions(
            Caller caller,
            Optional<RequestAudit> audit,
            Precondition condition,
            long timeoutMillis,
            Optional<OperationId> id) {
        public WriteOptions withCondition(Precondition other) {
            return new WriteOptions(caller, audit, other, timeoutMillis, id);
        }
    }

    /** Returns a service for one request, whose operations take this way instead. */
    public KeyValueService through(Backend.Operations other) {
        return new KeyValueService(backend, calls, (caller, operation) -> other.submit(operation), settings, outcomes);
    }

    public ClusterCalls calls() {
        return calls;
    }

    public ClusterInfo cluster() {
        return backend.cluster();
    }

    public WorkerStorageReader storage() {
        return storage;
    }

    public HttpApiSettings settings() {
        return settings;
    }

    /** Use this time for a decision that ends something. See {@code NodeClock.agreedMillis}. */
    public long agreedTime() {
        return backend.clock().agreedMillis();
    }

    public long wallClock() {
        return backend.clock().millis();
    }

    public boolean haveClocksJumpedSince(long millis) {
        return backend.clock().jumps().affect(millis, wallClock());
    }

    public WriteOptions writeOptions(ApiRequest request) {
        return new WriteOptions(
                request.caller(),
                request.audit(),
                PreconditionParser.of(request),
                timeoutMillis(request),
                request.header(ApiHeaders.IDEMPOTENCY_KEY).map(RequestFieldParser::idempotencyKey));
    }

    /** Returns the time that the request has left. */
    public long timeoutMillis(ApiRequest request) {
        long timeoutMillis = RequestFieldParser.timeoutMillis(
                request.query(), settings.timeouts().requestMillis());
        return Math.max(1, timeoutMillis - request.queuedMillis());
    }

    public Future<WriteReceipt> write(Bytes key, Action action, ApiRequest request) {
        return write(key, action, writeOptions(request));
    }

    public Future<WriteReceipt> write(Bytes key, Action action, WriteOptions options) {
        options.audit()
                .ifPresent(
                        audit -> audit.describeWrite(key, action, options.id()).beginChange());
        options.caller().require(key, action);
        User user = options.caller().user();
        int fingerprint = RequestFingerprint.of(key, action, options.condition());
        GatewayRequest operation = new GatewayRequest(
                key,
                action,
                options.condition(),
                user.read().covers(key) ? fingerprint : RequestFingerprint.restrictTo(user, fingerprint),
                options.timeoutMillis(),
                options.id(),
                options.caller().timeline(),
                Author.UNKNOWN);
        return operations.apply(options.caller(), operation).map(result -> {
            options.audit().ifPresent(audit -> audit.setIdempotencyKey(result.id()));
            return outcomes.requireWritten(action, result, options.id().isPresent());
        });
    }

    /** Reads at the consistency level that the request asks for. */
    public Future<ReadResponse> read(Bytes key, ApiRequest request) {
        request.caller().requireRead(key);
        long timeoutMillis = timeoutMillis(request);
        Consistency consistency =
                request.query().get("consistency").map(Consistency::of).orElse(Consistency.LINEARIZABLE);
        if (request.query().has("worker") && consistency != Consistency.LOCAL) {
            throw ProblemException.malformedParameter("'worker' requires consistency=local.");
        }
        // Session reads go to the leader, which is never behind a client. So the header is only validated.
        request.header(ApiHeaders.SEEN).ifPresent(etag -> PreconditionParser.parseSingleTag("Trivet-Seen", etag));
        if (consistency != Consistency.LOCAL) {
            return readFromLeader(request.caller(), key, consistency, timeoutMillis);
        }
        int worker = storage.worker(request.query());
        return storage.row(worker, key, timeoutMillis)
                .map(row -> requireValue(row, worker, consistency, Optional.empty()));
    }

    public Future<ReadResponse> readLinearizable(Caller caller, Bytes key, long timeoutMillis) {
        caller.requireRead(key);
        return readFromLeader(caller, key, Consistency.LINEARIZABLE, timeoutMillis);
    }

    /** The caller must already have checked the key or its prefix. The row may be a tombstone. */
    public Future<Optional<Row>> readWithHistory(Caller caller, Bytes key, long timeoutMillis) {
        GatewayRequest operation =
                GatewayRequest.of(key, Action.Get.WITH_HISTORY).withTimeoutMillis(timeoutMillis);
        return operations
                .apply(caller, operation)
                .map(result -> outcomes.requireFound(result).row());
    }

    private Future<ReadResponse> readFromLeader(Caller caller, Bytes key, Consistency consistency, long timeoutMillis) {
        GatewayRequest operation = GatewayRequest.of(key, new Action.Get()).withTimeoutMillis(timeoutMillis);
        return operations.apply(caller, operation).map(result -> {
            GatewayResult.Found found = outcomes.requireFound(result);
            return requireValue(found.row(), found.worker(), consistency, Optional.of(found.id()));
        });
    }

    private ReadResponse requireValue(
            Optional<Row> row, int worker, Consistency consistency, Optional<OperationId> id) {
        String replica = cluster().nameOf(worker);
        if (row.isPresent() && row.get().state().content() instanceof KeyState.Content.Value value) {
            return new ReadResponse(row.get().state(), value, replica, consistency, id);
        }
        ProblemException absent = new ProblemException(ProblemType.NO_SUCH_KEY, "The key does not exist.")
                .withHeader(ApiHeaders.REPLICA, replica)
                .withHeader(ApiHeaders.CONSISTENCY, consistency.text());
        throw id.map(operation -> absent.withHeader(ApiHeaders.OPERATION, operation.toString()))
                .orElse(absent);
    }

    public Future<ResultPage> list(Caller caller, KeySpan span, ListParameters parameters, long timeoutMillis) {
        return list(caller, span, parameters, settings.sizes().page(), timeoutMillis);
    }

    public Future<ResultPage> list(Caller caller, KeySpan span, ListParameters page, int bytes, long timeoutMillis) {
        caller.requireList(span.prefix());
        Query query =
                new Query(span.afterEntry(page.after()), page.limit(), page.values(), bytes, false, timeoutMillis);
        return calls.list(caller, query, ClusterCalls.pageBytes(page))
                .map(ResultPage::of)
                .recover(OutcomeMapper::mapUnavailable);
    }

    /** Returns all keys and folders of the span, as they were at one moment during this call. */
    public Future<List<ListedKey>> snapshot(Caller caller, KeySpan span, boolean values, long timeoutMillis) {
        caller.requireList(span.prefix());
        int maxBytes = settings.sizes().batch();
        return calls.snapshot(caller, new Query(span, MAX_SNAPSHOT_KEYS, values, maxBytes, true, timeoutMillis))
                .recover(OutcomeMapper::mapUnavailable)
                .compose(page -> page.more()
                        ? Future.failedFuture(new ProblemException(
                                ProblemType.CONTENT_TOO_LARGE,
                                "A snapshot is limited to " + MAX_SNAPSHOT_KEYS + " keys and " + maxBytes
                                        + " bytes. Select fewer keys, list them in pages, or take a backup."))
                        : Future.succeededFuture(page.items()));
    }
}
