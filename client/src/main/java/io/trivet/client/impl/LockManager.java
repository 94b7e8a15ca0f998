package io.trivet.client.impl;

import io.trivet.client.LockRequest;
import io.trivet.client.TrivetClient;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Tracks the lock requests of one client, so that closing the client releases them. */
final class LockManager {
    private final TrivetClient client;
    private final CallDispatcher dispatcher;
    /** Belongs to the event loop. The monitor guards the fields below it. */
    private final Map<String, KeyLease> localWaiters = new HashMap<>();

    private final Set<LockAcquisition> requests = new HashSet<>();
    private boolean closed;

    LockManager(TrivetClient client, CallDispatcher dispatcher) {
        this.client = client;
        this.dispatcher = dispatcher;
        // If Vert.x closes the client, the connections close at the same time. The keys then have to expire.
        dispatcher.onClose(() -> stopAdmitting().forEach(request -> request.abort(Problem.closed())));
    }

    TrivetClient client() {
        return client;
    }

    CallDispatcher dispatcher() {
        return dispatcher;
    }

    synchronized LockRequest request(LockSpec spec, long waitMillis) {
        LockAcquisition request = new LockAcquisition(this, spec, waitMillis);
        if (closed) {
            request.refuse(Problem.closed());
        } else if (requests.size() >= dispatcher.options().getMaxPendingCalls()) {
            request.refuse(Problem.local(
                    "client-overloaded",
                    "The client holds or awaits too many locks. Release some, or raise 'maxPendingCalls'."));
        } else {
            requests.add(request);
            request.ended().onComplete(ended -> forget(request));
            dispatcher.context().runOnContext(now -> request.start());
        }
        return request;
    }

    private synchronized void forget(LockAcquisition request) {
        requests.remove(request);
    }

    void addLocalWaiter(KeyLease place) {
        localWaiters.put(place.key(), place);
        place.removed().onComplete(removed -> localWaiters.remove(place.key()));
    }

    Optional<KeyLease> localWaiter(String key) {
        return Optional.ofNullable(localWaiters.get(key));
    }

    private synchronized List<LockAcquisition> stopAdmitting() {
        closed = true;
        return List.copyOf(requests);
    }

    /** Deletes the keys of all requests within the client's timeout, and then closes the client. Other keys expire. */
    Future<Void> releaseAllAndClose() {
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
