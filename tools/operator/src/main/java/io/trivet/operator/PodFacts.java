package io.trivet.operator;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.trivet.operator.manifest.ClusterManifests;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the status of a pod. */
final class PodFacts {
    private static final int MAX_LOG_LENGTH = 400;
    private static final String RESTARTED_AT = "kubectl.kubernetes.io/restartedAt";

    /** A new pod has no machine until its claim is bound. */
    private static final Duration SCHEDULING_TIME = Duration.ofSeconds(10);

    private static final Set<String> ORDINARY_WAITS = Set.of("ContainerCreating", "PodInitializing");

    private PodFacts() {}

    /** @param pod the metadata of a pod or of a pod template */
    static String specHash(ObjectMeta pod) {
        return pod.getAnnotations().getOrDefault(ClusterManifests.SPEC_HASH, "");
    }

    /**
     * "kubectl rollout restart" only writes a time into the template. A StatefulSet that the operator has created again
     * lacks that time, which must restart no pod.
     */
    static boolean isOutdated(ObjectMeta pod, ObjectMeta template) {
        String restart = template.getAnnotations().get(RESTARTED_AT);
        return !specHash(pod).equals(specHash(template))
                || restart != null && !restart.equals(pod.getAnnotations().get(RESTARTED_AT));
    }

    static boolean isReady(Pod pod) {
        return condition(pod, "Ready")
                .filter(ready -> ready.getStatus().equals("True"))
                .isPresent();
    }

    /** Returns how long the pod has been ready, or not ready. */
    static Duration age(Pod pod) {
        String since = condition(pod, "Ready")
                .map(PodCondition::getLastTransitionTime)
                .orElse(pod.getMetadata().getCreationTimestamp());
        return Duration.between(Instant.parse(since), Instant.now());
    }

    static Optional<ContainerStatus> runningContainer(Pod pod, String name) {
        return pod.getStatus().getContainerStatuses().stream()
                .filter(container ->
                        container.getName().equals(name) && container.getState().getRunning() != null)
                .findFirst();
    }

    /** Says why the pod does not run, or returns an empty text. */
    static String problem(Pod pod) {
        return condition(pod, "PodScheduled")
                .filter(scheduled -> scheduled.getStatus().equals("False") && scheduled.getMessage() != null)
                .filter(scheduled -> age(pod).compareTo(SCHEDULING_TIME) > 0)
                .map(scheduled -> "Kubernetes finds no machine for it: " + scheduled.getMessage())
                .or(() -> containerProblem(pod))
                .orElse("");
    }

    static Optional<String> containerProblem(Pod pod) {
        return Stream.of(
                        pod.getStatus().getInitContainerStatuses(),
                        pod.getStatus().getContainerStatuses())
                .flatMap(List::stream)
                .flatMap(container -> problem(container).stream())
                .findFirst();
    }

    static Optional<Pod> newest(Stream<Pod> pods) {
        return pods.max(Comparator.comparing(pod -> pod.getMetadata().getCreationTimestamp()));
    }

    private static Optional<String> problem(ContainerStatus container) {
        if (Boolean.TRUE.equals(container.getReady())) {
            return Optional.empty();
        }
        String subject = "The container " + container.getName();
        Optional<String> exit = Stream.of(container.getState(), container.getLastState())
                .filter(state -> state != null && state.getTerminated() != null)
                .map(ContainerState::getTerminated)
                .filter(end -> end.getExitCode() != 0)
                .findFirst()
                .map(end -> subject + " ended with exit code " + end.getExitCode() + ": " + endOfLog(end));
        return exit.or(() -> Optional.ofNullable(container.getState().getWaiting())
                .filter(waiting -> waiting.getReason() != null && !ORDINARY_WAITS.contains(waiting.getReason()))
                // The reason alternates between two words, and each change would be a new event.
                .map(waiting -> waiting.getReason().contains("Image")
                        ? subject + " cannot get the image " + container.getImage() + "."
                        : subject + " cannot start: " + waiting.getMessage()));
    }

    private static String endOfLog(ContainerStateTerminated end) {
        String log = Objects.requireNonNullElse(end.getMessage(), String.valueOf(end.getReason()))
                .strip()
                .replaceAll("\\s+", " ");
        return log.length() <= MAX_LOG_LENGTH ? log : "..." + log.substring(log.length() - MAX_LOG_LENGTH);
    }

    private static Optional<PodCondition> condition(Pod pod, String type) {
        return pod.getStatus().getConditions().stream()
                .filter(condition -> condition.getType().equals(type))
                .findFirst();
    }
}
