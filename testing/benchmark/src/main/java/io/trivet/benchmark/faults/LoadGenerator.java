package io.trivet.benchmark.faults;

import io.trivet.benchmark.faults.CounterChecker.Violation;
import io.trivet.benchmark.faults.FaultTarget.EntryPoint;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Runs all clients on one event loop, and passes their events to the current round's recorder. */
final class LoadGenerator implements CounterClient.Listener {
    private static final long RETRY_MILLIS = 100;
    /** One deadline for all keys, because a node that stays down makes all keys of its clients unreadable. */
    private static final long FINAL_CHECK_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Vertx vertx;
    private final Context context;
    private final long pauseMillis;
    private final Map<String, EntryPoint> entryPoints = new LinkedHashMap<>();
    private final List<CounterClient> clients = new ArrayList<>();
    private final List<Violation> violations = new CopyOnWriteArrayList<>();
    private final List<Future<Void>> clientLoops = new ArrayList<>();
    private volatile RoundRecorder recorder = new RoundRecorder(System.nanoTime(), Map.of());
    private volatile boolean running = true;

    /**
     * @param pause the wait between a client's increments, which leaves CPU time for the store
     */
    LoadGenerator(Vertx vertx, Duration pause) {
        this.vertx = vertx;
        this.context = vertx.getOrCreateContext();
        this.pauseMillis = pause.toMillis();
    }

    /** Call this only before {@link #start}. */
    void addClient(String name, EntryPoint entryPoint, List<String> keys, CounterStore store) {
        entryPoints.put(name, entryPoint);
        clients.add(new CounterClient(
                name, entryPoint, keys.stream().map(CounterChecker::new).toList(), store, this));
        startRecording();
    }

    RoundRecorder startRecording() {
        recorder = new RoundRecorder(System.nanoTime(), entryPoints);
        return recorder;
    }

    void start() {
        clients.forEach(client -> {
            Promise<Void> end = Promise.promise();
            clientLoops.add(end.future());
            context.runOnContext(go -> runLoop(client, end));
        });
    }

    private void runLoop(CounterClient client, Promise<Void> end) {
        if (!running) {
            end.complete();
            return;
        }
        client.readAndIncrement()
                .onSuccess(done -> vertx.setTimer(pauseMillis, later -> runLoop(client, end)))
                .onFailure(end::tryFail);
    }

    /** Completes when no request is pending. Fails if a client has crashed. */
    Future<?> stop() {
        running = false;
        return Future.join(clientLoops);
    }

    /** Whether a client has crashed. An unavailable store does not cause that. */
    boolean hasFailed() {
        return clientLoops.stream().anyMatch(Future::failed);
    }

    /** Reads every key after the load has stopped. Completes with the number of unreadable keys. */
    Future<Integer> checkFinalValues() {
        long until = System.nanoTime() + FINAL_CHECK_NANOS;
        List<Future<Integer>> each =
                clients.stream().map(client -> checkFinalValues(client, until)).toList();
        return Future.all(each)
                .map(all -> each.stream().mapToInt(Future::result).sum());
    }

    private Future<Integer> checkFinalValues(CounterClient client, long until) {
        Future<Integer> all = Future.succeededFuture(0);
        for (CounterChecker key : client.keys()) {
            all = all.compose(missing -> checkFinalValues(client, key, until).map(read -> missing + (read ? 0 : 1)));
        }
        return all;
    }

    private Future<Boolean> checkFinalValues(CounterClient client, CounterChecker key, long until) {
        return System.nanoTime() >= until
                ? Future.succeededFuture(false)
                : client.checkFinalValue(key)
                        .map(true)
                        .recover(failure ->
                                vertx.timer(RETRY_MILLIS).compose(later -> checkFinalValues(client, key, until)));
    }

    List<Violation> violations() {
        return List.copyOf(violations);
    }

    int count(ToIntFunction<CounterChecker> counter) {
        return keys().mapToInt(counter).sum();
    }

    int keyCount() {
        return (int) keys().count();
    }

    private Stream<CounterChecker> keys() {
        return clients.stream().flatMap(client -> client.keys().stream());
    }

    void slowDisk(long from, long until) {
        recorder.slowDisk(from, until);
    }

    void stalled(long from, long until) {
        recorder.stalled(from, until);
    }

    @Override
    public void succeeded(String client) {
        recorder.succeeded(client, System.nanoTime());
    }

    @Override
    public void violated(String client, Violation violation) {
        violations.add(violation);
        recorder.violated(client, System.nanoTime());
    }
}
