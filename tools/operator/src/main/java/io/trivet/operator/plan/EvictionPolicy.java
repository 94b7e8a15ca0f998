package io.trivet.operator.plan;

import java.util.Optional;

/**
 * The workers that Kubernetes may evict. It counts only ready pods, but a worker with an empty disk is ready at once.
 *
 * @param objection says why no ready worker may go; empty if one may
 * @param unreadyMayGo whether the only worker that is not ready may go, so that it does not hold up its own machine
 */
public record EvictionPolicy(Optional<String> objection, boolean unreadyMayGo) {
    public static EvictionPolicy of(ObservedCluster seen) {
        int unready = seen.pods().size() - seen.readyWorkers();
        if (seen.report().isEmpty()) {
            return new EvictionPolicy(Optional.of("the operator gets no answer from the workers"), false);
        }
        ClusterReport report = seen.report().get();
        if (report.unavailable() > 0 || report.outage().isPresent()) {
            return new EvictionPolicy(Optional.of("a quorum is lost"), false);
        }
        // The budget must already be closed when the pod returns, because a waiting drain takes the first chance.
        if (unready > 0) {
            return new EvictionPolicy(Optional.of("a worker is not ready"), unready == 1);
        }
        String objection =
                report.verdict().damagedWorkers().isEmpty() ? "replicas are missing" : "a replica is damaged";
        return new EvictionPolicy(report.verdict().isHealthy() ? Optional.empty() : Optional.of(objection), false);
    }
}
