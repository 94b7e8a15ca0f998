package io.trivet.simulation.node;

import io.trivet.simulation.run.SeededRandom;
import java.util.Optional;

/** Ends a run: each partition must serve new keys, and the nodes must have given back what they took. */
final class AfterLoadCheck {
    private static final int LAST_BURSTS = 4;
    private static final int MAX_READ_ROUNDS = 10;

    /** Longer than a large message may wait. */
    private static final int CONGESTION_MILLIS = 6_000;

    private static final int PATIENCE_MILLIS = 120_000;

    private final NodeCluster cluster;
    private final SeededRandom random;
    private final Bursts bursts;
    private final NodeNemesis nemesis;
    private final ServiceCheck service;
    private final RestCheck rest;

    AfterLoadCheck(NodeCluster cluster, SeededRandom random, Bursts bursts, NodeNemesis nemesis) {
        this.cluster = cluster;
        this.random = random;
        this.bursts = bursts;
        this.nemesis = nemesis;
        this.service = new ServiceCheck(cluster, random);
        this.rest = new RestCheck(cluster);
    }

    Optional<String> run(boolean withBackups) {
        rest.checkWorkEnds();
        service.checkNewKeys();
        // The healing has restarted all lanes, which hides their leaks. So a run with bursts goes on.
        if (cluster.settings().smallLimits().hasBursts()) {
            for (int i = 0; i < LAST_BURSTS && cluster.invariants().violation().isEmpty(); i++) {
                sendBurst(i % 2 == 0 ? 0 : random.between(1, 3));
            }
            rest.checkWorkEnds();
            service.checkKeysOfBursts();
            if (withBackups) {
                service.checkBackup();
            }
            checkCachesEmptyThemselves();
            rest.checkWorkEnds();
        }
        return cluster.invariants().violation();
    }

    private void sendBurst(int faults) {
        if (faults > 0 && cluster.settings().smallLimits().hasHugeValues() && random.oneIn(2)) {
            cluster.bus().congest(CONGESTION_MILLIS);
        }
        bursts.send();
        for (int i = 0; i < faults; i++) {
            cluster.runUntil(cluster.time().now() + random.below(15), () -> false);
            nemesis.injectEvenIfHealed(random.pick(Fault.DURING_LAST_BURSTS), random.pick(cluster.workers()));
        }
        cluster.await(
                PATIENCE_MILLIS,
                () -> nemesis.haveFaultsEnded()
                        && cluster.areGatewaysReady()
                        && bursts.findUnanswered().isEmpty());
        bursts.findUnanswered().ifPresent(cluster.invariants()::report);
        service.checkNewKeys();
    }

    /** A cache of the real size would need too many reads. */
    private void checkCachesEmptyThemselves() {
        if (!cluster.profile().hasRealLimits()) {
            int keys = cluster.profile().settings().limits().cache().keys() + 1;
            // A scrub, a repair or a purge may load a key again.
            for (int round = 0; round == 0 || round < MAX_READ_ROUNDS && !rest.areCachesEmpty(keys); round++) {
                service.readAbsentKeys(keys);
            }
            rest.checkCachesAreEmpty(keys);
        }
    }
}
