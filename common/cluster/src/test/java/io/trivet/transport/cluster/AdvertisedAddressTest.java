package io.trivet.transport.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests when a node treats its IP address as replaced. */
final class AdvertisedAddressTest {
    private static boolean isReplacedIn(boolean fromHostName, String... present) throws UnknownHostException {
        List<InetAddress> addresses = new ArrayList<>(List.of(InetAddress.getLoopbackAddress()));
        for (String each : present) {
            addresses.add(InetAddress.getByName(each));
        }
        return new AdvertisedAddress(InetAddress.getByName("192.0.2.5"), fromHostName).isReplacedIn(addresses);
    }

    @Test
    void anAssignedAddressIsNotReplaced() throws UnknownHostException {
        assertFalse(isReplacedIn(true, "192.0.2.5", "192.0.2.6"));
        assertFalse(AdvertisedAddress.resolve("127.0.0.1").wasReplaced());
        assertFalse(AdvertisedAddress.resolve("127.0.0.12").wasReplaced());
    }

    @Test
    void detectsAReplacedAddress() throws UnknownHostException {
        assertTrue(isReplacedIn(true, "192.0.2.6"));
    }

    /** A new session could not listen anywhere else, so it would fail until the node exits. */
    @Test
    void aFixedIpAddressIsNeverReplaced() throws UnknownHostException {
        assertFalse(isReplacedIn(false, "192.0.2.6"));
        assertFalse(AdvertisedAddress.resolve("192.0.2.5").fromHostName());
        assertFalse(AdvertisedAddress.resolve("2001:db8::5").fromHostName());
        assertFalse(AdvertisedAddress.resolve("[2001:db8::5]").fromHostName());
        assertTrue(AdvertisedAddress.resolve("localhost").fromHostName());
    }

    @Test
    void anAddressIsNotReplacedWhileTheNetworkIsDown() throws UnknownHostException {
        assertFalse(isReplacedIn(true));
        assertFalse(isReplacedIn(true, "fe80::1"));
    }

    @Test
    void resolvesAHostName() throws UnknownHostException {
        assertEquals("127.0.0.1", AdvertisedAddress.resolve("localhost").text());
    }
}
