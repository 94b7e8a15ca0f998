package io.trivet.benchmark.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.trivet.local.tools.UserError;
import org.junit.jupiter.api.Test;

class BenchmarkContextTest {

    @Test
    void sumsTheSeriesOfOneMetricAndRejectsAMissingMetric() {
        String metrics = """
                # TYPE trivet_failovers_total counter
                trivet_failovers_total{storage_thread="0"} 2.0
                trivet_failovers_total{storage_thread="1"} 3.0
                trivet_leaderships 43.0
                """;
        assertEquals(5, BenchmarkContext.sumMetric(metrics, "trivet_failovers_total"));
        assertThrows(UserError.class, () -> BenchmarkContext.sumMetric(metrics, "trivet_missing"));
    }
}
