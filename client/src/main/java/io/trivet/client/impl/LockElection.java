package io.trivet.client.impl;

import io.trivet.client.KeyValue;
import io.trivet.client.KeyView;
import io.trivet.client.LeaderElection;
import io.trivet.client.LockRequest;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import java.util.Objects;
import java.util.Optional;

/** Implements {@link LeaderElection}: the leader holds a lock, and observers follow that lock's holder key. */
record LockElection(LockManager locks, LockSpec spec) implements LeaderElection {
    @Override
    public LockRequest campaign(String candidate) {
        return new QueuedLock(locks, spec.withOwner(Objects.requireNonNull(candidate, "candidate"))).request();
    }

    @Override
    public Future<Optional<String>> leader() {
        return locks.client().get(spec.holderKey(0)).map(holder -> holder.map(LockSpec::ownerOf));
    }

    @Override
    public Future<Observation> observe(Handler<Optional<String>> observer) {
        Objects.requireNonNull(observer, "observer");
        return locks.client().view(spec.holderKey(0)).map(view -> {
            HolderObservation observation = new HolderObservation(view, spec.holderKey(0), observer);
            // Dispatching hands an observer's exception to Vert.x, as for all later reports.
            VertxContext.current().dispatch(observation::report);
            view.onChange(update -> observation.report());
            return observation;
        });
    }

    /** Reports each term once. Renewals change the key too, but keep its ETag. */
    private static final class HolderObservation implements Observation {
        private final KeyView view;
        private final String key;
        private final Handler<Optional<String>> observer;
        private String reportedEtag;

        HolderObservation(KeyView view, String key, Handler<Optional<String>> observer) {
            this.view = view;
            this.key = key;
            this.observer = observer;
        }

        void report() {
            Optional<KeyValue> holder = view.get(key);
            String etag = holder.map(KeyValue::etag).orElse("");
            if (!etag.equals(reportedEtag)) {
                reportedEtag = etag;
                observer.handle(holder.map(LockSpec::ownerOf));
            }
        }

        @Override
        public Future<Void> ended() {
            return view.ended();
        }

        @Override
        public void close() {
            view.close();
        }
    }
}
