package io.trivet.client.impl.watch;

import io.trivet.api.KeyEvent;
import io.trivet.api.KeyEvent.Type;
import io.trivet.api.KeyPage;
import io.trivet.api.KeyValue;
import io.trivet.api.ListOptions;
import io.trivet.api.ReadOptions;
import io.trivet.api.TrivetException;
import io.trivet.api.WatchOptions;
import io.trivet.client.impl.call.CallDispatcher;
import io.trivet.client.impl.call.FailedAttempts;
import io.trivet.client.impl.call.NodeRequest;
import io.trivet.client.impl.call.Problem;
import io.trivet.client.impl.call.RemoteNode;
import io.trivet.client.impl.call.RequestUri;
import io.trivet.client.impl.call.VertxContext;
import io.trivet.client.impl.key.KeyRequests;
import io.trivet.client.impl.key.StoredValue;
import io.trivet.client.impl.watch.WatchConnection.Frame;
import io.vertx.core.Closeable;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;

/**
 * Follows a prefix across connections, and passes its events to a sink, one step at a time.
 *
 * <p>An event id counts only after the sink has taken everything before it. So every temporary failure has the same
 * remedy: connect again with the last id.
 */
final class WatchLoop {
    private static final long PATIENCE_MILLIS = 3 * WatchConnection.HEARTBEAT_MILLIS;
    private static final int MAX_PATIENCE_DOUBLINGS = 2;
    private static final long FIRST_RETRY_MILLIS = 50;
    private static final int MAX_RETRY_DOUBLINGS = 6;
    private static final long MAX_RETRY_MILLIS = 2_000;
    /** A stream resumes at the event that broke it, so one unreadable event can break every further stream. */
    private static final int MAX_UNREADABLE_STREAMS = 3;

    /** Bounds the work of one step, which runs on the event loop. */
    private static final int MAX_CHANGES = 256;

    private static final long MIN_PAUSE_MILLIS = 100;
    private static final int PAGE_KEYS = 500;
    private static final Map<String, Type> CHANGES =
            Map.of("put", Type.PUT, "delete", Type.DELETE, "expire", Type.EXPIRE);

    private final CallDispatcher client;
    private final String prefix;
    private final boolean values;
    private final String uri;
    private final Sink sink;
    private final Promise<Void> started = Promise.promise();
    private final Promise<Void> ended = Promise.promise();
    /** Each list has its own promise, because {@link #ended} would keep the listener of every finished call. */
    private Promise<Problem> abortList = Promise.promise();

    private FailedAttempts attempts = new FailedAttempts();
    private WatchConnection connection;
    private RemoteNode node;
    private String lastId;
    private KeyPage knownSnapshot;
    private boolean waitWasRefused;
    private boolean listsAfterGap;
    private boolean ready;
    private int failures;
    private int unreadableStreams;
    private long lastListMillis;

    /** Receives the events on the client's event loop. The loop waits for each returned future. */
    interface Sink {
        /** Takes changes from the stream. Large values are missing. */
        Future<Void> onChanges(List<KeyEvent> changes);

        Future<Void> onListed(List<KeyValue> page);

        /** Announces a list of all keys, which ends with {@link #onReady} or {@link #onInterrupted}. */
        Future<Void> onReset();

        Future<Void> onReady();

        /** A failed result ends the loop. */
        Future<Void> onInterrupted(Throwable cause);

        /** If true, the sink gets a list of one moment instead of any changes. */
        default boolean wantsSnapshots() {
            return false;
        }
    }

    WatchLoop(CallDispatcher client, String prefix, WatchOptions options, Sink sink) {
        this.client = client;
        this.prefix = Objects.requireNonNull(prefix, "prefix");
        this.sink = sink;
        values = options.isValues();
        listsAfterGap = options.isExisting();
        uri = new RequestUri("/v1/watch")
                .with("prefix", prefix)
                .with("values", Boolean.toString(values && !sink.wantsSnapshots()))
                .with("heartbeat", WatchConnection.HEARTBEAT_MILLIS + "ms")
                .toString();
    }

    /** Completes within the client's timeout, once a node reports every later change. Safe on any thread. */
    Future<Void> start(VertxContext caller) {
        Closeable hook = done -> {
            close();
            done.succeed();
        };
        caller.addCloseHook(hook);
        Runnable unregister = client.onClose(this::close);
        client.context().runOnContext(now -> {
            long timer = client.context().setTimer(client.options().getTimeout().toMillis(), id -> {
                attempts.addSilence(node, true);
                end(attempts.summary().toNotDone());
            });
            started.future().onComplete(any -> caller.cancelTimer(timer));
            ended.future().onComplete(any -> {
                unregister.run();
                caller.removeCloseHook(hook);
            });
            connect();
        });
        return started.future();
    }

    Future<Void> ended() {
        return ended.future();
    }

    /** Any thread may call this method. */
    void close() {
        if (!ended().isComplete()) {
            client.context().emit(now -> end(null));
        }
    }

    /** Ends the loop with a failure, or with null if it was closed. */
    private void end(Throwable failure) {
        if (ended().isComplete()) {
            return;
        }
        Throwable cause = failure == null ? Problem.closed().toNotDone() : failure;
        if (failure != null && started.future().succeeded()) {
            log(Level.WARNING, "has ended and reports no more changes", failure);
        }
        ended.complete(null, failure);
        started.tryFail(cause);
        abortList.tryComplete(Problem.closed());
        if (connection != null) {
            connection.close(cause);
        }
    }

    /** Reads a key for the sink. Such reads do not count towards the limit on pending calls. */
    Future<Optional<KeyValue>> read(String key) {
        return run(KeyRequests.get(key, new ReadOptions()));
    }

    private <T> Future<T> run(NodeRequest<T> request) {
        if (ended().isComplete()) {
            return Future.failedFuture(Problem.closed().toNotDone());
        }
        long pauseMillis = request.waitMillis > 0 ? MIN_PAUSE_MILLIS : 0;
        return client.run(request, pauseMillis, client.deadline(null) + request.waitMillis);
    }

    private void connect() {
        if (ended().isComplete()) {
            return;
        }
        node = client.nodes().choose(null, attempts.nodes());
        // Patience grows, so that a slow network or a slow TLS handshake cannot prevent every connection.
        int doublings = Math.min(failures / 2, MAX_PATIENCE_DOUBLINGS);
        connection = new WatchConnection(
                client, node, new RequestUri(uri).with("since", lastId).toString(), PATIENCE_MILLIS << doublings);
        step();
    }

    private void step() {
        if (!ended().isComplete()) {
            Future<Void> handled = knownSnapshot != null
                    ? listAll()
                    : connection.awaitFrames().compose(arrived -> handle(connection.frames()));
            handled.onComplete(done -> client.context().runOnContext(next -> step()), this::onFailure);
        }
    }

    private Future<Void> handle(Queue<Frame> frames) {
        List<KeyEvent> changes = new ArrayList<>();
        while (changes.size() < MAX_CHANGES
                && !frames.isEmpty()
                && CHANGES.containsKey(frames.peek().name())) {
            Frame frame = frames.remove();
            changes.add(parse(frame, json -> toChange(CHANGES.get(frame.name()), json)));
        }
        if (changes.isEmpty()) {
            return handleControl(frames.remove());
        } else if (sink.wantsSnapshots()) {
            return ready ? listAfterPause(frames) : Future.succeededFuture();
        }
        return ready || lastId != null ? sink.onChanges(changes) : Future.succeededFuture();
    }

    /** The pause collects further changes, and spreads the lists of many clients. */
    private Future<Void> listAfterPause(Queue<Frame> frames) {
        long millis = Math.clamp(lastListMillis, MIN_PAUSE_MILLIS, MAX_RETRY_MILLIS);
        Promise<Void> paused = Promise.promise();
        client.context().setTimer(ThreadLocalRandom.current().nextLong(millis, 2 * millis), id -> paused.complete());
        return paused.future().compose(elapsed -> {
            // The list includes all changes that have arrived.
            frames.removeIf(frame -> CHANGES.containsKey(frame.name()));
            long start = System.nanoTime();
            return listAll().andThen(listed -> lastListMillis = (System.nanoTime() - start) / 1_000_000);
        });
    }

    private static <T> T parse(Frame frame, Function<JsonObject, T> reader) {
        try {
            return reader.apply(new JsonObject(frame.data()));
        } catch (RuntimeException malformed) {
            throw Problem.malformed(malformed).toNotDone();
        }
    }

    private static KeyEvent toChange(Type type, JsonObject json) {
        return new KeyEvent(
                type,
                Objects.requireNonNull(json.getString("key"), "the key is missing"),
                type == Type.PUT ? StoredValue.of(json) : null);
    }

    /** A reset before {@code ready} needs no action, because {@code ready} then reports the gap too. */
    private Future<Void> handleControl(Frame frame) {
        Future<Void> handled = switch (frame.name()) {
            case "ready" -> onReady(parse(frame, json -> json.getBoolean("resumed", false)));
            case "reset" -> ready ? listAll() : Future.succeededFuture();
            case "end" ->
                Future.failedFuture(WatchLoop.<String>parse(frame, json -> json.getString("detail", frame.data())));
            default -> Future.succeededFuture();
        };
        return handled.andThen(result -> {
            if (result.succeeded() && ready && !frame.id().isEmpty()) {
                lastId = frame.id();
            }
        });
    }

    private Future<Void> onReady(boolean resumed) {
        boolean mustList = listsAfterGap && !resumed || sink.wantsSnapshots();
        listsAfterGap = true;
        ready = true;
        connection.setPatience(PATIENCE_MILLIS);
        started.tryComplete();
        return (mustList ? listAll() : sink.onReady()).onSuccess(caughtUp -> {
            failures = 0;
            unreadableStreams = 0;
            attempts = new FailedAttempts();
        });
    }

    private Future<Void> listAll() {
        lastId = null;
        Promise<Void> listed = Promise.promise();
        sink.onReset().onComplete(taken -> listAfter(null, listed), listed::fail);
        return listed.future().compose(all -> sink.onReady());
    }

    private void listAfter(String key, Promise<Void> listed) {
        ListOptions options = new ListOptions().setAfter(key).setValues(values).setLimit(PAGE_KEYS);
        NodeRequest<KeyPage> request = knownSnapshot == null
                ? KeyRequests.list(prefix, options.setSnapshot(sink.wantsSnapshots()))
                : KeyRequests.longPoll(prefix, options.setSnapshot(true), knownSnapshot, Duration.ofSeconds(5));
        abortList = Promise.promise();
        request.abortedBy = abortList.future();
        run(request)
                .onSuccess(this::leaveStreamIfPossible)
                .compose(page -> sink.onListed(page.entries()).map(page.next()))
                .onComplete(
                        next -> next.ifPresentOrElse(last -> listAfter(last, listed), listed::complete), listed::fail);
    }

    /** Once a snapshot has an ETag, waiting snapshots replace the stream. */
    private void leaveStreamIfPossible(KeyPage page) {
        if (page.etag().isPresent() && !waitWasRefused) {
            knownSnapshot = page;
            connection.close(Problem.closed().toNotDone());
        }
    }

    private void onFailure(Throwable cause) {
        connection.close(cause);
        Problem problem = cause instanceof TrivetException failure
                ? new Problem(failure.status(), failure.type(), failure.getMessage(), new JsonObject(failure.problem()))
                : FailedAttempts.unreachable(cause);
        if (connection.isStream() && problem.type().equals(Problem.UNEXPECTED)) {
            unreadableStreams++;
        }
        // A token can expire during a wait. A new stream may still work.
        waitWasRefused = knownSnapshot != null && problem.status() / 100 == 4;
        knownSnapshot = null;
        if (client.isClosed()) {
            // A client that another thread closes refuses calls before it tells this loop.
            end(null);
        } else if (lastId != null && (connection.status() == 400 || connection.status() == 414)) {
            // The node cannot use the id. A stream without an id starts with a list.
            lastId = null;
        } else if (!waitWasRefused && isPermanent(problem) || unreadableStreams == MAX_UNREADABLE_STREAMS) {
            end(cause);
        }
        if (!ended().isComplete()) {
            attempts.add(node, problem);
            log(Level.DEBUG, "was interrupted at " + node.url(), cause);
            Future<Void> reported = ready ? sink.onInterrupted(cause) : Future.succeededFuture();
            ready = false;
            int doublings = Math.min(failures++, MAX_RETRY_DOUBLINGS);
            long delay = Math.min(MAX_RETRY_MILLIS, FIRST_RETRY_MILLIS << doublings);
            reported.onComplete(
                    taken -> client.context()
                            .setTimer(ThreadLocalRandom.current().nextLong(delay / 2, delay), id -> connect()),
                    this::end);
        }
    }

    /** A proxy may send any error while its nodes restart. At the start, such an error means a wrong address. */
    private boolean isPermanent(Problem problem) {
        return switch (problem.type()) {
            case Problem.UNREACHABLE, "no-token" -> false;
            case Problem.UNEXPECTED ->
                !started.future().isComplete() || connection.status() == 401 || connection.status() == 403;
            default -> !problem.isRetryable();
        };
    }

    private void log(Level level, String what, Throwable cause) {
        System.getLogger(WatchLoop.class.getName())
                .log(level, "The watch of '" + prefix + "' " + what + ": " + cause.getMessage());
    }
}
