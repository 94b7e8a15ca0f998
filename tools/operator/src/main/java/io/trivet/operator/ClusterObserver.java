package io.trivet.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStatus;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.trivet.api.TrivetException;
import io.trivet.operator.manifest.DesiredCluster;
import io.trivet.operator.plan.ClusterReport;
import io.trivet.operator.plan.ObservedCluster;
import io.trivet.operator.plan.WorkerPod;
import io.trivet.operator.plan.WorkerPod.Leaving;
import io.trivet.operator.plan.WorkerPod.State;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects what the planner needs from Kubernetes and from the workers. It changes nothing. */
record ClusterObserver(DesiredCluster cluster, ClusterObjects objects, WorkerCalls workers) {
    private static final int CONNECT_TIMEOUT_MILLIS = 1_000;

    ObservedCluster observe() {
        List<Pod> all = objects.list(Pod.class).stream()
                .filter(pod -> !pod.isMarkedForDeletion())
                .filter(pod -> cluster.hasSeparateControllers() || !ClusterObjects.isComponent(pod, "controller"))
                .toList();
        List<WorkerPod> pods = objects.findOwn(StatefulSet.class, cluster.nameOf("worker"))
                .map(set -> workerPods(set, all))
                .orElse(List.of());
        Optional<String> rollout = cluster.hasSeparateControllers() ? controllerRollout(all) : Optional.empty();
        boolean specFails = specFails(all, pods);
        try {
            ClusterReport report = ClusterReport.of(
                    workers.any(pods, client -> client.admin().cluster()).getMap());
            return new ObservedCluster(pods, Optional.of(report), "", rollout, specFails);
        } catch (TrivetException | IllegalStateException | IllegalArgumentException silence) {
            return new ObservedCluster(pods, Optional.empty(), silence.getMessage(), rollout, specFails);
        }
    }

    private static boolean specFails(List<Pod> all, List<WorkerPod> workers) {
        Set<String> current = workers.stream()
                .filter(pod -> !pod.outdated())
                .map(WorkerPod::name)
                .collect(Collectors.toSet());
        return Stream.concat(
                        all.stream()
                                .filter(pod ->
                                        current.contains(pod.getMetadata().getName())),
                        PodFacts.newest(all.stream().filter(pod -> ClusterObjects.isComponent(pod, "controller")))
                                .stream())
                .anyMatch(pod -> PodFacts.containerProblem(pod).isPresent());
    }

    private List<WorkerPod> workerPods(StatefulSet set, List<Pod> all) {
        // Not the hash of the spec: if Kubernetes has refused the new template, each new pod would be outdated again.
        ObjectMeta template = set.getSpec().getTemplate().getMetadata();
        Set<String> deletedClaims = objects.list(PersistentVolumeClaim.class).stream()
                .filter(HasMetadata::isMarkedForDeletion)
                .map(claim -> claim.getMetadata().getName())
                .collect(Collectors.toSet());
        Map<String, Pod> byName =
                all.stream().collect(Collectors.toMap(pod -> pod.getMetadata().getName(), pod -> pod));
        List<WorkerPod> pods = new ArrayList<>();
        for (int ordinal = 0; ordinal < set.getSpec().getReplicas(); ordinal++) {
            String name = cluster.workerName(ordinal);
            Pod pod = byName.get(name);
            pods.add(
                    pod == null
                            ? new WorkerPod(name, ordinal, State.ABSENT, Duration.ZERO, false, Leaving.NO, false, "")
                            : new WorkerPod(
                                    name,
                                    ordinal,
                                    stateOf(pod),
                                    PodFacts.age(pod),
                                    PodFacts.isOutdated(pod.getMetadata(), template),
                                    Leaving.valueOf(
                                            pod.getMetadata().getAnnotations().getOrDefault(Leaving.ANNOTATION, "NO")),
                                    deletedClaims.contains(cluster.claimName(ordinal)),
                                    PodFacts.problem(pod)));
        }
        return pods;
    }

    private static State stateOf(Pod pod) {
        if (PodFacts.isReady(pod)) {
            return State.READY;
        }
        return PodFacts.runningContainer(pod, "worker")
                .map(worker -> Boolean.TRUE.equals(worker.getStarted()) && refusesConnections(pod)
                        ? State.HALTED
                        : State.NOT_READY)
                .orElse(State.NOT_RUNNING);
    }

    /** A container that has passed its startup probe and has closed its port has halted. Any other exit ends it. */
    private static boolean refusesConnections(Pod pod) {
        try (Socket socket = new Socket()) {
            socket.connect(new InetSocketAddress(pod.getStatus().getPodIP(), 8000), CONNECT_TIMEOUT_MILLIS);
            return false;
        } catch (IOException failure) {
            return failure instanceof ConnectException;
        }
    }

    private Optional<String> controllerRollout(List<Pod> all) {
        if (objects.findOwn(Deployment.class, cluster.nameOf("controller"))
                .filter(ClusterObserver::isRolledOut)
                .isPresent()) {
            return Optional.empty();
        }
        return all.stream()
                .filter(pod -> ClusterObjects.isComponent(pod, "controller") && !PodFacts.isReady(pod))
                .findFirst()
                .map(pod -> ("Waiting until " + pod.getMetadata().getName() + " is ready. " + PodFacts.problem(pod))
                        .strip())
                .or(() -> Optional.of("Waiting for the Deployment " + cluster.nameOf("controller") + "."));
    }

    private static boolean isRolledOut(Deployment deployment) {
        DeploymentStatus status = Objects.requireNonNullElseGet(deployment.getStatus(), DeploymentStatus::new);
        return deployment.getMetadata().getGeneration().equals(status.getObservedGeneration())
                && Stream.of(status.getReplicas(), status.getUpdatedReplicas(), status.getReadyReplicas())
                        .allMatch(deployment.getSpec().getReplicas()::equals);
    }
}
