package io.trivet.k8s;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The Kubernetes objects of one overlay, with lookups for the checks. */
record Manifests(List<HasMetadata> objects) {
    <T extends HasMetadata> List<T> ofType(Class<T> type) {
        return objects.stream().filter(type::isInstance).map(type::cast).toList();
    }

    <T extends HasMetadata> Optional<T> find(Class<T> type, String name) {
        return ofType(type).stream()
                .filter(object -> object.getMetadata().getName().equals(name))
                .findFirst();
    }

    /** Returns the workloads that run nodes. */
    List<KubernetesWorkload> workloads() {
        return allWorkloads().stream().filter(KubernetesWorkload::isNode).toList();
    }

    KubernetesWorkload issuer() {
        return KubernetesWorkload.of(find(Deployment.class, "issuer").orElseThrow());
    }

    List<KubernetesWorkload> allWorkloads() {
        return Stream.concat(
                        ofType(Deployment.class).stream().map(KubernetesWorkload::of),
                        ofType(StatefulSet.class).stream().map(KubernetesWorkload::of))
                .toList();
    }

    StatefulSet workers() {
        return find(StatefulSet.class, "worker").orElseThrow();
    }

    List<KubernetesWorkload> selectedBy(Map<String, String> labels) {
        return allWorkloads().stream()
                .filter(workload -> workload.labels().entrySet().containsAll(labels.entrySet()))
                .toList();
    }

    List<KubernetesWorkload> selectedBy(LabelSelector selector) {
        return selectedBy(labels(selector));
    }

    List<KubernetesWorkload> selectedBy(Service service) {
        return selectedBy(service.getSpec().getSelector());
    }

    /** Fabric8 returns null for a selector without labels. */
    static Map<String, String> labels(LabelSelector selector) {
        return Optional.ofNullable(selector.getMatchLabels()).orElse(Map.of());
    }
}
