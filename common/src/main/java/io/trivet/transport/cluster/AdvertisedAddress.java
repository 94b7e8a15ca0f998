package io.trivet.transport.cluster;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;

/**
 * By which the others reach this process, as a number: that of a name may be another one tomorrow, when a container's
 * network was taken away and given back. So each session looks it up anew, and keeps to it.
 *
 * @param fromHostName whether it was given as a name: a number stays what it is
 */
record AdvertisedAddress(InetAddress ip, boolean fromHostName) {
    static AdvertisedAddress resolve(String host) throws UnknownHostException {
        boolean fromHostName = !NetUtil.isValidIpV4Address(host) && !NetUtil.isValidIpV6Address(host);
        return new AdvertisedAddress(InetAddress.getByName(host), fromHostName);
    }

    String text() {
        return ip.getHostAddress();
    }

    boolean isLoopback() {
        return ip.isLoopbackAddress();
    }

    /** Whether this machine has another address now, in place of this one. */
    boolean wasReplaced() {
        try {
            return isReplacedIn(NetworkInterface.networkInterfaces()
                    .flatMap(NetworkInterface::inetAddresses)
                    .toList());
        } catch (SocketException e) {
            return false;
        }
    }

    /**
     * A machine without any network is waited for: the address may come back with it. So is one that has lost the
     * number which it was given, since another session could listen nowhere else. A loopback address is never taken
     * away, and Linux lists only the first of them.
     */
    boolean isReplacedIn(List<InetAddress> current) {
        return fromHostName
                && !ip.isLoopbackAddress()
                && !current.contains(ip)
                && current.stream().anyMatch(other -> !other.isLoopbackAddress() && !other.isLinkLocalAddress());
    }
}
