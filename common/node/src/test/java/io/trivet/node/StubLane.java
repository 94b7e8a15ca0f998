package io.trivet.node;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.ListedKey;
import io.trivet.core.data.Row;
import io.trivet.core.listing.LanePage;
import io.trivet.membership.MembershipSamples;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.message.RpcResponse;
import io.trivet.transport.message.RpcResponse.KeyPage;
import io.trivet.transport.rpc.MessageBatch;
import io.trivet.transport.rpc.RpcHandler;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Answers listing and storage requests from a map of rows, and records all requests. */
final class StubLane implements RpcHandler {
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
            List<Integer> notHere = listing.query().partitions().stream()
                    .filter(partition -> !verified.contains(partition))
                    .toList();
            boolean some = notHere.size() < listing.query().partitions().size();
            return Future.succeededFuture(new KeyPage(new LanePage(some ? items() : List.of(), false, notHere)));
        } else if (request instanceof RpcRequest.ListStoredKeys) {
            return Future.succeededFuture(new KeyPage(new LanePage(items(), false, List.of())));
        } else if (request instanceof RpcRequest.GetStoredRow one) {
            return Future.succeededFuture(new RpcResponse.StoredRow(Optional.ofNullable(stored.get(one.key()))));
        }
        return Future.failedFuture("unexpected request");
    }

    private List<ListedKey> items() {
        return stored.entrySet().stream()
                .flatMap(row -> ListedKey.of(row.getKey(), row.getValue(), false).stream())
                .toList();
    }
}
