package io.trivet.server;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.core.consensus.replica.ConsensusFixtures.ManualScheduler;
import io.vertx.core.Future;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LeaveBeforeStopTest {
    private final ManualScheduler scheduler = new ManualScheduler();
    private boolean needed = true;
    private boolean lacksQuorum;
    private final Future<Void> mayStop = new LeaveBeforeStop(
                    scheduler,
                    () -> needed ? Future.failedFuture("needed") : Future.succeededFuture(),
                    () -> lacksQuorum)
            .run(Duration.ofSeconds(30));

    @BeforeEach
    void waitsWhileAQuorumNeedsTheNode() {
        scheduler.advance(20_000);
        assertFalse(mayStop.isComplete());
    }

    @Test
    void stopsOnceTheOthersAreBack() {
        needed = false;
        scheduler.advance(1_000);
        assertTrue(mayStop.succeeded());
    }

    @Test
    void stopsOnceNoQuorumIsLeftToProtect() {
        lacksQuorum = true;
        scheduler.advance(1_000);
        assertTrue(mayStop.succeeded());
    }

    @Test
    void stopsAfterTheTimeout() {
        scheduler.advance(11_000);
        assertTrue(mayStop.succeeded());
    }
}
