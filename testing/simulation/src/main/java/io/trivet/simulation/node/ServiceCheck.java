package io.trivet.simulation.node;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.listing.KeyListing;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.transaction.TransactionOutcome;
import io.trivet.simulation.run.SeededRandom;
import io.trivet.simulation.workload.TestedCluster;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Checks that a healed cluster serves each kind of request again, in each partition and at each gateway. */
final class ServiceCheck {
    private static final int PATIENCE_MILLIS = 20_000;

    private final NodeCluster cluster;
    private final SimCalls calls;
    private int gatewayTurn;
    private int lastKey;

    ServiceCheck(NodeCluster cluster, SeededRandom random) {
        this.cluster = cluster;
        this.calls = new SimCalls(cluster, random);
    }

    void checkNewKeys() {
        Action put = new Action.Put(calls.largeValue(), "", Action.NO_TTL);
        for (int partition = 0; partition < cluster.map().partitions().size(); partition++) {
            List<Bytes> keys = newKeys(partition, 3);
            expectServed(put, keys.get(0));
            expect(
                    "a transaction on " + keys,
                    gateway -> calls.transact(gateway, put, keys.subList(1, 3), calls.usualTimeoutMillis())
                            .expecting(TransactionOutcome.Decided.class::isInstance));
            expect(
                    "a snapshot of " + keys.get(0),
                    gateway -> calls.list(gateway, keys.get(0), true, calls.usualTimeoutMillis())
                            .onSuccess(page -> requireOnly(keys.get(0), page)));
        }
    }

    private void requireOnly(Bytes key, KeyListing.Page page) {
        if (!page.items().stream().map(ListedKey::key).toList().equals(List.of(key))) {
            cluster.invariants().report("a snapshot of the new key " + key + " shows " + page);
        }
    }

    /** The list is not compared with these puts, because a burst's write of unknown outcome can still take effect. */
    void checkKeysOfBursts() {
        Action put = new Action.Put(Bytes.EMPTY, "", Action.NO_TTL);
        IntStream.range(0, Bursts.KEYS).mapToObj(Bursts::key).forEach(key -> expectServed(put, key));
        expect(
                "a list of all keys of the bursts",
                gateway -> calls.list(gateway, TestedCluster.BURST_PREFIX, false, calls.usualTimeoutMillis()));
    }

    void checkBackup() {
        expect("a backup", calls::backUp);
    }

    /** Afterwards, a small cache of keys has no values left. */
    void readAbsentKeys(int count) {
        for (int partition = 0; partition < cluster.map().partitions().size(); partition++) {
            newKeys(partition, count).forEach(key -> expectServed(new Action.Get(), key));
        }
    }

    private List<Bytes> newKeys(int partition, int count) {
        return IntStream.generate(() -> ++lastKey)
                .mapToObj(i -> Bytes.utf8(TestedCluster.BURST_PREFIX.text() + "new/" + i + "."))
                .filter(key -> cluster.map().partitionOf(key.array()) == partition)
                .limit(count)
                .toList();
    }

    private void expectServed(Action action, Bytes key) {
        expect(
                "a " + action.getClass().getSimpleName() + " of " + key,
                gateway -> calls.submit(gateway, action, key, calls.usualTimeoutMillis())
                        .expecting(GatewayResult.Served.class::isInstance));
    }

    /** Repeats the call at one gateway, because a leader may still be changing. */
    private void expect(String name, Function<SimNode, Future<?>> call) {
        SimNode gateway =
                cluster.gateways().get(gatewayTurn++ % cluster.gateways().size());
        long deadline = cluster.time().now() + PATIENCE_MILLIS;
        while (cluster.invariants().violation().isEmpty()) {
            Future<?> answer = call.apply(gateway);
            cluster.runUntil(deadline, answer::isComplete);
            if (answer.succeeded()) {
                return;
            }
            if (cluster.time().now() >= deadline) {
                cluster.invariants()
                        .report("stuck: " + name + " keeps failing at " + gateway + " after the load: " + answer);
            }
            cluster.runUntil(cluster.time().now() + cluster.profile().times().pollMillis(), () -> false);
        }
    }
}
