package io.trivet.http.transaction;

import io.trivet.auth.User;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Condition;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.OperationId;
import io.trivet.core.transaction.TransactionOutcome;
import io.trivet.core.transaction.TransactionRequest;
import io.trivet.core.transaction.TransactionRequest.Item;
import io.trivet.core.transaction.TransactionRequest.StoredLimit;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Caller;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.RequestAudit;
import io.trivet.http.server.RequestMemory;
import io.trivet.http.server.Route.Endpoint;
import io.trivet.http.service.ApiHeaders;
import io.trivet.http.service.JsonParserThread;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.RequestFieldParser;
import io.trivet.http.service.RequestFingerprint;
import io.trivet.http.service.ResultJson;
import io.trivet.http.site.HomeAdvice;
import io.trivet.http.transaction.TransactionParser.ParsedTransaction;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Serves {@code POST /v1/txn}. All operations take effect together, or none does. */
public final class TransactionEndpoint implements Endpoint {
    /** A transaction may claim keys with this many of the largest values. */
    private static final int MAX_STORED_VALUES = 8;

    private static final int DEFAULT_VALUE_BYTES = 1 << 20;

    private final KeyValueService service;
    private final JsonParserThread parser;
    private final TransactionMetrics metrics;
    private final HomeAdvice homes;
    private final int maxValueBytes;

    public TransactionEndpoint(
            KeyValueService service, JsonParserThread parser, TransactionMetrics metrics, HomeAdvice homes) {
        this.service = service;
        this.parser = parser;
        this.metrics = metrics;
        this.homes = homes;
        this.maxValueBytes = service.settings().sizes().value();
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest request) {
        long deadline = nowMillis() + service.timeoutMillis(request);
        // The callbacks must not keep the request alive: the parsed values reuse the memory reserved for its body.
        Caller caller = request.caller();
        Optional<RequestAudit> audit = request.audit();
        RequestMemory.Ticket ticket = request.ticket();
        Optional<String> idempotencyKey = request.header(ApiHeaders.IDEMPOTENCY_KEY);
        return parser.parse(request.body(), body -> TransactionParser.parse(body, maxValueBytes))
                .map(parsed -> authorize(parsed, caller, idempotencyKey, deadline))
                .compose(transaction -> service.calls()
                        .withWrites(
                                caller, transaction.weight(), writtenKeys(transaction), deadline - nowMillis(), () -> {
                                    long millisLeft = Math.max(1, deadline - nowMillis());
                                    return run(
                                            transaction.withLimits(maxValueBytes, transaction.stored(), millisLeft),
                                            caller,
                                            audit,
                                            ticket);
                                }));
    }

    private static Stream<Bytes> writtenKeys(TransactionRequest transaction) {
        return transaction.operations().stream().filter(item -> !item.isRead()).map(item -> item.key());
    }

    private static long nowMillis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    private TransactionRequest authorize(
            ParsedTransaction parsed, Caller caller, Optional<String> idempotencyKey, long deadline) {
        List<Item> operations = parsed.operations();
        parsed.conditions().forEach(condition -> caller.requireRead(condition.key()));
        operations.forEach(item -> caller.require(item.key(), item.action()));

        User user = caller.user();
        // A replay can reveal a decision about keys that this user may not read, so bind the fingerprint to the user.
        boolean readsAll = user.read().covers(Bytes.EMPTY);
        int fingerprint = RequestFingerprint.of(parsed.conditions(), operations);
        Optional<OperationId> id = idempotencyKey
                .filter(text -> !operations.stream().allMatch(Item::isRead))
                .map(RequestFieldParser::idempotencyKey);
        return new TransactionRequest(
                parsed.conditions(),
                operations,
                maxValueBytes,
                storedLimit(maxValueBytes, parsed.conditions(), operations),
                readsAll ? fingerprint : RequestFingerprint.restrictTo(user, fingerprint),
                Math.max(1, deadline - nowMillis()),
                id,
                caller.timeline(),
                caller.author());
    }

    /** The total is measured only after one value has exceeded its limit, so smaller values must fit in together. */
    public static StoredLimit storedLimit(int maxValueBytes, List<Condition> conditions, List<Item> operations) {
        long totalBytes = (long) MAX_STORED_VALUES * Math.max(maxValueBytes, DEFAULT_VALUE_BYTES);
        long keys = Stream.concat(
                        conditions.stream().map(Condition::key),
                        operations.stream().map(Item::key))
                .distinct()
                .count();
        int bytesPerKey = (int) Math.min(KeyState.Content.LARGE_BYTES, totalBytes / Math.max(1, keys));
        return new StoredLimit(bytesPerKey, totalBytes, false);
    }

    /** Turns errors into responses. A failed future would add a line for the whole request to the audit log. */
    private Future<ApiResponse> run(
            TransactionRequest transaction,
            Caller caller,
            Optional<RequestAudit> requestAudit,
            RequestMemory.Ticket ticket) {
        TransactionAudit audit = new TransactionAudit();
        return Future.succeededFuture()
                .compose(now -> {
                    int elements = transaction.conditions().size()
                            + transaction.operations().size();
                    requestAudit.ifPresent(request -> audit.begin(request, transaction));
                    ticket.reserveResponse((long) elements * ResultJson.BYTES_PER_OPERATION);
                    return service.calls().run(caller, transaction);
                })
                .map(result -> respond(transaction, result, audit))
                .recover(failure -> homes.advise(failure, caller))
                .recover(failure -> {
                    audit.fail(failure);
                    return failure instanceof ProblemException problem
                            ? Future.succeededFuture(problem.toResponse())
                            : Future.failedFuture(failure);
                })
                .andThen(done -> ticket.count(done.succeeded() ? done.result().body().length : 0));
    }

    private ApiResponse respond(TransactionRequest transaction, TransactionOutcome result, TransactionAudit audit) {
        metrics.record(result);
        audit.setId(TransactionResponses.idOf(result));
        TransactionOutcome.Decided committed = TransactionResponses.requireCommitted(transaction, result);
        audit.succeed(committed);
        return TransactionResponses.committed(transaction, committed);
    }
}
