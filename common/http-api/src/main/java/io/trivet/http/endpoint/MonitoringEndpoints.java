package io.trivet.http.endpoint;

import io.trivet.auth.Identity;
import io.trivet.auth.User;
import io.trivet.auth.UsersJson;
import io.trivet.core.data.Bytes;
import io.trivet.http.backend.TelemetrySource;
import io.trivet.http.server.ApiRequest;
import io.trivet.http.server.ApiResponse;
import io.trivet.telemetry.HealthCheckRegistry.Report;
import io.vertx.core.Future;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Serves the health probes, the diagnosis, the metrics, the OpenAPI document and the caller's permissions. */
public record MonitoringEndpoints(TelemetrySource telemetry, byte[] openApiYaml) {
    /** A node that answers is alive. */
    public ApiResponse live() {
        return toResponse(new Report(List.of()));
    }

    public ApiResponse ready() {
        return toResponse(telemetry.ready());
    }

    public Future<ApiResponse> diagnosis(ApiRequest request) {
        return telemetry.diagnose(reader(request)).map(diagnosis -> ApiResponse.json(200, diagnosis));
    }

    public Future<ApiResponse> activity(ApiRequest request) {
        return telemetry.activity(reader(request)).map(activity -> ApiResponse.json(200, activity));
    }

    private static User reader(ApiRequest request) {
        return request.caller().prefer(user -> user.read().covers(Bytes.EMPTY)).user();
    }

    public Future<ApiResponse> report() {
        return telemetry.describeNode().map(report -> ApiResponse.json(200, report));
    }

    public ApiResponse metrics() {
        return ApiResponse.of(200)
                .body(
                        "text/plain; version=0.0.4; charset=utf-8",
                        telemetry.scrape().getBytes(StandardCharsets.UTF_8));
    }

    public ApiResponse whoAmI(ApiRequest request) {
        Identity identity = request.caller().identity();
        JsonObject json = UsersJson.toJson(request.caller().user())
                .put("authenticated_by", identity.method())
                .put("users", identity.users().stream().map(UsersJson::toJson).toList());
        identity.person()
                .ifPresent(person -> json.put("person", person.name())
                        .put("subject", person.subject())
                        .put("groups", person.groups().stream().sorted().toList()));
        identity.expires().ifPresent(time -> json.put("expires_at", time.toString()));
        return ApiResponse.json(200, json);
    }

    public ApiResponse openApi() {
        return ApiResponse.of(200).body("application/yaml", openApiYaml);
    }

    private static ApiResponse toResponse(Report report) {
        JsonArray checks = new JsonArray();
        report.checks().forEach(check -> {
            JsonObject json = new JsonObject()
                    .put("name", check.name())
                    .put("status", check.problem().isEmpty() ? "UP" : "DOWN");
            check.problem().ifPresent(text -> json.put("text", text));
            checks.add(json);
        });
        JsonObject json = new JsonObject().put("status", report.isHealthy() ? "UP" : "DOWN");
        return ApiResponse.json(report.isHealthy() ? 200 : 503, json.put("checks", checks));
    }
}
