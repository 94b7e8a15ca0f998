package io.trivet.simulation.mutant;

import io.trivet.core.consensus.protocol.Rules;
import io.trivet.core.data.Row;
import io.trivet.core.data.Stamp;
import io.trivet.core.data.WriteReply;
import io.trivet.core.routing.GatewayRules;
import java.util.List;

/** Mistakes that break exactly-once, versions or ETags: of folds, of rows made anew, of gateways. */
final class ExactlyOnceMutants {
    private ExactlyOnceMutants() {}

    static List<Mutant> all() {
        return List.of(
                declineNotRecorded(),
                idCheckedOnRetriesOnly(),
                declineAnsweredEarly().within(4_000),
                versionMovesOnDecline(),
                etagIsStamp(),
                oneEtagPerFold(),
                floorNotInherited(),
                firstDeclinePassedOn(),
                newIdTooSoon(),
                readUnknown());
    }

    private static Mutant declineNotRecorded() {
        return Mutant.of("F2, F4: the decline of a retry is not recorded", new Rules() {
            @Override
            public boolean recordsDecline(boolean marked) {
                return false;
            }
        });
    }

    private static Mutant idCheckedOnRetriesOnly() {
        return Mutant.of("F3: ids are looked up for retries only", new Rules() {
            @Override
            public boolean looksUp(boolean marked) {
                return marked;
            }
        });
    }

    private static Mutant declineAnsweredEarly() {
        return Mutant.of("F5: a decline inside a fold is answered early", new Rules() {
            @Override
            public boolean declineWaitsForFold(boolean marked) {
                return marked;
            }
        });
    }

    private static Mutant versionMovesOnDecline() {
        return Mutant.of("R7: a recorded decline moves the version", new Rules() {
            @Override
            public long versionAfterDecline(long version) {
                return version + 1;
            }
        });
    }

    private static Mutant etagIsStamp() {
        return Mutant.of("F14: the ETag is the stamp", new Rules() {
            @Override
            public Stamp etag(Row row) {
                return row.stamp();
            }
        });
    }

    private static Mutant oneEtagPerFold() {
        return Mutant.of("all writes of a fold share one ETag", new Rules() {
            @Override
            public long stepOfWrite(long stepBefore, int writesOfFold) {
                return stepBefore + 1;
            }
        });
    }

    private static Mutant floorNotInherited() {
        return Mutant.of("R1: a row is made without the floor", new Rules() {
            @Override
            public boolean inheritsFloor() {
                return false;
            }
        });
    }

    private static Mutant firstDeclinePassedOn() {
        return Mutant.of("F4: a gateway passes on the first decline", new GatewayRules() {
            @Override
            public boolean passesOn(WriteReply reply, boolean marked, boolean othersOpen) {
                return true;
            }
        });
    }

    private static Mutant newIdTooSoon() {
        return Mutant.of("a new id while the old one may be applied", new GatewayRules() {
            @Override
            public boolean mayTakeNewId(boolean read, boolean clientId, boolean othersOpen) {
                return true;
            }
        });
    }

    private static Mutant readUnknown() {
        return Mutant.of("a read ends as unknown", new GatewayRules() {
            @Override
            public boolean isUnknown(boolean read, boolean open) {
                return open;
            }
        });
    }
}
