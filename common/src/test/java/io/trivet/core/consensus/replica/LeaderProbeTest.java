package io.trivet.core.consensus.replica;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.protocol.ConsensusSettings;
import io.trivet.core.consensus.protocol.ReplicaClient;
import io.trivet.core.consensus.protocol.ReplicaRequest;
import io.trivet.core.consensus.protocol.ReplicaResponse;
import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.trivet.core.data.Ballot;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import org.junit.jupiter.api.Test;

class LeaderProbeTest {
    private static final int LEADER = 2;
    private static final long LIMIT = ConsensusSettings.DEFAULT.times().probeTimeoutMillis();
    private static final ReplicaResponse LEADS = new ReplicaResponse.Leading(Ballot.of(1, 1, LEADER));

    private final ManualScheduler timing = new ManualScheduler();
    private final Promise<ReplicaResponse> firstWord = Promise.promise();
    private final Promise<ReplicaResponse> proof = Promise.promise();

    private final ReplicaClient peers = new ReplicaClient() {
        @Override
        public Future<ReplicaResponse> send(int worker, ReplicaRequest request) {
            return ((ReplicaRequest.ProbeLeader) request).needsQuorum() ? proof.future() : firstWord.future();
        }

        @Override
        public boolean isUnreachable(int worker) {
            return away;
        }

        @Override
        public long adaptiveTimeoutMillis() {
            return patience;
        }
    };
    private boolean away;
    private long patience;

    private Future<Boolean> begun() {
        return new LeaderProbe(ConsensusFixtures.environment(1, peers, timing, ConsensusSettings.DEFAULT), 0, LEADER)
                .run();
    }

    @Test
    void whoIsKnownToBeAwayIsReplacedAtOnce() {
        away = true;
        assertFalse(begun().result());
    }

    @Test
    void whoProvesItselfGoesOn() {
        Future<Boolean> met = begun();
        proof.complete(LEADS);
        assertTrue(met.result());
    }

    @Test
    void whoSaysNothingIsNotWaitedFor() {
        Future<Boolean> met = begun();
        timing.advance(LIMIT - 1);
        assertFalse(met.isComplete());
        timing.advance(1);
        assertFalse(met.result());
    }

    @Test
    void whoHasMuchToDoIsGivenTime() {
        Future<Boolean> met = begun();
        timing.advance(LIMIT / 2);
        firstWord.complete(LEADS);
        timing.advance(2 * LIMIT);
        assertFalse(met.isComplete());
        proof.complete(LEADS);
        assertTrue(met.result());
    }

    @Test
    void butNotForEver() {
        Future<Boolean> met = begun();
        firstWord.complete(LEADS);
        timing.advance(4 * LIMIT);
        assertFalse(met.isComplete());
        timing.advance(LIMIT);
        assertFalse(met.result());
    }

    @Test
    void aWordThatComesLateChangesNothing() {
        Future<Boolean> met = begun();
        timing.advance(LIMIT);
        firstWord.complete(LEADS);
        proof.complete(LEADS);
        assertFalse(met.result());
    }

    @Test
    void whoSaysThatItDoesNotLeadIsReplacedAtOnce() {
        Future<Boolean> met = begun();
        firstWord.complete(new ReplicaResponse.NotLeading());
        assertFalse(met.result());
    }

    @Test
    void whoCannotProveItIsReplacedAtOnce() {
        Future<Boolean> met = begun();
        firstWord.complete(LEADS);
        proof.complete(new ReplicaResponse.NotLeading());
        assertFalse(met.result());
    }

    @Test
    void aLeaderGetsMoreTimeWhileAllReplicasAreSlow() {
        patience = 8 * LIMIT;
        Future<Boolean> met = begun();
        timing.advance(7 * LIMIT);
        assertFalse(met.isComplete());
        timing.advance(LIMIT);
        assertFalse(met.result());
    }
}
