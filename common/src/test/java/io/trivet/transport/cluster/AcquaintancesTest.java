package io.trivet.transport.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.hazelcast.cluster.Address;
import io.trivet.settings.HostPort;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class AcquaintancesTest {
    private static final long NOW = 1_800_000_000_000L;

    private static List<HostPort> met(long at) throws UnknownHostException {
        return Acquaintances.recentlySeen(Map.of(new Address("192.0.2.5", 5701), at), NOW);
    }

    @Test
    void whoIsThereOrWasHeardOfLatelyIsAskedAgain() throws UnknownHostException {
        List<HostPort> known = List.of(new HostPort("192.0.2.5", 5701));
        assertEquals(known, met(Long.MAX_VALUE));
        assertEquals(known, met(NOW - 60_000));
    }

    @Test
    void whoLeftLongAgoIsNot() throws UnknownHostException {
        assertEquals(List.of(), met(NOW - 60_001));
    }
}
