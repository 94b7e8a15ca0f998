package io.trivet.server;

import io.trivet.core.Scheduler;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.trivet.core.topology.WorkerSet;
import io.trivet.http.backend.ClusterInfo;
import io.trivet.http.backend.KeyListing;
import io.trivet.http.backend.KeyListing.Query;
import io.trivet.http.backend.UnavailableException;
import io.trivet.http.backend.WorkerStorageClient;
import io.trivet.membership.WorkerDirectory;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.message.RpcResponse.KeyPage;
import io.trivet.transport.rpc.RpcEndpoint;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What single workers store, asked of them over the bus. */
final class RpcStorageClient implements WorkerStorageClient {
    private static final long POLL_INTERVAL_MILLIS = 20;
    /** One that does not answer by then is asked again together with those that had nothing yet. */
    private static final long POLL_TIMEOUT_MILLIS = 500;

    private static final int MAX_PAGE_BYTES = 1 << 20;

    private final RpcEndpoint desk;
    private final Scheduler timing;
    private final ClusterInfo cluster;
    private final WorkerDirectory directory;

    RpcStorageClient(RpcEndpoint desk, Scheduler timing, ClusterInfo cluster, WorkerDirectory directory) {
        this.desk = desk;
        this.timing = timing;
        this.cluster = cluster;
        this.directory = directory;
    }

    @Override
    public Future<Optional<Row>> row(int worker, Bytes key, long timeoutMillis) {
        return partition(key)
                .compose(partition -> ask(
                        directory.laneAddress(worker, partition),
                        new RpcRequest.GetStoredRow(partition, key),
                        timeoutMillis))
                .map(response -> ((RpcResponse.StoredRow) response).row());
    }

    private Future<Integer> partition(Bytes key) {
        return cluster.map()
                .map(map -> Future.succeededFuture(map.partitionOf(key.array())))
                .orElseGet(() -> Future.failedFuture(new UnavailableException("There is no cluster map yet.")));
    }

    private Future<RpcResponse> ask(Optional<String> address, RpcRequest question, long limit) {
        return address.map(to -> desk.send(to, question, limit))
                .orElseGet(() -> Future.failedFuture("it was not heard of lately"))
                .recover(cause -> Future.failedFuture(
                        new UnavailableException("The worker does not answer: " + cause.getMessage() + ".")));
    }

    /** Every lane gives a page, and these make one. */
    @Override
    public Future<KeyListing.Page> page(int worker, Bytes after, int limit, boolean values, long timeoutMillis) {
        PageMerger merger = new PageMerger(new Query(Bytes.EMPTY, after, limit, values, MAX_PAGE_BYTES, timeoutMillis));
        RpcRequest stored = new RpcRequest.ListStoredKeys(after, limit, values);
        List<Future<Void>> pages = new ArrayList<>();
        for (String address : directory.laneAddresses(worker)) {
            pages.add(ask(Optional.of(address), stored, timeoutMillis)
                    .onSuccess(response -> merger.add((KeyPage) response))
                    .mapEmpty());
        }
        return pages.isEmpty()
                ? Future.failedFuture(new UnavailableException("The worker was not heard of lately."))
                : Future.all(pages).map(all -> merger.page());
    }

    // ---------------------------------------------------------------- who has a write

    @Override
    public Future<WorkerSet> holders(Bytes key, Stamp atLeast, int enough, long timeoutMillis) {
        Promise<WorkerSet> holders = Promise.promise();
        partition(key)
                .onSuccess(partition -> poll(
                        new ReplicaSearch(key, partition, atLeast, enough, timing.nowMillis() + timeoutMillis, holders),
                        WorkerSet.empty()))
                .onFailure(noMap -> holders.complete(WorkerSet.empty()));
        return holders.future();
    }

    private record ReplicaSearch(
            Bytes key, int partition, Stamp atLeast, int enough, long deadline, Promise<WorkerSet> holders) {}

    private void poll(ReplicaSearch search, WorkerSet known) {
        WorkerSet[] found = {known};
        long remainingMillis = search.deadline() - timing.nowMillis();
        List<Future<Void>> requests = new ArrayList<>();
        cluster.map().orElseThrow().config(search.partition()).replicas().minus(known).stream()
                .forEach(worker -> requests.add(ask(
                                directory.laneAddress(worker, search.partition()),
                                new RpcRequest.GetStoredRow(search.partition(), search.key()),
                                Math.max(1, Math.min(POLL_TIMEOUT_MILLIS, remainingMillis)))
                        .onSuccess(response -> {
                            if (holds((RpcResponse.StoredRow) response, search.atLeast())) {
                                found[0] = found[0].with(worker);
                                completeIfEnough(search, found[0]);
                            }
                        })
                        .mapEmpty()));
        Future.join(requests).onComplete(all -> {
            completeIfEnough(search, found[0]);
            if (timing.nowMillis() + POLL_INTERVAL_MILLIS >= search.deadline()) {
                search.holders().tryComplete(found[0]);
            } else if (!search.holders().future().isComplete()) {
                timing.schedule(POLL_INTERVAL_MILLIS, () -> poll(search, found[0]));
            }
        });
    }

    /** At once: a worker that is frozen may leave its question open for long. */
    private static void completeIfEnough(ReplicaSearch search, WorkerSet found) {
        if (found.size() >= search.enough()) {
            search.holders().tryComplete(found);
        }
    }

    /** A row that was restamped since keeps the ETag of its write. */
    private static boolean holds(RpcResponse.StoredRow found, Stamp atLeast) {
        return found.row().filter(row -> row.stamp().compareTo(atLeast) >= 0).isPresent();
    }
}
