package io.trivet.simulation.mutant;

import io.trivet.core.Scheduler;
import io.trivet.core.consensus.protocol.Rules;
import io.trivet.core.data.Ballot;
import io.trivet.core.data.Row;
import io.trivet.simulation.scenario.Scenario;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.List;
import java.util.function.Supplier;

/** Mistakes of leaders: of knowing, repairing, confirming, succeeding and purging. */
final class LeaderMutants {
    private LeaderMutants() {}

    static List<Mutant> all() {
        return List.of(
                noRestamp(),
                pushesUnchosen(),
                restampAbandoned(),
                noRepair(),
                repairOutsideQueue().within(6_000),
                lateComparison().within(8_000),
                forgottenEarly(),
                forgottenUnheld().within(4_000),
                noConfirmation(),
                staleConfirmation().directed(Scenario::staleConfirmation),
                confirmedWhilePreparing().directed(Scenario::latePromises),
                successionUnchecked(),
                wipedKept().within(4_000),
                packedKept().within(4_000),
                fillGoesOn().directed(Scenario::pausedTransfer),
                floorNotRaised(),
                purgeOnQuorum(),
                purgeUnderOwnBallot());
    }

    private static Mutant noRestamp() {
        return Mutant.of("no restamping", new Rules() {
            @Override
            public boolean believes(boolean heldByQuorum, boolean heldBySelf) {
                return true;
            }
        });
    }

    private static Mutant pushesUnchosen() {
        return Mutant.of("F1: an unchosen row is pushed with its own stamp", new Rules() {
            @Override
            public Row adopted(Row found, Ballot ballot, boolean heldBySelf) {
                return heldBySelf ? found : super.adopted(found, ballot, false);
            }
        });
    }

    private static Mutant restampAbandoned() {
        return Mutant.of("F6: a restamp abandoned half-way", new Rules() {
            @Override
            public Future<Void> finished(Future<Void> step, Supplier<Future<Void>> learnAgain, Scheduler timing) {
                Promise<Void> finished = Promise.promise();
                step.onSuccess(finished::tryComplete).onFailure(finished::tryFail);
                timing.schedule(12, () -> {
                    if (!finished.future().isComplete()) {
                        learnAgain.get().onComplete(result -> finished.tryComplete());
                    }
                });
                return finished.future();
            }
        });
    }

    private static Mutant noRepair() {
        return Mutant.of("S4: members that missed something are not repaired", new Rules() {
            @Override
            public boolean repairs() {
                return false;
            }
        });
    }

    private static Mutant repairOutsideQueue() {
        return Mutant.of("F6: repair outside the key's queue", new Rules() {
            @Override
            public boolean repairsInTurn() {
                return false;
            }
        });
    }

    private static Mutant lateComparison() {
        return Mutant.of("F16: a late comparison is used", new Rules() {
            @Override
            public boolean readsAgainInTurn() {
                return false;
            }

            @Override
            public void late(Scheduler timing, Runnable then) {
                timing.schedule(150, then);
            }

            @Override
            public boolean adoptsOrphans() {
                return true;
            }
        });
    }

    private static Mutant forgottenEarly() {
        return Mutant.of("F7: a key forgotten while a step is pending", new Rules() {
            @Override
            public boolean mayForget(boolean idle, boolean held) {
                return held;
            }
        });
    }

    private static Mutant forgottenUnheld() {
        return Mutant.of("F7: a key forgotten though the own acceptor does not hold it", new Rules() {
            @Override
            public boolean mayForget(boolean idle, boolean held) {
                return idle;
            }
        });
    }

    private static Mutant noConfirmation() {
        return Mutant.of("a read without confirmation", new Rules() {
            @Override
            public boolean needsConfirmation() {
                return false;
            }
        });
    }

    private static Mutant staleConfirmation() {
        return Mutant.of("a confirmation asked before the read arrived", new Rules() {
            @Override
            public boolean joinsConfirmationUnderWay() {
                return true;
            }
        });
    }

    private static Mutant confirmedWhilePreparing() {
        return Mutant.of("a read confirmed while its leader prepares again", new Rules() {
            @Override
            public boolean confirmsWhileHolding() {
                return true;
            }
        });
    }

    private static Mutant successionUnchecked() {
        return Mutant.of("R15: a leader succeeds itself without the check", new Rules() {
            @Override
            public boolean keepsKnowledge(boolean unbroken) {
                return true;
            }
        });
    }

    private static Mutant wipedKept() {
        return Mutant.of("a leader that joins keeps what it knew of rows just wiped", new Rules() {
            @Override
            public boolean forgetsWiped() {
                return false;
            }
        });
    }

    private static Mutant packedKept() {
        return Mutant.of("R15: a leader that forgets keeps what it has packed", new Rules() {
            @Override
            public boolean forgetsPacked() {
                return false;
            }
        });
    }

    private static Mutant fillGoesOn() {
        return Mutant.of("S1: a fill goes on under its leader's next ballot", new Rules() {
            @Override
            public boolean fillsUnderOneBallot() {
                return false;
            }
        });
    }

    private static Mutant floorNotRaised() {
        return Mutant.of("F13: ids are purged before they are in the floor", new Rules() {
            @Override
            public boolean raisesFloor() {
                return false;
            }
        });
    }

    private static Mutant purgeOnQuorum() {
        return Mutant.of("a purge on a quorum", new Rules() {
                    @Override
                    public boolean purgesOnQuorum() {
                        return true;
                    }
                })
                .within(6_000);
    }

    /** Both halves of the rule at once: with either of them alone nothing goes wrong. */
    private static Mutant purgeUnderOwnBallot() {
        return Mutant.of("a purge under the tombstone's own ballot", new Rules() {
            @Override
            public boolean mayPurge(boolean ballotAbove, boolean nothingElseSent) {
                return true;
            }
        });
    }
}
