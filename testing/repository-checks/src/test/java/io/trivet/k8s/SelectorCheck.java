package io.trivet.k8s;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import io.fabric8.openshift.api.model.monitoring.v1.ServiceMonitor;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that every label selector and every reference by name matches the intended objects. */
final class SelectorCheck implements ManifestCheck {
    @Override
    public void check(Manifests manifests, Problems problems) {
        manifests.allWorkloads().forEach(workload -> checkWorkload(workload, problems));
        manifests
                .ofType(Service.class)
                .forEach(service -> requireMatch(manifests.selectedBy(service), service, problems));
        manifests.ofType(PodDisruptionBudget.class).forEach(budget -> {
            List<KubernetesWorkload> found =
                    manifests.selectedBy(budget.getSpec().getSelector());
            requireMatch(found, budget, problems);
            problems.require(
                    found.size() == 1,
                    "%s must select exactly one workload",
                    budget.getMetadata().getName());
        });
        manifests
                .ofType(NetworkPolicy.class)
                .forEach(policy ->
                        requireMatch(manifests.selectedBy(policy.getSpec().getPodSelector()), policy, problems));
        manifests.ofType(HorizontalPodAutoscaler.class).forEach(scaler -> {
            String target = scaler.getSpec().getScaleTargetRef().getName();
            problems.require(exists(manifests, target), "the autoscaler has the unknown target %s", target);
        });
        manifests.ofType(ServiceMonitor.class).forEach(monitor -> checkMonitor(manifests, monitor, problems));
        String governing = manifests.workers().getSpec().getServiceName();
        problems.require(
                manifests
                        .find(Service.class, governing)
                        .filter(service -> "None".equals(service.getSpec().getClusterIP()))
                        .isPresent(),
                "the workers' Service %s is missing or not headless",
                governing);
    }

    private static void checkWorkload(KubernetesWorkload workload, Problems problems) {
        problems.require(
                workload.labels()
                        .entrySet()
                        .containsAll(Manifests.labels(workload.selector()).entrySet()),
                "%s does not select its own pods",
                workload.name());
        Stream.concat(antiAffinity(workload), spread(workload))
                .forEach(selector -> problems.require(
                        Manifests.labels(selector).equals(Manifests.labels(workload.selector())),
                        "%s has a spread rule that does not select exactly its own pods",
                        workload.name()));
    }

    private static Stream<LabelSelector> antiAffinity(KubernetesWorkload workload) {
        Optional<PodAntiAffinity> antiAffinity =
                Optional.ofNullable(workload.pod().getAffinity()).map(Affinity::getPodAntiAffinity);
        return antiAffinity.stream()
                .flatMap(terms -> Stream.concat(
                        terms.getRequiredDuringSchedulingIgnoredDuringExecution().stream(),
                        terms.getPreferredDuringSchedulingIgnoredDuringExecution().stream()
                                .map(WeightedPodAffinityTerm::getPodAffinityTerm)))
                .map(PodAffinityTerm::getLabelSelector);
    }

    private static Stream<LabelSelector> spread(KubernetesWorkload workload) {
        return workload.pod().getTopologySpreadConstraints().stream().map(each -> each.getLabelSelector());
    }

    private static void requireMatch(List<KubernetesWorkload> found, HasMetadata owner, Problems problems) {
        problems.require(
                !found.isEmpty(),
                "%s %s selects nothing",
                owner.getKind(),
                owner.getMetadata().getName());
    }

    private static boolean exists(Manifests manifests, String workload) {
        return manifests.workloads().stream().anyMatch(each -> each.name().equals(workload));
    }

    private static void checkMonitor(Manifests manifests, ServiceMonitor monitor, Problems problems) {
        var wanted = Manifests.labels(monitor.getSpec().getSelector()).entrySet();
        List<Service> services = manifests.ofType(Service.class).stream()
                .filter(service -> Optional.ofNullable(service.getMetadata().getLabels())
                        .filter(labels -> labels.entrySet().containsAll(wanted))
                        .isPresent())
                .toList();
        problems.require(services.size() == 1, "the ServiceMonitor selects %s Services", services.size());
        services.forEach(service -> monitor.getSpec()
                .getEndpoints()
                .forEach(endpoint -> problems.require(
                        service.getSpec().getPorts().stream()
                                .anyMatch(port -> endpoint.getPort().equals(port.getName())),
                        "the ServiceMonitor scrapes port %s, which its Service does not declare",
                        endpoint.getPort())));
    }
}
