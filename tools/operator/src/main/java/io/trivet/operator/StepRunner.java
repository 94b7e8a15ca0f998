package io.trivet.operator;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.trivet.operator.manifest.DesiredCluster;
import io.trivet.operator.plan.Step;
import io.trivet.operator.plan.WorkerPod;
import io.trivet.operator.plan.WorkerPod.Leaving;
import java.util.List;

/** Carries out a step. If the operator is killed halfway, the planner chooses the same step or its successor. */
record StepRunner(DesiredCluster cluster, ClusterObjects objects, WorkerCalls workers, List<WorkerPod> pods) {
    void run(Step step) {
        int target = step.target();
        String number = Integer.toString(target);
        switch (step.action()) {
            case NONE, WAIT -> {}
            case GROW -> scale(target);
            case DRAIN -> workers.any(pods, client -> client.admin().drain(number));
            case UNDRAIN -> workers.any(pods, client -> client.admin().undrain(number));
            case REMOVE -> workers.any(pods, client -> client.admin().remove(number));
            case FINALIZE -> workers.any(pods, client -> client.admin().finalizeUpgrade());
            case LEAVE -> leave(pods.get(target), Leaving.FOR_REMOVAL);
            case SHRINK -> {
                // Kubernetes keeps the claim until the pod is gone. In the other order, a kill could leave it behind.
                objects.findOwn(PersistentVolumeClaim.class, cluster.claimName(target))
                        .ifPresent(objects::delete);
                scale(target);
            }
            case RESTART -> {
                leave(pods.get(target), Leaving.FOR_RESTART);
                objects.findOwn(Pod.class, cluster.workerName(target)).ifPresent(objects::delete);
            }
        }
    }

    private void leave(WorkerPod pod, Leaving purpose) {
        objects.patch(Pod.class, pod.name(), purpose.name(), "metadata", "annotations", Leaving.ANNOTATION);
        if (pod.isReady()) {
            workers.leave(pod.ordinal());
        }
    }

    private void scale(int replicas) {
        objects.patch(StatefulSet.class, cluster.nameOf("worker"), replicas, "spec", "replicas");
    }
}
