package io.trivet.simulation.node;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.watch.Change;
import io.trivet.core.watch.WatchEvent;
import io.trivet.core.watch.WatchFilter;
import io.trivet.core.watch.WatchHub;
import io.trivet.simulation.run.SeededRandom;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks on a healed cluster that watched keys expire within a second, although nobody reads or sweeps them. Keys are
 * written and touched before and after the watch starts. In some runs all leaders then change.
 */
final class WatchedExpiryCheck {
    static final long DURATION_MILLIS = 13_000;
    private static final String LEASES = "lease/";
    private static final int KEYS = 8;
    private static final long LIMIT_MILLIS = 1_000;
    /** By this time, the gateways have dropped the prefixes of earlier watchers. */
    private static final long WATCH_AT = 6_000;

    private final NodeCluster cluster;
    private final SeededRandom random;
    private final Set<Bytes> reported = new HashSet<>();
    private final List<Bytes> unreported = new ArrayList<>();
    private final List<WatchHub.Subscription> subscriptions = new ArrayList<>();
    private final long lanesLostBefore;
    private boolean reset;

    WatchedExpiryCheck(NodeCluster cluster, SeededRandom random) {
        this.cluster = cluster;
        this.random = random;
        this.lanesLostBefore = cluster.counters().lanesLost;
    }

    void start() {
        watch("other/");
        for (int i = 0; i < KEYS; i++) {
            Bytes key = Bytes.utf8(LEASES + i);
            cluster.time().schedule(WATCH_AT - 1_000 + random.below(2_000), () -> write(key));
        }
        cluster.time().schedule(WATCH_AT, () -> watch(LEASES));
        if (random.oneIn(2)) {
            cluster.time().schedule(WATCH_AT + 1_200, () -> replaceLeaders(cluster, random));
        }
    }

    private void watch(String prefix) {
        cluster.pickGateway(random)
                .process()
                .watches()
                .watch(new WatchFilter(Bytes.utf8(prefix), false), Optional.empty(), event -> {
                    reset |= prefix.equals(LEASES)
                            && (event instanceof WatchEvent.Reset || event instanceof WatchEvent.Gap);
                    if (event instanceof WatchEvent.Changed changed) {
                        changed.changes().stream()
                                .filter(change -> change.kind() == Change.Kind.EXPIRE)
                                .forEach(change -> reported.add(change.key()));
                    }
                })
                .ifPresent(subscriptions::add);
    }

    void stop() {
        subscriptions.forEach(WatchHub.Subscription::cancel);
    }

    private void write(Bytes key) {
        long ttl = random.between(3_500, 4_500);
        Future<GatewayResult> written = random.oneIn(2)
                ? put(key, ttl)
                : put(key, random.oneIn(2) ? 1_000 : 60_000)
                        .compose(first -> submit(key, new Operation.Action.Touch(ttl)));
        written.onSuccess(result -> {
            if (result instanceof GatewayResult.Done done && !done.reply().isDecline()) {
                cluster.time().schedule(ttl + LIMIT_MILLIS, () -> checkExpired(key));
            }
        });
    }

    private Future<GatewayResult> put(Bytes key, long ttl) {
        return submit(key, new Operation.Action.Put(key, "", ttl));
    }

    private Future<GatewayResult> submit(Bytes key, Operation.Action action) {
        return cluster.pickGateway(random).submit(GatewayRequest.of(key, action));
    }

    static void replaceLeaders(NodeCluster cluster, SeededRandom random) {
        for (int partition = 0; partition < cluster.profile().shape().partitions(); partition++) {
            List<SimNode> voters = cluster.map().config(partition).voters().stream()
                    .boxed()
                    .flatMap(number -> cluster.worker(number).stream())
                    .toList();
            int distance = random.between(1, voters.size() - 1);
            for (int i = 0; i < voters.size(); i++) {
                voters.get(i).process().handOver(partition, voters.get((i + distance) % voters.size()));
            }
        }
    }

    private void checkExpired(Bytes key) {
        // A statement that stalled before the healing can still fence a leader (seed 6789768260).
        if (cluster.counters().lanesLost > lanesLostBefore) {
            return;
        }
        if (cluster.newestChosenRow(key).filter(row -> !row.isTombstone()).isPresent()) {
            cluster.invariants().report("watch: " + key + " still exists a second after its expiry");
        } else if (!reported.contains(key)) {
            unreported.add(key);
        }
    }

    /** The tiny change buffers may overflow. A reset then replaces the events. */
    Optional<String> violation() {
        return unreported.isEmpty() || reset
                ? Optional.empty()
                : Optional.of("watch: the expiry of " + unreported + " was not reported within a second");
    }
}
