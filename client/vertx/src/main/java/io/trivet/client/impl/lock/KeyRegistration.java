package io.trivet.client.impl.lock;

import io.trivet.api.ConditionFailedException;
import io.trivet.api.NotDoneException;
import io.trivet.api.OutcomeUnknownException;
import io.trivet.api.TrivetException;
import io.trivet.api.WriteOptions;
import io.trivet.api.WriteResult;
import io.trivet.client.Registration;
import io.trivet.client.impl.call.ResponseTimes;
import io.trivet.client.impl.lock.OwnedKeys.KeyLease;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Function;

/**
 * Creates an owned key again after each loss, on the client's event loop. Every write requires that the key is absent
 * or still has this registration's last ETag, so no write can replace the key of another instance.
 */
final class KeyRegistration implements Registration {
    private static final Set<Integer> TEMPORARY_REFUSALS = Set.of(408, 412, 429);

    private final LockManager locks;
    private final long leaseMillis;
    private final Function<WriteOptions, Future<KeyLease>> put;
    private final Function<WriteOptions, Future<WriteResult>> repeat;
    private final Handler<Optional<String>> listener;
    private volatile KeyLease lease;
    private volatile String problem;
    private volatile boolean released;
    private String reportedType = "";

    KeyRegistration(
            LockManager locks,
            long leaseMillis,
            Function<WriteOptions, Future<KeyLease>> put,
            Function<WriteOptions, Future<WriteResult>> repeat,
            Handler<Optional<String>> listener) {
        this.locks = locks;
        this.leaseMillis = leaseMillis;
        this.put = put;
        this.repeat = repeat;
        this.listener = listener;
    }

    /** Fails only for a mistake that the caller must correct, so that a service can start during an outage. */
    Future<Registration> start() {
        WriteOptions ifAbsent = new WriteOptions().setIfAbsent();
        return put.apply(ifAbsent).transform(first -> {
            if (first.succeeded()) {
                hold(first.result());
            } else if (isMistake(first.cause()) || locks.isClosed()) {
                return Future.failedFuture(first.cause());
            } else {
                retry(ifAbsent, 0, (TrivetException) first.cause());
            }
            return Future.succeededFuture(this);
        });
    }

    private static boolean isMistake(Throwable cause) {
        return cause instanceof NotDoneException refusal
                ? refusal.status() / 100 == 4 && !TEMPORARY_REFUSALS.contains(refusal.status())
                : !(cause instanceof OutcomeUnknownException);
    }

    /** @param etagUntil the time by which the old key has expired; later, a new cluster could repeat its ETag */
    private void create(WriteOptions write, long etagUntil) {
        if (released || locks.isClosed()) {
            return;
        }
        Handler<Throwable> retry = cause -> retry(write, etagUntil, (TrivetException) cause);
        if (write.getIdempotencyKey() == null) {
            put.apply(write).onComplete(this::hold, retry);
        } else {
            // A repeated answer can be old, so only a new write shows that the key is still ours.
            repeat.apply(write).onComplete(written -> replace(written.etag()), retry);
        }
    }

    private void replace(String etag) {
        create(new WriteOptions().setIfMatch(etag), ResponseTimes.now() + leaseMillis);
    }

    private void hold(KeyLease created) {
        problem = "The key is no longer renewed.";
        lease = created;
        if (released) {
            created.end();
        }
        if (created.isHeld()) {
            report("", null);
        }
        created.onLost(reason -> {
            report("lost", reason);
            // The old key can outlast an outage. Replacing it leaves no moment without the key.
            replace(created.ifUnchanged.getIfMatch());
        });
    }

    private void retry(WriteOptions write, long etagUntil, TrivetException failure) {
        boolean taken = failure instanceof ConditionFailedException;
        if (taken && write.getIfMatch() != null) {
            create(new WriteOptions().setIfAbsent(), 0);
            return;
        }
        // The usual message for an unknown outcome asks the caller to check it, but this class does that.
        String reason = failure instanceof OutcomeUnknownException
                ? "The cluster has not confirmed the key (" + failure.type() + ")."
                : failure.getMessage();
        report(failure.type(), taken ? "Another instance, or an earlier start, has the key." : reason);
        WriteOptions next = new WriteOptions(write).setIdempotencyKey(null);
        if (failure instanceof OutcomeUnknownException unknown
                && !unknown.type().startsWith("idempotency-key")) {
            // Only a repetition can tell the key of this write from the key of another instance.
            next.setIdempotencyKey(unknown.idempotencyKey().orElse(null));
        } else if (ResponseTimes.now() > etagUntil) {
            next.setIfMatch(null).setIfAbsent();
        }
        if (!locks.isClosed()) {
            long pauseMillis = ThreadLocalRandom.current().nextLong(500, 1_000);
            locks.dispatcher().context().setTimer(pauseMillis, fired -> create(next, etagUntil));
        }
    }

    private void report(String type, String reason) {
        problem = reason == null ? problem : reason;
        if (!type.equals(reportedType) && !released && !locks.isClosed()) {
            reportedType = type;
            listener.handle(Optional.ofNullable(reason));
        }
    }

    @Override
    public Optional<String> problem() {
        return lease != null && lease.isHeld() ? Optional.empty() : Optional.of(problem);
    }

    @Override
    public Future<Void> release() {
        released = true;
        return lease == null ? Future.succeededFuture() : lease.release();
    }
}
