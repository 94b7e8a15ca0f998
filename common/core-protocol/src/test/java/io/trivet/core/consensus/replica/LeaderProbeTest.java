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
    private static final long TIMEOUT_MILLIS = ConsensusSettings.DEFAULT.times().quickResponseMillis();
    private static final ReplicaResponse LEADING = new ReplicaResponse.Leading(Ballot.of(1, 1, LEADER));

    private final ManualScheduler scheduler = new ManualScheduler();
    private final Promise<ReplicaResponse> firstResponse = Promise.promise();
    private final Promise<ReplicaResponse> proof = Promise.promise();

    private final ReplicaClient client = new ReplicaClient() {
        @Override
        public Future<ReplicaResponse> send(int worker, ReplicaRequest<?> request) {
            return ((ReplicaRequest.ProbeLeader) request).needsQuorum() ? proof.future() : firstResponse.future();
        }

        @Override
        public boolean isUnreachable(int worker) {
            return unreachable;
        }

        @Override
        public long bypassTimeoutMillis() {
            return bypassTimeoutMillis;
        }

        @Override
        public long adaptiveTimeoutMillis(int worker) {
            return worker == LEADER ? leadersTimeoutMillis : 0;
        }

        @Override
        public long responsesFrom(int worker) {
            return otherResponses;
        }
    };
    private boolean unreachable;
    private long otherResponses;
    private long bypassTimeoutMillis;
    private long leadersTimeoutMillis;

    private Future<Boolean> startProbe() {
        return new LeaderProbe(
                        ConsensusFixtures.environment(1, client, scheduler, ConsensusSettings.DEFAULT), 0, LEADER)
                .run();
    }

    @Test
    void failsImmediatelyIfTheLeaderIsUnreachable() {
        unreachable = true;
        assertFalse(startProbe().result());
    }

    @Test
    void succeedsIfAQuorumConfirmsTheLeader() {
        Future<Boolean> probe = startProbe();
        proof.complete(LEADING);
        assertTrue(probe.result());
    }

    @Test
    void failsIfTheLeaderIsSilent() {
        Future<Boolean> probe = startProbe();
        scheduler.advance(TIMEOUT_MILLIS - 1);
        assertFalse(probe.isComplete());
        scheduler.advance(1);
        assertFalse(probe.result());
    }

    @Test
    void waitsLongerForABusyLeader() {
        Future<Boolean> probe = startProbe();
        scheduler.advance(TIMEOUT_MILLIS / 2);
        firstResponse.complete(LEADING);
        scheduler.advance(2 * TIMEOUT_MILLIS);
        assertFalse(probe.isComplete());
        proof.complete(LEADING);
        assertTrue(probe.result());
    }

    @Test
    void eventuallyGivesUpOnABusyLeader() {
        Future<Boolean> probe = startProbe();
        firstResponse.complete(LEADING);
        scheduler.advance(9 * TIMEOUT_MILLIS);
        assertFalse(probe.isComplete());
        scheduler.advance(TIMEOUT_MILLIS);
        assertFalse(probe.result());
    }

    @Test
    void aLeaderIsNotSilentWhileItAnswersOtherRequests() {
        Future<Boolean> probe = startProbe();
        for (int i = 0; i < 8; i++) {
            otherResponses++;
            scheduler.advance(TIMEOUT_MILLIS / 2);
        }
        assertFalse(probe.isComplete());

        scheduler.advance(TIMEOUT_MILLIS);
        assertFalse(probe.result());
    }

    @Test
    void ignoresLateResponses() {
        Future<Boolean> probe = startProbe();
        scheduler.advance(TIMEOUT_MILLIS);
        firstResponse.complete(LEADING);
        proof.complete(LEADING);
        assertFalse(probe.result());
    }

    @Test
    void failsImmediatelyIfTheWorkerDoesNotLead() {
        Future<Boolean> probe = startProbe();
        firstResponse.complete(new ReplicaResponse.NotLeading());
        assertFalse(probe.result());
    }

    @Test
    void failsImmediatelyIfNoQuorumConfirms() {
        Future<Boolean> probe = startProbe();
        firstResponse.complete(LEADING);
        proof.complete(new ReplicaResponse.NotLeading());
        assertFalse(probe.result());
    }

    @Test
    void aFloodedLeaderMayBeSilentForLongerButMustProveItselfAsSoon() {
        leadersTimeoutMillis = 20 * TIMEOUT_MILLIS;
        Future<Boolean> probe = startProbe();
        scheduler.advance(9 * TIMEOUT_MILLIS);
        assertFalse(probe.isComplete());
        scheduler.advance(TIMEOUT_MILLIS);
        assertFalse(probe.result());
    }

    @Test
    void aLeaderGetsMoreTimeWhileAllReplicasAreSlow() {
        bypassTimeoutMillis = 8 * TIMEOUT_MILLIS;
        Future<Boolean> probe = startProbe();
        scheduler.advance(7 * TIMEOUT_MILLIS);
        assertFalse(probe.isComplete());
        scheduler.advance(TIMEOUT_MILLIS);
        assertFalse(probe.result());
    }
}
