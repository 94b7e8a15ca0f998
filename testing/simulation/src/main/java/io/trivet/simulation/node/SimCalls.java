package io.trivet.simulation.node;

import io.trivet.core.backup.BackupSettings;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.Operation.Action;
import io.trivet.core.limit.LimitName;
import io.trivet.core.listing.ClusterKeyListing;
import io.trivet.core.listing.KeyListing;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.routing.LeaderSearch;
import io.trivet.core.routing.RequestTimeline;
import io.trivet.core.transaction.TransactionOutcome;
import io.trivet.core.transaction.TransactionRequest;
import io.trivet.simulation.run.SeededRandom;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Sends the requests that stay out of the history. */
record SimCalls(NodeCluster cluster, SeededRandom random) {
    Bytes largeValue() {
        return Bytes.of(new byte[cluster.settings().smallLimits().valueBytes()]);
    }

    int usualTimeoutMillis() {
        return cluster.profile().timeoutMillis(700);
    }

    Future<GatewayResult> submit(SimNode gateway, Action action, Bytes key, int timeoutMillis) {
        return gateway.submit(GatewayRequest.of(key, action).withTimeoutMillis(timeoutMillis));
    }

    Future<TransactionOutcome> transact(SimNode gateway, Action action, List<Bytes> keys, int timeoutMillis) {
        return gateway.submit(new TransactionRequest(
                List.of(),
                keys.stream()
                        .map(key -> new TransactionRequest.Item(key, action))
                        .toList(),
                1 << 20,
                TransactionRequest.StoredLimit.NONE,
                0,
                timeoutMillis,
                Optional.empty(),
                RequestTimeline.NONE,
                ""));
    }

    /** No check judges these lists, because the keys of bursts expire even in runs whose clocks are wrong. */
    Future<KeyListing.Page> list(SimNode gateway, Bytes prefix, boolean snapshot, int timeoutMillis) {
        KeyListing.Query query = new KeyListing.Query(
                KeySpan.of(prefix, Bytes.EMPTY), pageKeys(), true, 1 << 20, snapshot, timeoutMillis);
        KeyListing listing = new ClusterKeyListing(
                gateway.listingTransport(), gateway.time(), new LeaderSearch(gateway.gateway()), random::nextLong);
        return onLoopOf(gateway, () -> listing.page(query));
    }

    /** A page must fit into the memory of a node, as it always does with the real limits. */
    private int pageKeys() {
        SmallLimits limits = cluster.settings().smallLimits();
        long memory = limits.ceilings().getOrDefault(LimitName.MEMORY, Long.MAX_VALUE);
        return (int) Math.min(Bursts.KEYS, memory / 2 / limits.valueBytes());
    }

    Future<?> backUp(SimNode gateway) {
        BackupSettings settings = BackupWorkload.drawSettings(cluster.profile(), random);
        return gateway.process().hasMap()
                ? onLoopOf(gateway, () -> new SimBackup(cluster, gateway, settings).run(random))
                : Future.failedFuture("the gateway has no map");
    }

    private static <T> Future<T> onLoopOf(SimNode gateway, Supplier<Future<T>> call) {
        Promise<T> answer = Promise.promise();
        gateway.time().deliver(() -> call.get().onComplete(answer));
        return answer.future();
    }
}
