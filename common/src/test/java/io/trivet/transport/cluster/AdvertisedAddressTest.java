package io.trivet.transport.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a process has to notice that its address is another one. */
final class AdvertisedAddressTest {
    private static boolean hasMovedTo(boolean named, String... present) throws UnknownHostException {
        List<InetAddress> addresses = new ArrayList<>(List.of(InetAddress.getLoopbackAddress()));
        for (String each : present) {
            addresses.add(InetAddress.getByName(each));
        }
        return new AdvertisedAddress(InetAddress.getByName("192.0.2.5"), named).isReplacedIn(addresses);
    }

    @Test
    void anAddressThatIsThereHasNotMoved() throws UnknownHostException {
        assertFalse(hasMovedTo(true, "192.0.2.5", "192.0.2.6"));
        assertFalse(AdvertisedAddress.resolve("127.0.0.1").wasReplaced());
        assertFalse(AdvertisedAddress.resolve("127.0.0.12").wasReplaced());
    }

    @Test
    void anotherAddressInItsPlaceMeansThatItHasMoved() throws UnknownHostException {
        assertTrue(hasMovedTo(true, "192.0.2.6"));
    }

    /** Another session could listen nowhere else, and would fail until the process is given up. */
    @Test
    void whoWasGivenANumberWaitsForIt() throws UnknownHostException {
        assertFalse(hasMovedTo(false, "192.0.2.6"));
        assertFalse(AdvertisedAddress.resolve("192.0.2.5").fromHostName());
        assertFalse(AdvertisedAddress.resolve("2001:db8::5").fromHostName());
        assertFalse(AdvertisedAddress.resolve("[2001:db8::5]").fromHostName());
        assertTrue(AdvertisedAddress.resolve("localhost").fromHostName());
    }

    @Test
    void withoutAnyNetworkItIsWaitedFor() throws UnknownHostException {
        assertFalse(hasMovedTo(true));
        assertFalse(hasMovedTo(true, "fe80::1"));
    }

    @Test
    void aNameIsToldAsANumber() throws UnknownHostException {
        assertEquals("127.0.0.1", AdvertisedAddress.resolve("localhost").text());
    }
}
