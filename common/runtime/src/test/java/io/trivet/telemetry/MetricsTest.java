package io.trivet.telemetry;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class MetricsTest {
    private final Metrics metrics = new Metrics("w1");

    private void assertScraped(String line) {
        String scrape = metrics.scrape();
        assertTrue(scrape.lines().anyMatch(line::equals), () -> line + " is not in\n" + scrape);
    }

    @Test
    void countsByLabels() {
        metrics.counter("requests", "Requests.", "route", "kv", "outcome", "ok").increment();
        metrics.counter("requests", "Requests.", "route", "kv", "outcome", "ok").increment(2);
        metrics.counter("requests", "Requests.", "route", "kv", "outcome", "refused")
                .increment();
        assertScraped("trivet_requests_total{node=\"w1\",outcome=\"ok\",route=\"kv\"} 3.0");
        assertScraped("trivet_requests_total{node=\"w1\",outcome=\"refused\",route=\"kv\"} 1.0");
        assertScraped("# HELP trivet_requests_total Requests.");
    }

    @Test
    void exportsExistingCounters() {
        AtomicLong source = new AtomicLong(7);
        metrics.functionCounter("takeovers", "Takeovers.", source::get);
        metrics.gauge("led", "Partitions led.", source::get, "lane", "0");
        assertScraped("trivet_takeovers_total{node=\"w1\"} 7.0");
        assertScraped("trivet_led{lane=\"0\",node=\"w1\"} 7.0");
        source.set(8);
        assertScraped("trivet_takeovers_total{node=\"w1\"} 8.0");
        assertScraped("trivet_led{lane=\"0\",node=\"w1\"} 8.0");
    }

    @Test
    void changingGaugesKeepOnlyTheNewestSeries() {
        Consumer<Map<List<String>, Long>> gauges = metrics.changingGauges("expiry", "Expiry.");
        gauges.accept(Map.of(List.of("user", "kept"), 1L, List.of("user", "revoked"), 2L));
        gauges.accept(Map.of(List.of("user", "kept"), 3L));
        assertScraped("trivet_expiry{node=\"w1\",user=\"kept\"} 3.0");
        assertFalse(metrics.scrape().contains("revoked"));
    }

    @Test
    void timersUseFixedBuckets() {
        metrics.timer("commit", "Commits.").record(Duration.ofMillis(3));
        assertScraped("trivet_commit_seconds_bucket{node=\"w1\",le=\"0.002\"} 0");
        assertScraped("trivet_commit_seconds_bucket{node=\"w1\",le=\"0.005\"} 1");
        assertScraped("trivet_commit_seconds_count{node=\"w1\"} 1");
    }

    @Test
    void includesJvmMetrics() {
        assertTrue(metrics.scrape().contains("jvm_memory_used_bytes"));
    }
}
