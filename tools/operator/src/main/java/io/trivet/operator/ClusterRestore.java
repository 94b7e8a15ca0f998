package io.trivet.operator;

import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.trivet.operator.manifest.ClusterManifests;
import io.trivet.operator.manifest.DesiredCluster;
import io.trivet.operator.plan.ClusterReport;
import io.trivet.operator.plan.Step;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Restores a backup into a new cluster, once. A ConfigMap without an owner holds the state under the cluster's id. So a
 * resource that is created again neither repeats a restore, nor opens a cluster that has only some of its keys.
 */
record ClusterRestore(DesiredCluster cluster, ClusterObjects objects, List<String> problems) {
    private enum Phase {
        NONE,
        STARTED,
        DONE,
        REFUSED
    }

    /** Whether clients and backups may use the cluster. */
    boolean isOpen(Optional<ClusterReport> report) {
        if (report.isEmpty()) {
            return !cluster.has("/restore") && state().isEmpty();
        }
        Phase phase = phase(report.get());
        if (phase == Phase.REFUSED && cluster.has("/restore")) {
            problems.add("Nothing was restored, because the claims of an earlier cluster with this name have keys."
                    + " Remove spec.restore to keep these keys, or restore under another name.");
        }
        return phase == Phase.NONE ? !cluster.has("/restore") : phase != Phase.STARTED;
    }

    /** Takes the next step. The cluster must be healthy, and not open. */
    Step advance(ClusterReport report, BooleanSupplier isEmpty) {
        Optional<Job> job = objects.findOwn(Job.class, cluster.nameOf("restore"));
        String source = cluster.text("/restore/from").orElse("");
        boolean started = phase(report) == Phase.STARTED;
        if (started && source.equals(state().get("from"))) {
            runJob(report, job, source);
        } else if (job.isPresent()) {
            objects.delete(job.get());
        } else if (isEmpty.getAsBoolean()) {
            store(report, source.isEmpty() ? Phase.NONE : Phase.STARTED, source);
        } else if (!started) {
            store(report, Phase.REFUSED, source);
        } else {
            problems.add("The cluster has only a part of " + state().get("from") + ". Name that backup in spec.restore,"
                    + " or start over under another name. To serve these keys anyway, remove spec.restore and delete"
                    + " the ConfigMap " + cluster.nameOf("restore") + ".");
        }
        return Step.waiting(
                "Restoring",
                ("Restoring " + source + ". "
                                + job.map(own -> JobFacts.problem(own, objects)).orElse(""))
                        .strip());
    }

    private void runJob(ClusterReport report, Optional<Job> job, String source) {
        Job wanted = new ClusterManifests(cluster).restore(report.releases());
        if (job.isEmpty()) {
            objects.forget(wanted);
            objects.apply(List.of(wanted));
        } else if (JobFacts.is(job.get(), "Complete")) {
            store(report, Phase.DONE, source);
        } else if (!hashOf(job.get()).equals(hashOf(wanted))) {
            objects.delete(job.get());
        } else if (JobFacts.is(job.get(), "Failed")) {
            problems.add("The restore has failed. " + JobFacts.problem(job.get(), objects)
                    + " Correct spec.restore, or delete the Job " + cluster.nameOf("restore") + " to try again.");
        }
    }

    private static String hashOf(Job job) {
        return PodFacts.specHash(job.getSpec().getTemplate().getMetadata());
    }

    private Map<String, String> state() {
        return objects.readState(cluster.nameOf("restore"));
    }

    private Phase phase(ClusterReport report) {
        return Phase.valueOf(state().getOrDefault(report.id(), Phase.NONE.name()));
    }

    private void store(ClusterReport report, Phase phase, String source) {
        objects.writeState(cluster.nameOf("restore"), Map.of(report.id(), phase.name(), "from", source));
    }
}
