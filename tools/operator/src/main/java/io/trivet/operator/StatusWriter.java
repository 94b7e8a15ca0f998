package io.trivet.operator;

import io.fabric8.kubernetes.api.model.Condition;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.trivet.api.ClusterVerdict;
import io.trivet.operator.ClusterResource.Status;
import io.trivet.operator.manifest.DesiredCluster;
import io.trivet.operator.plan.ClusterReport;
import io.trivet.operator.plan.EvictionPolicy;
import io.trivet.operator.plan.ObservedCluster;
import io.trivet.operator.plan.Step;
import io.trivet.operator.plan.WorkerPod;
import io.trivet.operator.plan.WorkerPod.State;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Turns the result of one run into the resource's status, and each change of a condition into an event. */
final class StatusWriter {
    private static final Logger LOG = LoggerFactory.getLogger(StatusWriter.class);

    /** Kubernetes solves many problems of a pod by itself, such as a claim that is not bound yet. */
    private static final Duration PATIENCE_WITH_PROBLEM = Duration.ofMinutes(1);

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private static final Set<String> SHORT_WAITS =
            Set.of("WaitingForWorker", "WaitingForController", "NoAnswer", "Refused");

    private final ClusterResource resource;
    private final DesiredCluster cluster;
    private final Status previous;
    private final List<Condition> changes = new ArrayList<>();
    private final List<Condition> added = new ArrayList<>();

    /** Whether clients and backups may use the cluster, or why not. */
    enum Access {
        OPEN,
        RESTORING,
        REPLACED
    }

    StatusWriter(ClusterResource resource) {
        this.resource = resource;
        this.cluster = resource.desired();
        this.previous = Objects.requireNonNullElse(resource.getStatus(), Status.NONE);
    }

    Status status(
            ObservedCluster seen,
            Step step,
            Access access,
            List<String> otherProblems,
            Optional<String> lastBackup,
            Optional<ClusterSites.Linked> linked) {
        String working = step == Step.PAUSED ? "Unknown" : step.isDone() ? "False" : "True";
        List<String> problems = new ArrayList<>(problemsOf(seen, step));
        problems.addAll(otherProblems);
        Condition progressing = condition("Progressing", working, step.reason(), step.message());
        Condition degraded = problems.isEmpty()
                ? condition("Degraded", "False", "Healthy", "The operator knows of no problem.")
                : condition("Degraded", "True", "NeedsAttention", String.join(" ", problems));
        List<Condition> conditions = new ArrayList<>(List.of(ready(seen, access), progressing, degraded));
        if (!cluster.isPaused()) {
            conditions.add(EvictionPolicy.of(seen)
                    .objection()
                    .map(reason -> condition(
                            "Evictable",
                            "False",
                            "Needed",
                            "Kubernetes may evict no ready worker, because " + reason + "."))
                    .orElseGet(() -> condition("Evictable", "True", "Replicated", "Kubernetes may evict one worker.")));
        }
        linked.ifPresent(sites ->
                conditions.add(condition(ClusterSites.Linked.TYPE, sites.status(), sites.reason(), sites.message())));
        conditions.addAll(added);
        return new Status(
                resource.getMetadata().getGeneration(),
                seen.pods().size(),
                seen.readyWorkers() + "/" + cluster.workerCount(),
                cluster.labels("worker").entrySet().stream()
                        .map(Object::toString)
                        .collect(Collectors.joining(",")),
                seen.report().map(ClusterReport::releases).orElse(previous.version()),
                lastBackup.orElse(previous.lastBackup()),
                problems.isEmpty() ? step.message() : problems.get(0),
                conditions);
    }

    Status statusOfOversizedSpec() {
        String reason = "SpecTooLarge";
        List<Condition> conditions = new ArrayList<>(List.of(
                condition("Ready", "Unknown", reason, "The operator does not observe the cluster."),
                condition("Progressing", "Unknown", reason, "The operator waits for a smaller spec."),
                condition("Degraded", "True", reason, SpecSizeLimit.REFUSAL)));
        // Later runs learn from this condition that the cluster was linked.
        previous.conditions().stream()
                .filter(old -> old.getType().equals(ClusterSites.Linked.TYPE))
                .forEach(conditions::add);
        return new Status(
                resource.getMetadata().getGeneration(),
                previous.workers(),
                null,
                previous.selector(),
                previous.version(),
                previous.lastBackup(),
                SpecSizeLimit.REFUSAL,
                conditions);
    }

    /** Adds a condition that only some clusters have. Call this before {@link #status}. */
    void addCondition(String type, String status, String reason, String message) {
        added.add(condition(type, status, reason, message));
    }

    boolean wasTrue(String type) {
        return previous.conditions().stream()
                .anyMatch(old -> old.getType().equals(type) && old.getStatus().equals("True"));
    }

    boolean hadCondition(String type) {
        return previous.conditions().stream().anyMatch(old -> old.getType().equals(type));
    }

    private Condition ready(ObservedCluster seen, Access access) {
        if (access == Access.REPLACED) {
            return condition("Ready", "False", "DataLost", "A new cluster has replaced the one that had the keys.");
        }
        if (seen.readyWorkers() == 0) {
            return condition("Ready", "False", "NoWorker", "No worker is ready.");
        }
        if (seen.report().isEmpty()) {
            return condition("Ready", "Unknown", "NoAnswer", "The operator gets no answer from the workers.");
        }
        if (seen.report().get().unavailable() > 0) {
            return condition("Ready", "False", "NoQuorum", "Some keys cannot be read or written.");
        }
        return access == Access.OPEN
                ? condition("Ready", "True", "Serving", "All keys can be read and written.")
                : condition("Ready", "False", "Restoring", "The restore has not ended.");
    }

    private List<String> problemsOf(ObservedCluster seen, Step step) {
        List<String> problems = new ArrayList<>();
        if (resource.runsTrivet1()) {
            problems.add("The operator has paused this cluster, because Trivet 1 cannot be upgraded. Its nodes keep"
                    + " running. Make a backup with the old release, and restore it into a new cluster."
                    + " See 'Move from Trivet 1' in docs/how-to/upgrade.md.");
        }
        seen.report()
                .flatMap(ClusterReport::outage)
                .ifPresent(outage -> problems.add(
                        outage + " That can lose data, so the operator leaves it to you. See docs/how-to/recover.md."));
        seen.pods().stream().flatMap(pod -> problemOf(pod).stream()).limit(3).forEach(problems::add);
        seen.report().stream()
                .flatMap(report -> report.verdict().findings().stream())
                .filter(ClusterVerdict.Finding::needsOperator)
                .limit(3)
                .forEach(finding -> problems.add(problemOf(finding)));
        boolean overdue = previous.conditions().stream()
                .filter(old ->
                        old.getType().equals("Progressing") && old.getReason().equals(step.reason()))
                .anyMatch(old -> Instant.parse(old.getLastTransitionTime())
                        .plus(PATIENCE)
                        .isBefore(Instant.now()));
        // Moving data and restoring may take hours. All other waits are short, unless something is wrong.
        if (overdue && problems.isEmpty() && SHORT_WAITS.contains(step.reason())) {
            problems.add(step.message() + " This takes too long. Read " + cluster.kubectl("get events") + ".");
        }
        return problems;
    }

    private static String problemOf(ClusterVerdict.Finding finding) {
        String refill = " On Kubernetes, a refill has other steps; see docs/how-to/kubernetes.md.";
        return finding.node() + " " + finding.summary() + ". " + finding.detail() + (finding.isDamage() ? refill : "");
    }

    private Optional<String> problemOf(WorkerPod pod) {
        String refill = cluster.has("/postgres/sidecar")
                ? "If its data is lost or unusable, run "
                        + cluster.kubectl("delete pvc " + cluster.claimName(pod.ordinal()))
                        + "; the other workers then refill it."
                : "If the log calls its database unusable, empty that and delete the pod; the others then refill it.";
        if (pod.isReady() || pod.ordinal() >= cluster.workerCount() && pod.leaving() == WorkerPod.Leaving.FOR_REMOVAL) {
            return Optional.empty();
        }
        if (pod.state() == State.HALTED) {
            return Optional.of(pod.name() + " has stopped, and waits for you. Read "
                    + cluster.kubectl("logs " + pod.name()) + ". " + refill);
        }
        if (!pod.problem().isEmpty() && pod.isOlderThan(PATIENCE_WITH_PROBLEM)) {
            return Optional.of(pod.name() + " is not ready. " + pod.problem());
        }
        return pod.isOlderThan(PATIENCE)
                ? Optional.of(pod.name() + " is not ready. Read " + cluster.kubectl("describe pod " + pod.name())
                        + " and its log. " + refill)
                : Optional.empty();
    }

    /** The time says since when the condition has had this status for this reason. */
    private Condition condition(String type, String status, String reason, String message) {
        Optional<Condition> same = previous.conditions().stream()
                .filter(old -> old.getType().equals(type)
                        && old.getStatus().equals(status)
                        && old.getReason().equals(reason))
                .findFirst();
        String since = same.map(Condition::getLastTransitionTime)
                .orElse(Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
        Condition condition =
                new Condition(since, message, resource.getMetadata().getGeneration(), reason, status, type);
        if (same.filter(old -> withoutCounts(old.getMessage()).equals(withoutCounts(message)))
                .isEmpty()) {
            changes.add(condition);
        }
        return condition;
    }

    /** A falling count of replicas is not worth an event. The number in a pod's name is. */
    private static String withoutCounts(String message) {
        return message.replaceAll("(?<![-\\w])\\d+", "");
    }

    UpdateControl<ClusterResource> write(Status status, ClusterObjects objects) {
        for (Condition change : changes) {
            boolean warning =
                    change.getType().equals("Degraded") && change.getStatus().equals("True");
            LOG.info("{}/{}: {}", cluster.namespace(), cluster.name(), change.getMessage());
            objects.report(warning ? "Warning" : "Normal", change.getReason(), change.getMessage());
        }
        boolean changed = !status.equals(resource.getStatus());
        resource.setStatus(status);
        return changed ? UpdateControl.patchStatus(resource) : UpdateControl.noUpdate();
    }
}
