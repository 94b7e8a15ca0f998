package io.trivet.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.telemetry.HealthCheckRegistry.Check;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class HealthCheckRegistryTest {
    private final HealthCheckRegistry health = new HealthCheckRegistry();
    private Optional<String> problem = Optional.empty();

    @Test
    void reportsEveryCheck() {
        health.addReadinessCheck("store", () -> problem).addReadinessCheck("cluster", Optional::empty);
        assertTrue(health.readiness().isHealthy());
        problem = Optional.of("PostgreSQL does not answer");
        assertFalse(health.readiness().isHealthy());
        assertEquals(
                List.of(new Check("cluster", Optional.empty()), new Check("store", problem)),
                health.readiness().checks());
    }

    @Test
    void aCheckThatThrowsCountsAsFailed() {
        health.addReadinessCheck("broken", () -> {
            throw new IllegalStateException("oops");
        });
        assertFalse(health.readiness().isHealthy());
    }
}
