package io.trivet.http.connection;

import io.trivet.core.limit.LimitName;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.http.backend.HttpApiSettings.Capacity;
import io.trivet.memory.FairShare;
import java.net.InetAddress;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Limits the HTTP connections of a node, in total and per address. At a limit, a new connection replaces the oldest
 * stranger. A connection from loopback may replace any other, so that health checks always get through. The users
 * share both limits fairly, because several teams may use one proxy. Any thread may use this class.
 */
final class ConnectionLimiter {
    /** Every newcomer is a stranger at first, and needs some time to send its request. */
    static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LimitRegistry limits;
    private final int maxPerAddress;
    private final Map<ConnectionAccount, InetAddress> open = new HashMap<>();
    private final Map<InetAddress, Address> addresses = new HashMap<>();
    private final BooleanSupplier hasSeveralUsers;
    private final FairShare share;

    private record Address(LimitRegistry scope, FairShare share) {}

    ConnectionLimiter(LimitRegistry limits, Capacity capacity, BooleanSupplier hasSeveralUsers) {
        this.limits = limits;
        this.maxPerAddress = capacity.connectionsPerAddress();
        this.hasSeveralUsers = hasSeveralUsers;
        this.share = new FairShare(limits.open(LimitName.HTTP_CONNECTIONS, capacity.connections()), hasSeveralUsers);
    }

    FairShare share() {
        return share;
    }

    /** Returns the connection that the caller must close, which may be the new one. */
    synchronized Optional<ConnectionAccount> admit(ConnectionAccount account, InetAddress address, long nowNanos) {
        boolean addressIsFull = !address.isLoopbackAddress()
                && addresses.containsKey(address)
                && !addresses.get(address).share.limit().hasRoom(1);
        Optional<ConnectionAccount> replaced = Optional.empty();
        if (addressIsFull || !share.limit().hasRoom(1)) {
            (addressIsFull ? addresses.get(address).share : share).limit().refuse();
            replaced = oldestStranger(nowNanos, other -> !addressIsFull || other.equals(address))
                    .or(() -> address.isLoopbackAddress() ? longestSilent(nowNanos) : Optional.empty());
            if (replaced.isEmpty()) {
                return Optional.of(account);
            }
            release(replaced.get());
        }
        open.put(account, address);
        addresses.computeIfAbsent(address, this::newAddress);
        count(account, address, 1);
        return replaced;
    }

    private Address newAddress(InetAddress address) {
        LimitRegistry scope = limits.newScope();
        long max = address.isLoopbackAddress() ? share.limit().max() : maxPerAddress;
        return new Address(scope, new FairShare(scope.open(LimitName.CONNECTIONS_PER_ADDRESS, max), hasSeveralUsers));
    }

    /**
     * Counts a connection for this user instead of its earlier one, or returns the limit that refuses it. The caller
     * must then close it. The connections of strangers count as free here, because a newcomer can replace them.
     */
    synchronized Optional<LimitName> claim(ConnectionAccount account, String user) {
        InetAddress address = open.get(account);
        if (address == null) {
            return Optional.of(LimitName.HTTP_CONNECTIONS);
        }
        count(account, address, -1);
        Optional<LimitName> refusal = Stream.of(share, addresses.get(address).share)
                .filter(each -> !each.hasRoom(user, 1))
                .findFirst()
                .map(full -> full.limit().refuse());
        account.setUser(refusal.isEmpty() ? user : FairShare.NO_USER);
        count(account, address, 1);
        return refusal;
    }

    private void count(ConnectionAccount account, InetAddress address, int connections) {
        share.add(account.user(), connections);
        addresses.get(address).share.add(account.user(), connections);
    }

    /** Goes by age and not by silence, because a stranger can send any number of requests. */
    private Optional<ConnectionAccount> oldestStranger(long nowNanos, Predicate<InetAddress> from) {
        return open.keySet().stream()
                .filter(account -> !account.isTrusted() && nowNanos - account.openedNanos > GRACE_NANOS)
                .filter(account -> from.test(open.get(account)))
                .max(Comparator.comparingLong(account -> nowNanos - account.openedNanos));
    }

    /** A proxy on loopback must not let the user with most of the connections push out those of other users. */
    private Optional<ConnectionAccount> longestSilent(long nowNanos) {
        Optional<String> holder = share.mainHolder();
        return open.keySet().stream()
                .filter(account -> holder.isEmpty() || holder.get().equals(account.user()))
                .max(Comparator.comparingLong(account -> account.delayNanos(nowNanos)));
    }

    synchronized void release(ConnectionAccount account) {
        InetAddress address = open.remove(account);
        if (address != null) {
            count(account, address, -1);
            if (addresses.get(address).share.limit().used() == 0) {
                addresses.remove(address).scope.close();
            }
        }
    }
}
