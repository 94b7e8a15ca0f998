package io.trivet.simulation.node;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.watch.Change;
import io.trivet.core.watch.WatchCursor;
import io.trivet.core.watch.WatchEvent;
import io.trivet.core.watch.WatchFilter;
import io.trivet.core.watch.WatchHub;
import io.trivet.simulation.run.SeededRandom;
import io.trivet.simulation.workload.TestedCluster;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Mirrors a prefix by following the documented watch protocol. It lists the keys after a reset, applies changes, and
 * resumes at any gateway with its last event id.
 *
 * <p>Each change must have been chosen, and must not be older than the previous one. In the end, the mirror must equal
 * the cluster's state.
 */
final class SimWatchClient {
    private final NodeCluster cluster;
    private final SeededRandom random;
    private final int number;
    private final Map<Bytes, RowStamp> localEtags = new TreeMap<>();
    private final Map<Bytes, RowStamp> lastStamps = new HashMap<>();
    private Optional<String> resumeId = Optional.empty();
    private Optional<String> lastEventId = Optional.empty();
    private Optional<Listing> listing = Optional.empty();
    private Optional<WatchHub.Subscription> subscription = Optional.empty();
    private Optional<SimWatchHub> hub = Optional.empty();
    private Bytes prefix = Bytes.EMPTY;
    private int connection;
    private SimNode gateway;
    private boolean stopped;

    SimWatchClient(NodeCluster cluster, SeededRandom random, int number) {
        this.cluster = cluster;
        this.random = random;
        this.number = number;
        this.gateway = cluster.pickGateway(random);
    }

    /** A listing in progress, and the changes received since it started. */
    private static final class Listing {
        private final Map<Bytes, Optional<RowStamp>> found = new TreeMap<>();
        private final Map<Bytes, Optional<RowStamp>> since = new TreeMap<>();
    }

    void start() {
        choosePrefix();
        connect();
        maybeReconnect();
    }

    private void choosePrefix() {
        prefix = random.oneIn(3)
                ? Bytes.EMPTY
                : cluster.key(random.below(cluster.profile().shape().keys()));
        resumeId = Optional.empty();
        localEtags.clear();
    }

    void stop() {
        stopped = true;
        subscription.ifPresent(WatchHub.Subscription::cancel);
    }

    /** Reconnects if the connection was lost, and sometimes at random. */
    private void maybeReconnect() {
        if (stopped) {
            return;
        }
        cluster.time().schedule(20 + random.below(300), this::maybeReconnect);
        boolean lost = !gateway.time().isAlive()
                || subscription.isEmpty()
                || hub.filter(present -> present == gateway.process().watches()).isEmpty();
        if (lost || random.oneIn(cluster.isHealed() ? 40 : 6)) {
            subscription.ifPresent(WatchHub.Subscription::cancel);
            gateway = cluster.pickGateway(random);
            if (!cluster.isHealed() && random.oneIn(4)) {
                choosePrefix();
            }
            connect();
        }
    }

    private void connect() {
        int thisConnection = ++connection;
        lastStamps.clear();
        hub = Optional.of(gateway.process().watches());
        Optional<WatchCursor> since = resumeId.map(this::parseCursor);
        cluster.trace()
                .add(() -> this + " watches " + prefix + " at " + gateway
                        + (since.isPresent() ? " " + since.get().positions() : ""));
        subscription = hub.get().watch(new WatchFilter(prefix, random.oneIn(2)), since, event -> {
            if (thisConnection == connection) {
                onEvent(event);
            }
        });
        if (since.isEmpty()) {
            // A listing made for the previous stream is not valid for a fresh one.
            listing = Optional.empty();
        }
    }

    private void onEvent(WatchEvent event) {
        cluster.counters().watchEvents++;
        if (event instanceof WatchEvent.Changed changed) {
            changed.changes().forEach(this::onChange);
        } else if (event instanceof WatchEvent.Ready ready) {
            if (ready.resumed()) {
                cluster.counters().resumed++;
            }
            onCursor(ready.id(), !ready.resumed());
        } else if (event instanceof WatchEvent.Reset reset) {
            cluster.counters().resets++;
            onCursor(reset.id(), true);
        } else if (event instanceof WatchEvent.Checkpoint mark) {
            onCursor(mark.id(), false);
        }
    }

    private WatchCursor parseCursor(String text) {
        return WatchCursor.decode(text, cluster.profile().shape().partitions()).orElseThrow();
    }

    private void onCursor(String newId, boolean mustList) {
        cluster.trace().add(() -> this + " receives " + parseCursor(newId).positions() + (mustList ? ", lists" : ""));
        cluster.digest().addWatchCursor(number, newId, mustList);
        if (mustList) {
            list();
        }
        // Do not resume from this id until the listing is complete. The id assumes that we have the listed keys.
        lastEventId = Optional.of(newId);
        if (listing.isEmpty()) {
            resumeId = lastEventId;
        }
    }

    private void onChange(Change change) {
        int partition = cluster.map().partitionOf(change.key().array());
        cluster.trace().add(() -> this + " receives " + change);
        cluster.digest().addWatchChange(number, change);
        if (!cluster.invariants().isChosen(partition, change.key(), change.stamp())) {
            cluster.invariants().report("watch: " + this + " received an unchosen change: " + change);
        }
        RowStamp before = lastStamps.getOrDefault(change.key(), RowStamp.NONE);
        if (before.isAbove(change.stamp())) {
            cluster.invariants().report("watch: " + this + " receives " + change + " after " + before);
        }
        lastStamps.put(change.key(), change.stamp());
        Optional<RowStamp> state =
                change.kind() == Change.Kind.PUT ? Optional.of(change.metadata().etag()) : Optional.empty();
        listing.ifPresentOrElse(present -> present.since.put(change.key(), state), () -> apply(change.key(), state));
    }

    private void apply(Bytes key, Optional<RowStamp> state) {
        state.filter(etag -> key.startsWith(prefix) && !key.startsWith(TestedCluster.BURST_PREFIX))
                .ifPresentOrElse(etag -> localEtags.put(key, etag), () -> localEtags.remove(key));
    }

    private void list() {
        Listing started = new Listing();
        listing = Optional.of(started);
        for (int key = 0; key < cluster.profile().shape().keys(); key++) {
            read(started, cluster.key(key));
        }
    }

    private void read(Listing started, Bytes key) {
        if (listing.filter(present -> present == started).isEmpty()) {
            return;
        }
        SimNode through = cluster.pickGateway(random);
        boolean[] answered = {false};
        through.submit(GatewayRequest.of(key, new Operation.Action.Get())).onSuccess(result -> {
            if (!answered[0] && result instanceof GatewayResult.Found found) {
                answered[0] = true;
                onRead(started, key, found.row());
            }
        });
        cluster.time().schedule(1_000, () -> {
            if (!answered[0]) {
                answered[0] = true;
                read(started, key);
            }
        });
    }

    private void onRead(Listing started, Bytes key, Optional<Row> row) {
        started.found.put(key, row.map(Row::state).map(KeyState::etag));
        boolean present = listing.filter(one -> one == started).isPresent();
        if (present && started.found.size() == cluster.profile().shape().keys()) {
            listing = Optional.empty();
            resumeId = lastEventId;
            started.found.forEach(this::apply);
            started.since.forEach(this::apply);
        }
    }

    Optional<String> difference() {
        Map<Bytes, RowStamp> expected = chosenEtags();
        if (listing.isEmpty() && expected.equals(localEtags)) {
            return Optional.empty();
        }
        return Optional.of("watch: " + this + (listing.isPresent() ? " (still listing)" : "") + " has " + localEtags
                + " at the end, but the cluster has " + expected);
    }

    private Map<Bytes, RowStamp> chosenEtags() {
        Map<Bytes, RowStamp> etags = new TreeMap<>();
        for (int i = 0; i < cluster.profile().shape().keys(); i++) {
            Bytes key = cluster.key(i);
            cluster.newestChosenRow(key)
                    .filter(row -> !row.isTombstone() && key.startsWith(prefix))
                    .ifPresent(row -> etags.put(key, row.state().etag()));
        }
        return etags;
    }

    @Override
    public String toString() {
        return "watcher " + number;
    }
}
