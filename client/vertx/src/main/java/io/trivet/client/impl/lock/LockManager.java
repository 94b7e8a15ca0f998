package io.trivet.client.impl.lock;

import io.trivet.api.LockOptions;
import io.trivet.api.WriteOptions;
import io.trivet.client.Lease;
import io.trivet.client.LockRequest;
import io.trivet.client.Registration;
import io.trivet.client.impl.call.CallDispatcher;
import io.trivet.client.impl.call.Problem;
import io.trivet.client.impl.call.VertxContext;
import io.trivet.client.impl.lock.OwnedKeys.KeyLease;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Tracks the lock requests and owned keys of one client, so that closing the client ends them. */
public final class LockManager {
    private final CallDispatcher dispatcher;
    private final OwnedKeys ownedKeys;
    // The monitor guards these two fields.
    private final Set<LockAcquisition> requests = new HashSet<>();
    private boolean closed;

    public LockManager(CallDispatcher dispatcher) {
        this.dispatcher = dispatcher;
        this.ownedKeys = new OwnedKeys(dispatcher);
        // Outside Linux, this starts the lookup of the host's name, which the first lock needs for its owner.
        new LockOptions().getOwner();
        // If Vert.x closes the client, the connections close at the same time. The leases then have to expire.
        dispatcher.onClose(() -> stopAdmitting().forEach(request -> request.abort(Problem.closed())));
    }

    CallDispatcher dispatcher() {
        return dispatcher;
    }

    synchronized LockRequest request(LockSpec spec, long waitMillis, boolean forBlock) {
        LockAcquisition request = new LockAcquisition(dispatcher, spec, waitMillis, forBlock);
        if (closed) {
            request.abort(Problem.closed());
        } else if (requests.size() >= dispatcher.options().getMaxPendingCalls()) {
            request.abort(Problem.local(
                    "client-overloaded",
                    "The client holds or awaits too many locks. Release some, or raise 'maxPendingCalls'."));
        } else {
            requests.add(request);
            request.ended().onComplete(ended -> forget(request));
            boolean crowded = requests.size() > dispatcher.options().getMaxConnections();
            dispatcher.context().runOnContext(now -> request.start(crowded));
        }
        return request;
    }

    public Future<Lease> putOwned(LockSpec spec, Buffer value, String contentType) {
        return dispatcher.forCaller(
                own(spec, value, contentType, new WriteOptions().setIfAbsent()).map(lease -> lease));
    }

    public Future<Registration> register(
            LockSpec spec, Buffer value, String contentType, Handler<Optional<String>> listener) {
        VertxContext caller = dispatcher.context().caller();
        KeyRegistration registration = new KeyRegistration(
                this,
                spec.lease().toMillis(),
                condition -> own(spec, value, contentType, condition),
                write -> dispatcher.call("put-owned", OwnedKeys.put(spec, value, contentType, write), null),
                problem -> caller.runOnContext(now -> listener.handle(problem)));
        return dispatcher.forCaller(registration.start());
    }

    private Future<KeyLease> own(LockSpec spec, Buffer value, String contentType, WriteOptions condition) {
        return dispatcher.isClosed()
                ? Future.failedFuture(Problem.closed().toNotDone())
                : ownedKeys.create(spec, value, contentType, condition).map(lease -> track(spec, lease));
    }

    synchronized boolean isClosed() {
        return closed || dispatcher.isClosed();
    }

    private synchronized KeyLease track(LockSpec spec, KeyLease lease) {
        LockAcquisition request = new LockAcquisition(dispatcher, spec, 0, false);
        request.hold(lease);
        requests.add(request);
        request.ended().onComplete(ended -> forget(request));
        if (closed) {
            request.abort(Problem.closed());
        }
        return lease;
    }

    private synchronized void forget(LockAcquisition request) {
        requests.remove(request);
    }

    private synchronized List<LockAcquisition> stopAdmitting() {
        closed = true;
        return List.copyOf(requests);
    }

    /** Ends all leases, awaits their releases within the timeout, and closes the client. Other leases expire. */
    public Future<Void> releaseAllAndClose() {
        List<LockAcquisition> open = stopAdmitting();
        if (open.isEmpty() || dispatcher.isClosed()) {
            return dispatcher.close();
        }
        Promise<Void> released = dispatcher.context().promise();
        Future.join(open.stream().map(LockAcquisition::ended).toList())
                .<Void>mapEmpty()
                .onComplete(released);
        dispatcher.context().runOnContext(now -> open.forEach(request -> request.abort(Problem.closed())));
        return dispatcher.forCaller(released.future()
                .timeout(dispatcher.options().getTimeout().toMillis(), TimeUnit.MILLISECONDS)
                .transform(over -> dispatcher.close()));
    }
}
