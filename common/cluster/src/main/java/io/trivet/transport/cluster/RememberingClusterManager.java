package io.trivet.transport.cluster;

import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.shareddata.AsyncMap;
import io.vertx.core.shareddata.Counter;
import io.vertx.core.shareddata.Lock;
import io.vertx.core.spi.cluster.ClusterManager;
import io.vertx.core.spi.cluster.NodeInfo;
import io.vertx.core.spi.cluster.NodeListener;
import io.vertx.core.spi.cluster.RegistrationInfo;
import io.vertx.core.spi.cluster.RegistrationListener;
import io.vertx.core.spi.cluster.RegistrationUpdateEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Decorates the cluster manager of vertx-hazelcast. It registers this node's addresses there, but looks up routes in
 * the {@link AddressBook}. So no message waits for Hazelcast, and an eviction deletes no route.
 */
final class RememberingClusterManager implements ClusterManager {
    /** Other nodes choose the addresses for their responses, and Vert.x never drops a cached route by itself. */
    private static final int MAX_CACHED_ADDRESSES = 10_000;

    private final String session;
    private final AddressBook book;
    private final Map<RegistrationInfo, String> registrations = new ConcurrentHashMap<>();
    private final Set<String> cachedAddresses = new HashSet<>();
    private volatile RegistrationListener cache;
    private volatile Vertx vertx;
    private volatile NodeInfo own;
    private volatile Optional<ClusterManager> hazelcast = Optional.empty();

    RememberingClusterManager(String session, AddressBook book) {
        this.session = session;
        this.book = book;
        book.onChange(this::clearCache);
    }

    /** Registers this node in a new Hazelcast instance. The manager repeats that after each eviction and merge. */
    Future<?> attach(ClusterManager manager) {
        manager.registrationListener(new RegistrationListener() {
            @Override
            public boolean wantsUpdatesFor(String address) {
                return false;
            }
        });
        manager.init(vertx);
        return Future.<Void>future(manager::join).compose(joined -> {
            hazelcast = Optional.of(manager);
            List<Future<Void>> stored = new ArrayList<>();
            stored.add(Future.future(done -> manager.setNodeInfo(own, done)));
            registrations.forEach(
                    (info, address) -> stored.add(Future.future(done -> manager.addRegistration(address, info, done))));
            return Future.all(stored);
        });
    }

    private void clearCache() {
        cachedAddresses.forEach(address -> cache.registrationsUpdated(new RegistrationUpdateEvent(address, List.of())));
        cachedAddresses.clear();
    }

    @Override
    public void getRegistrations(String address, Completable<List<RegistrationInfo>> result) {
        List<String> receivers = book.receiversOf(address);
        result.succeed(receivers.stream()
                .map(receiver -> new RegistrationInfo(receiver, 0, false))
                .toList());
        cachedAddresses.add(address);
        if (cachedAddresses.size() > MAX_CACHED_ADDRESSES) {
            clearCache();
        }
    }

    @Override
    public void getNodeInfo(String other, Completable<NodeInfo> result) {
        book.busOf(other)
                .map(bus -> new NodeInfo(bus.host(), bus.port(), null))
                .ifPresentOrElse(result::succeed, () -> result.fail("the session is unknown"));
    }

    @Override
    public void setNodeInfo(NodeInfo info, Completable<Void> done) {
        own = info;
        done.succeed();
    }

    @Override
    public NodeInfo getNodeInfo() {
        return own;
    }

    @Override
    public String getNodeId() {
        return session;
    }

    @Override
    public void addRegistration(String address, RegistrationInfo info, Completable<Void> done) {
        registrations.put(info, address);
        done.succeed();
    }

    @Override
    public void removeRegistration(String address, RegistrationInfo info, Completable<Void> done) {
        registrations.remove(info);
        done.succeed();
    }

    @Override
    public void registrationListener(RegistrationListener listener) {
        cache = listener;
    }

    @Override
    public void init(Vertx clustered) {
        vertx = clustered;
    }

    /** The event bus starts first. The {@link HazelcastMember} joins and leaves in its own time. */
    @Override
    public void join(Completable<Void> done) {
        done.succeed();
    }

    @Override
    public void leave(Completable<Void> done) {
        done.succeed();
    }

    @Override
    public boolean isActive() {
        return true;
    }

    // ---------------------------------------------------------------- delegated

    @Override
    public List<String> getNodes() {
        return hazelcast.orElseThrow().getNodes();
    }

    @Override
    public void nodeListener(NodeListener listener) {
        hazelcast.orElseThrow().nodeListener(listener);
    }

    @Override
    public <K, V> void getAsyncMap(String name, Completable<AsyncMap<K, V>> result) {
        hazelcast.orElseThrow().getAsyncMap(name, result);
    }

    @Override
    public <K, V> Map<K, V> getSyncMap(String name) {
        return hazelcast.orElseThrow().getSyncMap(name);
    }

    @Override
    public void getLockWithTimeout(String name, long timeout, Completable<Lock> result) {
        hazelcast.orElseThrow().getLockWithTimeout(name, timeout, result);
    }

    @Override
    public void getCounter(String name, Completable<Counter> result) {
        hazelcast.orElseThrow().getCounter(name, result);
    }
}
