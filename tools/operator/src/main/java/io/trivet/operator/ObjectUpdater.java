package io.trivet.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.trivet.operator.manifest.ClusterManifests;
import io.trivet.operator.manifest.ClusterSecrets;
import io.trivet.operator.manifest.DesiredCluster;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps a cluster's Secrets, nodes and claims in line with its spec. Nothing in here stops a worker. */
record ObjectUpdater(DesiredCluster cluster, ClusterObjects objects, List<String> problems) {
    void updateSecrets() {
        Map<String, Optional<Secret>> read = new HashMap<>();
        objects.list(Secret.class)
                .forEach(secret -> read.put(secret.getMetadata().getName(), Optional.of(secret)));
        Set<String> usersSecrets = Stream.of("/certificateSecret", "/http/usersSecret", "/backup/secret")
                .flatMap(field -> cluster.text(field).stream())
                .collect(Collectors.toSet());
        ClusterSecrets secrets = new ClusterSecrets(
                cluster,
                name -> ClusterObjects.contentOf(read.computeIfAbsent(
                        name,
                        missing -> objects.find(Secret.class, name)
                                .map(found -> usersSecrets.contains(name) ? found : objects.requireOwn(found)))),
                Instant.now());
        problems.addAll(secrets.problems());
        for (Secret secret : secrets.changed()) {
            objects.store(secret, read.get(secret.getMetadata().getName()));
            objects.report(
                    "Normal",
                    "SecretWritten",
                    "Wrote the Secret " + secret.getMetadata().getName() + ".");
        }
        if (!secrets.changed().isEmpty()) {
            // Any change of a pod makes Kubernetes update its mounted Secrets at once, instead of within two minutes.
            for (Pod pod : objects.list(Pod.class)) {
                objects.patch(
                        Pod.class,
                        pod.getMetadata().getName(),
                        Instant.now().toString(),
                        "metadata",
                        "annotations",
                        "trivet.io/secrets-changed");
            }
        }
    }

    void updateNodes() {
        List<HasMetadata> nodes = new ClusterManifests(cluster).nodes();
        StatefulSet set = nodes.stream()
                .filter(StatefulSet.class::isInstance)
                .map(StatefulSet.class::cast)
                .findFirst()
                .orElseThrow();
        List<PersistentVolumeClaim> claims = set.getSpec().getVolumeClaimTemplates();
        keepSize(set);
        objects.apply(nodes);
        // This comes second, so that the StatefulSet goes only if Kubernetes accepts the rest of its successor.
        if (!disksOf(claims).equals(disksOf(set.getSpec().getVolumeClaimTemplates()))) {
            objects.deleteWithoutPods(set);
            set.getSpec().setVolumeClaimTemplates(claims);
            objects.apply(List.of(set));
        }
    }

    /** Call this only while all workers are ready and current. */
    void removeReplacedControllers() {
        // The spec is not enough, because Kubernetes may have refused the template with both roles.
        objects.findOwn(StatefulSet.class, cluster.nameOf("worker"))
                .map(set ->
                        set.getSpec().getTemplate().getSpec().getContainers().get(0))
                .filter(worker -> worker.getArgs().contains("server"))
                .ifPresent(bothRoles -> objects.applyIf(false, new ClusterManifests(cluster).controllers()));
    }

    /** Kubernetes adds defaults to a claim template, and rounds its size up. */
    private static List<String> disksOf(List<PersistentVolumeClaim> templates) {
        return templates.stream()
                .map(claim -> claim.getSpec().getStorageClassName() + " "
                        + sizeOf(claim).getNumericalAmount().setScale(0, RoundingMode.UP))
                .toList();
    }

    private static Quantity sizeOf(PersistentVolumeClaim claim) {
        return claim.getSpec().getResources().getRequests().get("storage");
    }

    /** Only steps change the number of pods. Kubernetes allows no change of the claim template. */
    private void keepSize(StatefulSet wanted) {
        Optional<StatefulSet> existing =
                objects.findOwn(StatefulSet.class, wanted.getMetadata().getName());
        if (existing.isPresent()) {
            wanted.getSpec().setReplicas(existing.get().getSpec().getReplicas());
            wanted.getSpec().setVolumeClaimTemplates(existing.get().getSpec().getVolumeClaimTemplates());
            return;
        }
        objects.forget(wanted);
        // A resource that is created again must start every disk of its predecessor, even if it asks for fewer.
        wanted.getSpec()
                .setReplicas(objects.list(PersistentVolumeClaim.class).stream()
                        .filter(claim -> !claim.isMarkedForDeletion())
                        .flatMap(claim ->
                                cluster.ordinalOf(claim.getMetadata().getName().replaceFirst("^data-", "")).stream())
                        .map(ordinal -> ordinal + 1)
                        .reduce(cluster.workerCount(), Math::max));
    }

    void enlargeClaims() {
        cluster.text("/postgres/sidecar/storage")
                .ifPresent(size -> objects.list(PersistentVolumeClaim.class).stream()
                        .filter(claim -> !claim.isMarkedForDeletion()
                                && "Bound".equals(claim.getStatus().getPhase()))
                        .filter(claim -> sizeOf(claim).compareTo(new Quantity(size)) < 0)
                        .forEach(claim -> objects.patch(
                                PersistentVolumeClaim.class,
                                claim.getMetadata().getName(),
                                size,
                                "spec",
                                "resources",
                                "requests",
                                "storage")));
    }
}
