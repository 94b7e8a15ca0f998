package io.trivet.worker;

import io.trivet.core.topology.ClusterMap;
import io.trivet.membership.NodeList;
import io.trivet.membership.WorkerDirectory;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.message.RpcRequest;
import io.trivet.transport.rpc.RpcEndpoint;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Transfers leadership to another worker, without causing timeouts or operations with an unknown outcome. */
final class LeadershipTransfer {
    private static final long TIMEOUT_MILLIS = 3_000;

    private final RpcEndpoint endpoint;
    private final WorkerDirectory directory;
    private final NodeList nodes;
    private final int lanes;

    LeadershipTransfer(RpcEndpoint endpoint, WorkerDirectory directory, NodeList nodes, int lanes) {
        this.endpoint = endpoint;
        this.directory = directory;
        this.nodes = nodes;
        this.lanes = lanes;
    }

    /** Steps down, then asks the target to lead. Fails if this worker did not step down. */
    Future<Void> transfer(int partition, int to) {
        String ownLane =
                EventBusAddresses.local(EventBusAddresses.laneEndpoint(EventBusAddresses.laneOf(partition, lanes)));
        return directory
                .laneAddress(to, partition)
                .map(targetLane -> endpoint.send(
                                ownLane, new RpcRequest.TransferLeadership(partition, to), TIMEOUT_MILLIS)
                        // If this message is lost, the next client request makes the target lead.
                        .onSuccess(steppedDown ->
                                endpoint.send(targetLane, new RpcRequest.TakeLeadership(partition), TIMEOUT_MILLIS)))
                .orElseGet(() -> Future.failedFuture("worker " + to + " is not reachable"))
                .mapEmpty();
    }

    /** Completes when every transfer has succeeded or failed. */
    Future<Void> transferAll(int self, ClusterMap map, Set<Integer> led) {
        List<Future<Void>> attempts = new ArrayList<>();
        for (int partition : led) {
            successor(self, map, partition)
                    .ifPresent(to -> attempts.add(transfer(partition, to).otherwiseEmpty()));
        }
        return attempts.isEmpty()
                ? Future.succeededFuture()
                : Future.join(attempts).mapEmpty();
    }

    private Optional<Integer> successor(int self, ClusterMap map, int partition) {
        return IntStream.concat(
                        IntStream.of(map.assignment(partition).preferredLeader()),
                        map.config(partition).voters().stream())
                .filter(worker -> worker != self && nodes.canLead(worker))
                .boxed()
                .findFirst();
    }
}
