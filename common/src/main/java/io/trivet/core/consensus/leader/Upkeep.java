package io.trivet.core.consensus.leader;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.ConsensusSettings.Cooldown;
import io.trivet.core.topology.WorkerSet;
import io.vertx.core.Future;

/**
 * Goes through all that is stored: compares it with one member after the other, and sweeps it, by turns. After either
 * it rests, so that this costs the same share of a machine however many keys there are; but not for long while it is
 * new: it has no notes of who missed what, and looks at each member first. Who does not answer then is noted, and
 * compared when it does.
 *
 * <p>Nobody waits for a turn to compare: a change of replicas may come, and must not wait for that.
 */
final class Upkeep {
    private final Leader leader;
    private final ExpirySweep sweep;
    private int turns;
    private int comparisons;
    private long nextComparison;
    private long nextSweep;

    Upkeep(Leader leader) {
        this.leader = leader;
        this.sweep = new ExpirySweep(leader);
    }

    /** The next of it, if it is time. */
    Future<Void> run() {
        boolean mayCompare = leader.nowMillis() >= nextComparison
                && leader.lane().scanThrottle().isIdle();
        boolean maySweep = leader.nowMillis() >= nextSweep;
        if (!mayCompare && !maySweep) {
            return Future.succeededFuture();
        }
        turns++;
        return maySweep && (turns % 2 == 0 || !mayCompare) ? sweep() : compare();
    }

    private Future<Void> sweep() {
        long begun = leader.nowMillis();
        return sweep.run()
                .onSuccess(done ->
                        nextSweep = leader.nowMillis() + passes().sweeps().millisAfter(leader.nowMillis() - begun));
    }

    private Future<Void> compare() {
        WorkerSet others = leader.proposer().replicas().without(leader.env().self());
        if (others.isEmpty()) {
            return Future.succeededFuture();
        }
        // One that does not answer must not keep the next from its turn.
        AntiEntropy comparison = new AntiEntropy(leader, others.get(comparisons++ % others.size()));
        return comparison.run().onComplete(done -> {
            Cooldown rest = comparisons <= others.size() ? passes().firstComparisons() : passes().comparisons();
            nextComparison = leader.nowMillis() + rest.millisAfter(comparison.scanMillis());
        });
    }

    private ConsensusSettings.Maintenance passes() {
        return leader.settings().times().maintenance();
    }
}
