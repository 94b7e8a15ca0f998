package io.trivet.transport.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.hazelcast.config.Config;
import com.hazelcast.instance.EndpointQualifier;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class HazelcastConfigFactoryTest {
    /** Without a connect timeout, one attempt during an outage delays the recovery by up to a minute. */
    @Test
    void limitsTheTimeToConnect() throws UnknownHostException {
        ClusterSettings settings = new ClusterSettings(
                "test",
                "127.0.0.1",
                5701,
                List.of(),
                Optional.of(0),
                Duration.ofSeconds(5),
                ClusterTlsSettings.DEFAULT);
        Config config = HazelcastConfigFactory.create(
                settings,
                AdvertisedAddress.resolve(settings.host()),
                "session",
                new NodeDiscovery.JoinAttempt(false, 0),
                1);

        assertEquals(
                1,
                config.getAdvancedNetworkConfig()
                        .getEndpointConfigs()
                        .get(EndpointQualifier.MEMBER)
                        .getSocketConnectTimeoutSeconds());
    }
}
