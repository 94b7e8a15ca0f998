package io.trivet.client.impl;

import io.trivet.client.Batch;
import io.trivet.client.KeyPage;
import io.trivet.client.KeyValue;
import io.trivet.client.KeyView;
import io.trivet.client.KeyWatch;
import io.trivet.client.LeaderElection;
import io.trivet.client.ListOptions;
import io.trivet.client.LockOptions;
import io.trivet.client.ReadOptions;
import io.trivet.client.TrivetAdmin;
import io.trivet.client.TrivetClient;
import io.trivet.client.TrivetClientOptions;
import io.trivet.client.TrivetLock;
import io.trivet.client.ViewOptions;
import io.trivet.client.WatchOptions;
import io.trivet.client.WriteOptions;
import io.trivet.client.WriteResult;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.Optional;

/** Implements {@link TrivetClient}. It reads all arguments on the caller's thread, so callers can reuse them. */
public final class ClusterClient implements TrivetClient {
    private final CallDispatcher dispatcher;
    private final LockManager locks;

    /** Use {@link TrivetClient#create(Vertx, TrivetClientOptions)} instead. */
    public ClusterClient(Vertx vertx, TrivetClientOptions options) {
        dispatcher = new CallDispatcher(vertx, new TrivetClientOptions(options));
        locks = new LockManager(this, dispatcher);
    }

    @Override
    public Future<Optional<KeyValue>> get(String key, ReadOptions options) {
        return dispatcher.call("get", KeyRequests.get(key, options), options.getTimeout());
    }

    @Override
    public Future<Optional<KeyValue>> waitForKey(String key, Duration wait) {
        return dispatcher.call("wait", KeyRequests.longPoll(key, null, wait), null);
    }

    @Override
    public Future<Optional<KeyValue>> waitForChange(KeyValue known, Duration wait) {
        return dispatcher.call("wait", KeyRequests.longPoll(known.key(), known, wait), null);
    }

    @Override
    public Future<WriteResult> put(String key, String value, WriteOptions options) {
        return dispatcher.call(
                "put", KeyRequests.put(key, Buffer.buffer(value), "text/plain", options), options.getTimeout());
    }

    @Override
    public Future<WriteResult> put(String key, Buffer value, WriteOptions options) {
        return dispatcher.call("put", KeyRequests.put(key, value.copy(), null, options), options.getTimeout());
    }

    @Override
    public Future<Boolean> delete(String key, WriteOptions options) {
        return dispatcher.call("delete", KeyRequests.delete(key, options), options.getTimeout());
    }

    @Override
    public Future<Long> increment(String key, long delta, WriteOptions options) {
        return dispatcher.call("increment", KeyRequests.increment(key, delta, options), options.getTimeout());
    }

    @Override
    public Future<WriteResult> touch(String key, Duration ttl, WriteOptions options) {
        return dispatcher.call("touch", KeyRequests.touch(key, ttl, options), options.getTimeout());
    }

    @Override
    public Future<KeyPage> list(String prefix, ListOptions options) {
        return dispatcher.call("list", KeyRequests.list(prefix, options), options.getTimeout());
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
    public Batch batch() {
        return new BatchBuilder(dispatcher);
    }

    @Override
    public TrivetLock lock(String name, LockOptions options) {
        return new QueuedLock(locks, LockSpec.of("lock", name, 1, options));
    }

    @Override
    public TrivetLock semaphore(String name, int permits, LockOptions options) {
        return new QueuedLock(locks, LockSpec.of("semaphore", name, permits, options));
    }

    @Override
    public LeaderElection election(String name, LockOptions options) {
        return new LockElection(locks, LockSpec.of("election", name, 1, options));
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
