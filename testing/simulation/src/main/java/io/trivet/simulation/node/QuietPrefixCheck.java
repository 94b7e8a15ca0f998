package io.trivet.simulation.node;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.RowStamp;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.watch.Change;
import io.trivet.core.watch.WatchCursor;
import io.trivet.core.watch.WatchEvent;
import io.trivet.core.watch.WatchFilter;
import io.trivet.core.watch.WatchHub;
import io.trivet.simulation.run.SeededRandom;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Checks watchers of quiet prefixes on a healed cluster, while other keys overflow the buffers and the leaders change.
 * Each prefix has one key with few writes, so later writes rarely hide a missed change. No watcher may get a reset.
 */
final class QuietPrefixCheck {
    private static final int WATCHERS = 12;
    private static final int PREFIXES = 8;
    private static final int OTHER_WRITES = 60;
    private static final int FAILOVERS = 2;
    private static final int BUSY_MILLIS = 1_000;

    private final NodeCluster cluster;
    private final SeededRandom random;
    private boolean stopped;

    QuietPrefixCheck(NodeCluster cluster, SeededRandom random) {
        this.cluster = cluster;
        this.random = random;
    }

    Optional<String> run() {
        List<Watcher> watchers =
                IntStream.range(0, WATCHERS).mapToObj(Watcher::new).toList();
        watchers.forEach(watcher -> cluster.time().schedule(random.below(2 * BUSY_MILLIS), watcher::connect));
        for (int i = 0; i < OTHER_WRITES; i++) {
            Bytes key = Bytes.utf8("other/" + i);
            atRandomTime(() -> put(key));
        }
        for (int i = 0; i < FAILOVERS; i++) {
            atRandomTime(() -> WatchedExpiryCheck.replaceLeaders(cluster, random));
        }
        cluster.runUntil(cluster.time().now() + 4 * BUSY_MILLIS, () -> false);
        cluster.await(20_000, () -> watchers.stream().allMatch(watcher -> watcher.wasReset || watcher.isCurrent()));
        stopped = true;
        watchers.forEach(watcher -> watcher.subscription.ifPresent(WatchHub.Subscription::cancel));
        return cluster.invariants()
                .violation()
                .or(() -> watchers.stream()
                        .filter(watcher -> watcher.wasReset || !watcher.isCurrent())
                        .map(watcher -> "watch: the watcher of " + watcher.key
                                + (watcher.wasReset ? " got a reset" : " missed a change"))
                        .findFirst());
    }

    private void atRandomTime(Runnable task) {
        cluster.time().schedule(random.below(BUSY_MILLIS), task);
    }

    private void put(Bytes key) {
        cluster.pickGateway(random)
                .submit(GatewayRequest.of(key, new Operation.Action.Put(key, "", Operation.Action.NO_TTL)));
    }

    private final class Watcher {
        private final Bytes key;
        private final int partition;
        private Optional<WatchHub.Subscription> subscription = Optional.empty();
        private Optional<WatchCursor> cursor = Optional.empty();
        /** Empty until the watcher has read its key. */
        private Optional<RowStamp> known = Optional.empty();

        private boolean wasReset;

        Watcher(int number) {
            this.key = Bytes.utf8("quiet/" + number % PREFIXES);
            this.partition = cluster.map().partitionOf(key.array());
        }

        void connect() {
            if (stopped) {
                return;
            }
            SimWatchHub gateway = cluster.pickGateway(random).process().watches();
            if (known.isEmpty() && random.oneIn(3)) {
                gateway.rejectPolls(partition, 300);
            }
            subscription = gateway.watch(new WatchFilter(key, false), cursor, this::onEvent);
        }

        private void onEvent(WatchEvent event) {
            if (event instanceof WatchEvent.Changed changed) {
                changed.changes().forEach(this::onChange);
            } else if (event instanceof WatchEvent.Reset) {
                wasReset |= known.isPresent();
            } else if (event instanceof WatchEvent.Checkpoint checkpoint) {
                onId(checkpoint.id());
            } else if (event instanceof WatchEvent.Ready ready) {
                if (known.isEmpty()) {
                    known = Optional.of(chosenEtag());
                    put(key);
                    if (random.oneIn(2)) {
                        atRandomTime(() -> put(key));
                    }
                }
                onId(ready.id());
            }
        }

        private void onChange(Change change) {
            RowStamp etag = change.metadata().etag();
            // A repeated state comes from a scan. This write outdates that scan before another watcher shares it.
            if (known.equals(Optional.of(etag)) && random.oneIn(2)) {
                put(key);
            }
            known = known.map(former -> etag);
        }

        private void onId(String id) {
            cursor = WatchCursor.decode(id, cluster.profile().shape().partitions());
            if (random.oneIn(2)) {
                subscription.ifPresent(WatchHub.Subscription::cancel);
                cluster.time().schedule(random.oneIn(2) ? 1 : random.below(2 * BUSY_MILLIS), this::connect);
            }
        }

        boolean isCurrent() {
            return known.equals(Optional.of(chosenEtag()));
        }

        private RowStamp chosenEtag() {
            return cluster.invariants()
                    .newestChosenRow(partition, key)
                    .map(row -> row.state().etag())
                    .orElse(RowStamp.NONE);
        }
    }
}
