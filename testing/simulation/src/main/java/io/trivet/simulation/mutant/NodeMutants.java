package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import java.util.List;

/** Bugs in the decisions of the worker and the controller. */
final class NodeMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "detect-restored-databases: a worker skips the lineage check",
                    in("LineageCollector")
                            .replace("ask(); return result.future();", "return Future.succeededFuture();")),
            Mutant.of(
                    "never-refill-together: a damaged worker relies on heartbeats for its refill",
                    in("AutomaticRefill").remove(".filter(other -> answered.contains(other.session()))")),
            Mutant.of(
                    "never-refill-together: a damaged worker lets another one rely on it",
                    in("Worker").remove(".filter(state -> !damaged)")),
            Mutant.of(
                    "elect-for-idle-partitions: nobody elects a leader for an idle partition",
                    in("LeaderlessPartitions").remove("due.add(partition);")),
            Mutant.of(
                    "catch-up-before-leading: a worker gets its partitions back before it has caught up",
                    in("PreferredLeaderRestorer").remove("&& !nodes.isCatchingUp(worker)")),
            Mutant.of(
                    "catch-up-before-leading: a worker gets its partitions back before its rows are settled",
                    in("LaggingReplicas").remove("hasRepairedMany = true;")),
            Mutant.of(
                    "retry-failed-map-changes: a controller stops maintaining the map after a failed change",
                    in("ClusterMapManager")
                            .replace(".onComplete(done -> changing = false)", ".onSuccess(done -> changing = false)")),
            Mutant.of(
                    "use-only-chosen-maps: a controller publishes a map as soon as it proposes it",
                    in("ClusterMapManager").replace(".update(change)", """
                            .update(known -> {
                                Optional<ClusterMap> next = change.apply(known);
                                next.ifPresent(map -> scheduler.runAtEndOfTurn(() -> announce(map)));
                                return next;
                            })""")),
            Mutant.of(
                    "save-map-before-epoch: a map voter enters an epoch before it has the map",
                    in("MapVoterClient").replace("node.heartbeat().mapVersion() >= requiredMapVersion", "true")),
            Mutant.of(
                    "replace-dead-workers: a dead worker is never replaced",
                    in("LostWorkerDetector").remove("|| now - downSince.get(worker.identity()) >= replaceAfterMillis")),
            Mutant.of(
                    "sync-before-completing: a leader reports a sync at its election",
                    in("LaneEvents").insertBefore("if (led.add(partition) &&", "onSynced(partition, ballot);")));

    private NodeMutants() {}
}
