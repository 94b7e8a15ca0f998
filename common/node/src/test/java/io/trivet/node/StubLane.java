package io.trivet.node;

import io.trivet.core.consensus.protocol.ReplicaStorage.ListPage;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Row;
import io.trivet.core.listing.LanePage;
import io.trivet.core.listing.LaneQuery;
import io.trivet.membership.MembershipSamples;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.message.RpcResponse.KeyPage;
import io.trivet.transport.rpc.MessageBatch;
import io.trivet.transport.rpc.RpcHandler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Answers listing and storage requests from a map of rows, and records all requests. */
final class StubLane implements RpcHandler {
    static final Ballot BALLOT = Ballot.of(0, 1, 0);

    final List<RpcRequest<?>> requests = new ArrayList<>();
    final Set<Integer> verified = new HashSet<>();
    final Map<Bytes, Row> stored = new TreeMap<>();
    int ignoredRequests;

    void store(String key, long step) {
        stored.put(Bytes.utf8(key), MembershipSamples.row(step, "value"));
    }

    @Override
    public Future<RpcResponse> handle(MessageBatch.Sender from, RpcRequest<?> request) {
        requests.add(request);
        if (requests.size() <= ignoredRequests) {
            return Promise.<RpcResponse>promise().future();
        }
        if (request instanceof RpcRequest.ListKeys listing) {
            return Future.succeededFuture(new KeyPage(list(listing.query())));
        } else if (request instanceof RpcRequest.ListStoredKeys) {
            return Future.succeededFuture(new RpcResponse.StoredPage(new ListPage(List.copyOf(items()), false)));
        } else if (request instanceof RpcRequest.GetStoredRow one) {
            return Future.succeededFuture(new RpcResponse.StoredRow(Optional.ofNullable(stored.get(one.key()))));
        }
        return Future.failedFuture("unexpected request");
    }

    long requestsAsLeader() {
        return requests.stream()
                .filter(request -> request instanceof RpcRequest.ListKeys list
                        && !list.query().partitions().isEmpty())
                .count();
    }

    /** Lists all keys as if they were cached, so they need no copies. */
    private LanePage list(LaneQuery query) {
        List<Ballot> ballots = query.partitions().stream()
                .map(partition -> verified.contains(partition) ? BALLOT : Ballot.NONE)
                .toList();
        return answer(query, ballots, ballots.contains(BALLOT) ? items() : List.of());
    }

    static LanePage answer(LaneQuery query, List<Ballot> ballots, List<ListedKey> items) {
        return new LanePage(
                new LanePage.Led(ballots, items, List.of(), true, 0),
                new LanePage.Witnessed(Collections.nCopies(query.witnessed().size(), BALLOT), Optional.empty()),
                Optional.empty());
    }

    private List<ListedKey> items() {
        return stored.entrySet().stream()
                .flatMap(row -> ListedKey.of(row.getKey(), row.getValue(), false).stream())
                .toList();
    }
}
