package io.trivet.operator;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.trivet.api.KeyPage;
import io.trivet.api.ListOptions;
import io.trivet.api.TrivetException;
import io.trivet.operator.StatusWriter.Access;
import io.trivet.operator.manifest.ClusterManifests;
import io.trivet.operator.manifest.DesiredCluster;
import io.trivet.operator.manifest.DesiredSites;
import io.trivet.operator.plan.EvictionPolicy;
import io.trivet.operator.plan.ObservedCluster;
import io.trivet.operator.plan.Step;
import io.trivet.operator.plan.StepPlanner;
import io.trivet.teams.TeamsApplier;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One run updates a cluster's objects, observes the cluster, takes at most one step, and writes the status. */
final class ClusterReconciler implements Reconciler<ClusterResource> {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterReconciler.class);

    /** The operator polls, because Kubernetes sends no event when a drain ends or a partition loses a replica. */
    private static final Duration WHILE_WORKING = Duration.ofSeconds(2);

    static final Duration WHILE_IDLE = Duration.ofSeconds(10);

    /** Kubernetes names every mistake of a pod template, which can be more text than a status may hold. */
    private static final int MAX_FAILURE_LENGTH = 2000;

    private final Vertx vertx;
    private final Map<String, ClusterObjects.Applied> recent = new ConcurrentHashMap<>();

    ClusterReconciler(Vertx vertx) {
        this.vertx = vertx;
    }

    @Override
    public UpdateControl<ClusterResource> reconcile(ClusterResource resource, Context<ClusterResource> context) {
        ClusterObjects objects = new ClusterObjects(context.getClient(), resource, recent);
        StatusWriter writer = new StatusWriter(resource);
        if (resource.hasOversizedSpec()) {
            return writer.write(writer.statusOfOversizedSpec(), objects);
        }
        DesiredCluster cluster = resource.desired();
        List<String> problems = new ArrayList<>();
        if (!cluster.isPaused()) {
            updateObjects(cluster, objects, problems);
        }
        // Also during a pause, because a starting worker waits for its zone.
        Map<String, String> zones = new HashMap<>();
        attempt("give the workers their zones", problems, () -> new WorkerZones(objects).announce(zones));
        WorkerCalls workers = new WorkerCalls(
                vertx, cluster, ClusterObjects.contentOf(objects.findOwn(Secret.class, cluster.nameOf("admin"))));
        ObservedCluster seen = new ClusterObserver(cluster, objects, workers).observe();
        ClusterRestore restore = new ClusterRestore(cluster, objects, problems);
        Access access = new ClusterIdentity(cluster, objects, problems).isReplaced(seen.report())
                ? Access.REPLACED
                : restore.isOpen(seen.report()) ? Access.OPEN : Access.RESTORING;
        if (!cluster.isPaused()) {
            updateAccess(cluster, objects, EvictionPolicy.of(seen), access, problems);
        }

        Step step = nextStep(cluster, seen, access);
        try {
            new StepRunner(cluster, objects, workers, seen.pods()).run(step);
            if (step.isDone() && !cluster.hasSeparateControllers()) {
                new ObjectUpdater(cluster, objects, problems).removeReplacedControllers();
            }
            if (step.isDone() && access == Access.RESTORING) {
                step = restore.advance(seen.report().orElseThrow(), () -> isEmpty(workers, seen));
            }
        } catch (TrivetException | KubernetesClientException | IllegalStateException refusal) {
            step = Step.waiting("Refused", step.message() + " This has not worked yet: " + describe(refusal));
        }
        if (step.isDone()) {
            WorkerZones.risk(seen.report().orElseThrow().workers(), zones, cluster.replicationFactor())
                    .ifPresent(problems::add);
        }
        Optional<ClusterSites.Linked> linked = sites(cluster, workers, seen, problems)
                .reconcile(access == Access.OPEN, writer.hadCondition(ClusterSites.Linked.TYPE));
        teams(cluster, objects, workers, seen, problems).reconcile(access == Access.OPEN, writer);
        Optional<String> lastBackup =
                cluster.has("/backup") ? JobFacts.checkBackups(objects, problems) : Optional.empty();
        ClusterResource.Status status = writer.status(seen, step, access, problems, lastBackup, linked);
        return writer.write(status, objects)
                .rescheduleAfter(step.action() == Step.Action.NONE ? WHILE_IDLE : WHILE_WORKING);
    }

    private static Step nextStep(DesiredCluster cluster, ObservedCluster seen, Access access) {
        Step planned = StepPlanner.next(cluster, seen);
        return access == Access.REPLACED ? planned.keepingDisks() : planned;
    }

    private static void updateObjects(DesiredCluster cluster, ClusterObjects objects, List<String> problems) {
        ObjectUpdater updater = new ObjectUpdater(cluster, objects, problems);
        ClusterManifests manifests = new ClusterManifests(cluster);
        attempt("write the Secrets", problems, updater::updateSecrets);
        attempt(
                "apply the network policy",
                problems,
                () -> objects.applyIf(cluster.spec().path("networkPolicy").asBoolean(), manifests.networkPolicy()));
        attempt("update the nodes", problems, updater::updateNodes);
        attempt("enlarge the claims", problems, updater::enlargeClaims);
        attempt(
                "set up monitoring",
                problems,
                () -> objects.applyIf(cluster.spec().at("/monitoring/enabled").asBoolean(), manifests.monitoring()));
    }

    private static void updateAccess(
            DesiredCluster cluster,
            ClusterObjects objects,
            EvictionPolicy evictions,
            Access access,
            List<String> problems) {
        ClusterManifests manifests = new ClusterManifests(cluster);
        attempt(
                "update the disruption budget",
                problems,
                () -> objects.apply(manifests.workerBudget(evictions.objection().isEmpty(), evictions.unreadyMayGo())));
        if (access != Access.RESTORING) {
            boolean open = access == Access.OPEN;
            attempt("update the clients' Service", problems, () -> objects.apply(manifests.clientService(open)));
            attempt(
                    "schedule the backups",
                    problems,
                    () -> objects.applyIf(open && cluster.has("/backup"), manifests.backup()));
        }
    }

    private static ClusterSites sites(
            DesiredCluster cluster, WorkerCalls workers, ObservedCluster seen, List<String> problems) {
        DesiredSites wanted = cluster.sites();
        return new ClusterSites(
                cluster,
                () -> workers.any(seen.pods(), client -> client.admin().sites()),
                plan -> workers.any(
                        seen.pods(), client -> client.admin().applySitePlan(plan, wanted.name(), wanted.keepsKeys())),
                problems);
    }

    private ClusterTeams teams(
            DesiredCluster cluster,
            ClusterObjects objects,
            WorkerCalls workers,
            ObservedCluster seen,
            List<String> problems) {
        return new ClusterTeams(
                cluster,
                name -> objects.find(ConfigMap.class, name).map(ConfigMap::getData),
                task -> workers.any(
                        seen.pods(),
                        client -> Future.succeededFuture(task.apply(new TeamsApplier(vertx, client.admin())))),
                problems);
    }

    private static boolean isEmpty(WorkerCalls workers, ObservedCluster seen) {
        KeyPage page = workers.any(
                seen.pods(),
                client -> client.list("", new ListOptions().setLimit(1).setValues(false)));
        return page.entries().isEmpty() && page.next().isEmpty();
    }

    /** One wrong field must not stop the other parts, such as the renewal of the certificate. */
    static void attempt(String purpose, List<String> problems, Runnable part) {
        try {
            part.run();
        } catch (KubernetesClientException | IllegalArgumentException | IllegalStateException failure) {
            LOG.debug("cannot {}", purpose, failure);
            problems.add("Cannot " + purpose + ": " + describe(failure).replaceFirst("\\.?$", "."));
        }
    }

    static String describe(RuntimeException failure) {
        String message = failure instanceof KubernetesClientException refusal && refusal.getStatus() != null
                ? String.valueOf(refusal.getStatus().getMessage())
                : String.valueOf(failure.getMessage());
        return message.length() > MAX_FAILURE_LENGTH ? message.substring(0, MAX_FAILURE_LENGTH) + "..." : message;
    }
}
