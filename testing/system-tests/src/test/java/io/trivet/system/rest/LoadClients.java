package io.trivet.system.rest;

import io.trivet.fixture.Waits;
import io.trivet.local.tools.LocalPorts;
import io.trivet.system.cluster.ClientEventLoop;
import io.trivet.system.support.ParallelJobs;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.PoolOptions;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Clients that read their responses, and count them by status. They never retry. */
final class LoadClients implements AutoCloseable {
    static final Duration FLOOD_TIME = Duration.ofSeconds(3);

    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final long RESPONSE_MILLIS = 35_000;
    private static final int MAX_CONNECTIONS_PER_NODE = 2_000;
    private static final int NO_RESPONSE = 0;

    private final ClientEventLoop loop;
    private final List<Integer> ports;
    private final HttpClient http;
    private final Map<Integer, Integer> statuses = new ConcurrentSkipListMap<>();
    private volatile boolean acceptsTooOldIds;

    record Reply(int status, Buffer body) {
        boolean isOk() {
            return status / 100 == 2;
        }

        boolean isIdTooOld() {
            return status == 400 && body.toString().contains("idempotency-key-too-old");
        }

        /** Consul's API answers 500 to overload and to an ended session too. Only the text tells a bug. */
        boolean isConsulRefusal() {
            return status == 500 && body.toString().matches("(?s)[^{].*Nothing was changed.*|Outcome unknown: .*");
        }

        /** Returns the results of a batch. A refused batch has none. */
        Stream<JsonObject> results() {
            return isOk()
                    ? body.toJsonObject().getJsonArray("results").stream().map(JsonObject.class::cast)
                    : Stream.empty();
        }
    }

    /** Clients that each start their next step as soon as the last one has ended. */
    record Crowd(int clients, Supplier<Future<?>> step) {}

    LoadClients(ClientEventLoop loop, List<Integer> ports, HttpClientOptions options) {
        this.loop = loop;
        this.ports = ports;
        this.http = loop.vertx()
                .httpClientBuilder()
                .with(options)
                .with(new PoolOptions().setHttp1MaxSize(MAX_CONNECTIONS_PER_NODE))
                // The request on a broken connection fails with the same error.
                .withConnectHandler(connection -> connection.exceptionHandler(ignored -> {}))
                .build();
    }

    /** Never fails. Call this on the event loop. */
    Future<Reply> send(HttpCall call) {
        return open(call)
                .compose(response -> response.body().map(body -> new Reply(response.statusCode(), body)))
                .otherwise(failure -> new Reply(NO_RESPONSE, Buffer.buffer(failure.toString())))
                .andThen(sent -> count(call, sent.result()));
    }

    /** Leaves the body of the response unread. */
    Future<HttpClientResponse> open(HttpCall call) {
        RequestOptions options = new RequestOptions()
                .setMethod(HttpMethod.valueOf(call.method()))
                .setHost(LocalPorts.HOST)
                .setPort(call.port().orElseGet(() -> LoadData.anyOf(ports)))
                .setURI(call.path())
                .setTimeout(RESPONSE_MILLIS);
        call.headers().forEach(options::putHeader);
        return http.request(options).compose(request -> request.send(call.body()));
    }

    private void count(HttpCall call, Reply reply) {
        if (call.path().equals("/v1/batch") && reply.isOk()) {
            reply.results().forEach(result -> statuses.merge(result.getInteger("status"), 1, Integer::sum));
        } else if (reply.isConsulRefusal()) {
            statuses.merge(503, 1, Integer::sum);
        } else if (!(acceptsTooOldIds && reply.isIdTooOld())) {
            statuses.merge(reply.status(), 1, Integer::sum);
        }
    }

    /** Stops counting this refusal, because its status 400 would make the load look malformed. */
    void acceptTooOldIds() {
        acceptsTooOldIds = true;
    }

    /** Counts each operation of a batch. */
    Map<Integer, Integer> statuses() {
        return statuses;
    }

    Reply call(HttpCall call) {
        return await(() -> send(call));
    }

    /** Describes the failure, or is empty if the call succeeds. */
    Optional<String> failureOf(HttpCall call) {
        Reply reply = call(call);
        return reply.isOk() ? Optional.empty() : Optional.of(call + " gets " + reply);
    }

    Crowd crowd(int clients, Supplier<HttpCall> next) {
        return new Crowd(clients, () -> send(next.get()));
    }

    void flood(int clients, Supplier<HttpCall> next) {
        flood(crowd(clients, next));
    }

    void flood(Crowd... crowds) {
        floodFor(FLOOD_TIME, crowds);
    }

    void floodFor(Duration time, Crowd... crowds) {
        long endNanos = System.nanoTime() + time.toNanos();
        await(() -> Future.all(Stream.of(crowds)
                .flatMap(crowd -> Stream.generate(Promise::<Void>promise)
                        .limit(crowd.clients())
                        .map(end -> stepUntil(crowd, endNanos, end)))
                .toList()));
    }

    private Future<Void> stepUntil(Crowd crowd, long endNanos, Promise<Void> end) {
        if (System.nanoTime() < endNanos) {
            Future.succeededFuture()
                    .compose(now -> crowd.step().get())
                    .onSuccess(done -> nextTurn().onSuccess(turn -> stepUntil(crowd, endNanos, end)))
                    .onFailure(end::fail);
        } else {
            end.complete();
        }
        return end.future();
    }

    void repeat(int times, int clients, Supplier<Future<?>> step) {
        await(() -> ParallelJobs.run(times, clients, i -> nextTurn().compose(turn -> step.get())));
    }

    /** A step can complete at once, and thousands of those would overflow the stack. */
    private Future<Void> nextTurn() {
        return Future.future(turn -> loop.vertx().runOnContext(turn::complete));
    }

    <T> void forEach(List<T> items, int clients, Function<T, Future<?>> step) {
        await(() -> ParallelJobs.run(items.size(), clients, i -> step.apply(items.get(i))));
    }

    /** Sends one small batch at a time, so that only the flood of a load can overload the cluster. */
    List<JsonObject> fill(List<String> keys, Function<String, JsonObject> operation) {
        int size = 400;
        return Stream.iterate(0, first -> first < keys.size(), first -> first + size)
                .map(first ->
                        HttpCall.batch(keys.stream().skip(first).limit(size).map(operation)))
                .flatMap(batch -> call(batch).results())
                .toList();
    }

    <T> T await(Supplier<Future<T>> work) {
        return Waits.await("the clients", TIMEOUT, loop.submit(work));
    }

    @Override
    public void close() {
        await(http::close);
    }
}
