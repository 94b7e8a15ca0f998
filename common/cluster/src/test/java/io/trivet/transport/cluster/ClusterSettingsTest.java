package io.trivet.transport.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.trivet.settings.HostPort;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ClusterSettingsTest {
    private static ClusterSettings withBusPort(Optional<Integer> busPort) {
        List<HostPort> seeds = List.of(new HostPort("a", 5701), new HostPort("a", 6100));
        return new ClusterSettings(
                "test", "a", 5701, seeds, busPort, Duration.ofSeconds(5), ClusterTlsSettings.DEFAULT);
    }

    @Test
    void theDefaultBusPortIsAValidPortThatNoSeedNeeds() {
        ClusterSettings settings = withBusPort(Optional.empty());
        assertEquals(Optional.of(5801), settings.expectedBusPort(5701));
        assertEquals(Optional.of(65_535), settings.expectedBusPort(65_435));
        assertEquals(Optional.empty(), settings.expectedBusPort(65_436));
        assertEquals(Optional.empty(), settings.expectedBusPort(6000));
    }

    @Test
    void aFixedBusPortSetsTheDistanceForAllNodes() {
        assertEquals(Optional.of(5702), withBusPort(Optional.of(5702)).expectedBusPort(5701));
        assertEquals(Optional.of(6999), withBusPort(Optional.of(5700)).expectedBusPort(7000));
        assertEquals(Optional.empty(), withBusPort(Optional.of(5700)).expectedBusPort(1));
        assertEquals(Optional.empty(), withBusPort(Optional.of(0)).expectedBusPort(7000));
    }
}
