package io.trivet.simulation.workload;

import io.trivet.core.data.Bytes;
import io.trivet.core.data.Operation;
import io.trivet.core.data.Precondition;
import io.trivet.core.routing.GatewayRequest;
import io.trivet.core.routing.GatewayResult;
import io.trivet.simulation.history.CallResult;
import java.util.Optional;

/** Reads every key through every gateway at the end of a run, retrying until each read succeeds. */
final class FinalReads {
    private static final int RETRY_MILLIS = 50;

    private final TestedCluster cluster;
    private int remaining;

    FinalReads(TestedCluster cluster) {
        this.cluster = cluster;
    }

    void start() {
        for (ClientGateway gateway : cluster.gateways()) {
            for (int key = 0; key < cluster.profile().shape().keys(); key++) {
                remaining++;
                read(gateway, cluster.key(key));
            }
        }
    }

    private void read(ClientGateway gateway, Bytes key) {
        int number = cluster.beginOperation(key, new Operation.Action.Get(), Precondition.NONE);
        gateway.submit(GatewayRequest.of(key, new Operation.Action.Get())).onSuccess(result -> {
            if (result instanceof GatewayResult.Found found) {
                remaining--;
                cluster.finishOperation(number, CallResult.found(found.row()));
            } else {
                cluster.finishOperation(number, CallResult.FAILED);
                // A gateway refuses at once while it counts too many workers as down.
                cluster.time().schedule(RETRY_MILLIS, () -> read(gateway, key));
            }
        });
    }

    boolean areDone() {
        return remaining == 0;
    }

    Optional<String> violation() {
        return remaining == 0
                ? Optional.empty()
                : Optional.of("stuck: " + remaining + " keys are unreadable after healing: " + cluster.describe());
    }
}
