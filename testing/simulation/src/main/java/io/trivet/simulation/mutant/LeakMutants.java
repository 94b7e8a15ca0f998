package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import io.trivet.simulation.scenario.Scenario;
import java.util.List;

/** Bugs on failure paths that give no wrong answer. They leak something, or leave something stuck. */
final class LeakMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "leak: a full key cache refuses new keys before it evicts",
                    in("KeyCache").remove("evictWhile(() -> !keyCount.hasRoom(1), EVICTION_CANDIDATES);")),
            Mutant.of(
                    "leak: a write without a quorum never ends its task",
                    Scenario.RESTAMP_WITHOUT_QUORUM,
                    in("AcceptRound").replace("giveUp(); } else {", "} else {")),
            Mutant.of(
                    "lead-despite-full-memory: a leader resigns because it lacks the memory to load a key",
                    Scenario.LOAD_WITHOUT_MEMORY,
                    in("KeyLearner").replace("result.cause() == NO_MEMORY", "false")),
            Mutant.of(
                    "load-to-end-intents: an anchor waits for the memory that its intents hold",
                    Scenario.ABORT_WITHOUT_MEMORY,
                    in("KeyLearner").replace("queue.hasWaitingEndOfIntent()", "false")),
            Mutant.of(
                    "load-to-end-intents: large metadata waits for memory",
                    Scenario.LARGE_METADATA_WITHOUT_MEMORY,
                    in("KeyLearner").replace("== 0 && !queue.key().equals(PartitionMetadata.KEY)", "== 0")),
            Mutant.of(
                    "leak: an operation of unknown outcome keeps its place at the gateway",
                    in("OperationDriver")
                            .insertAfter(
                                    "private void finish(GatewayResult result) {",
                                    "if (result instanceof Unknown) gateway.addPending(result.id());")),
            Mutant.of(
                    "leak: an abandoned snapshot keeps its mark",
                    in("LaneSnapshots").replace("() -> drop(query.snapshotId()));", "() -> {});")),
            Mutant.of(
                    "leak: a failed request of another node keeps its memory",
                    in("RequestDispatcher")
                            .insertBefore("endpoint.memory().release(bytes);", "if (result.succeeded())")),
            Mutant.of(
                    "leak: a large message that lacks a chunk is kept",
                    in("ChunkAssembler").replace("() -> remove(id)", "() -> {}")),
            Mutant.of(
                    "leak: the values of a former leader still count as cached",
                    in("KeyCacheBudget").remove("cached.release(bytes);")),
            Mutant.of(
                    "leak: the limits of a former leader stay on the list",
                    in("Leader").remove("limits.close();")),
            Mutant.of(
                    "leak: a failed page of a verification keeps its place",
                    in("ScanThrottle").insertBefore("runningUrgent.release(1);", "if (result.succeeded())")),
            Mutant.of(
                    "leak: a failed load of a key keeps its memory",
                    in("KeyLearner")
                            .insertBefore("context.memory().release(reservedBytes);", "if (result.succeeded())")),
            Mutant.of(
                    "leak: a dropped large message keeps its bytes in the send queue",
                    in("SendQueue")
                            .replace(
                                    "endpoint.metrics().add(Count.MESSAGES_DROPPED); remove();",
                                    "expiry.cancel(); waiting.remove(this);")),
            Mutant.of(
                    "leak: a failed request to a replica stays among the unanswered ones",
                    in("LaneReplicaClient")
                            .replace(".andThen(answered -> forget(sent));", ".onSuccess(answered -> forget(sent));")));

    static final List<Mutant> OF_WATCHES = List.of(Mutant.of(
            "leak: a failed poll of a watcher that catches up keeps its place",
            in("WatchCatchUp")
                    .replace(".onComplete(response -> onPollFinished(", ".onSuccess(response -> onPollFinished(")));

    static final List<Mutant> OF_BACKUPS = List.of(Mutant.of(
            "leak: a leader checks only once whether a backup is abandoned",
            in("BackupRequestHandler")
                    .replace(
                            "() -> endWhenSilent(id, backup)",
                            "() -> { if (scheduler.nowMillis() - backup.lastRequestMillis"
                                    + " >= MAX_SILENCE_MILLIS) end(id); }")));

    static final List<Mutant> OF_NODES = List.of(Mutant.of(
            "leak: a shutdown that was refused after its announcement stays refused",
            in("GracefulShutdown")
                    .replace(
                            "announceLeaving.accept(false); inProgress = Optional.empty();",
                            "announceLeaving.accept(false);")));

    private LeakMutants() {}
}
