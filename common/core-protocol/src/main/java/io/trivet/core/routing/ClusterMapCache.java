package io.trivet.core.routing;

import io.trivet.core.Scheduler;
import io.trivet.core.topology.ClusterMap;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Optional;

/** Holds the gateway's newest cluster map. Operations that need a newer map share a single fetch. */
final class ClusterMapCache {
    private final Scheduler scheduler;
    private final WorkerClient workers;
    private final long timeoutMillis;
    private Optional<ClusterMap> newest = Optional.empty();
    private Optional<Fetch> running = Optional.empty();

    ClusterMapCache(Scheduler scheduler, WorkerClient workers, long timeoutMillis) {
        this.scheduler = scheduler;
        this.workers = workers;
        this.timeoutMillis = timeoutMillis;
    }

    Optional<ClusterMap> newest() {
        return newest;
    }

    long version() {
        return newest.map(ClusterMap::version).orElse(0L);
    }

    void update(ClusterMap map) {
        if (map.version() > version()) {
            newest = Optional.of(map);
            running.ifPresent(this::finish);
        }
    }

    /** Succeeds when a newer map is known, or when the fetch ends or times out without one. Never fails. */
    Future<Void> awaitNewerThan(long version) {
        if (version() > version) {
            return Future.succeededFuture();
        }
        Fetch fetch = running.orElseGet(Fetch::new);
        if (running.isEmpty()) {
            running = Optional.of(fetch);
            start(fetch);
        }
        return fetch.done.future();
    }

    private void start(Fetch fetch) {
        fetch.timer = scheduler.schedule(timeoutMillis, () -> finish(fetch));
        workers.fetchNewestMap().onComplete(response -> {
            if (response.succeeded()) {
                update(response.result());
            }
            finish(fetch);
        });
    }

    private void finish(Fetch fetch) {
        fetch.timer.cancel();
        if (running.filter(current -> current == fetch).isPresent()) {
            running = Optional.empty();
        }
        fetch.done.tryComplete();
    }

    private static final class Fetch {
        private final Promise<Void> done = Promise.promise();
        private Scheduler.Cancellable timer = () -> {};
    }
}
