package io.trivet.simulation;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

final class SeedRunnerTest {
    @Test
    void aRunThatCannotStartFailsTheCampaign() {
        RuntimeException bug = new IllegalArgumentException();
        SeedRunner runner = new SeedRunner(
                2,
                1,
                seed -> seed < 10,
                seed -> {
                    throw bug;
                },
                result -> {});
        assertSame(
                bug,
                assertThrows(IllegalStateException.class, () -> runner.run(() -> {}))
                        .getCause());
    }
}
