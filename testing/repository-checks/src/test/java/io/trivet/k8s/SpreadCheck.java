package io.trivet.k8s;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that pods of the same role are spread over machines and zones, and that workers know their zone. */
final class SpreadCheck implements ManifestCheck {
    private static final String MACHINE = "kubernetes.io/hostname";
    private static final String ZONE = "topology.kubernetes.io/zone";

    @Override
    public void check(Manifests manifests, Problems problems) {
        KubernetesWorkload workers = KubernetesWorkload.of(manifests.workers());
        problems.require(
                required(workers).anyMatch(MACHINE::equals)
                        || !isForProduction(manifests) && preferred(workers).anyMatch(MACHINE::equals),
                "two workers may be put on one machine");
        problems.require(
                workers.pod().getTopologySpreadConstraints().stream()
                        .anyMatch(each -> ZONE.equals(each.getTopologyKey()) && each.getMaxSkew() == 1 && isSoft(each)),
                "workers are not spread over zones, or the constraint can block scheduling");
        problems.require(
                zone(workers)
                        .filter(("metadata.labels['" + ZONE + "']")::equals)
                        .isPresent(),
                "workers do not get their zone in TRIVET_ZONE");
        checkControllers(manifests, problems);
    }

    /** Only the production overlays have an autoscaler. */
    private static boolean isForProduction(Manifests manifests) {
        return !manifests.ofType(HorizontalPodAutoscaler.class).isEmpty();
    }

    /** If a zone is unavailable, its workers must be able to start elsewhere. */
    private static boolean isSoft(TopologySpreadConstraint constraint) {
        return "ScheduleAnyway".equals(constraint.getWhenUnsatisfiable());
    }

    private static Optional<String> zone(KubernetesWorkload workload) {
        return workload.trivet().getEnv().stream()
                .filter(variable -> variable.getName().equals("TRIVET_ZONE"))
                .findFirst()
                .map(EnvVar::getValueFrom)
                .map(from -> from.getFieldRef().getFieldPath());
    }

    private static void checkControllers(Manifests manifests, Problems problems) {
        Deployment controllers = manifests.find(Deployment.class, "controller").orElseThrow();
        int replicas = controllers.getSpec().getReplicas();
        problems.require(replicas == (isForProduction(manifests) ? 2 : 1), "there are %s controllers", replicas);
        problems.require(
                replicas == 1 || preferred(KubernetesWorkload.of(controllers)).anyMatch(MACHINE::equals),
                "all controllers may be put on one machine");
        problems.require(
                replicas == 1
                        || manifests
                                .find(PodDisruptionBudget.class, "controller")
                                .isPresent(),
                "all controllers may be evicted at the same time");
    }

    private static Stream<PodAntiAffinity> antiAffinity(KubernetesWorkload workload) {
        return Optional.ofNullable(workload.pod().getAffinity()).map(Affinity::getPodAntiAffinity).stream();
    }

    private static Stream<String> required(KubernetesWorkload workload) {
        return antiAffinity(workload)
                .flatMap(terms -> terms.getRequiredDuringSchedulingIgnoredDuringExecution().stream())
                .map(term -> term.getTopologyKey());
    }

    private static Stream<String> preferred(KubernetesWorkload workload) {
        return antiAffinity(workload)
                .flatMap(terms -> terms.getPreferredDuringSchedulingIgnoredDuringExecution().stream())
                .map(term -> term.getPodAffinityTerm().getTopologyKey());
    }
}
