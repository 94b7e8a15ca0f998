package io.trivet.k8s;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HTTPGetAction;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import io.fabric8.openshift.api.model.monitoring.v1.ServiceMonitor;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Checks that every port and HTTP path in the manifests is really served. */
final class PortCheck implements ManifestCheck {
    private static final int DNS = 53;
    private static final int POSTGRES = 5432;

    @Override
    public void check(Manifests manifests, Problems problems) {
        manifests
                .ofType(Service.class)
                .forEach(service -> service.getSpec()
                        .getPorts()
                        .forEach(port -> manifests
                                .selectedBy(service)
                                .forEach(workload -> problems.require(
                                        workload.hasPort(
                                                port.getTargetPort().getValue().toString()),
                                        "Service %s targets port %s, which %s does not declare",
                                        service.getMetadata().getName(),
                                        port.getTargetPort().getValue(),
                                        workload.name()))));
        manifests.workloads().forEach(workload -> checkWorkload(workload, problems));
        manifests.ofType(NetworkPolicy.class).stream()
                .filter(policy -> !policy.getMetadata().getName().equals("issuer"))
                .flatMap(PortCheck::ports)
                .map(port -> port.getPort().getIntVal())
                .filter(port -> port != DNS && port != POSTGRES)
                .forEach(port -> manifests
                        .workloads()
                        .forEach(workload -> problems.require(
                                workload.hasPort("" + port),
                                "a NetworkPolicy names port %s, which no container declares",
                                port)));
        manifests
                .ofType(ServiceMonitor.class)
                .forEach(monitor -> monitor.getSpec()
                        .getEndpoints()
                        .forEach(endpoint -> problems.require(
                                ProductFacts.serves(endpoint.getPath()),
                                "nothing is served at %s",
                                endpoint.getPath())));
    }

    private static Stream<NetworkPolicyPort> ports(NetworkPolicy policy) {
        return Stream.concat(
                policy.getSpec().getIngress().stream().flatMap(rule -> rule.getPorts().stream()),
                policy.getSpec().getEgress().stream().flatMap(rule -> rule.getPorts().stream()));
    }

    private static void checkWorkload(KubernetesWorkload workload, Problems problems) {
        workload.containers()
                .forEach(container -> probes(container)
                        .map(Probe::getHttpGet)
                        .filter(Objects::nonNull)
                        .forEach(get -> checkProbe(workload, get, problems)));
        Map<String, String> annotations = workload.template().getMetadata().getAnnotations();
        problems.require(
                workload.hasPort(annotations.get("prometheus.io/port"))
                        && ProductFacts.serves(annotations.get("prometheus.io/path")),
                "%s is scraped at a port or path without metrics",
                workload.name());
    }

    static Stream<Probe> probes(Container container) {
        return Stream.of(container.getStartupProbe(), container.getLivenessProbe(), container.getReadinessProbe())
                .filter(Objects::nonNull);
    }

    private static void checkProbe(KubernetesWorkload workload, HTTPGetAction get, Problems problems) {
        List<String> details =
                List.of(workload.name(), get.getPath(), get.getPort().getValue().toString());
        problems.require(
                ProductFacts.serves(get.getPath()), "%s is probed at %s, where nothing is served", details.toArray());
        problems.require(
                workload.hasPort(details.get(2)),
                "%s is probed at %s on port %s, which it does not declare",
                details.toArray());
    }
}
