package io.trivet.k8s;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.openshift.api.model.monitoring.v1.ServiceMonitor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Checks that nodes get their certificates and users, that HTTPS is used consistently, and who can read Secrets. */
final class SecretsCheck implements ManifestCheck {
    private static final String CERTS = "trivet-certs";

    @Override
    public void check(Manifests manifests, Problems problems) {
        problems.require(manifests.ofType(Secret.class).isEmpty(), "the manifests contain a Secret");
        manifests.ofType(Role.class).stream()
                .flatMap(role -> role.getRules().stream())
                .forEach(rule -> problems.require(
                        rule.getResourceNames().equals(List.of("trivet", "trivet-authority", CERTS))
                                && rule.getVerbs().equals(List.of("get", "create", "patch")),
                        "the issuer does not have exactly the rights that it needs"));
        boolean issuerWrites = manifests.issuer().trivet().getArgs().size() > 1;
        boolean certManagerWrites = manifests.ofType(GenericKubernetesResource.class).stream()
                .anyMatch(resource -> CERTS.equals(resource.get("spec", "secretName")));
        problems.require(issuerWrites != certManagerWrites, "the certificate needs exactly one writer");
        for (KubernetesWorkload node : manifests.workloads()) {
            Map<String, String> settings = SettingsCheck.environment(manifests, node);
            checkMounts(node, settings, problems);
            checkScheme(manifests, node, settings.containsKey("TRIVET_HTTP_CERTS") ? "https" : "http", problems);
            problems.require(settings.containsKey("TRIVET_OPERATOR_TOKEN"), "%s has no token", node.name());
        }
    }

    private static void checkMounts(KubernetesWorkload node, Map<String, String> settings, Problems problems) {
        Optional<String> certs = mountPath(node, CERTS);
        problems.require(
                certs.isPresent() && certs.get().equals(settings.get("TRIVET_CLUSTER_CERTS")),
                "%s does not use the mounted certificate",
                node.name());
        Optional<String> users = mountPath(node, "trivet-users").map(path -> path + "/users.json");
        problems.require(
                users.equals(Optional.ofNullable(settings.get("TRIVET_USERS_FILE"))),
                "%s does not use the mounted users",
                node.name());
        Optional<String> postgresCa = mountPath(node, "postgres-ca").map(path -> path + "/ca.crt");
        problems.require(
                postgresCa.equals(Optional.ofNullable(settings.get("TRIVET_POSTGRES_CA"))),
                "%s does not use the mounted authority of PostgreSQL",
                node.name());
        problems.require(mountPath(node, "trivet-authority").isEmpty(), "%s can read the authority's key", node.name());
    }

    private static Optional<String> mountPath(KubernetesWorkload node, String secret) {
        List<String> volumes = node.pod().getVolumes().stream()
                .filter(volume -> volume.getSecret() != null
                        && secret.equals(volume.getSecret().getSecretName()))
                .map(Volume::getName)
                .toList();
        return node.trivet().getVolumeMounts().stream()
                .filter(mount -> volumes.contains(mount.getName()))
                .map(VolumeMount::getMountPath)
                .findFirst();
    }

    private static void checkScheme(Manifests manifests, KubernetesWorkload node, String served, Problems problems) {
        List<String> schemes = new ArrayList<>();
        schemes.add(node.trivet().getReadinessProbe().getHttpGet().getScheme());
        schemes.add(node.template().getMetadata().getAnnotations().get("prometheus.io/scheme"));
        for (ServiceMonitor monitor : manifests.ofType(ServiceMonitor.class)) {
            monitor.getSpec().getEndpoints().forEach(endpoint -> schemes.add(endpoint.getScheme()));
        }
        problems.require(
                schemes.stream().allMatch(scheme -> served.equalsIgnoreCase(scheme == null ? "http" : scheme)),
                "%s is not probed and scraped over %s",
                node.name(),
                served);
    }
}
