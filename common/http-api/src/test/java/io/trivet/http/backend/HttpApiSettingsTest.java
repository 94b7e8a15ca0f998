package io.trivet.http.backend;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.auth.AuthSettings;
import io.trivet.settings.Configuration;
import io.trivet.settings.HttpListenerSettings;
import io.trivet.settings.InvalidSettingsException;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests reading and validating the settings of the HTTP API. */
class HttpApiSettingsTest {
    private static HttpApiSettings read(Map<String, String> environment) {
        Configuration configuration = Configuration.read(
                new JsonObject(),
                environment,
                List.of(HttpApiSettings.GROUP, HttpListenerSettings.GROUP, AuthSettings.GROUP));
        return HttpApiSettings.read(
                configuration, HttpListenerSettings.read(configuration, "worker-1"), "nodes.example");
    }

    @Test
    void allowsTheAdvertisedHost() {
        HttpApiSettings read = read(Map.of("TRIVET_HTTP_HOST", "0.0.0.0"));
        assertTrue(read.access().hosts().contains("worker-1"));
    }

    @Test
    void readsConfiguredValues() {
        HttpApiSettings read = read(Map.of(
                "TRIVET_MAX_VALUE_SIZE",
                "64KiB",
                "TRIVET_MAX_REQUESTS",
                "10",
                "TRIVET_REQUEST_TIMEOUT",
                "2s",
                "TRIVET_PUBLIC_URL",
                "https://kv.example:8443/"));
        assertEquals(64 << 10, read.sizes().value());
        assertEquals("nodes.example", read.access().nodeCertificateName());
        assertEquals(10, read.capacity().requests());
        assertEquals(2_000, read.timeouts().requestMillis());

        assertTrue(read.access().hosts().contains("kv.example"));
    }

    @Test
    void rejectsInconsistentSettings() {
        assertThrows(InvalidSettingsException.class, () -> read(Map.of("TRIVET_MAX_BATCH_SIZE", "512KiB")));
        assertThrows(InvalidSettingsException.class, () -> read(Map.of("TRIVET_MAX_REQUEST_BYTES", "1MiB")));
        assertThrows(InvalidSettingsException.class, () -> read(Map.of("TRIVET_REQUEST_TIMEOUT", "1m")));
        assertThrows(InvalidSettingsException.class, () -> read(Map.of("TRIVET_IDLE_TIMEOUT", "30s")));
    }
}
