package io.trivet.simulation.cluster;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeyState;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.trivet.core.routing.ClientOperation;
import io.trivet.core.routing.OperationResult;
import io.trivet.core.watch.Change;
import io.trivet.core.watch.WatchCursor;
import io.trivet.core.watch.WatchEvent;
import io.trivet.core.watch.WatchFilter;
import io.trivet.core.watch.WatchHub;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A client that follows all keys as the documentation says: it watches, lists when it is told to, applies what came
 * since and what comes, and takes the stream up elsewhere with the last id it saw. What it has in the end must be what
 * is there. Each thing it is told must have been chosen, and never be older than one before.
 */
final class SimWatchClient {
    private final SimCluster cluster;
    private final SeededRandom random;
    private final int number;
    private final Map<Bytes, Stamp> localEtags = new TreeMap<>();
    private final Map<Bytes, Stamp> lastStamps = new HashMap<>();
    private Optional<String> resumeId = Optional.empty();
    private Optional<String> lastEventId = Optional.empty();
    private Optional<Listing> listing = Optional.empty();
    private Optional<WatchHub.Subscription> subscription = Optional.empty();
    private Optional<SimWatchHub> hub = Optional.empty();
    private int connection;
    private int gateway;

    SimWatchClient(SimCluster cluster, SeededRandom random, int number) {
        this.cluster = cluster;
        this.random = random;
        this.number = number;
        this.gateway = random.below(cluster.gateways().size());
    }

    /** A list in the making, and what was told since it was begun. */
    private static final class Listing {
        private final Map<Bytes, Optional<Stamp>> found = new TreeMap<>();
        private final Map<Bytes, Optional<Stamp>> since = new TreeMap<>();
    }

    void start() {
        connect();
        maybeReconnect();
    }

    // ---------------------------------------------------------------- connections

    /** Now and then a connection breaks, and is made anew elsewhere. */
    private void maybeReconnect() {
        cluster.time().schedule(20 + random.below(300), this::maybeReconnect);
        triggerElections();
        boolean lost = !node().time().isAlive()
                || subscription.isEmpty()
                || hub.filter(present -> present == node().hub()).isEmpty();
        if (lost || random.oneIn(cluster.isHealed() ? 40 : 6)) {
            subscription.ifPresent(WatchHub.Subscription::cancel);
            gateway = random.below(cluster.gateways().size());
            connect();
        }
    }

    /** In the product somebody takes a partition that nobody leads, asked for or not; here it has to be asked for. */
    private void triggerElections() {
        if (cluster.isHealed()) {
            for (int key = 0; key < cluster.profile().shape().keys(); key++) {
                cluster.pickGateway(random).submit(ClientOperation.of(cluster.key(key), new Operation.Action.Get()));
            }
        }
    }

    private SimGateway node() {
        return cluster.gateways().get(gateway);
    }

    private void connect() {
        int thisConnection = ++connection;
        lastStamps.clear();
        hub = Optional.of(node().hub());
        Optional<WatchCursor> since = resumeId.map(this::parseCursor);
        cluster.trace()
                .add(() -> this + " watches at " + node()
                        + (since.isPresent() ? " " + since.get().positions() : ""));
        subscription = node().hub().hub().watch(new WatchFilter(Bytes.EMPTY, random.oneIn(2)), since, event -> {
            if (thisConnection == connection) {
                onEvent(event);
            }
        });
        if (since.isEmpty()) {
            // What was listed under a stream that never became ready says nothing of this one.
            listing = Optional.empty();
        }
    }

    // ---------------------------------------------------------------- what it is told

    private void onEvent(WatchEvent event) {
        cluster.counters().watchEvents++;
        if (event instanceof WatchEvent.Changed changed) {
            changed.changes().forEach(this::onChange);
        } else if (event instanceof WatchEvent.Ready ready) {
            cluster.counters().resumed += ready.resumed() ? 1 : 0;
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
        cluster.trace().add(() -> this + " is told " + parseCursor(newId).positions() + (mustList ? ", lists" : ""));
        cluster.digest().addWatchCursor(number, newId, mustList);
        if (mustList) {
            list();
        }
        // An id taken up while a list is being made would stand for what the list is to bring.
        lastEventId = Optional.of(newId);
        if (listing.isEmpty()) {
            resumeId = lastEventId;
        }
    }

    private void onChange(Change change) {
        int partition = node().map().orElseThrow().partitionOf(change.key().array());
        cluster.trace().add(() -> this + " is told " + change);
        cluster.digest().addWatchChange(number, change);
        if (!cluster.invariants().isChosen(partition, change.key(), change.stamp())) {
            cluster.invariants().report("watch: " + this + " is told what was not chosen: " + change);
        }
        Stamp before = lastStamps.getOrDefault(change.key(), Stamp.NONE);
        if (before.isAbove(change.stamp())) {
            cluster.invariants().report("watch: " + this + " is told " + change + " after " + before);
        }
        lastStamps.put(change.key(), change.stamp());
        Optional<Stamp> state =
                change.kind() == Change.Kind.PUT ? Optional.of(change.metadata().etag()) : Optional.empty();
        listing.ifPresentOrElse(present -> present.since.put(change.key(), state), () -> apply(change.key(), state));
    }

    private void apply(Bytes key, Optional<Stamp> state) {
        state.ifPresentOrElse(etag -> localEtags.put(key, etag), () -> localEtags.remove(key));
    }

    // ---------------------------------------------------------------- listing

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
        SimGateway through = cluster.pickGateway(random);
        boolean[] answered = {false};
        through.submit(ClientOperation.of(key, new Operation.Action.Get())).onSuccess(result -> {
            if (!answered[0] && result instanceof OperationResult.Found found) {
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

    // ---------------------------------------------------------------- the end

    Optional<String> difference() {
        ClusterState expected = new ClusterState();
        if (listing.isEmpty() && expected.etags.equals(localEtags)) {
            return Optional.empty();
        }
        return Optional.of("watch: " + this + (listing.isPresent() ? ", which still lists," : "") + " has " + localEtags
                + " in the end, but there is " + expected.etags);
    }

    /** What there is. */
    private final class ClusterState {
        private final Map<Bytes, Stamp> etags = new TreeMap<>();

        ClusterState() {
            for (int i = 0; i < cluster.profile().shape().keys(); i++) {
                Bytes key = cluster.key(i);
                int partition = node().map().orElseThrow().partitionOf(key.array());
                cluster.invariants()
                        .newestChosenRow(partition, key)
                        .filter(row -> !row.isTombstone())
                        .ifPresent(row -> etags.put(key, row.state().etag()));
            }
        }
    }

    @Override
    public String toString() {
        return "follower " + number;
    }
}
