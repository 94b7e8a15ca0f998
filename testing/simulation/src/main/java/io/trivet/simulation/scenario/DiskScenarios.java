package io.trivet.simulation.scenario;

import static io.trivet.simulation.scenario.ScriptedCluster.A;
import static io.trivet.simulation.scenario.ScriptedCluster.B;

import io.trivet.core.consensus.protocol.OperationOutcome;
import io.trivet.core.consensus.protocol.OperationRequest;
import io.trivet.core.consensus.protocol.OperationResponse;
import io.trivet.core.data.Author;
import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.OperationId;
import io.trivet.core.data.Precondition;
import io.trivet.core.routing.Gateway;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.core.routing.GatewaySettings;
import io.trivet.core.routing.WorkerClient;
import io.trivet.core.topology.ClusterMap;
import io.trivet.fixture.SimScheduler;
import io.trivet.fixture.SimWallClock;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;

/** Schedules for full disks. */
final class DiskScenarios {
    /** A gateway finds a key's partition by its hash, so the key must really belong to partition 0. */
    private static final String KEY = "e";

    private DiskScenarios() {}

    /** B replaces A and applies a write. Then the disks fill, and the client's retries reach both leaders. */
    static Optional<String> retryOnFullDisks() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.leadAndPut(A, "k", "old");
        cluster.drop(ScriptedCluster.isolate(A));
        cluster.lead(B);
        OperationId id = OperationId.of(SimWallClock.START + cluster.time().now(), 0, 0);
        Operation.Action put = new Operation.Action.Put(Bytes.utf8("x".repeat(5_000)), "", Operation.Action.NO_TTL);
        Operation write =
                new Operation(id, Bytes.utf8("k"), put, Precondition.NONE, 0, 0, OperationId.NONE, Author.UNKNOWN);
        OperationRequest request = new OperationRequest(0, write, true, false, Long.MAX_VALUE, 0);
        cluster.worker(B).replica().execute(request);
        cluster.run(50);

        for (int leader : List.of(A, B)) {
            cluster.worker(leader).seeFullDisks();
            Future<OperationResponse> retry = cluster.worker(leader).replica().execute(request);
            cluster.run(50);
            if (retry.succeeded() && retry.result().outcome().equals(OperationOutcome.Rejected.DISK_FULL)) {
                return Optional.of("the retry of an applied write was refused because of full disks");
            }
        }
        return Optional.empty();
    }

    /**
     * The first attempt of a write is delayed, and its retry meets full disks. The first attempt arrives once there is
     * room, so the gateway must not have reported the write as not applied.
     */
    static Optional<String> openAttemptOnFullDisks() {
        ScriptedCluster cluster = new ScriptedCluster();
        cluster.leadAndPut(A, KEY, "old");
        cluster.worker(A).seeFullDisks();
        DelayingClient client = new DelayingClient(cluster);
        SimScheduler time = new SimScheduler(cluster.time(), 0, SimWallClock.exact());
        Gateway gateway = new Gateway(1, GatewaySettings.DEFAULTS, time, () -> 1, client);
        gateway.updateMap(cluster.map());
        String large = "x".repeat(5_000);
        Operation.Action put = new Operation.Action.Put(Bytes.utf8(large), "", Operation.Action.NO_TTL);
        Future<GatewayResult> write = gateway.submit(GatewayRequest.of(Bytes.utf8(KEY), put));
        cluster.run(500);

        cluster.worker(A).seeFreeDisks();
        cluster.worker(A).replica().execute(client.firstAttempt.orElseThrow());
        cluster.run(50);
        Future<OperationResponse> read = cluster.worker(A).get(KEY);
        cluster.run(50);
        return ScriptedWorker.valueOf(read)
                .filter(value -> value.equals(large) && write.result() instanceof GatewayResult.NotApplied)
                .map(value -> "a write took effect after it was refused because of full disks");
    }

    /** Reports a broken connection for the first attempt, and keeps that attempt for the script to deliver. */
    private static final class DelayingClient implements WorkerClient {
        private final ScriptedCluster cluster;
        private Optional<OperationRequest> firstAttempt = Optional.empty();

        DelayingClient(ScriptedCluster cluster) {
            this.cluster = cluster;
        }

        @Override
        public Future<OperationResponse> send(int worker, OperationRequest request) {
            if (firstAttempt.isPresent()) {
                return cluster.worker(worker).replica().execute(request);
            }
            firstAttempt = Optional.of(request);
            return Future.failedFuture("the connection was lost");
        }

        @Override
        public Future<ClusterMap> fetchNewestMap() {
            return Future.succeededFuture(cluster.map());
        }
    }
}
