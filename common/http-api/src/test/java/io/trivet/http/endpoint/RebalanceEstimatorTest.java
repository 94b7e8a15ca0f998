package io.trivet.http.endpoint;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the estimates of rebalancing speed and remaining time. */
class RebalanceEstimatorTest {
    private long now;
    private final RebalanceEstimator estimator = new RebalanceEstimator(() -> now);

    private void sample(int left) {
        estimator.sample(left);
        now += TimeUnit.SECONDS.toNanos(2);
    }

    @Test
    void isUnknownBeforeAnythingWasDone() {
        assertEquals(OptionalLong.empty(), estimator.secondsLeft(10));
        sample(10);
        sample(10);
        assertEquals(0, estimator.donePerSecond());
        assertEquals(OptionalLong.empty(), estimator.secondsLeft(10));
        assertEquals(OptionalLong.of(0), estimator.secondsLeft(0));
    }

    @Test
    void measuresCompletedMoves() {
        sample(10);
        sample(6);
        assertEquals(2, estimator.donePerSecond());
        assertEquals(OptionalLong.of(3), estimator.secondsLeft(6));
        assertEquals(OptionalLong.of(3), estimator.secondsLeft(5), "rounded up");
    }

    @Test
    void newMovesDoNotLowerTheRate() {
        sample(10);
        sample(6);
        sample(30);
        sample(18);
        assertEquals(16 / 6.0, estimator.donePerSecond());
    }

    @Test
    void dropsSamplesOlderThanAMinute() {
        int left = 10_000;
        sample(left);
        sample(left -= 1_000);
        for (int i = 0; i < 30; i++) {
            sample(left -= 4);
        }
        assertEquals(2, estimator.donePerSecond());
    }

    @Test
    void resetsAfterARebalance() {
        sample(100);
        sample(0);
        sample(0);
        assertEquals(0, estimator.donePerSecond());
        sample(8);
        sample(4);
        assertEquals(1, estimator.donePerSecond());
    }
}
