package io.trivet.simulation.node;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.KeyState;
import io.trivet.core.watch.Change;
import io.trivet.core.watch.WatchCursor;
import io.trivet.core.watch.WatchEvent;
import io.trivet.core.watch.WatchFilter;
import io.trivet.core.watch.WatchHub;
import io.trivet.core.watch.WatchListener;
import io.trivet.core.watch.WatchPosition;
import io.trivet.simulation.answer.AnswerCheck;
import io.trivet.simulation.answer.Selection;
import io.trivet.simulation.answer.ShownEntry;
import io.trivet.simulation.answer.WatchMirror;
import io.trivet.simulation.run.SeededRandom;
import io.trivet.simulation.workload.SimAnswers;
import io.trivet.simulation.workload.SimList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Follows the documented watch protocol, and keeps a {@link WatchMirror} of a prefix. It lists the keys after a reset,
 * applies changes, and resumes at any gateway with its last event id.
 */
final class SimWatchClient {
    private static final int PAGE_KEYS = 20;
    private static final int RETRY_MILLIS = 50;
    private static final int SLOW_READ_MILLIS = 150;

    private final NodeCluster cluster;
    private final SeededRandom random;
    private final int number;
    private WatchMirror mirror;
    private Optional<String> resumeId = Optional.empty();
    private Optional<String> lastEventId = Optional.empty();
    private Optional<WatchHub.Subscription> subscription = Optional.empty();
    private Optional<SimWatchHub> hub = Optional.empty();
    private Bytes prefix = Bytes.EMPTY;
    private int connection;
    private int listing;
    private SimNode gateway;
    private boolean stopped;

    SimWatchClient(NodeCluster cluster, SeededRandom random, int number) {
        this.cluster = cluster;
        this.random = random;
        this.number = number;
        this.gateway = cluster.pickGateway(random);
    }

    void start() {
        choosePrefix();
        connect();
        maybeReconnect();
    }

    private void choosePrefix() {
        String key = cluster.key(random.below(cluster.profile().shape().keys())).text();
        String text = random.pick(List.of("", "k", key, key.substring(0, key.length() - 1)));
        prefix = Bytes.utf8(text);
        resumeId = Optional.empty();
        mirror = new WatchMirror(cluster.answers(), Selection.of(text));
    }

    void stop() {
        stopped = true;
        listing++;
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
        if (lost || random.oneIn(cluster.isCalm() ? 40 : 6)) {
            subscription.ifPresent(WatchHub.Subscription::cancel);
            gateway = cluster.pickGateway(random);
            if (!cluster.isCalm() && random.oneIn(8)) {
                choosePrefix();
            }
            connect();
        }
    }

    private void connect() {
        mirror.onConnected();
        lastEventId = resumeId;
        hub = Optional.of(gateway.process().watches());
        Optional<WatchCursor> since = resumeId.map(this::parseCursor);
        if (since.isEmpty()) {
            // A list that was started for the previous stream is not valid for a fresh one.
            listing++;
        }
        cluster.trace()
                .add(() -> this + " watches " + prefix + " at " + gateway + " " + since.map(WatchCursor::positions));
        WatchFilter filter = new WatchFilter(prefix, random.oneIn(2));
        subscription = hub.get().watch(filter, since, new Stream(++connection, filter.includeValues()));
    }

    private final class Stream implements WatchListener {
        private final int ownConnection;
        private final boolean withValues;

        Stream(int ownConnection, boolean withValues) {
            this.ownConnection = ownConnection;
            this.withValues = withValues;
        }

        @Override
        public void onEvent(WatchEvent event) {
            if (ownConnection != connection) {
                return;
            }
            cluster.counters().watchEvents++;
            switch (event) {
                case WatchEvent.Changed changed -> changed.changes().forEach(change -> onChange(change, withValues));
                case WatchEvent.Ready ready -> {
                    cluster.counters().resumed += ready.resumed() ? 1 : 0;
                    onCursor(ready.id(), !ready.resumed());
                }
                case WatchEvent.Reset reset -> {
                    cluster.counters().resets++;
                    onCursor(reset.id(), true);
                }
                case WatchEvent.Checkpoint mark -> onCursor(mark.id(), false);
                // The HTTP layer does not pass on a gap, because a reset follows. The others carry no data.
                case WatchEvent.Gap _, WatchEvent.KeepAlive _, WatchEvent.End _, WatchEvent.Unavailable _ -> {}
            }
        }

        /** The first client reads slowly until the faults end. */
        @Override
        public boolean isWritable() {
            return number > 0 || cluster.isHealed() || cluster.time().now() / SLOW_READ_MILLIS % 2 == 0;
        }
    }

    private Map<Integer, WatchPosition> positionsOf(String id) {
        return parseCursor(id).positions();
    }

    private WatchCursor parseCursor(String text) {
        return WatchCursor.decode(text, cluster.profile().shape().partitions()).orElseThrow();
    }

    private void onCursor(String newId, boolean mustList) {
        cluster.trace().add(() -> this + " receives " + positionsOf(newId) + (mustList ? ", lists" : ""));
        cluster.digest().addWatchCursor(number, newId, mustList);
        if (mustList) {
            mirror.onListStarted();
            list(++listing, Optional.empty(), new ArrayList<>());
        }
        // Do not resume from this id until the list is complete. The id assumes that we have the listed keys.
        lastEventId = Optional.of(newId);
        if (!mirror.isListing()) {
            resumeId = lastEventId;
            positionsOf(newId).forEach(this::checkCovered);
        }
    }

    /** A position covers all lower ballots. A wrong one loses a change only if a failover follows, which is rare. */
    private void checkCovered(int partition, WatchPosition position) {
        for (int i = 0; i < cluster.profile().shape().keys(); i++) {
            Bytes key = cluster.key(i);
            cluster.invariants()
                    .newestChosenRow(partition, key)
                    .filter(row ->
                            key.startsWith(prefix) && row.stamp().ballot().isBelow(position.ballot()))
                    .filter(row -> row.state().expiresAt() == KeyState.NEVER)
                    .flatMap(row -> mirror.difference(key.text(), cluster.nowMicros()))
                    .ifPresent(
                            text -> cluster.invariants().report(this + " has an id for " + position + ", but " + text));
        }
    }

    private void onChange(Change change, boolean withValues) {
        cluster.trace().add(() -> this + " receives " + change);
        cluster.digest().addWatchChange(number, change);
        boolean hasValue = withValues
                && change.metadata().size() <= cluster.settings().watchLimits().maxValueBytes();
        long now = cluster.nowMicros();
        mirror.onEvent(
                new AnswerCheck.Request("event", now, now, this),
                SimAnswers.entryOf(change),
                SimAnswers.fields(hasValue, "stamp", "kind"));
    }

    private void list(int ownListing, Optional<Bytes> after, List<ShownEntry> entries) {
        if (ownListing != listing) {
            return;
        }
        new SimList(cluster, random, KeySpan.of(prefix, Bytes.EMPTY), PAGE_KEYS, false, false)
                .page(after)
                .onFailure(cause -> cluster.time().schedule(RETRY_MILLIS, () -> list(ownListing, after, entries)))
                .onSuccess(page -> {
                    entries.addAll(page.entries());
                    if (page.hasNext()) {
                        list(ownListing, Optional.of(Bytes.utf8(page.lastName())), entries);
                    } else if (ownListing == listing) {
                        mirror.onListed(entries, page.fields());
                        resumeId = lastEventId;
                    }
                });
    }

    Optional<String> difference() {
        return mirror.difference(cluster.nowMicros())
                .map(text -> this + " of '" + prefix + "' is not current: " + text);
    }

    @Override
    public String toString() {
        return "watcher " + number;
    }
}
