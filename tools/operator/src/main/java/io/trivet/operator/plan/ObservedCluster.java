package io.trivet.operator.plan;

import java.util.List;
import java.util.Optional;

/**
 * Everything that the operator has seen in one run.
 *
 * @param pods one for each replica of the StatefulSet, by ordinal
 * @param report empty if no worker has answered
 * @param silence says why no worker has answered
 * @param controllerRollout says what the controllers' Deployment waits for; empty if all its pods are current and ready
 * @param specFails whether a container of the current spec cannot start or has crashed
 */
public record ObservedCluster(
        List<WorkerPod> pods,
        Optional<ClusterReport> report,
        String silence,
        Optional<String> controllerRollout,
        boolean specFails) {

    public int readyWorkers() {
        return (int) pods.stream().filter(WorkerPod::isReady).count();
    }
}
