package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.data.Bytes;
import io.vertx.core.Future;
import java.util.function.Function;

/** The stored keys of a member, page by page in the order of the keys. */
final class KeyScanner {
    private final Leader leader;
    private final Proposer proposer;

    KeyScanner(Leader leader) {
        this.leader = leader;
        this.proposer = leader.proposer();
    }

    /** Those of a bucket, or of all, that come after this key. */
    Future<ReplicaResponse.KeyPage> page(int worker, int bucket, Bytes after) {
        int limit = leader.settings().limits().pageSize();
        ReplicaRequest request =
                new ReplicaRequest.ListKeys(proposer.partition(), proposer.ballot(), bucket, after, limit);
        return RetryingRequest.sendBulkToOne(
                        proposer, worker, request, leader.settings().times().prepareTimeoutMillis())
                .map(ReplicaResponse.KeyPage.class::cast);
    }

    /** All that come after this key, until the last or until one page fails. */
    Future<Void> forEachPage(int worker, Bytes after, Function<ReplicaResponse.KeyPage, Future<Void>> action) {
        return page(worker, ReplicaRequest.ListKeys.ALL_BUCKETS, after)
                .compose(page -> action.apply(page)
                        .compose(done -> page.hasMore()
                                ? forEachPage(worker, lastKey(page), action)
                                : Future.succeededFuture()));
    }

    static Bytes lastKey(ReplicaResponse.KeyPage page) {
        return page.keys().get(page.keys().size() - 1).key();
    }
}
