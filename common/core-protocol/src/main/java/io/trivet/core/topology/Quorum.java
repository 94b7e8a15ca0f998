package io.trivet.core.topology;

/**
 * Decides whether enough voters have agreed.
 *
 * <p>A vote is lost as soon as the outstanding responses cannot win it. A voter that responded both ways counts as
 * yes. Responses from other workers are ignored.
 */
public sealed interface Quorum {

    Verdict verdict(WorkerSet yes, WorkerSet no);

    default boolean isReachedBy(WorkerSet yes) {
        return verdict(yes, WorkerSet.empty()) == Verdict.WON;
    }

    /** Returns the quorum of a config. It is joint for the whole duration of a replica change. */
    static Quorum of(PartitionConfig config) {
        Quorum current = new Majority(config.voters());
        return config.isJoint() ? new Joint(current, new Majority(config.nextVoters())) : current;
    }

    /** More than half of the voters. */
    record Majority(WorkerSet voters) implements Quorum {

        public Majority {
            if (voters.isEmpty()) {
                throw new IllegalArgumentException("a majority needs at least one voter");
            }
        }

        @Override
        public Verdict verdict(WorkerSet yes, WorkerSet no) {
            int needed = voters.size() / 2 + 1;
            int agreed = 0;
            int possible = 0;
            for (int i = 0; i < voters.size(); i++) {
                boolean agrees = yes.contains(voters.get(i));
                if (agrees) {
                    agreed++;
                }
                if (agrees || !no.contains(voters.get(i))) {
                    possible++;
                }
            }
            if (agreed >= needed) {
                return Verdict.WON;
            }
            return possible >= needed ? Verdict.PENDING : Verdict.LOST;
        }
    }

    /** Requires both quorums, and is lost as soon as either is lost. */
    record Joint(Quorum first, Quorum second) implements Quorum {

        @Override
        public Verdict verdict(WorkerSet yes, WorkerSet no) {
            Verdict one = first.verdict(yes, no);
            Verdict two = second.verdict(yes, no);
            if (one == Verdict.LOST || two == Verdict.LOST) {
                return Verdict.LOST;
            }
            return one == Verdict.WON && two == Verdict.WON ? Verdict.WON : Verdict.PENDING;
        }
    }

    /** The state of a vote. {@link #WON} and {@link #LOST} are final. */
    enum Verdict {
        PENDING,
        WON,
        LOST
    }
}
