package io.trivet.operator;

import io.trivet.operator.manifest.DesiredCluster;
import io.trivet.operator.plan.ClusterReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Notices that the nodes have bootstrapped a second cluster, as they do after the loss of all disks. A ConfigMap
 * without an owner holds the first id, so a resource that is created again notices it too.
 */
record ClusterIdentity(DesiredCluster cluster, ClusterObjects objects, List<String> problems) {
    /** Stays true while no worker answers, until a person deletes the ConfigMap or the first cluster returns. */
    boolean isReplaced(Optional<ClusterReport> report) {
        String name = cluster.nameOf("identity");
        Map<String, String> stored = objects.readState(name);
        String current = report.map(ClusterReport::id).orElse(stored.getOrDefault("current", ""));
        String expected = stored.getOrDefault("expected", current);
        Map<String, String> ids = Map.of("expected", expected, "current", current);
        if (report.isPresent() && !ids.equals(stored) && !cluster.isPaused()) {
            ClusterReconciler.attempt("record the cluster's id", problems, () -> objects.writeState(name, ids));
        }
        if (current.equals(expected)) {
            return false;
        }
        problems.add("The workers have lost the data of the cluster " + expected
                + ", and have bootstrapped the cluster "
                + current + ". Restore a backup as docs/how-to/kubernetes.md describes. To give clients and backups"
                + " the new cluster instead, run " + cluster.kubectl("delete configmap " + name) + ".");
        return true;
    }
}
