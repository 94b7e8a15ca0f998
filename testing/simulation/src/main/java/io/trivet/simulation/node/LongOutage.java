package io.trivet.simulation.node;

import io.trivet.core.FutureSequence;
import io.trivet.core.consensus.protocol.KeySelection;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.topology.ClusterMap;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** A preferred leader misses thousands of writes. It must not lead again before they are repaired and settled. */
final class LongOutage {
    /** A restarted worker gets this partition back first. */
    private static final int PARTITION = 0;

    private static final int MISSED_KEYS = 5_000;
    private static final int WRITERS = 100;
    private static final int OUTAGE_MILLIS = 30_000;
    private static final int FAILOVER_MILLIS = 3_000;
    private static final int RETURN_MILLIS = 20_000;
    private static final int POLL_MILLIS = 100;

    private final NodeCluster cluster;
    private final ClusterMap map;
    private final int number;
    private final SimNode victim;
    private final SimNode healthy;
    private final List<Bytes> confirmed = new ArrayList<>();

    LongOutage(NodeCluster cluster) {
        this.cluster = cluster;
        this.map = cluster.map();
        this.number = map.assignment(PARTITION).preferredLeader();
        this.victim = cluster.worker(number).orElseThrow();
        this.healthy = cluster.workers().stream()
                .filter(worker -> worker != victim)
                .findFirst()
                .orElseThrow();
    }

    void run() {
        victim.kill(OUTAGE_MILLIS);
        healthy.time().schedule(FAILOVER_MILLIS, this::writeKeys);
        pass(OUTAGE_MILLIS);
        if (confirmed.size() < MISSED_KEYS) {
            cluster.invariants().report("only " + confirmed.size() + " writes have succeeded without " + victim);
        }
        for (int waited = 0;
                waited < RETURN_MILLIS && (victimLacksRows() || victimHasManyUnsettledRows());
                waited += POLL_MILLIS) {
            if (healthy.process().node().view().leader(PARTITION).equals(OptionalInt.of(number))) {
                cluster.invariants().report(victim + " leads before it has caught up");
            }
            pass(POLL_MILLIS);
        }
    }

    private void writeKeys() {
        List<Bytes> keys = IntStream.iterate(0, i -> i + 1)
                .mapToObj(i -> Bytes.utf8("missed/" + i))
                .filter(key -> map.partitionOf(key.array()) == PARTITION)
                .limit(MISSED_KEYS)
                .toList();
        FutureSequence.forEachInBatches(keys, WRITERS, this::write);
    }

    private Future<Void> write(Bytes key) {
        Operation.Action put = new Operation.Action.Put(Bytes.EMPTY, "", Operation.Action.NO_TTL);
        return healthy.process()
                .gateway()
                .submit(GatewayRequest.of(key, put))
                .expecting(GatewayResult.Done.class::isInstance)
                .onSuccess(done -> confirmed.add(key))
                .mapEmpty();
    }

    private boolean victimLacksRows() {
        return confirmed.stream()
                .anyMatch(key -> victim.database()
                        .orElseThrow()
                        .rows()
                        .row(PARTITION, key)
                        .isEmpty());
    }

    /** A replica that was replaced and has moved back is exempt. Its verification compares digests, which is cheap. */
    private boolean victimHasManyUnsettledRows() {
        if (!cluster.map().config(PARTITION).equals(map.config(PARTITION))) {
            return false;
        }
        return victim.database()
                .orElseThrow()
                .rows()
                .listKeys(PARTITION, new KeySelection.Unsettled(Bytes.EMPTY), MISSED_KEYS / 10)
                .hasMore();
    }

    private void pass(long millis) {
        cluster.runUntil(cluster.time().now() + millis, () -> false);
    }
}
