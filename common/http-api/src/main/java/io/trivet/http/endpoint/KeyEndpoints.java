package io.trivet.http.endpoint;

import static io.trivet.http.server.ProblemException.malformedParameter;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.data.Precondition;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.QueryParameters;
import io.trivet.http.service.AcksAllWaiter;
import io.trivet.http.service.ApiHeaders;
import io.trivet.http.service.KeyValueService;
import io.trivet.http.service.KeyValueService.WriteOptions;
import io.trivet.http.service.PreconditionParser;
import io.trivet.http.service.RequestFieldParser;
import io.trivet.http.service.WriteReceipt;
import io.vertx.core.Future;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Reads and writes keys at {@code /v1/kv}, where values are raw bytes. */
public record KeyEndpoints(KeyValueService service, AcksAllWaiter replication) {
    private static final String INCREMENT = "increment";
    private static final String TOUCH = "touch";
    private static final Set<String> TOUCH_PARAMETERS = Set.of(TOUCH, "ttl", "timeout");
    private static final Set<String> INCREMENT_PARAMETERS = Set.of(INCREMENT, "ttl", "min", "max", "acks", "timeout");
    private static final Set<String> SHORT_INCREMENT_PARAMETERS = Set.of("by", "ttl", "min", "max", "acks", "timeout");

    public Future<ApiResponse> get(ApiRequest request) {
        Precondition condition = PreconditionParser.of(request);
        return service.read(key(request), request)
                .map(stored -> request.query().has("versions")
                        ? stored.toVersionsResponse(condition, service.wallClock())
                        : stored.toResponse(condition, service.wallClock()));
    }

    public Future<ApiResponse> put(ApiRequest request) {
        Bytes key = key(request);
        long ttlMillis = RequestFieldParser.ttlMillis(request.query()).orElse(Action.NO_TTL);
        Action put = new Action.Put(Bytes.of(request.body()), RequestFieldParser.mediaType(request), ttlMillis);
        return writeWithAcks(key, put, request, receipt -> ApiResponse.of(receipt.created() ? 201 : 200));
    }

    public Future<ApiResponse> delete(ApiRequest request) {
        return service.write(key(request), new Action.Delete(), request)
                .map(receipt -> receipt.addHeadersWithEtag(ApiResponse.of(204)));
    }

    public Future<ApiResponse> post(ApiRequest request) {
        QueryParameters query = request.query();
        if (query.has(TOUCH)) {
            query.allowOnly(TOUCH_PARAMETERS);
            return touch(request);
        }
        if (query.has(INCREMENT)) {
            query.allowOnly(INCREMENT_PARAMETERS);
            return increment(request, INCREMENT);
        }
        throw malformedParameter("A POST to a key needs ?increment=1 or ?touch&ttl=60s. To store a value, use PUT.");
    }

    /** Serves the short form {@code POST /v1/kv/{key}/increment?by=n}, for keys without a slash. */
    public Future<ApiResponse> postIncrement(ApiRequest request) {
        if (request.query().has(INCREMENT) || request.query().has(TOUCH)) {
            // The query names the action, so "/increment" is part of the key.
            return post(request.withPathVariable(request.pathVariable() + "/increment"));
        }
        request.query().allowOnly(SHORT_INCREMENT_PARAMETERS);
        return increment(request, "by");
    }

    private Future<ApiResponse> touch(ApiRequest request) {
        long ttlMillis = RequestFieldParser.ttlMillis(request.query())
                .orElseThrow(() -> malformedParameter("'touch' requires 'ttl', for example ?touch&ttl=60s."));
        return service.write(key(request), new Action.Touch(ttlMillis), request)
                .map(receipt -> receipt.addHeadersWithEtag(ApiResponse.of(200)));
    }

    private Future<ApiResponse> increment(ApiRequest request, String deltaParameter) {
        Bytes key = key(request);
        QueryParameters query = request.query();
        Action increment = RequestFieldParser.increment(
                query.get(deltaParameter).filter(text -> !text.isEmpty()).map(text -> number(deltaParameter, text)),
                query.get("ttl").map(RequestFieldParser::ttlMillis),
                query.get("max").map(text -> number("max", text)),
                query.get("min").map(text -> number("min", text)));
        return writeWithAcks(key, increment, request, receipt -> {
            String counter = Long.toString(receipt.reply().counter());
            return ApiResponse.text(receipt.created() ? 201 : 200, counter);
        });
    }

    /**
     * With {@code ?acks=all}, waits for all replicas until the timeout. The write is already committed by then, so a
     * missing replica is reported in a header and is not an error.
     */
    private Future<ApiResponse> writeWithAcks(
            Bytes key, Action action, ApiRequest request, Function<WriteReceipt, ApiResponse> toResponse) {
        boolean waitForAll = wantsAllAcks(request.query());
        WriteOptions options = service.writeOptions(request);
        long startNanos = System.nanoTime();
        return service.write(key, action, options).compose(receipt -> {
            ApiResponse response = toResponse.apply(receipt);
            if (!waitForAll) {
                return Future.succeededFuture(receipt.addHeadersWithEtag(response));
            }
            long spentMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
            return replication
                    .awaitAll(key, receipt.reply().etag(), Math.max(1, options.timeoutMillis() - spentMillis))
                    .map(acks -> receipt.addHeadersWithEtag(response.withHeader(ApiHeaders.REPLICAS, acks.toString())));
        });
    }

    private static boolean wantsAllAcks(QueryParameters query) {
        Optional<String> acks = query.get("acks");
        if (acks.isPresent() && !acks.get().equals("all")) {
            throw malformedParameter("'acks' must be 'all'. Omit it to wait for a majority of the replicas.");
        }
        return acks.isPresent();
    }

    private static long number(String name, String text) {
        return RequestFieldParser.integer(name, text, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    public static Bytes key(ApiRequest request) {
        return RequestFieldParser.keyFromPath(request.pathVariable());
    }
}
