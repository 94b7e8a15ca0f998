package io.trivet.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.settings.Configuration;
import io.trivet.settings.HostPort;
import io.trivet.settings.HttpListenerSettings;
import io.trivet.settings.InvalidSettingsException;
import io.trivet.telemetry.Logging;
import io.trivet.transport.cluster.ClusterSettings;
import io.trivet.transport.cluster.ClusterTlsSettings;
import io.vertx.core.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ServerSettingsTest {
    private static ServerSettings read(Map<String, String> environment) {
        return ServerSettings.read(Configuration.read(new JsonObject(), environment, ServerSettings.groupsWith()));
    }

    @Test
    void onlyTheNameIsRequired() {
        ServerSettings settings = read(Map.of("TRIVET_NAME", "w1"));
        assertEquals("w1", settings.name());
        assertEquals("default", settings.zone());
        assertEquals(Logging.Format.TEXT, settings.logFormat());
        assertEquals(
                new HttpListenerSettings(
                        "127.0.0.1",
                        8000,
                        Optional.empty(),
                        "127.0.0.1",
                        Optional.empty(),
                        List.of("localhost"),
                        Optional.empty()),
                settings.http());
        assertEquals(
                new ClusterSettings(
                        "trivet",
                        "127.0.0.1",
                        5701,
                        List.of(new HostPort("127.0.0.1", 5701)),
                        Optional.empty(),
                        Duration.ofSeconds(5),
                        ClusterTlsSettings.DEFAULT),
                settings.cluster());
    }

    @Test
    void theClusterNeedsAnAddressThatOthersCanReach() {
        InvalidSettingsException refused = assertThrows(
                InvalidSettingsException.class,
                () -> read(Map.of("TRIVET_NAME", "w1", "TRIVET_CLUSTER_HOST", "0.0.0.0")));
        assertEquals(
                List.of("CLUSTER_HOST cannot be a wildcard address. Use an address that other nodes can reach."),
                refused.problems());
    }

    @Test
    void advertisesThePublicUrlOrTheListenAddress() {
        assertEquals(
                "http://127.0.0.1:8001",
                read(Map.of("TRIVET_NAME", "w1")).http().url(8001));
        assertEquals(
                "http://w1:8001",
                read(Map.of("TRIVET_NAME", "w1", "TRIVET_HTTP_HOST", "0.0.0.0", "TRIVET_CLUSTER_HOST", "w1"))
                        .http()
                        .url(8001));
        assertEquals(
                "http://[fd00::5]:8001",
                read(Map.of("TRIVET_NAME", "w1", "TRIVET_HTTP_HOST", "::", "TRIVET_CLUSTER_HOST", "fd00::5"))
                        .http()
                        .url(8001));
        assertEquals(
                "https://kv.example/w1",
                read(Map.of("TRIVET_NAME", "w1", "TRIVET_PUBLIC_URL", "https://kv.example/w1"))
                        .http()
                        .url(8001));
    }

    @Test
    void httpsSettingsReachTheUrlsTheAccessRulesAndTheLimits() {
        JsonObject json = JsonObject.of("NAME", "w1", "HTTP_CLIENT_CERTS", "required", "MAX_CONNECTIONS", 1_000_000);
        assertThrows(
                InvalidSettingsException.class, () -> Configuration.read(json, Map.of(), ServerSettings.groupsWith()));

        ServerSettings settings = ServerSettings.read(
                Configuration.read(json.put("HTTP_CERTS", "certs"), Map.of(), ServerSettings.groupsWith()));

        assertEquals("https://127.0.0.1:1", settings.http().url(1));
        assertTrue(settings.api().access().certificateRequired());
        assertTrue(
                settings.api().capacity().connections() <= Runtime.getRuntime().maxMemory() >> 16);
    }
}
