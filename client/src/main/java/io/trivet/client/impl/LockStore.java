package io.trivet.client.impl;

import io.trivet.client.ConditionFailedException;
import io.trivet.client.KeyValue;
import io.trivet.client.ListOptions;
import io.trivet.client.OutcomeUnknownException;
import io.trivet.client.ReadOptions;
import io.trivet.client.TrivetException;
import io.trivet.client.WriteOptions;
import io.trivet.client.WriteResult;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The operations on keys that locks need, for use on the client's event loop. They bypass the limit on pending calls,
 * which would otherwise cost a busy application its leases.
 */
final class LockStore {
    private final CallDispatcher dispatcher;

    LockStore(CallDispatcher dispatcher) {
        this.dispatcher = dispatcher;
    }

    Future<Optional<KeyValue>> get(String key) {
        return run(KeyRequests.get(key, new ReadOptions()));
    }

    /**
     * Returns the first key with the prefix. A list waits for the leaders of all partitions, so this call gives up
     * after a fifth of the client's timeout. It waits longer while the whole cluster is slow.
     *
     * @param after the key to start behind, or null
     */
    Future<Optional<String>> firstKey(String prefix, String after) {
        long millis = Math.max(
                dispatcher.options().getTimeout().toMillis() / 5,
                4 * dispatcher.times().patienceMillis());
        return keys(prefix, after == null ? null : KeyRequests.pageAfter(after), 1, ResponseTimes.now() + millis)
                .map(keys -> keys.stream().findFirst());
    }

    /** Lists up to {@code limit} keys, across pages. */
    Future<List<String>> keys(String prefix, int limit) {
        return keys(prefix, null, limit, Long.MAX_VALUE);
    }

    private Future<List<String>> keys(String prefix, String after, int limit, long deadline) {
        ListOptions options = new ListOptions().setAfter(after).setLimit(limit).setValues(false);
        long pageDeadline = Math.min(deadline, dispatcher.deadline(null));
        return dispatcher
                .run(KeyRequests.list(prefix, options), 0, pageDeadline)
                .compose(page -> {
                    List<String> keys =
                            page.entries().stream().map(KeyValue::key).toList();
                    return page.next().isEmpty() || keys.size() >= limit
                            ? Future.succeededFuture(keys)
                            : keys(prefix, page.next().get(), limit - keys.size(), deadline)
                                    .map(rest -> Stream.concat(keys.stream(), rest.stream())
                                            .toList());
                });
    }

    Future<WriteResult> put(String key, Buffer value, WriteOptions options) {
        return run(KeyRequests.put(key, value, "text/plain", options));
    }

    /** Creates the key and keeps it alive. The result is empty if the key exists. */
    Future<Optional<KeyLease>> claim(LockSpec spec, String key, int permit) {
        Buffer value = spec.newValue();
        long sentAt = ResponseTimes.now();
        return put(key, value, new WriteOptions().setIfAbsent().setTtl(spec.lease()))
                .compose(
                        created -> new KeyLease(dispatcher, this, key, permit, spec.lease(), created)
                                .start(sentAt)
                                .map(Optional::of),
                        cause -> onClaimFailed(key, value, cause));
    }

    private Future<Optional<KeyLease>> onClaimFailed(String key, Buffer value, Throwable cause) {
        if (cause instanceof ConditionFailedException) {
            return Future.succeededFuture(Optional.empty());
        }
        Future<Optional<KeyLease>> failure = Future.failedFuture(cause);
        return cause instanceof OutcomeUnknownException ? failure.eventually(() -> deleteIfValue(key, value)) : failure;
    }

    private Future<Void> deleteIfValue(String key, Buffer value) {
        return get(key).compose(found -> found.filter(entry -> entry.value().equals(value))
                .map(own -> delete(key, own.etag()))
                .orElseGet(Future::succeededFuture));
    }

    /** A short lease retries more often. Otherwise it could run out during a pause, after an outage has ended. */
    Future<WriteResult> renew(String key, String etag, Duration lease) {
        NodeRequest<WriteResult> request = KeyRequests.touch(key, lease, new WriteOptions().setIfMatch(etag));
        request.maxBackoffMillis = Math.min(request.maxBackoffMillis, lease.toMillis() / 50);
        return run(request);
    }

    /** Succeeds once the value with this ETag is gone, even if it was gone before. */
    Future<Void> delete(String key, String etag) {
        return run(KeyRequests.delete(key, new WriteOptions().setIfMatch(etag)))
                .recover(cause -> cause instanceof ConditionFailedException
                        ? Future.succeededFuture()
                        : Future.failedFuture(cause))
                .mapEmpty();
    }

    /** Returns whether the same operation may succeed later. */
    static boolean isTemporary(Throwable cause) {
        if (!(cause instanceof TrivetException failure)) {
            return false;
        }
        Problem problem = Problem.of(failure.status(), failure.problem());
        return failure.status() == 0 || problem.isRetryable() || problem.rejectsIdempotencyKeyTime();
    }

    private <T> Future<T> run(NodeRequest<T> request) {
        return dispatcher.run(request, 0, dispatcher.deadline(null));
    }
}
