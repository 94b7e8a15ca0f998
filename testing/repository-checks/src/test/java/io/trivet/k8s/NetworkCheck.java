package io.trivet.k8s;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPort;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the network policies. HTTP is open to all, the cluster ports only to nodes, and all other ports are closed. A
 * pod may connect only to nodes, DNS and, if configured, an external PostgreSQL.
 */
final class NetworkCheck implements ManifestCheck {
    private static final Set<String> PUBLIC_INGRESS = Set.of("TCP 8000");
    private static final Set<String> CLUSTER_INGRESS = Set.of("TCP 5701", "TCP 5702");
    private static final Set<String> CLUSTER_EGRESS = Set.of("TCP 5701", "TCP 5702", "TCP 8000");
    private static final Set<String> DNS = Set.of("UDP 53", "TCP 53");
    private static final Set<String> DNS_AND_POSTGRES = Set.of("UDP 53", "TCP 53", "TCP 5432");

    /** An ingress or egress rule. */
    private record Rule(List<NetworkPolicyPeer> peers, List<NetworkPolicyPort> ports) {
        private static Stream<Rule> ingress(NetworkPolicy policy) {
            return policy.getSpec().getIngress().stream().map(rule -> new Rule(rule.getFrom(), rule.getPorts()));
        }

        private static Stream<Rule> egress(NetworkPolicy policy) {
            return policy.getSpec().getEgress().stream().map(rule -> new Rule(rule.getTo(), rule.getPorts()));
        }

        boolean isClusterOnly(Manifests manifests) {
            return !peers.isEmpty()
                    && peers.stream()
                            .allMatch(peer -> peer.getNamespaceSelector() == null
                                    && peer.getIpBlock() == null
                                    && manifests
                                            .selectedBy(peer.getPodSelector())
                                            .equals(manifests.workloads()));
        }

        Stream<String> openPorts() {
            return ports.isEmpty() ? Stream.of("all") : ports.stream().map(Rule::text);
        }

        private static String text(NetworkPolicyPort port) {
            boolean isSinglePort = port.getPort() != null && port.getEndPort() == null;
            return port.getProtocol() + " " + (isSinglePort ? port.getPort().getValue() : "many");
        }
    }

    @Override
    public void check(Manifests manifests, Problems problems) {
        manifests.workloads().forEach(workload -> {
            List<NetworkPolicy> policies = manifests.ofType(NetworkPolicy.class).stream()
                    .filter(policy -> manifests
                            .selectedBy(policy.getSpec().getPodSelector())
                            .contains(workload))
                    .toList();
            String name = workload.name();
            problems.require(
                    policies.stream().anyMatch(NetworkCheck::isDefaultDeny), "%s has no default-deny policy", name);

            Set<String> publicIngress = openPorts(policies, Rule::ingress, false, manifests);
            problems.require(
                    publicIngress.equals(PUBLIC_INGRESS), "%s allows public ingress on %s", name, publicIngress);
            Set<String> clusterIngress = openPorts(policies, Rule::ingress, true, manifests);
            problems.require(
                    clusterIngress.equals(CLUSTER_INGRESS), "%s allows cluster ingress on %s", name, clusterIngress);

            Set<String> publicEgress = openPorts(policies, Rule::egress, false, manifests);
            problems.require(
                    publicEgress.equals(expectedPublicEgress(workload)),
                    "%s allows public egress on %s",
                    name,
                    publicEgress);
            Set<String> clusterEgress = openPorts(policies, Rule::egress, true, manifests);
            problems.require(
                    clusterEgress.equals(CLUSTER_EGRESS), "%s allows cluster egress on %s", name, clusterEgress);
        });
    }

    private static boolean isDefaultDeny(NetworkPolicy policy) {
        return policy.getSpec().getPolicyTypes().containsAll(List.of("Ingress", "Egress"))
                && policy.getSpec().getIngress().isEmpty()
                && policy.getSpec().getEgress().isEmpty();
    }

    private static Set<String> expectedPublicEgress(KubernetesWorkload workload) {
        boolean usesExternalPostgres =
                workload.name().equals("worker") && workload.postgres().isEmpty();
        return usesExternalPostgres ? DNS_AND_POSTGRES : DNS;
    }

    private static Set<String> openPorts(
            List<NetworkPolicy> policies,
            Function<NetworkPolicy, Stream<Rule>> direction,
            boolean clusterOnly,
            Manifests manifests) {
        return policies.stream()
                .flatMap(direction)
                .filter(rule -> rule.isClusterOnly(manifests) == clusterOnly)
                .flatMap(Rule::openPorts)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
