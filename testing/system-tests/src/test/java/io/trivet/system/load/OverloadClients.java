package io.trivet.system.load;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.data.KeyState;
import io.trivet.support.LocalHttpClient;
import io.trivet.system.cluster.NodeUnderTest;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.RequestOptions;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetSocket;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The clients of {@code OverloadIT}. All of them run on one event loop. */
public final class OverloadClients {
    public static final int CLIENTS = 250;

    private static final int BATCHES = 30;
    private static final int SHARED_KEYS = 25;
    private static final int WATCHED_SIZE = 4 << 10;
    static final int TIMEOUT_MILLIS = 60_000;
    private static final int NO_VALUE = -1;
    private static final String TYPE = "application/x-number-";

    /** Two cores cannot store 125 MiB three times within the default timeout. */
    private static final String TIMEOUT_QUERY = "?timeout=30s";

    private static final Duration MAX_BURST_TIME = Duration.ofSeconds(70);
    private static final long RETRY_AFTER_MILLIS = 1_000;
    private static final Buffer EMPTY = Buffer.buffer();

    private final Vertx vertx;
    private final LocalHttpClient connections;
    private final OverloadValues values = new OverloadValues();
    private final Map<String, Integer> confirmed = new TreeMap<>();
    private final Map<Integer, String> unknown = new HashMap<>();

    /** Both have about 8 MB: one with many values, one with large values. */
    private final List<Buffer> batches =
            List.of(values.batchOfPuts("many/", 1_000, 6_000), values.batchOfPuts("few/", 6, 1_000_000));

    private int lastNumber;

    /**
     * @param number identifies the large value that was read, or is {@code NO_VALUE} if it is missing or damaged
     */
    private record Answer(int status, Buffer body, int number, long millis) {
        boolean isServed() {
            return status / 100 == 2;
        }
    }

    /** The results of one {@link #burst}. */
    public record Burst(MeasuredTimes first, MeasuredTimes all, MeasuredTimes batches, Set<Integer> served) {}

    public OverloadClients(Vertx vertx) {
        this.vertx = vertx;
        this.connections = new LocalHttpClient(vertx, Duration.ofMillis(TIMEOUT_MILLIS), CLIENTS);
    }

    /** Returns the results of the batch's operations. */
    public Future<MeasuredTimes> firstImport(NodeUnderTest node) {
        return send(node, HttpMethod.POST, "/v1/batch", values.batchOfPuts("import/", 1_000, 100))
                .map(answer -> {
                    assertEquals(200, answer.status, "the first batch");
                    MeasuredTimes results = new MeasuredTimes();
                    answer.body
                            .toJsonObject()
                            .getJsonArray("results")
                            .forEach(result -> results.add(((JsonObject) result).getInteger("status"), answer.millis));
                    return results;
                });
    }

    public Future<?> writeSharedKeys(NodeUnderTest node) {
        Future<?> written = Future.succeededFuture();
        for (int i = 0; i < SHARED_KEYS; i++) {
            String key = "shared" + i;
            written = written.compose(before -> untilServed(() -> write(node, key), 10));
        }
        return written;
    }

    public Future<MeasuredTimes> readOneValue(List<NodeUnderTest> nodes) {
        MeasuredTimes answers = new MeasuredTimes();
        return each(CLIENTS, i -> counted(read(nodes.get(i % nodes.size()), "shared0"), answers))
                .map(answers);
    }

    /** Each header has 15 KB, never ends, and would take 300 KB as objects. */
    public Future<?> sendUnfinishedHeaders(NodeUnderTest node) {
        NetClient client = vertx.createNetClient();
        Buffer header = Buffer.buffer("GET / HTTP/1.1\r\n" + "a:b\r\n".repeat(3_000));
        List<Future<NetSocket>> sockets = IntStream.range(0, 1_000)
                .mapToObj(i -> client.connect(node.port(), "127.0.0.1"))
                .toList();
        return Future.all(sockets)
                .compose(connected -> each(
                        sockets.size(),
                        i -> sockets.get(i)
                                .result()
                                .exceptionHandler(closedByTheNode -> {})
                                .write(header)
                                .otherwiseEmpty()))
                .compose(written -> untilServed(() -> read(node, "shared0"), 10))
                .eventually(client::close);
    }

    /**
     * All clients start together and send continuously. After a rejection they wait as long as Retry-After asks.
     *
     * @param minServed the burst lasts longer than {@code time}, up to a limit, until this many clients were served
     */
    public Future<Burst> burst(List<NodeUnderTest> nodes, Duration time, int minServed) {
        Burst burst = new Burst(new MeasuredTimes(), new MeasuredTimes(), new MeasuredTimes(), new HashSet<>());
        long start = System.nanoTime();
        BooleanSupplier end =
                () -> System.nanoTime() - start > (burst.served.size() >= minServed ? time : MAX_BURST_TIME).toNanos();
        Future<?> batchers = each(
                BATCHES,
                i -> repeat(
                        end,
                        round -> counted(
                                send(nodes.get(i % nodes.size()), HttpMethod.POST, "/v1/batch", batches.get(i % 2)),
                                burst.batches)));
        Future<?> clients =
                each(CLIENTS, i -> repeat(end, round -> readOrWrite(nodes.get(i / 2 % nodes.size()), i, round, burst)));
        // Watchers receive only the size of a large value. This is the largest value that they receive in full.
        Future<?> news = repeat(
                end,
                round -> vertx.timer(RETRY_AFTER_MILLIS / 2)
                        .compose(due -> send(
                                nodes.get(0),
                                HttpMethod.PUT,
                                "/v1/kv/overload/news",
                                values.make(round, WATCHED_SIZE))));
        return Future.all(batchers, clients, news).map(burst);
    }

    private Future<Answer> readOrWrite(NodeUnderTest node, int client, int round, Burst burst) {
        String own = "client" + client;
        Future<Answer> answered = (client + round) % 2 == 0
                ? write(node, own)
                : read(node, confirmed.containsKey(own) ? own : "shared" + client % SHARED_KEYS);
        return counted(round == 0 ? counted(answered, burst.first) : answered, burst.all)
                .onSuccess(answer -> {
                    if (answer.isServed()) {
                        burst.served.add(client);
                    }
                });
    }

    /** Returns the number of values read. */
    public Future<Integer> readEverything(NodeUnderTest node) {
        Future<?> checked = Future.succeededFuture();
        for (String key : confirmed.keySet()) {
            checked = checked.compose(before -> untilServed(() -> read(node, key), 10));
        }
        return checked.map(confirmed.size());
    }

    private Future<Answer> write(NodeUnderTest node, String key) {
        int number = ++lastNumber;
        return send(
                        node,
                        HttpMethod.PUT,
                        "/v1/kv/overload/" + key + TIMEOUT_QUERY,
                        values.make(number, OverloadValues.LARGE),
                        number)
                .onSuccess(answer -> {
                    if (answer.isServed()) {
                        confirmed.put(key, number);
                    } else if (answer.status != 503) {
                        unknown.put(number, key);
                    }
                });
    }

    private Future<Answer> read(NodeUnderTest node, String key) {
        return send(node, HttpMethod.GET, "/v1/kv/overload/" + key + TIMEOUT_QUERY, EMPTY)
                .map(answer -> {
                    if (answer.isServed()) {
                        int number = answer.number;
                        assertTrue(
                                number == confirmed.get(key) || key.equals(unknown.get(number)),
                                key + " has a damaged, stale or refused value");
                    }
                    return answer;
                });
    }

    private Future<?> untilServed(Supplier<Future<Answer>> request, int attempts) {
        return request.get().compose(answer -> {
            assertTrue(
                    answer.isServed() || answer.status > 500 && attempts > 1, () -> answer.status + " " + answer.body);
            return answer.isServed()
                    ? Future.succeededFuture()
                    : vertx.timer(RETRY_AFTER_MILLIS)
                            .compose(due -> untilServed(request, attempts - 1).mapEmpty());
        });
    }

    private Future<Void> repeat(BooleanSupplier end, IntFunction<Future<Answer>> request) {
        return repeat(end, request, 0);
    }

    private Future<Void> repeat(BooleanSupplier end, IntFunction<Future<Answer>> request, int round) {
        return end.getAsBoolean()
                ? Future.succeededFuture()
                : request.apply(round)
                        .compose(answer -> vertx.timer(answer.isServed() ? 1 : RETRY_AFTER_MILLIS))
                        .compose(due -> repeat(end, request, round + 1));
    }

    static Future<?> each(int count, IntFunction<Future<?>> client) {
        return Future.all(IntStream.range(0, count).mapToObj(client).toList());
    }

    private static Future<Answer> counted(Future<Answer> answered, MeasuredTimes answers) {
        return answered.onSuccess(answer -> answers.add(answer.status, answer.millis));
    }

    private Future<Answer> send(NodeUnderTest node, HttpMethod method, String path, Buffer body) {
        return send(node, method, path, body, 0);
    }

    private Future<Answer> send(NodeUnderTest node, HttpMethod method, String path, Buffer body, int number) {
        return connections
                .request(options(node, method, path))
                .compose(request -> {
                    long startNanos = System.nanoTime();
                    request.putHeader("Content-Type", TYPE + number).exceptionHandler(alsoFailsTheResponse -> {});
                    if (body.length() > KeyState.Content.LARGE_BYTES) {
                        // Wait for 100 Continue, as curl does. Sending rejected bodies would take CPU time from the
                        // nodes.
                        request.putHeader("Expect", "100-continue").putHeader("Content-Length", "" + body.length());
                        request.continueHandler(go -> request.end(body)).writeHead();
                    } else {
                        request.end(body);
                    }
                    return request.response()
                            .compose(response -> receive(response, () -> (System.nanoTime() - startNanos) / 1_000_000));
                })
                .otherwise(
                        failure -> new Answer(MeasuredTimes.NO_ANSWER, Buffer.buffer(failure.toString()), NO_VALUE, 0));
    }

    private Future<Answer> receive(HttpClientResponse response, LongSupplier millis) {
        String type = String.valueOf(response.getHeader("Content-Type"));
        if (!type.startsWith(TYPE)) {
            return response.body().map(body -> new Answer(response.statusCode(), body, NO_VALUE, millis.getAsLong()));
        }
        int number = Integer.parseInt(type.substring(TYPE.length()));
        return values.matches(response, number)
                .map(intact ->
                        new Answer(response.statusCode(), EMPTY, intact ? number : NO_VALUE, millis.getAsLong()));
    }

    static RequestOptions options(NodeUnderTest node, HttpMethod method, String path) {
        return new RequestOptions()
                .setMethod(method)
                .setHost("127.0.0.1")
                .setPort(node.port())
                .setURI(path)
                .setIdleTimeout(TIMEOUT_MILLIS);
    }
}
