package io.trivet.k8s;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ExecAction;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.List;
import java.util.Optional;

/** Checks that pods restart only when necessary, and that they shut down gracefully and one at a time. */
final class LifecycleCheck implements ManifestCheck {
    /** Covers the last leave request, the wait after it, and a graceful shutdown. */
    private static final long SHUTDOWN_SECONDS = 30;

    private static final List<String> ALIVE = List.of("/trivet/alive");

    @Override
    public void check(Manifests manifests, Problems problems) {
        manifests.workloads().forEach(workload -> {
            checkProbes(workload.trivet(), problems);
            checkShutdown(workload, problems);
            workload.postgres().ifPresent(postgres -> checkPostgres(postgres, problems));
        });
        checkWorkers(manifests.workers(), problems);
        problems.require(
                manifests
                        .find(PodDisruptionBudget.class, "worker")
                        .filter(budget -> Integer.valueOf(1)
                                .equals(budget.getSpec().getMaxUnavailable().getIntVal()))
                        .isPresent(),
                "more than one worker may be evicted at a time");
        manifests
                .find(HorizontalPodAutoscaler.class, "worker")
                .ifPresent(scaler -> checkAutoscaler(manifests, scaler, problems));
    }

    /**
     * Liveness must use the script. A node that stopped on purpose does not serve /health/live, but must not be
     * restarted.
     */
    private static void checkProbes(Container trivet, Problems problems) {
        problems.require(
                runsAliveScript(trivet.getLivenessProbe()) && runsAliveScript(trivet.getStartupProbe()),
                "%s is not probed with /trivet/alive",
                trivet.getName());
        problems.require(
                toleratedFailureSeconds(trivet.getLivenessProbe()) >= 60
                        && toleratedFailureSeconds(trivet.getStartupProbe()) >= 60,
                "%s is killed after less than 60 s of failed probes",
                trivet.getName());
        problems.require(
                trivet.getReadinessProbe() != null
                        && trivet.getReadinessProbe().getHttpGet() != null
                        && "/health/ready"
                                .equals(trivet.getReadinessProbe().getHttpGet().getPath()),
                "%s is not probed at /health/ready",
                trivet.getName());
    }

    private static int toleratedFailureSeconds(Probe probe) {
        return Optional.ofNullable(probe)
                .map(present -> present.getPeriodSeconds() * present.getFailureThreshold())
                .orElse(0);
    }

    private static boolean runsAliveScript(Probe probe) {
        return Optional.ofNullable(probe)
                .map(Probe::getExec)
                .map(ExecAction::getCommand)
                .filter(command -> command.equals(ALIVE) && ProductFacts.hasScript(command.get(0)))
                .isPresent();
    }

    private static void checkShutdown(KubernetesWorkload workload, Problems problems) {
        List<String> preStop =
                workload.trivet().getLifecycle().getPreStop().getExec().getCommand();
        problems.require(
                preStop.size() == 2 && ProductFacts.hasScript(preStop.get(0)),
                "%s has no valid preStop hook",
                workload.name());
        long retrySeconds = Long.parseLong(preStop.get(preStop.size() - 1).replaceAll("\\D", "0"));
        problems.require(
                workload.pod().getTerminationGracePeriodSeconds() >= retrySeconds + SHUTDOWN_SECONDS,
                "%s is killed before a graceful shutdown can finish",
                workload.name());
    }

    private static void checkPostgres(Container postgres, Problems problems) {
        problems.require(
                "Always".equals(postgres.getRestartPolicy()) && postgres.getStartupProbe() != null,
                "PostgreSQL does not start before its worker and stop after it");
        problems.require(
                postgres.getLivenessProbe() == null && toleratedFailureSeconds(postgres.getStartupProbe()) >= 1_800,
                "PostgreSQL is killed when it is slow");
        problems.require(
                postgres.getArgs().contains("listen_addresses=127.0.0.1"),
                "PostgreSQL is reachable from outside its pod");
    }

    private static void checkWorkers(StatefulSet workers, Problems problems) {
        problems.require(
                "Parallel".equals(workers.getSpec().getPodManagementPolicy()),
                "workers must start in parallel, because a single worker cannot become ready");
        problems.require(
                workers.getSpec().getMinReadySeconds() >= 10,
                "the next worker is restarted before the previous one regains its partitions");
        var retention = workers.getSpec().getPersistentVolumeClaimRetentionPolicy();
        problems.require(
                retention != null
                        && "Retain".equals(retention.getWhenDeleted())
                        && "Retain".equals(retention.getWhenScaled()),
                "disks are deleted with their workers");
    }

    private static void checkAutoscaler(Manifests manifests, HorizontalPodAutoscaler scaler, Problems problems) {
        problems.require(
                manifests.workers().getSpec().getReplicas() == null,
                "the number of workers is set twice: 'apply' would undo what the autoscaler did");
        problems.require(
                "Disabled".equals(scaler.getSpec().getBehavior().getScaleDown().getSelectPolicy()),
                "workers are removed without being drained");
        String container =
                scaler.getSpec().getMetrics().get(0).getContainerResource().getContainer();
        problems.require(
                KubernetesWorkload.of(manifests.workers()).containers().stream()
                        .anyMatch(each -> each.getName().equals(container)),
                "there is no container %s for the autoscaler's metric",
                container);
    }
}
