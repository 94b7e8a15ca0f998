package io.trivet.consul;

import io.trivet.http.HttpApi;
import io.trivet.http.backend.HttpApiSettings;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.http.server.Route;
import io.vertx.core.Future;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** Serves {@code GET} of keys. It passes a blocking query to the {@link ConsulWatch} for its keys. */
record ReadEndpoint(HttpApi.Services services, Map<ConsulQuery, ConsulWatch> watches) implements Route.Endpoint {
    private static final long TIMER_SLACK_MILLIS = 1_000;

    /** No response has a higher index, and raising it could overflow. */
    private static final long MAX_INDEX = 1L << 62;

    ReadEndpoint(HttpApi.Services services) {
        this(services, new HashMap<>());
    }

    @Override
    public Future<ApiResponse> serve(ApiRequest request) {
        ConsulQuery query = ConsulQuery.of(request);
        if (query.isPrefix()) {
            request.caller().requireList(query.key());
        } else {
            request.caller().requireRead(query.key());
        }
        long index = ConsulFields.unsigned("index", orZero(request, "index"));
        Duration wait = ConsulFields.duration("wait", orZero(request, "wait"));
        if (index <= 1 || index > MAX_INDEX) {
            return readNow(query, request);
        }
        request.caller().turn().leave();
        long waitMillis = wait.isZero() ? maxWaitMillis() : Math.min(maxWaitMillis(), wait.toMillis());
        ConsulWatch watch = watches.computeIfAbsent(
                query, first -> new ConsulWatch(services, query, request.caller(), () -> watches.remove(query)));
        return watch.await(request, watch.after(index), waitMillis)
                .map(result -> query.toResponse(result.body(), result.version(), index));
    }

    private Future<ApiResponse> readNow(ConsulQuery query, ApiRequest request) {
        Supplier<QueryReader> reader = () -> new QueryReader(
                services, query, request.caller(), services.keys().timeoutMillis(request));
        return reader.get().read().map(result -> {
            if (result.next().isEmpty()) {
                return query.toResponse(result.body(), result.index(), 0);
            }
            ApiResponse stream = JsonArrayStream.respond(
                    result.toPart(), after -> reader.get().read(after, 0).map(ConsulQuery.Result::toPart));
            return ConsulDialect.withIndex(stream, result.indexOfStream());
        });
    }

    /** Long waits save reads (rule answer-from-fresh-read), but must end before {@code IDLE_TIMEOUT}. */
    private long maxWaitMillis() {
        HttpApiSettings.Timeouts timeouts = services.keys().settings().timeouts();
        return Math.max(
                timeouts.idleMillis() / 2, timeouts.idleMillis() - timeouts.requestMillis() - TIMER_SLACK_MILLIS);
    }

    private static String orZero(ApiRequest request, String name) {
        return request.query().get(name).filter(text -> !text.isEmpty()).orElse("0");
    }
}
