package io.trivet.k8s;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.SecurityContext;
import java.util.List;
import java.util.Optional;

/** Checks that pods and containers run with the least privileges. */
final class SecurityCheck implements ManifestCheck {
    @Override
    public void check(Manifests manifests, Problems problems) {
        problems.require(
                manifests.ofType(Namespace.class).stream()
                        .allMatch(namespace -> "restricted"
                                .equals(namespace.getMetadata().getLabels().get("pod-security.kubernetes.io/enforce"))),
                "the namespace does not enforce the restricted security level");
        manifests.allWorkloads().forEach(workload -> {
            var pod = workload.pod();
            problems.require(
                    !workload.isNode() || Boolean.FALSE.equals(pod.getAutomountServiceAccountToken()),
                    "%s mounts a service account token",
                    workload.name());
            problems.require(
                    Boolean.TRUE.equals(pod.getSecurityContext().getRunAsNonRoot())
                            && "RuntimeDefault"
                                    .equals(pod.getSecurityContext()
                                            .getSeccompProfile()
                                            .getType()),
                    "%s may run as root, or make any system call",
                    workload.name());
            workload.containers().forEach(container -> checkContainer(container, problems));
            problems.require(
                    workload.trivet().getSecurityContext().getRunAsUser() == ProductFacts.imageUserId(),
                    "%s does not run as the image's user",
                    workload.name());
        });
    }

    private static void checkContainer(Container container, Problems problems) {
        Optional<SecurityContext> security = Optional.ofNullable(container.getSecurityContext());
        problems.require(
                security.filter(context -> Boolean.TRUE.equals(context.getReadOnlyRootFilesystem()))
                        .isPresent(),
                "%s may write to its image",
                container.getName());
        problems.require(
                security.filter(context -> Boolean.FALSE.equals(context.getAllowPrivilegeEscalation())
                                && List.of("ALL")
                                        .equals(context.getCapabilities().getDrop())
                                && context.getCapabilities().getAdd().isEmpty())
                        .isPresent(),
                "%s has capabilities",
                container.getName());
    }
}
