package io.trivet.transport.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.trivet.settings.Configuration;
import io.trivet.settings.InvalidSettingsException;
import io.trivet.transport.port.ClusterPortsTest;
import io.vertx.core.Vertx;
import io.vertx.core.json.JsonObject;
import io.vertx.junit5.VertxExtension;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(VertxExtension.class)
class ClusterTlsSettingsTest {
    private static ClusterSettings read(JsonObject json) {
        return ClusterSettings.read(Configuration.read(json, Map.of(), List.of(ClusterSettings.GROUP)));
    }

    @Test
    @Timeout(60)
    void aNodeBeyondLoopbackRefusesToStartWithoutCertificates(Vertx vertx) {
        ClusterConnection connection =
                new ClusterConnection(vertx, "n", read(JsonObject.of("CLUSTER_HOST", "192.0.2.1")));

        String message = assertThrows(
                        InvalidSettingsException.class,
                        () -> connection
                                .start(new ClusterPortsTest.NoListener())
                                .await())
                .getMessage();

        assertTrue(message.contains("trivet certs create"), message);
        connection.stop().await();
    }

    @Test
    void loopbackOrAnExplicitOffNeedsNoCertificates() {
        assertEquals(Optional.empty(), ClusterTls.load(read(JsonObject.of("CLUSTER_HOST", "localhost"))));
        assertEquals(
                Optional.empty(),
                ClusterTls.load(read(JsonObject.of("CLUSTER_HOST", "192.0.2.1", "CLUSTER_TLS", "off"))));
    }

    @Test
    void offContradictsCertificates() {
        assertThrows(
                InvalidSettingsException.class,
                () -> read(JsonObject.of("CLUSTER_CERTS", "certs", "CLUSTER_TLS", "off")));
    }
}
