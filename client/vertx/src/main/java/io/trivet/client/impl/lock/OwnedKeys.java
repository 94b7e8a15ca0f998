package io.trivet.client.impl.lock;

import io.trivet.api.ConditionFailedException;
import io.trivet.api.TrivetException;
import io.trivet.api.WriteOptions;
import io.trivet.api.WriteResult;
import io.trivet.client.impl.call.CallDispatcher;
import io.trivet.client.impl.call.NodeRequest;
import io.trivet.client.impl.call.Problem;
import io.trivet.client.impl.call.ResponseTimes;
import io.trivet.client.impl.key.BatchBuilder;
import io.trivet.client.impl.key.KeyRequests;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;

/** Creates owned keys, and renews and deletes them in urgent batches. Its state belongs to the client's event loop. */
public final class OwnedKeys {
    /** A node lets no larger batch pass its queue. */
    private static final int MAX_OPERATIONS = 16;

    private final CallDispatcher dispatcher;
    private final Map<Duration, BatchBuilder> openByLease = new HashMap<>();

    OwnedKeys(CallDispatcher dispatcher) {
        this.dispatcher = dispatcher;
    }

    /** The condition also makes a node refuse a key that linked sites share without a home. */
    static NodeRequest<WriteResult> put(LockSpec spec, Buffer value, String contentType, WriteOptions condition) {
        return KeyRequests.put(spec.key(), value, contentType, new WriteOptions(condition).setTtl(spec.lease()));
    }

    Future<KeyLease> create(LockSpec spec, Buffer value, String contentType, WriteOptions condition) {
        NodeRequest<WriteResult> put = put(spec, value, contentType, condition);
        // The lease counts from before the first attempt, because a retry may only repeat that attempt's answer.
        long startedAt = ResponseTimes.now();
        LeaseClock clock = new LeaseClock();
        return dispatcher
                .context()
                .succeededFuture()
                .compose(now -> dispatcher.call("put-owned", put, null))
                .compose(created -> {
                    KeyLease lease = new KeyLease(spec, UUID.fromString(put.certainty.key(dispatcher.keys())), created);
                    return lease.start(startedAt, clock)
                            ? Future.succeededFuture(lease)
                            : lease.end()
                                    .transform(any -> Future.failedFuture(RenewedLease.CONFIRMED_TOO_LATE.toNotDone()));
                });
    }

    /** Every request requires the owner's ETag, so not even a late request can harm a successor. */
    public final class KeyLease extends RenewedLease {
        public final WriteOptions ifUnchanged;

        /** One forbidden key fails a whole batch, so each key of that batch tries again alone. */
        private boolean alone;

        KeyLease(LockSpec spec, UUID id, WriteResult created) {
            super(OwnedKeys.this.dispatcher, spec, id, new LockRequests.Grant(created.fencingNumber(), 0, 0));
            ifUnchanged = new WriteOptions().setIfMatch(created.etag());
        }

        @Override
        void requestRenewal() {
            long startedAt = ResponseTimes.now();
            LeaseClock sinceRequest = new LeaseClock();
            Future<?> touch = sendWithin(length.toMillis() / 20, batch -> batch.touch(key(), length, ifUnchanged));
            touch.onComplete(touched -> {
                TrivetException cause = (TrivetException) touched.cause();
                alone = touched.failed() && cause.type().equals("key-not-allowed");
                if (touched.succeeded()) {
                    extend(startedAt, sinceRequest);
                } else if (cause instanceof ConditionFailedException) {
                    lose("the key has expired, or somebody has written or deleted it.");
                } else {
                    onRenewalFailed(Problem.local(cause.type(), cause.getMessage()));
                }
            });
        }

        @Override
        Future<Void> requestRelease() {
            Future<Void> sent =
                    sendWithin(1, batch -> batch.delete(key(), ifUnchanged)).mapEmpty();
            return sent.recover(cause -> cause instanceof ConditionFailedException ? Future.succeededFuture() : sent);
        }

        private Future<?> sendWithin(long millis, Function<BatchBuilder, Future<?>> operation) {
            if (alone && openByLease.containsKey(length)) {
                send(openByLease.get(length));
            }
            BatchBuilder batch = openByLease.computeIfAbsent(length, first -> new BatchBuilder(dispatcher, null));
            Future<?> result = operation.apply(batch);
            if (alone || batch.size() == MAX_OPERATIONS || dispatcher.isClosed()) {
                send(batch);
            } else {
                dispatcher.context().setTimer(millis, fired -> send(batch));
            }
            return result;
        }

        /** The deadline is early, because one key without a quorum delays the answer for all others. */
        private void send(BatchBuilder batch) {
            if (openByLease.remove(length, batch)) {
                batch.executeAsRenewal(Math.min(dispatcher.deadline(null), dispatcher.deadline(length.dividedBy(2))));
            }
        }
    }
}
