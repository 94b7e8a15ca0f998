package io.trivet.transport.cluster;

import io.netty.util.NetUtil;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;

/**
 * The IP address at which other nodes reach this node. A container can lose it when its network is reconnected.
 *
 * @param fromHostName whether {@code CLUSTER_HOST} is a host name rather than a fixed IP address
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

    /** Whether this machine has lost this address and now has a different one. */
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
     * A fixed IP address is never replaced, because a new process could not listen anywhere else. Neither is a loopback
     * address, although Linux lists only the first one. A machine without any network may still get its address back.
     */
    boolean isReplacedIn(List<InetAddress> current) {
        return fromHostName
                && !ip.isLoopbackAddress()
                && !current.contains(ip)
                && current.stream().anyMatch(other -> !other.isLoopbackAddress() && !other.isLinkLocalAddress());
    }
}
