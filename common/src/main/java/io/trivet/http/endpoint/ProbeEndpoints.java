package io.trivet.http.endpoint;

import io.trivet.http.backend.TelemetrySource.Report;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.function.Supplier;

/** {@code GET /health/live} and {@code /health/ready}: 200 or 503, and why. */
public final class ProbeEndpoints implements View {
    private final Supplier<Report> probe;

    public ProbeEndpoints(Supplier<Report> probe) {
        this.probe = probe;
    }

    @Override
    public ApiResponse show(ApiRequest call) {
        Report report = probe.get();
        JsonArray checks = new JsonArray();
        report.checks().forEach(check -> {
            JsonObject json = new JsonObject().put("name", check.name()).put("status", check.healthy() ? "UP" : "DOWN");
            checks.add(check.text().isEmpty() ? json : json.put("text", check.text()));
        });
        return ApiResponse.json(
                report.isHealthy() ? 200 : 503,
                new JsonObject()
                        .put("status", report.isHealthy() ? "UP" : "DOWN")
                        .put("checks", checks));
    }
}
