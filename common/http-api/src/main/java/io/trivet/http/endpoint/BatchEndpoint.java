package io.trivet.http.endpoint;

import io.trivet.core.StartLoop;
import io.trivet.core.data.Bytes;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Caller;
import io.trivet.http.server.HttpDispatcher;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.RequestAudit;
import io.trivet.http.server.RequestMemory;
import io.trivet.http.server.RequestQueue;
import io.trivet.http.server.Route.Endpoint;
import io.trivet.http.service.ApiHeaders;
import io.trivet.http.service.JsonParserThread;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.KeyValueService.WriteOptions;
import io.trivet.http.service.OperationParser.ParsedOperation;
import io.trivet.http.service.ResultJson;
import io.trivet.http.site.HomeAdvice;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/** Serves {@code POST /v1/batch}. Each operation is atomic and gets its own result. */
public record BatchEndpoint(KeyValueService service, JsonParserThread parser, HomeAdvice homes) implements Endpoint {
    /** It is far above the size of a light batch, because the estimate also counts the objects in values. */
    private static final int MAX_PARSED_WITHOUT_TURN = 128;

    @Override
    public Future<ApiResponse> serve(ApiRequest request) {
        if (request.headers().contains(ApiHeaders.IDEMPOTENCY_KEY)) {
            throw new ProblemException(
                    ProblemType.MALFORMED_HEADER,
                    "Idempotency-Key does not apply to a batch. Nothing was changed."
                            + " Set the field 'idempotency_key' on each operation instead.");
        }
        int maxValueBytes = service.settings().sizes().value();
        BatchDeadline deadline = new BatchDeadline(
                service.timeoutMillis(request), () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        // The execution must not keep the request alive: the parsed values reuse the memory reserved for its body.
        AtomicReference<byte[]> unparsed = new AtomicReference<>(request.body());
        RequestMemory.Ticket ticket = request.ticket();
        Caller caller = request.caller();
        Optional<RequestAudit> audit = request.audit();
        boolean renewal = request.headers().contains(HttpDispatcher.RENEWAL_HEADER);
        Supplier<Future<ApiResponse>> parseAndRun = () -> parser.parse(
                        unparsed.getAndSet(null), body -> BatchParser.parse(body, maxValueBytes, renewal))
                .map(items -> authorize(items, caller))
                .compose(items -> service.calls()
                        .withWrites(
                                caller,
                                items.size(),
                                // Renewals must not wait in a queue.
                                items.stream()
                                        .filter(item -> !renewal && !item.isRead())
                                        .map(ParsedOperation::key),
                                Math.max(1, deadline.millisLeft()),
                                () -> new Execution(service, homes, caller, audit, items, deadline, ticket).start()));
        // A large batch waits for its turn unparsed. Otherwise a node would parse a whole flood only to refuse it, and
        // its garbage collector would stop it for so long that other workers take over its partitions.
        int estimate = BatchParser.estimateOperations(request.body());
        return renewal || estimate <= MAX_PARSED_WITHOUT_TURN
                ? parseAndRun.get()
                : service.calls().withOperations(caller, estimate, Math.max(1, deadline.millisLeft()), parseAndRun);
    }

    /** One forbidden operation rejects the whole batch before any of it runs. */
    private static List<ParsedOperation> authorize(List<ParsedOperation> items, Caller caller) {
        items.forEach(item -> caller.require(item.key(), item.action()));
        return items;
    }

    /** Runs one batch: different keys in parallel, and the operations on each key in order. */
    private static final class Execution {
        /** Makes large values run one at a time, so that other clients are served in between. */
        private static final int MAX_BYTES_IN_FLIGHT = 256 << 10;

        /** A guess, because the size of a value is unknown until it has been read. */
        private static final int BYTES_PER_READ = 1 << 10;

        private final KeyValueService service;
        private final HomeAdvice homes;
        private final Caller caller;
        private final Optional<RequestAudit> batchAudit;
        private final List<ParsedOperation> items;
        private final ArrayDeque<Iterator<Integer>> keys = new ArrayDeque<>();
        private final StartLoop loop = new StartLoop();
        private final BatchDeadline deadline;
        private final BatchResults results;
        private final Set<Bytes> keysInDoubt = new HashSet<>();
        private final Promise<ApiResponse> response = Promise.promise();
        private int inFlight;
        private long bytesInFlight;

        Execution(
                KeyValueService service,
                HomeAdvice homes,
                Caller caller,
                Optional<RequestAudit> batchAudit,
                List<ParsedOperation> items,
                BatchDeadline deadline,
                RequestMemory.Ticket ticket) {
            this.service = service;
            this.homes = homes.forOneBatch();
            this.caller = caller;
            this.batchAudit = batchAudit;
            this.items = items;
            this.deadline = deadline;
            this.results =
                    new BatchResults(items.size(), service.settings().sizes().batch(), ticket);
            byKey(items).forEach(operations -> keys.add(operations.iterator()));
        }

        private static Collection<List<Integer>> byKey(List<ParsedOperation> items) {
            Map<Bytes, List<Integer>> byKey = new LinkedHashMap<>();
            for (int i = 0; i < items.size(); i++) {
                byKey.computeIfAbsent(items.get(i).key(), key -> new ArrayList<>())
                        .add(i);
            }
            return byKey.values();
        }

        Future<ApiResponse> start() {
            startMore();
            return response.future();
        }

        private void startMore() {
            loop.runWhile(
                    () -> !keys.isEmpty() && inFlight < parallelism() && bytesInFlight < MAX_BYTES_IN_FLIGHT,
                    () -> startNext(keys.poll()));
            if (inFlight == 0 && keys.isEmpty() && !response.future().isComplete()) {
                response.complete(results.response());
            }
        }

        private int parallelism() {
            return deadline.isNear()
                    ? RequestQueue.MIN_PARALLELISM
                    : caller.turn().parallelism();
        }

        private void startNext(Iterator<Integer> operationsOfKey) {
            int index = operationsOfKey.next();
            ParsedOperation item = items.get(index);
            int bytes = item.isRead() ? BYTES_PER_READ : service.calls().replicatedBytes(item.key(), item.action());
            long millis = deadline.millisLeft();
            Optional<RequestAudit> audit = batchAudit
                    .filter(batch -> !item.isRead())
                    .map(batch -> batch.forOperation(index).describeWrite(item.key(), item.action(), item.id()));
            inFlight++;
            bytesInFlight += bytes;
            Future.succeededFuture()
                    .compose(now ->
                            keysInDoubt.contains(item.key()) ? skipAfterUnknownOutcome() : run(item, millis, audit))
                    .onComplete(result -> {
                        inFlight--;
                        bytesInFlight -= bytes;
                        deadline.record(millis - deadline.millisLeft());
                        if (result.failed()) {
                            audit.ifPresent(write -> write.fail(result.cause()));
                            recordFailure(index, result.cause());
                        } else {
                            results.set(index, result.result());
                        }
                        if (operationsOfKey.hasNext()) {
                            keys.addFirst(operationsOfKey);
                        }
                        startMore();
                    });
        }

        private Future<byte[]> run(ParsedOperation item, long millis, Optional<RequestAudit> audit) {
            if (deadline.isTooLate()) {
                return Future.failedFuture(new ProblemException(
                        ProblemType.UNAVAILABLE,
                        "The batch ran out of time before this operation started. Nothing was changed."
                                + " Retry the operation."));
            }
            if (item.isRead()) {
                return service.readLinearizable(caller, item.key(), millis)
                        .map(stored -> results.ofRead(item.key(), stored));
            }
            WriteOptions options = new WriteOptions(caller, audit, item.condition(), millis, item.id());
            return service.write(item.key(), item.action(), options)
                    .recover(cause -> homes.advise(cause, item.key()))
                    .map(receipt -> {
                        audit.ifPresent(write -> write.succeed(ResultJson.statusOf(receipt.reply())));
                        return BatchResults.encode(item.key(), results.ofWrite(item.action(), receipt));
                    });
        }

        /** A write with an unknown outcome may still take effect, and would then be applied out of order. */
        private static Future<byte[]> skipAfterUnknownOutcome() {
            return Future.failedFuture(new ProblemException(
                    ProblemType.UNAVAILABLE,
                    "This operation was skipped, because an earlier write to the same key has an unknown"
                            + " outcome. Retry that write first."));
        }

        private void recordFailure(int index, Throwable cause) {
            ParsedOperation item = items.get(index);
            if (cause instanceof ProblemException problem) {
                results.set(index, BatchResults.encode(item.key(), BatchResults.ofProblem(problem)));
                if (problem.type().status() >= 500 && problem.type() != ProblemType.DISK_FULL) {
                    caller.turn().recordUnavailable();
                }
                if (problem.type().isOutcomeUnknown()) {
                    keysInDoubt.add(item.key());
                }
            } else {
                response.tryFail(cause);
            }
        }
    }
}
