package io.trivet.http.endpoint;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.ProblemException;
import io.trivet.http.server.ProblemType;
import io.trivet.http.server.RequestLimiter;
import io.trivet.http.server.Route;
import io.trivet.http.service.ApiHeaders;
import io.trivet.http.service.JsonParserThread;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.KeyValueService.WriteOptions;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.http.HttpHeaders;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** The endpoint: reads the batch, has it run, and answers every operation by itself. */
public final class BatchEndpoint implements Route.Endpoint {
    /** Fields that would be a promise not kept, if they were not noticed; and where what they say belongs. */
    private static final Map<CharSequence, String> PER_OPERATION_HEADERS = Map.of(
            ApiHeaders.IDEMPOTENCY_KEY,
            "idempotency_key",
            HttpHeaders.IF_MATCH,
            "if_match",
            "If-Unmodified-Since",
            "if_match",
            HttpHeaders.IF_NONE_MATCH,
            "if_none_match");

    private final KeyValueService data;
    private final JsonParserThread parser;

    public BatchEndpoint(KeyValueService data, JsonParserThread parser) {
        this.parser = parser;
        this.data = data;
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest call) {
        PER_OPERATION_HEADERS.forEach((header, jsonField) -> {
            if (call.listHeader(header).isPresent()) {
                throw new ProblemException(
                        ProblemType.MALFORMED_HEADER,
                        header + " goes with a single operation. In a batch each has its own, as the member '"
                                + jsonField + "'. Nothing of the batch was done.");
            }
        });
        int mostValueBytes = data.settings().sizes().value();
        BatchPacer pace =
                new BatchPacer(data.timeoutMillis(call), () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
        // The run must not refer to the call: the parsed values take the place of its content in memory.
        RequestLimiter.Ticket ticket = call.ticket();
        return parser.parse(call.body(), content -> BatchReader.parse(content, mostValueBytes))
                .compose(items -> new Execution(data, items, pace, ticket).start());
    }

    /** A batch that is under way: many keys at once, and the operations on one key one after the other. */
    static final class Execution {
        /** Large values of one batch go one after the other, so that other clients get their turns between them. */
        private static final int MAX_BYTES_IN_FLIGHT = 256 << 10;

        private final KeyValueService data;
        private final List<BatchParser.BatchItem> items;
        private final ArrayDeque<Iterator<Integer>> keys = new ArrayDeque<>();
        private final BatchPacer pace;
        private final BatchResults results;
        private final Set<Bytes> keysInDoubt = new HashSet<>();
        private final Promise<ApiResponse> response = Promise.promise();
        private int underWay;
        private long bytesInFlight;
        private boolean starting;

        Execution(
                KeyValueService data,
                List<BatchParser.BatchItem> items,
                BatchPacer pace,
                RequestLimiter.Ticket ticket) {
            this.data = data;
            this.items = items;
            this.pace = pace;
            this.results =
                    new BatchResults(items.size(), data.settings().sizes().batch(), ticket);
            byKey(items).forEach(operations -> keys.add(operations.iterator()));
        }

        private static Collection<List<Integer>> byKey(List<BatchParser.BatchItem> items) {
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

        /** A loop instead of recursion: a thousand operations may be refused as soon as they start. */
        private void startMore() {
            if (starting) {
                return;
            }
            starting = true;
            while (!keys.isEmpty() && underWay < pace.parallelism() && bytesInFlight < MAX_BYTES_IN_FLIGHT) {
                startNext(keys.poll());
            }
            starting = false;
            if (underWay == 0 && !response.future().isComplete()) {
                response.complete(results.response());
            }
        }

        private void startNext(Iterator<Integer> operationsOfKey) {
            int index = operationsOfKey.next();
            BatchParser.BatchItem item = items.get(index);
            int bytes = item.action() instanceof Operation.Action.Put put
                    ? put.value().length()
                    : 0;
            long millis = pace.millisLeft();
            underWay++;
            bytesInFlight += bytes;
            Future.succeededFuture()
                    .compose(now -> keysInDoubt.contains(item.key()) ? skipAfterUnknownOutcome() : run(item, millis))
                    .onComplete(result -> {
                        underWay--;
                        bytesInFlight -= bytes;
                        pace.recordLatency(millis - pace.millisLeft());
                        if (result.failed()) {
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

        private Future<byte[]> run(BatchParser.BatchItem item, long millis) {
            if (pace.isTooLate()) {
                return Future.failedFuture(
                        new ProblemException(
                                ProblemType.UNAVAILABLE,
                                "The batch ran out of time before this operation started. Nothing was changed. Send it again."));
            }
            if (item.isRead()) {
                return data.readLinearizable(item.key(), millis).map(seen -> results.ofRead(item.key(), seen));
            }
            WriteOptions options = new WriteOptions(item.condition(), millis, item.id());
            return data.write(item.key(), item.action(), options)
                    .map(written -> BatchResults.encode(item.key(), results.ofWrite(written)));
        }

        /** What is unknown may still take effect, and would then overtake what comes after it. */
        private static Future<byte[]> skipAfterUnknownOutcome() {
            return Future.failedFuture(new ProblemException(
                    ProblemType.UNAVAILABLE,
                    "Nobody knows whether the operation before this one, on the same key, took effect; so this one was not"
                            + " begun. Settle that one first."));
        }

        private void recordFailure(int index, Throwable cause) {
            BatchParser.BatchItem item = items.get(index);
            if (cause instanceof ProblemException refusal) {
                results.set(index, BatchResults.encode(item.key(), BatchResults.ofProblem(refusal)));
                if (refusal.type().isOutcomeUnknown()) {
                    keysInDoubt.add(item.key());
                }
            } else {
                response.tryFail(cause);
            }
        }
    }
}
