package io.trivet.operator;

import io.fabric8.kubernetes.api.model.Pod;
import io.trivet.operator.manifest.ClusterManifests;
import io.trivet.operator.plan.ClusterReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Gives each worker the zone of its machine, which Kubernetes does only from 1.35 on. */
record WorkerZones(ClusterObjects objects) {
    private static final String LABEL = "topology.kubernetes.io/zone";
    private static final String NO_ZONE = "default";

    /**
     * Annotates each new pod, for which deploy/container/run waits.
     *
     * @param zones receives the zone of each worker's machine, by the worker's name
     */
    void announce(Map<String, String> zones) {
        for (Pod pod : objects.list(Pod.class)) {
            String machine = pod.getSpec().getNodeName();
            if (!ClusterObjects.isComponent(pod, "worker") || machine == null || pod.isMarkedForDeletion()) {
                continue;
            }
            String name = pod.getMetadata().getName();
            String zone = pod.getMetadata().getAnnotations().get(ClusterManifests.ZONE);
            if (zone == null) {
                // A label may be empty or contain dots, but the name of a zone may not.
                zone = objects.labelOfMachine(machine, LABEL)
                        .filter(label -> !label.isEmpty())
                        .orElse(NO_ZONE)
                        .replace('.', '-');
                objects.patch(Pod.class, name, zone, "metadata", "annotations", ClusterManifests.ZONE);
            }
            zones.put(name, zone);
        }
    }

    /** Says why the loss of one of several zones could stop partitions. No replica may be moving or missing. */
    static Optional<String> risk(List<ClusterReport.Worker> workers, Map<String, String> machineZones, int replicas) {
        Map<String, Integer> loads = new TreeMap<>();
        for (ClusterReport.Worker worker : workers) {
            if (worker.replicas() == 0) {
                continue;
            }
            if (worker.zone().equals(NO_ZONE)
                    && !machineZones.getOrDefault(worker.name(), NO_ZONE).equals(NO_ZONE)
                    && Set.copyOf(machineZones.values()).size() > 1) {
                return Optional.of(worker.name() + " does not know its zone, so the loss of one zone can make keys"
                        + " unavailable. Delete that pod.");
            }
            loads.merge(worker.zone(), worker.replicas(), Integer::sum);
        }
        int partitions = loads.values().stream().mapToInt(load -> load).sum() / replicas;
        return loads.keySet().stream()
                .filter(zone -> loads.size() > 1 && loads.get(zone) > partitions * (replicas / 2))
                .findFirst()
                .map(zone -> "The zone " + zone + " holds a majority of the replicas of some keys, which are"
                        + " unavailable if it fails. Run workers in at least three zones.");
    }
}
