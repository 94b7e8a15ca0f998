package io.trivet.client.impl;

import io.trivet.api.KeyHistory;
import io.trivet.api.KeyPage;
import io.trivet.api.KeyValue;
import io.trivet.api.KeyVersions;
import io.trivet.api.ListOptions;
import io.trivet.api.LockOptions;
import io.trivet.api.LockStatus;
import io.trivet.api.ReadOptions;
import io.trivet.api.TransactionResult;
import io.trivet.api.UndoPlan;
import io.trivet.api.ViewOptions;
import io.trivet.api.WatchOptions;
import io.trivet.api.WriteOptions;
import io.trivet.api.WriteResult;
import io.trivet.client.Batch;
import io.trivet.client.KeyView;
import io.trivet.client.KeyWatch;
import io.trivet.client.LeaderElection;
import io.trivet.client.Lease;
import io.trivet.client.Registration;
import io.trivet.client.Transaction;
import io.trivet.client.TrivetAdmin;
import io.trivet.client.TrivetClient;
import io.trivet.client.TrivetClientOptions;
import io.trivet.client.TrivetLock;
import io.trivet.client.impl.call.CallDispatcher;
import io.trivet.client.impl.call.NodeRequest;
import io.trivet.client.impl.call.OptionsCheck;
import io.trivet.client.impl.call.Problem;
import io.trivet.client.impl.call.RequestUri;
import io.trivet.client.impl.key.BatchBuilder;
import io.trivet.client.impl.key.KeyRequests;
import io.trivet.client.impl.key.OperationJson;
import io.trivet.client.impl.lock.LockElection;
import io.trivet.client.impl.lock.LockManager;
import io.trivet.client.impl.lock.LockRequests;
import io.trivet.client.impl.lock.LockSpec;
import io.trivet.client.impl.lock.QueuedLock;
import io.trivet.client.impl.watch.LiveView;
import io.trivet.client.impl.watch.WatchStream;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.json.Json;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;

/** Implements {@link TrivetClient}. It reads all arguments on the caller's thread, so callers can reuse them. */
public final class ClusterClient implements TrivetClient {
    final CallDispatcher dispatcher;
    private final LockManager locks;

    /** Null if the calls cannot be cancelled. */
    private final Future<Problem> cancelled;

    /** Use {@link TrivetClient#create(Vertx, TrivetClientOptions)} instead. */
    public ClusterClient(Vertx vertx, TrivetClientOptions options) {
        dispatcher = new CallDispatcher(vertx, new TrivetClientOptions(options));
        locks = new LockManager(dispatcher);
        cancelled = null;
    }

    private ClusterClient(ClusterClient shared, Future<Problem> cancelled) {
        this.dispatcher = shared.dispatcher;
        this.locks = shared.locks;
        this.cancelled = cancelled;
    }

    /** Returns a view of this client whose calls for keys end when the signal comes. The blocking client needs this. */
    public ClusterClient cancelledBy(Future<Void> signal) {
        return new ClusterClient(this, signal.map(Problem.local("cancelled", "The call was cancelled.")));
    }

    private <T> Future<T> call(String name, NodeRequest<T> request, Duration timeout) {
        request.abortedBy = cancelled;
        return dispatcher.call(name, request, timeout);
    }

    @Override
    public Future<Optional<KeyValue>> get(String key, ReadOptions options) {
        return call("get", KeyRequests.get(key, options), options.getTimeout());
    }

    @Override
    public Future<Optional<KeyVersions>> versions(String key, ReadOptions options) {
        return call("versions", KeyRequests.versions(key, options), options.getTimeout());
    }

    @Override
    public Future<Map<String, KeyValue>> getAll(Collection<String> keys) {
        List<String> distinct = keys.stream().distinct().toList();
        if (distinct.isEmpty()) {
            return dispatcher.forCaller(Future.succeededFuture(Map.of()));
        }
        TransactionCall reads = new TransactionCall(
                List.of(), distinct.stream().map(OperationJson::get).toList(), null);
        return call("get-all", reads.request(), null).map(result -> {
            Map<String, KeyValue> found = new LinkedHashMap<>();
            distinct.forEach(key -> result.get(key).ifPresent(entry -> found.put(key, entry)));
            return Collections.unmodifiableMap(found);
        });
    }

    @Override
    public Future<Optional<KeyValue>> waitForKey(String key, Duration wait) {
        return call("wait", KeyRequests.longPoll(key, null, wait), null);
    }

    @Override
    public Future<Optional<KeyValue>> waitForChange(KeyValue known, Duration wait) {
        return call("wait", KeyRequests.longPoll(known.key(), known, wait), null);
    }

    @Override
    public Future<WriteResult> put(String key, String value, WriteOptions options) {
        Objects.requireNonNull(value, "value");
        return call("put", KeyRequests.put(key, Buffer.buffer(value), "text/plain", options), options.getTimeout());
    }

    @Override
    public Future<WriteResult> put(String key, Buffer value, WriteOptions options) {
        return call("put", KeyRequests.put(key, value.copy(), null, options), options.getTimeout());
    }

    @Override
    public Future<Lease> putOwned(String key, Buffer value, String contentType, Duration lease) {
        return locks.putOwned(new LockSpec("", key, 1, lease, ""), value.copy(), contentType);
    }

    @Override
    public Future<Registration> register(
            String key, Buffer value, String contentType, Duration lease, Handler<Optional<String>> listener) {
        Objects.requireNonNull(listener, "listener");
        return locks.register(new LockSpec("", key, 1, lease, ""), value.copy(), contentType, listener);
    }

    @Override
    public <T> Future<Map<String, T>> updateAll(
            Collection<String> keys, Class<T> type, Consumer<Map<String, T>> change) {
        Function<KeyValue, T> decoder = entry -> Json.decodeValue(entry.text(), type);
        BiFunction<String, T, byte[]> encoder = (key, value) -> RequestUri.utf8(Json.encode(value));
        KeyUpdate<T> update = new KeyUpdate<>(Set.copyOf(keys), decoder, encoder, change, System.nanoTime());
        return dispatcher.forCaller(Future.future(result -> update.run(this, result)));
    }

    @Override
    public Future<Boolean> delete(String key, WriteOptions options) {
        return call("delete", KeyRequests.delete(key, options), options.getTimeout());
    }

    @Override
    public Future<Long> increment(String key, long delta, WriteOptions options) {
        return call("increment", KeyRequests.increment(key, delta, options), options.getTimeout());
    }

    @Override
    public Future<WriteResult> touch(String key, Duration ttl, WriteOptions options) {
        return call("touch", KeyRequests.touch(key, ttl, options), options.getTimeout());
    }

    @Override
    public Future<KeyPage> list(String prefix, ListOptions options) {
        return call("list", KeyRequests.list(prefix, options), options.getTimeout());
    }

    @Override
    public Future<KeyPage> waitForChange(String prefix, ListOptions options, KeyPage known, Duration wait) {
        return call("wait", KeyRequests.longPoll(prefix, options, known, wait), options.getTimeout());
    }

    @Override
    public Future<Long> count(String prefix, String start, String end) {
        RequestUri keys = RequestUri.ofKeys("/v1/count", prefix, start, end);
        return new PagedRequest(dispatcher, cancelled, "count", HttpMethod.GET, keys).sum("count");
    }

    @Override
    public Future<Long> deletePrefix(String prefix, String start, String end) {
        OptionsCheck.require(!prefix.isEmpty(), "prefix", "must not be empty");
        RequestUri keys = RequestUri.ofKeys("/v1/kv", prefix, start, end);
        return new PagedRequest(dispatcher, cancelled, "delete-prefix", HttpMethod.DELETE, keys).sum("deleted");
    }

    @Override
    public Future<KeyWatch> watch(String prefix, WatchOptions options) {
        return dispatcher.isClosed()
                ? Future.failedFuture(Problem.closed().toNotDone())
                : new WatchStream(dispatcher, prefix, options).start();
    }

    @Override
    public Future<KeyView> view(String prefix, ViewOptions options) {
        return dispatcher.isClosed()
                ? Future.failedFuture(Problem.closed().toNotDone())
                : new LiveView(dispatcher, prefix, options).start();
    }

    @Override
    public Future<KeyHistory> history(String key) {
        return new HistoryRequests(dispatcher, cancelled).history(key);
    }

    @Override
    public Future<UndoPlan> planUndo(String key, boolean isPrefix, String to) {
        return new HistoryRequests(dispatcher, cancelled).plan(key, isPrefix, to, null, new ArrayList<>());
    }

    @Override
    public Future<List<String>> undo(UndoPlan plan, IntConsumer progress) {
        return new HistoryRequests(dispatcher, cancelled).undo(plan, progress);
    }

    @Override
    public Batch batch() {
        return new BatchBuilder(dispatcher, cancelled);
    }

    @Override
    public Transaction transaction() {
        return new TransactionBuilder(this);
    }

    /** Commits a transaction from any view of this client, so that the blocking client can cancel a single commit. */
    public Future<TransactionResult> commit(Transaction transaction, WriteOptions options) {
        return ((TransactionBuilder) transaction).commit(this, options);
    }

    Future<TransactionResult> send(TransactionCall commit, Duration timeout) {
        return call("transaction", commit.request(), timeout)
                .recover(failure -> Future.failedFuture(commit.explain(failure)));
    }

    void onCancelled(Runnable listener) {
        if (cancelled != null) {
            cancelled.onSuccess(reason -> listener.run());
        }
    }

    @Override
    public TrivetLock lock(String name, LockOptions options) {
        return new QueuedLock(locks, LockSpec.of(name, 1, options));
    }

    @Override
    public QueuedLock semaphore(String name, int permits, LockOptions options) {
        return new QueuedLock(locks, LockSpec.of(name, permits, options));
    }

    @Override
    public LeaderElection election(String name, LockOptions options) {
        return new LockElection(locks, LockSpec.of(name, 1, options));
    }

    @Override
    public Future<List<LockStatus>> listLocks(String prefix) {
        LockSpec.checkPrefix(prefix);
        List<LockStatus> all = new ArrayList<>();
        RequestUri keys = RequestUri.ofKeys("/v1/locks", prefix, null, null);
        return new PagedRequest(dispatcher, cancelled, "list-locks", HttpMethod.GET, keys)
                .forEach(page -> all.addAll(LockRequests.each(page, "locks", LockRequests::statusOf)))
                .map(all);
    }

    @Override
    public TrivetAdmin admin() {
        return new AdminRequests(dispatcher);
    }

    @Override
    public Future<Void> close() {
        return locks.releaseAllAndClose();
    }
}
