package io.trivet.operator;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Reads the status of the Jobs that back up and restore. */
final class JobFacts {
    private JobFacts() {}

    static boolean is(Job job, String condition) {
        return job.getStatus() != null
                && job.getStatus().getConditions().stream()
                        .anyMatch(each -> each.getType().equals(condition)
                                && each.getStatus().equals("True"));
    }

    /** Says why the last attempt has failed or cannot start, or returns an empty text. */
    static String problem(Job job, ClusterObjects objects) {
        return PodFacts.newest(objects.list(Pod.class).stream()
                        .filter(pod -> pod.hasOwnerReferenceFor(job)
                                && !PodFacts.problem(pod).isEmpty()))
                .map(PodFacts::problem)
                .orElse("");
    }

    /** Returns the end of the last successful backup, and reports a later backup that has failed or cannot start. */
    static Optional<String> checkBackups(ClusterObjects objects, List<String> problems) {
        List<Job> jobs = objects.list(Job.class).stream()
                .filter(job -> ClusterObjects.isComponent(job, "backup"))
                .sorted(Comparator.comparing((Job job) -> job.getMetadata().getCreationTimestamp())
                        .reversed())
                .toList();
        jobs.stream()
                .takeWhile(job -> !is(job, "Complete"))
                .filter(job -> is(job, "Failed") || !problem(job, objects).isEmpty())
                .findFirst()
                .ifPresent(job -> problems.add(
                        ("The backup " + job.getMetadata().getName() + " has not succeeded. " + problem(job, objects))
                                .strip()));
        return jobs.stream()
                .filter(job -> is(job, "Complete"))
                .findFirst()
                .map(job -> job.getStatus().getCompletionTime());
    }
}
