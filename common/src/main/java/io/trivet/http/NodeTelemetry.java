package io.trivet.http;

import io.micrometer.core.instrument.Timer;
import io.trivet.http.backend.TelemetrySource;
import io.trivet.telemetry.HealthChecks;
import io.trivet.telemetry.Metrics;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** The instruments of a process, as its health checks and its figures have them. */
public final class NodeTelemetry implements TelemetrySource {
    private static final Set<String> METHODS = Set.of("GET", "HEAD", "PUT", "POST", "DELETE", "OPTIONS");

    private final HealthChecks health;
    private final Metrics metrics;
    private final Map<RequestLabels, Timer> timers = new ConcurrentHashMap<>();
    private final Queue<LongSupplier> sources = new ConcurrentLinkedQueue<>();

    public NodeTelemetry(HealthChecks health, Metrics metrics) {
        this.health = health;
        this.metrics = metrics;
    }

    private record RequestLabels(String route, String method, int status) {}

    @Override
    public Report live() {
        return report(health.liveness());
    }

    @Override
    public Report ready() {
        return report(health.readiness());
    }

    @Override
    public String scrape() {
        return metrics.scrape();
    }

    @Override
    public void recordRequest(String route, String method, int status, long nanos) {
        // A method is a word of the client's; labels come from a short list.
        String methodLabel = METHODS.contains(method) ? method : "other";
        timers.computeIfAbsent(new RequestLabels(route, methodLabel, status), this::timer)
                .record(nanos, TimeUnit.NANOSECONDS);
    }

    @Override
    public void gauge(String name, String help, LongSupplier value) {
        metrics.gauge(name, help, value, LongSupplier::getAsLong);
    }

    @Override
    public void counter(String name, String help, LongSupplier value) {
        // The meter holds its source weakly; what the supplier looks at lives as long as this does.
        sources.add(value);
        metrics.functionCounter(name, help, value, LongSupplier::getAsLong);
    }

    private Timer timer(RequestLabels labels) {
        return metrics.timer(
                "http.requests",
                "How long requests took until their answers were sent",
                "route",
                labels.route,
                "method",
                labels.method,
                "status",
                Integer.toString(labels.status));
    }

    private static Report report(HealthChecks.Report report) {
        return new Report(report.checks().stream()
                .map(check -> new Check(
                        check.name(), check.problem().isEmpty(), check.problem().orElse("")))
                .toList());
    }
}
