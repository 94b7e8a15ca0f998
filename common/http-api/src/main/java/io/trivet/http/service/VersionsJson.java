package io.trivet.http.service;

import io.trivet.core.data.KeyState;
import io.trivet.core.sharing.SharedKeyRules;
import io.trivet.core.sharing.SharedRow;
import io.trivet.core.sharing.Version;
import io.trivet.http.server.ApiResponse;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Optional;

/** Shows the vector clock and the versions of a key. A key that is not shared has one version, of the site "local". */
public final class VersionsJson {
    private static final String LOCAL_SITE = "local";

    private VersionsJson() {}

    public static JsonObject clock(KeyState state) {
        return SharedKeyRules.storedRow(state)
                .map(VersionsJson::clock)
                .orElseGet(() -> JsonObject.of(LOCAL_SITE, state.fencingNumber()));
    }

    private static JsonObject clock(SharedRow row) {
        JsonObject clock = new JsonObject();
        row.clock().counts().forEach((site, count) -> clock.put(site.toString(), count));
        return clock;
    }

    static void addHeaders(ApiResponse response, KeyState state) {
        Optional<SharedRow> shared = SharedKeyRules.storedRow(state);
        if (shared.isEmpty()) {
            // The common case skips the JSON encoder.
            response.withHeader(ApiHeaders.CLOCK, "{\"" + LOCAL_SITE + "\":" + state.fencingNumber() + "}");
            return;
        }
        response.withHeader(ApiHeaders.CLOCK, clock(shared.get()).encode());
        int others = shared.get().versions().size() - 1;
        if (others > 0) {
            response.withHeader(ApiHeaders.CONFLICTS, Integer.toString(others));
        }
    }

    /** The key must have a value. The latest version comes first. */
    static JsonArray toJson(KeyState state) {
        Optional<SharedRow> shared = SharedKeyRules.storedRow(state);
        if (shared.isEmpty()) {
            JsonObject json = JsonObject.of("site", LOCAL_SITE, "count", state.fencingNumber());
            return JsonArray.of(putVersion(json, state.writtenAt(), state.expiresAt(), state.content()));
        }
        JsonArray versions = new JsonArray();
        for (Version version : shared.get().versions()) {
            JsonObject json = JsonObject.of("site", version.site().toString(), "count", version.count());
            versions.add(0, putVersion(json, version.writtenAt(), version.expiresAt(), version.value()));
        }
        return versions;
    }

    private static JsonObject putVersion(JsonObject json, long writtenAt, long expiresAt, KeyState.Content content) {
        ResultJson.putTimes(json::put, writtenAt, expiresAt);
        return json.put("type", content.mediaType())
                .put("value", ValueJson.tagged(content.value().orElseThrow()));
    }
}
