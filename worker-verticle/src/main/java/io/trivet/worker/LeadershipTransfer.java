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

/** Hands leaderships over to other workers in such a way that nothing is unknown and nobody waits for a timeout. */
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

    /** This worker lets go, and the other is asked to lead at once. Fails when this worker goes on leading. */
    Future<Void> transfer(int partition, int to) {
        String ownLane =
                EventBusAddresses.local(EventBusAddresses.laneEndpoint(EventBusAddresses.laneOf(partition, lanes)));
        return directory
                .laneAddress(to, partition)
                .map(targetLane -> endpoint.send(
                                ownLane, new RpcRequest.TransferLeadership(partition, to), TIMEOUT_MILLIS)
                        // Should this get lost, the first request that comes to the other makes it lead all the same.
                        .onSuccess(yielded ->
                                endpoint.send(targetLane, new RpcRequest.TakeLeadership(partition), TIMEOUT_MILLIS)))
                .orElseGet(() -> Future.failedFuture("worker " + to + " is not reachable"))
                .mapEmpty();
    }

    /** All of it, before this worker leaves; completes when each was tried. */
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
