package io.trivet.http.connection;

import io.trivet.http.backend.HttpApiSettings.Capacity;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Limits the HTTP connections of a node, in total and per address. At a limit, a new connection replaces the oldest
 * stranger. A connection from loopback may replace any other, so that health checks always get through. Any thread may
 * use this class.
 */
final class ConnectionLimiter {
    /** Every newcomer is a stranger at first, and needs some time to send its request. */
    static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Capacity limits;
    private final Map<ConnectionAccount, InetAddress> open = new HashMap<>();
    private final Map<InetAddress, Integer> openByAddress = new HashMap<>();

    ConnectionLimiter(Capacity limits) {
        this.limits = limits;
    }

    synchronized int open() {
        return open.size();
    }

    /** Returns the connection that the caller must close, which may be the new one. */
    synchronized Optional<ConnectionAccount> admit(ConnectionAccount account, InetAddress address, long nowNanos) {
        boolean addressIsFull = !address.isLoopbackAddress()
                && openByAddress.getOrDefault(address, 0) >= limits.connectionsPerAddress();
        Optional<ConnectionAccount> replaced = Optional.empty();
        if (addressIsFull || open.size() >= limits.connections()) {
            replaced = oldestStranger(nowNanos, other -> !addressIsFull || other.equals(address))
                    .or(() -> address.isLoopbackAddress() ? longestSilent(nowNanos) : Optional.empty());
            if (replaced.isEmpty()) {
                return Optional.of(account);
            }
            release(replaced.get());
        }
        open.put(account, address);
        openByAddress.merge(address, 1, Integer::sum);
        return replaced;
    }

    /** Goes by age and not by silence, because a stranger can send any number of requests. */
    private Optional<ConnectionAccount> oldestStranger(long nowNanos, Predicate<InetAddress> from) {
        return open.keySet().stream()
                .filter(account -> !account.isTrusted() && nowNanos - account.openedNanos > GRACE_NANOS)
                .filter(account -> from.test(open.get(account)))
                .max(Comparator.comparingLong(account -> nowNanos - account.openedNanos));
    }

    private Optional<ConnectionAccount> longestSilent(long nowNanos) {
        return open.keySet().stream().max(Comparator.comparingLong(account -> account.delayNanos(nowNanos)));
    }

    synchronized void release(ConnectionAccount account) {
        InetAddress address = open.remove(account);
        if (address != null) {
            openByAddress.computeIfPresent(address, (same, count) -> count == 1 ? null : count - 1);
        }
    }
}
