package io.trivet.node;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.ScrubProgress;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.KeySpan;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Row;
import io.trivet.core.data.RowStamp;
import io.trivet.core.listing.KeyListing;
import io.trivet.core.listing.KeyListing.Query;
import io.trivet.core.listing.PageMerger;
import io.trivet.core.routing.UnavailableException;
import io.trivet.core.topology.WorkerSet;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.WorkerStorageClient;
import io.trivet.membership.AddressLookup;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.rpc.RpcEndpoint;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the stored rows of individual workers by RPC. This bypasses consensus, so the rows may be stale. */
public record RpcStorageClient(RpcEndpoint endpoint, Scheduler scheduler, ClusterInfo cluster, AddressLookup directory)
        implements WorkerStorageClient {
    private static final long POLL_INTERVAL_MILLIS = 20;
    /** A worker that does not answer within this time is polled again in the next round. */
    private static final long POLL_TIMEOUT_MILLIS = 500;

    @Override
    public Future<Optional<Row>> row(int worker, Bytes key, long timeoutMillis) {
        return partition(key)
                .compose(partition -> send(
                        directory.laneAddress(worker, partition),
                        new RpcRequest.GetStoredRow(partition, key),
                        timeoutMillis))
                .map(RpcResponse.StoredRow::row);
    }

    @Override
    public Future<ScrubProgress> scrub(int partition, Bytes from, boolean resolvesDoubts, long timeoutMillis) {
        return directory
                .leaderAddress(cluster.leader(partition), partition)
                .map(address ->
                        endpoint.send(address, new RpcRequest.ScrubNow(partition, from, resolvesDoubts), timeoutMillis))
                .orElseGet(() -> Future.failedFuture("it has no leader"))
                .map(RpcResponse.Scrubbed::progress);
    }

    private Future<Integer> partition(Bytes key) {
        return cluster.map()
                .map(map -> Future.succeededFuture(map.partitionOf(key.array())))
                .orElseGet(() -> Future.failedFuture(UnavailableException.noClusterMap()));
    }

    private <R extends RpcResponse> Future<R> send(
            Optional<String> address, RpcRequest<R> request, long timeoutMillis) {
        return address.map(to -> endpoint.send(to, request, timeoutMillis))
                .orElseGet(() -> Future.failedFuture("no recent heartbeat"))
                .recover(cause -> Future.failedFuture(
                        new UnavailableException("The worker does not answer: " + cause.getMessage() + ".")));
    }

    @Override
    public Future<KeyListing.Page> page(int worker, Bytes after, int limit, boolean values, long timeoutMillis) {
        PageMerger<ListedKey> merger = new PageMerger<>(
                new Query(KeySpan.of(Bytes.EMPTY, after), limit, values, MAX_PAGE_BYTES, false, timeoutMillis));
        RpcRequest.ListStoredKeys stored = new RpcRequest.ListStoredKeys(after, limit, values);
        List<Future<Void>> pages = new ArrayList<>();
        for (String address : directory.laneAddresses(worker)) {
            pages.add(send(Optional.of(address), stored, timeoutMillis)
                    .onSuccess(response -> merger.add(
                            response.page().listedKeys(), response.page().end()))
                    .mapEmpty());
        }
        return pages.isEmpty()
                ? Future.failedFuture(new UnavailableException("The worker has not sent a heartbeat recently."))
                : Future.all(pages).map(all -> PageMerger.pageOf(merger));
    }

    @Override
    public Future<WorkerSet> holders(Bytes key, RowStamp atLeast, int enough, long timeoutMillis) {
        Promise<WorkerSet> holders = Promise.promise();
        partition(key)
                .onSuccess(partition -> poll(
                        new ReplicaSearch(
                                key, partition, atLeast, enough, scheduler.nowMillis() + timeoutMillis, holders),
                        WorkerSet.empty()))
                .onFailure(noMap -> holders.complete(WorkerSet.empty()));
        return holders.future();
    }

    private record ReplicaSearch(
            Bytes key, int partition, RowStamp atLeast, int enough, long deadline, Promise<WorkerSet> holders) {}

    private void poll(ReplicaSearch search, WorkerSet known) {
        WorkerSet[] found = {known};
        long remainingMillis = search.deadline() - scheduler.nowMillis();
        List<Future<Void>> requests = new ArrayList<>();
        cluster.map().orElseThrow().config(search.partition()).replicas().minus(known).stream()
                .forEach(worker -> requests.add(send(
                                directory.laneAddress(worker, search.partition()),
                                new RpcRequest.GetStoredRow(search.partition(), search.key()),
                                Math.clamp(remainingMillis, 1, POLL_TIMEOUT_MILLIS))
                        .onSuccess(response -> {
                            if (holds(response, search.atLeast())) {
                                found[0] = found[0].with(worker);
                                completeIfEnough(search, found[0]);
                            }
                        })
                        .mapEmpty()));
        Future.join(requests).onComplete(all -> {
            completeIfEnough(search, found[0]);
            if (scheduler.nowMillis() + POLL_INTERVAL_MILLIS >= search.deadline()) {
                search.holders().tryComplete(found[0]);
            } else if (!search.holders().future().isComplete()) {
                scheduler.schedule(POLL_INTERVAL_MILLIS, () -> poll(search, found[0]));
            }
        });
    }

    /** Does not wait for the rest of the round, because a frozen worker would delay the result. */
    private static void completeIfEnough(ReplicaSearch search, WorkerSet found) {
        if (found.size() >= search.enough()) {
            search.holders().tryComplete(found);
        }
    }

    /** A higher stamp also counts: a new leader may have restamped the same write. */
    private static boolean holds(RpcResponse.StoredRow found, RowStamp atLeast) {
        return found.row().filter(row -> row.stamp().compareTo(atLeast) >= 0).isPresent();
    }
}
