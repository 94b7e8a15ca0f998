package io.trivet.simulation.mutant;

import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.protocol.ReplicaStorage.AcceptorState;
import io.trivet.core.consensus.protocol.ReplicaStorage.CommitResult;
import io.trivet.core.consensus.protocol.ReplicaStorage.Write;
import io.trivet.core.consensus.protocol.Rules;
import io.trivet.core.data.Ballot;
import io.trivet.core.topology.PartitionConfig;
import io.trivet.core.topology.Quorum;
import io.trivet.core.topology.WorkerSet;
import io.trivet.simulation.scenario.Scenario;
import io.trivet.simulation.world.SimStoreOptions;
import io.vertx.core.Future;
import java.util.List;
import java.util.function.Function;

/** Mistakes of members: of promising, storing, joining and leaving. */
final class ReplicaMutants {
    private ReplicaMutants() {}

    static List<Mutant> all() {
        return List.of(
                promiseAnsweredEarly(),
                acceptsLowerBallot(),
                forgetsPromise().directed(Scenario::forgottenPromise),
                quorum("plain quorum in a change", config -> new Quorum.Majority(config.replicas()))
                        .directed(Scenario::majorityOfTheUnion),
                quorum("quorum of the old voters only", config -> new Quorum.Majority(config.voters())),
                quorum("quorum of the new voters only", ReplicaMutants::next),
                noWipe().directed(Scenario::prepareBeforeAccept),
                wipeOnlyInPrepare().directed(Scenario::acceptBeforePrepare),
                changeWithoutSync(),
                joinerMissesEpoch().directed(Scenario::unreachableJoiningReplica),
                dropsWhileLeading(),
                storesOnceLeft(),
                asksWhoeverWasAMember(),
                noTestimony().within(6_000),
                Mutant.of("R3: a lane that reconnects unfenced", SimStoreOptions::unfenced),
                Mutant.of("a replaced writer that commits", SimStoreOptions::committingUnfenced),
                Mutant.of("a repair that overwrites a newer row", SimStoreOptions::overwriting),
                Mutant.of("a replaced process confirms from memory", SimStoreOptions::confirmingFromMemory)
                        .directed(Scenario::replacedProcess));
    }

    private static Mutant promiseAnsweredEarly() {
        return Mutant.of("a promise answered before it is durable", new Rules() {
            @Override
            public Future<ReplicaResponse> whenDurable(
                    Future<CommitResult> commit, Write write, Function<CommitResult, ReplicaResponse> then) {
                return write.acceptorState().isPresent() && write.rows().isEmpty()
                        ? Future.succeededFuture(then.apply(new CommitResult(List.of())))
                        : commit.map(then);
            }
        });
    }

    private static Mutant acceptsLowerBallot() {
        return Mutant.of("an acceptor takes a lower ballot", new Rules() {
            @Override
            public boolean refuses(Ballot ballot, Ballot promised) {
                return false;
            }
        });
    }

    private static Mutant forgetsPromise() {
        return Mutant.of("a removed member forgets its promise", new Rules() {
            @Override
            public AcceptorState keptAfterDrop(AcceptorState memory) {
                return AcceptorState.INITIAL;
            }
        });
    }

    private static Quorum next(PartitionConfig config) {
        WorkerSet voters = config.isJoint() ? config.nextVoters() : config.voters();
        return new Quorum.Majority(voters);
    }

    private static Mutant quorum(String name, Function<PartitionConfig, Quorum> quorum) {
        return Mutant.of(name, new Rules() {
            @Override
            public Quorum quorum(PartitionConfig config) {
                return quorum.apply(config);
            }
        });
    }

    private static Mutant noWipe() {
        return Mutant.of("a joiner does not wipe", new Rules() {
            @Override
            public boolean wipesOnPrepare(PartitionConfig config, int self, Ballot promised) {
                return false;
            }
        });
    }

    private static Mutant wipeOnlyInPrepare() {
        return Mutant.of("F8: an accept lets a joiner in unwiped", new Rules() {
            @Override
            public boolean joinsByAccept() {
                return true;
            }
        });
    }

    private static Mutant storesOnceLeft() {
        return Mutant.of("a removed member stores what is still under way to it", new Rules() {
            @Override
            public boolean refusesOnceLeft() {
                return false;
            }
        });
    }

    private static Mutant asksWhoeverWasAMember() {
        return Mutant.of("a leader brings a removed member what it missed", new Rules() {
            @Override
            public boolean asksMembersOnly() {
                return false;
            }
        });
    }

    private static Mutant dropsWhileLeading() {
        return Mutant.of("F10: a member drops its rows while it leads", new Rules() {
            @Override
            public boolean endsBeforeDrop() {
                return false;
            }
        });
    }

    private static Mutant noTestimony() {
        return Mutant.of("R2: a restored database is not asked for", new Rules() {
            @Override
            public boolean asksTestimony() {
                return false;
            }
        });
    }

    private static Mutant changeWithoutSync() {
        return Mutant.of("a change completed without bringing the rows", new Rules() {
            @Override
            public boolean needsSync() {
                return false;
            }
        });
    }

    private static Mutant joinerMissesEpoch() {
        return Mutant.of("F9: a joiner may miss its epoch", new Rules() {
            @Override
            public boolean needsJoiners() {
                return false;
            }
        });
    }
}
