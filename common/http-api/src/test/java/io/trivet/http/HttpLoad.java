package io.trivet.http;

import static io.trivet.auth.SampleUsers.LIMITED;
import static io.trivet.auth.SampleUsers.OPERATOR;
import static io.trivet.auth.SampleUsers.as;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.Authenticator;
import io.trivet.auth.SampleUsers;
import io.trivet.auth.UserDirectory;
import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.fixture.Waits;
import io.trivet.http.LoadClient.Habit;
import io.trivet.http.backend.HttpApiSettings.Timeouts;
import io.trivet.http.backend.WatchSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sends bursts of requests to a server with small limits, while its clients and the cluster behind it misbehave.
 * Afterwards the server must have given everything back, and must serve every kind of request.
 *
 * <p>The seed decides the limits, requests and faults. It cannot decide their timing, because the sockets are real.
 */
public final class HttpLoad {
    static final int STEPS = 100;

    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(8);
    private static final int SEND_BUFFER_BYTES = 16 << 10;
    private static final int HEARTBEAT_MILLIS = 300;
    private static final Duration TIME_TO_REST = Duration.ofSeconds(10);

    /** A wait of 25 s outlasts {@link #TIME_TO_REST}, so the server must notice that its client has gone. */
    private static final List<String> WAITS = List.of("100ms", "400ms", "25s");

    private static final List<String> TIMEOUTS = List.of("100ms", "300ms", "600ms");
    private static final List<String> AUTHORIZATIONS =
            List.of(as(OPERATOR), as(OPERATOR), as(LIMITED), "Authorization: Bearer external");

    private static final List<Target> TARGETS = List.of(
            new Target(LimitName.HTTP_MEMORY, 1_600_000, LoadRequest.GET_MEDIUM),
            new Target(LimitName.HTTP_CONNECTION_MEMORY, 1_600_000, LoadRequest.PUT_MEDIUM),
            new Target(LimitName.HTTP_REQUEST_MEMORY, 1_600_000, LoadRequest.PUT_MEDIUM),
            new Target(LimitName.HTTP_LARGE_BODIES, 1_600_000, LoadRequest.PUT_LARGE),
            new Target(LimitName.HTTP_EVENT_MEMORY, 100_000, LoadRequest.WATCH),
            new Target(LimitName.HTTP_WATCH_BACKLOG, 1_000, LoadRequest.WATCH),
            new Target(LimitName.HTTP_WATCHERS, 4, LoadRequest.LONG_POLL),
            new Target(LimitName.HTTP_BACKUPS, 1, LoadRequest.BACKUP),
            new Target(LimitName.HTTP_CONNECTIONS, 60, LoadRequest.LOCK),
            new Target(LimitName.HTTP_REQUESTS, 4, LoadRequest.TRANSACTION),
            new Target(LimitName.HTTP_BULK_REQUESTS, 1, LoadRequest.BATCH),
            new Target(LimitName.HTTP_TRANSFERS, 1, LoadRequest.GET_LARGE),
            new Target(LimitName.HTTP_SNAPSHOTS, 1, LoadRequest.SNAPSHOT),
            new Target(LimitName.HTTP_QUEUE, 50_000, LoadRequest.PUT),
            new Target(LimitName.HTTP_RENEWALS, 1, LoadRequest.RENEWAL),
            new Target(LimitName.HTTP_RENEWAL_BATCHES, 1, LoadRequest.RENEWAL_BATCH));

    /**
     * @param smallest a size that still admits any single request
     * @param request fills the limit
     */
    private record Target(LimitName name, int smallest, LoadRequest request) {}

    private final Target target;
    private final Random random;
    private final LoadFaults faults;
    private final LimitRegistry limits;
    private final HttpTestServer server;
    private final List<LoadClient> clients = new ArrayList<>();
    private final Queue<Throwable> uncaught = new ConcurrentLinkedQueue<>();

    private HttpLoad(long seed) {
        target = targetOf(seed);
        // The first numbers of Random are similar for similar seeds.
        random = new Random(new SplittableRandom(seed).nextLong());
        faults = new LoadFaults(random.nextLong());
        Map<LimitName, Long> ceilings = new EnumMap<>(LimitName.class);
        // Other small limits often refuse the requests before they get to the target.
        boolean shrinksOthers = random.nextBoolean();
        for (Target each : TARGETS) {
            if (each == target || shrinksOthers && random.nextBoolean()) {
                ceilings.put(each.name, (long) each.smallest + random.nextInt(each.smallest / 2 + 1));
            }
        }
        limits = new LimitRegistry(() -> 0, ceilings);
        UserDirectory users =
                SampleUsers.directory(random.nextBoolean() ? List.of(OPERATOR, LIMITED) : List.of(OPERATOR));
        server = new HttpTestServer(
                TestSettings.with(new Timeouts(1_000, oneOf(random, List.of(300, 30_000)), 200, 60_000)),
                new WatchSettings(
                        TestSettings.WATCH.maxWatchers(), TestSettings.WATCH.backlogBytes(), HEARTBEAT_MILLIS),
                new Authenticator(
                        Optional.empty(),
                        Optional.of(() -> users),
                        Optional.of((token, known) -> faults.verify(token)),
                        () -> 0),
                Optional.empty(),
                Optional.empty(),
                limits);
    }

    /** Returns the limit that half of the seed's bursts aim at. */
    static LimitName aimOf(long seed) {
        return targetOf(seed).name;
    }

    private static Target targetOf(long seed) {
        return TARGETS.get(Math.floorMod(seed, TARGETS.size()));
    }

    /** Returns the limits that the run has reached, or throws an {@link AssertionError}. */
    public static Set<LimitName> run(long seed) {
        HttpLoad load = new HttpLoad(seed);
        try (Selector selector = Selector.open()) {
            return load.run(selector);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError("seed " + seed + ": " + failure.getMessage(), failure);
        } finally {
            load.server.close();
        }
    }

    private Set<LimitName> run(Selector selector) throws IOException {
        server.vertx.exceptionHandler(uncaught::add);
        fill("own-load/");
        server.sendBufferBytes = OptionalInt.of(SEND_BUFFER_BYTES);
        faults.injectInto(server);
        try {
            for (int step = 0; step < STEPS; step++) {
                step(selector, step);
            }
        } finally {
            for (LoadClient client : clients) {
                client.close();
            }
            // A registered channel keeps its socket until the next selection.
            selector.selectNow();
        }
        faults.end(server);
        awaitRest();
        Set<LimitName> reached = Stream.of(LimitName.values())
                .filter(name -> limits.refusals(name) > 0)
                .collect(Collectors.toSet());
        requireService();
        return reached;
    }

    private void step(Selector selector, int step) throws IOException {
        if (random.nextInt(12) == 0) {
            faults.change(server, random);
        }
        if (random.nextInt(3) == 0) {
            LoadRequest kind = random.nextBoolean() ? target.request : oneOf(random, List.of(LoadRequest.values()));
            startBurst(selector, step, kind);
            if (kind == LoadRequest.WATCH) {
                // A watch holds no memory without events.
                startBurst(selector, step, LoadRequest.PUT_MEDIUM);
            }
        }
        ByteBuffer buffer = ByteBuffer.allocate(64 << 10);
        long end = System.nanoTime() + STEP_NANOS;
        do {
            selector.select(1);
            for (SelectionKey key : selector.selectedKeys()) {
                ((LoadClient) key.attachment()).onReady(key, buffer);
            }
            selector.selectedKeys().clear();
        } while (System.nanoTime() < end);
        // On a slow machine, the clients would otherwise be gone before the server has seen them.
        server.run(() -> {});
        for (LoadClient client : clients) {
            client.onStep(step);
        }
    }

    private void startBurst(Selector selector, int step, LoadRequest kind) throws IOException {
        Habit usual = oneOf(random, List.of(Habit.values()));
        String authorization = oneOf(random, AUTHORIZATIONS);
        for (int left = oneOf(random, List.of(3, 15, 60)); left > 0; left--) {
            Habit habit = random.nextInt(4) == 0 ? oneOf(random, List.of(Habit.values())) : usual;
            // The server stops reading while a second request waits, so it cannot notice a disconnect then.
            String wait = oneOf(random, habit == Habit.PIPELINES ? TIMEOUTS : WAITS);
            byte[] request = kind.encode(random, "own-load/", oneOf(random, TIMEOUTS), wait, authorization);
            clients.add(new LoadClient(selector, server.port(), request, habit, step, random));
        }
    }

    private void fill(String folder) {
        server.reconnect();
        Map.of("small", 1, "medium", LoadRequest.MEDIUM_BYTES, "large", LoadRequest.LARGE_BYTES)
                .forEach((key, bytes) -> server.put(
                                "/v1/kv/" + folder + key + "?timeout=20s", "v".repeat(bytes), as(OPERATOR))
                        .is(201));
        server.disconnect();
    }

    /** Uses new keys, because the fake workers never abort the intents that a failed transaction has left. */
    private void requireService() {
        fill("own-after/");
        for (LoadRequest kind : LoadRequest.values()) {
            awaitRest();
            try (RawHttpClient client = server.connect()) {
                client.send(kind.encode(random, "own-after/", "20s", "100ms", as(OPERATOR)));
                int status = client.readStatus().orElseThrow();
                assertTrue(status < 400, () -> kind + " gets the status " + status + " after the load");
            }
        }
        awaitRest();
    }

    private void awaitRest() {
        Waits.within(TIME_TO_REST).untilAsserted(() -> assertEquals(Map.of(), inUse(), "still in use"));
        if (!uncaught.isEmpty()) {
            throw new AssertionError("the event loop has not caught " + uncaught.element(), uncaught.element());
        }
    }

    private Map<String, Long> inUse() {
        Map<String, Long> inUse = new TreeMap<>();
        for (LimitName name : LimitName.values()) {
            inUse.put(name.label(), server.used(name));
        }
        for (LimitName scoped : List.of(LimitName.HTTP_WATCH_BACKLOG, LimitName.CONNECTIONS_PER_ADDRESS)) {
            inUse.put("scopes of " + scoped.label(), limits.named(scoped).count());
        }
        for (String gauge : List.of("http.requests.waiting", "lock.waiters")) {
            inUse.put(gauge, server.metric(gauge));
        }
        server.shares
                .byName()
                .forEach((name, share) ->
                        inUse.put("shares of " + name, (long) share.byUser().size()));
        inUse.values().removeIf(amount -> amount == 0);
        return inUse;
    }

    static <T> T oneOf(Random random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
