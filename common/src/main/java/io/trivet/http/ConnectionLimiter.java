package io.trivet.http;

import io.netty.util.NetUtil;
import io.trivet.http.backend.HttpApiSettings.Capacity;
import io.vertx.core.Handler;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;

/** Limits the HTTP connections, in total and per address. A connection above a limit is closed without an answer. */
final class ConnectionLimiter implements Handler<HttpConnection> {
    private final Capacity limits;
    private final Map<InetAddress, Integer> openByAddress = new HashMap<>();
    private int open;

    ConnectionLimiter(Capacity limits) {
        this.limits = limits;
    }

    synchronized int open() {
        return open;
    }

    @Override
    public void handle(HttpConnection connection) {
        // A connection that the client has already reset may have no address.
        SocketAddress remote = connection.remoteAddress();
        InetAddress address =
                remote == null ? null : NetUtil.createInetAddressFromIpAddressString(remote.hostAddress());
        if (address != null && admit(address)) {
            connection.closeHandler(closed -> release(address));
        } else {
            connection.close();
        }
    }

    private synchronized boolean admit(InetAddress address) {
        boolean addressIsFull = !address.isLoopbackAddress()
                && openByAddress.getOrDefault(address, 0) >= limits.connectionsPerAddress();
        if (addressIsFull || open >= limits.connections()) {
            return false;
        }
        open++;
        openByAddress.merge(address, 1, Integer::sum);
        return true;
    }

    private synchronized void release(InetAddress address) {
        open--;
        openByAddress.computeIfPresent(address, (same, count) -> count == 1 ? null : count - 1);
    }
}
