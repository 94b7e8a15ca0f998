package io.trivet.simulation.mutant;

import static io.trivet.simulation.mutant.SourcePatch.in;

import io.trivet.simulation.scenario.Scenario;
import java.util.List;

/** Bugs in how replicas promise, store, join and leave. */
final class ReplicaMutants {
    static final List<Mutant> ALL = List.of(
            Mutant.of(
                    "store-before-answering: a promise is sent before it is durable",
                    in("DurableAnswer").insertBefore("return storage.commit(write)", """
                            if (write.acceptorState().isPresent() && write.rows().isEmpty()) {
                                storage.commit(write);
                                return Future.succeededFuture(toResponse.apply(new CommitResult(java.util.List.of())));
                            }""")),
            Mutant.of(
                    "refuse-lower-ballots: an acceptor takes a lower ballot",
                    in("Acceptor").remove("|| ballot.isBelow(state.promised())")),
            Mutant.of(
                    "keep-promises-forever: a removed replica forgets its promise",
                    Scenario.FORGOTTEN_PROMISE,
                    in("Acceptor")
                            .insertBefore(
                                    "return Optional.of(Write.acceptorState(",
                                    "if (drop) { state = AcceptorState.INITIAL; durablePromise = Ballot.NONE; }")),
            Mutant.of(
                    "joint-quorum: a replica change uses a majority of all replicas",
                    Scenario.MAJORITY_OF_THE_UNION,
                    majorityOf("config.replicas()")),
            Mutant.of(
                    "joint-quorum: a replica change uses only the old voters",
                    Scenario.WRITE_ON_OLD_VOTERS,
                    majorityOf("config.voters()")),
            Mutant.of(
                    "joint-quorum: a replica change uses only the new voters",
                    majorityOf("config.isJoint() ? config.nextVoters() : config.voters()")),
            Mutant.of(
                    "wipe-before-joining: a joining replica keeps its old rows",
                    Scenario.PREPARE_BEFORE_ACCEPT,
                    in("Acceptor").replace("request.config().isJoining(self)", "false")),
            Mutant.of(
                    "join-only-by-prepare: an accept lets a replica join without wiping",
                    Scenario.ACCEPT_BEFORE_PREPARE,
                    in("Acceptor").remove("&& !config.isJoining(self)")),
            Mutant.of(
                    "sync-before-completing: a replica change completes without copying rows",
                    in("JoiningReplicaSync")
                            .insertBefore(
                                    "prepareJoiningReplicas(proposer)", "true ? Future.<Void>succeededFuture() :")),
            Mutant.of(
                    "sync-before-completing: a replica change completes after the sync of an earlier epoch",
                    Scenario.SYNC_OF_EARLIER_EPOCH,
                    in("ClusterHealth").replace("== epoch", ">= 0")),
            Mutant.of(
                    "sync-every-joiner: a joining replica may miss its epoch",
                    Scenario.UNREACHABLE_JOINING_REPLICA,
                    in("JoiningReplicaSync")
                            .replace(
                                    "proposer.awaitPromises(proposer.config().joiningReplicas())",
                                    "Future.succeededFuture()")
                            .replace("storing.containsAll(config.joiningReplicas())", "true")),
            Mutant.of(
                    "resign-before-dropping: a replica drops its rows while it leads, and still reports its promise",
                    Scenario.LIST_BY_REMOVED_LEADER,
                    in("PartitionReplica")
                            .replace("if (removed)", "if (false)")
                            .replace("acceptor.hasItsRows()", "true")),
            Mutant.of(
                    "removed-replica-stays-empty: a removed replica stores delayed rows",
                    in("Acceptor").replace("if (wasRemoved()) { return wrongEpoch", "if (false) { return wrongEpoch")),
            Mutant.of(
                    "removed-replica-stays-empty: a leader repairs a removed replica",
                    in("Proposer").remove("|| !config.isReplica(worker)")),
            Mutant.of(
                    "detect-restored-databases: a restored database is not checked",
                    in("RestoredDatabaseCheck").replace("mismatch.isPresent()", "false")),
            Mutant.of(
                    "fence-every-statement: a lane reconnects without fencing",
                    Scenario.COMMIT_ON_OLD_CONNECTION,
                    storeWith("UNFENCED")),
            Mutant.of(
                    "fence-every-statement: a replaced process can still commit",
                    Scenario.COMMIT_ON_OLD_CONNECTION,
                    storeWith("COMMITS_UNFENCED")),
            Mutant.of(
                    "fail-all-later-statements: statements run after a failed one",
                    Scenario.PROMISE_AFTER_FAILED_WIPE,
                    storeWith("UNSEQUENCED")),
            Mutant.of(
                    "purge-exact-stamp: a purge deletes any row of its key",
                    Scenario.LATE_PURGE,
                    in("InMemoryPartition")
                            .replace(
                                    "row.stamp().equals(stamp) && !isUnreadable(key)) { rows.remove(",
                                    "!isUnreadable(key)) { rows.remove(")),
            Mutant.of("store-only-newer-rows: a repair overwrites a newer row", storeWith("OVERWRITES")),
            Mutant.of(
                    "check-fence-before-confirming: a lane confirms from the memory of an earlier connection",
                    Scenario.RECONNECTED_LANE,
                    in("LaneReplicas").replace("request) { if (closed)", "request) { if (false)")),
            Mutant.of(
                    "check-fence-before-confirming: a process confirms from memory without a lock",
                    Scenario.REPLACED_PROCESS,
                    storeWith("CONFIRMS_FROM_MEMORY")));

    private ReplicaMutants() {}

    private static SourcePatch majorityOf(String workers) {
        return in("Proposer").replace("Quorum.of(config)", "new Quorum.Majority(" + workers + ")");
    }

    private static SourcePatch storeWith(String flaw) {
        return in("SimStoreOptions").replace("Set.of()", "Set.of(Flaw." + flaw + ")");
    }
}
