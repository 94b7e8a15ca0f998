package io.trivet.k8s;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that volumes match their mounts, and that each program has the writable directories it needs. */
final class VolumeCheck implements ManifestCheck {
    private static final String DATA = "/var/lib/postgresql/data";

    @Override
    public void check(Manifests manifests, Problems problems) {
        manifests.allWorkloads().forEach(workload -> {
            checkMounts(workload, problems);
            checkWritable(workload.trivet(), List.of("/tmp"), problems);
            workload.postgres().ifPresent(postgres -> checkPostgres(workload, postgres, problems));
        });
    }

    private static void checkMounts(KubernetesWorkload workload, Problems problems) {
        Set<String> volumes = workload.pod().getVolumes().stream()
                .map(volume -> volume.getName())
                .collect(Collectors.toSet());
        Set<String> claims = workload.claims().stream()
                .map(claim -> claim.getMetadata().getName())
                .collect(Collectors.toSet());
        Set<String> mounted = workload.containers().stream()
                .flatMap(container -> container.getVolumeMounts().stream())
                .map(VolumeMount::getName)
                .collect(Collectors.toSet());
        Set<String> declared = Stream.concat(volumes.stream(), claims.stream()).collect(Collectors.toSet());
        problems.require(
                mounted.equals(declared) && declared.size() == volumes.size() + claims.size(),
                "%s mounts the volumes %s but declares %s",
                workload.name(),
                mounted,
                declared);
    }

    private static void checkWritable(Container container, List<String> paths, Problems problems) {
        paths.forEach(path -> problems.require(
                container.getVolumeMounts().stream()
                        .anyMatch(mount ->
                                mount.getMountPath().equals(path) && !Boolean.TRUE.equals(mount.getReadOnly())),
                "%s cannot write to %s",
                container.getName(),
                path));
    }

    /** The PostgreSQL image writes to its data directory, its socket directory and /tmp. */
    private static void checkPostgres(KubernetesWorkload workload, Container postgres, Problems problems) {
        checkWritable(postgres, List.of(DATA, "/var/run/postgresql", "/tmp"), problems);
        Set<String> claims = workload.claims().stream()
                .map(claim -> claim.getMetadata().getName())
                .collect(Collectors.toSet());
        problems.require(
                postgres.getVolumeMounts().stream()
                        .anyMatch(mount -> mount.getMountPath().equals(DATA) && claims.contains(mount.getName())),
                "the data of %s is lost with its pod",
                workload.name());
        problems.require(
                KubernetesWorkload.envValue(postgres, "PGDATA")
                        .filter(at -> at.startsWith(DATA + "/"))
                        .isPresent(),
                "PGDATA is not below the mount, whose root may hold a lost+found");
        problems.require(
                workload.pod().getSecurityContext().getFsGroup() != null
                        && workload.pod()
                                .getSecurityContext()
                                .getFsGroup()
                                .equals(postgres.getSecurityContext().getRunAsGroup()),
                "the disk does not belong to the group of PostgreSQL");
    }
}
