package io.trivet.shareddata;

import io.trivet.api.LockOptions;
import io.trivet.client.TrivetClient;
import io.trivet.client.TrivetClientOptions;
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
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Stores the asynchronous maps, locks and counters of {@code vertx.sharedData()} in Trivet. The application's own
 * manager keeps the membership, the event bus and the synchronous maps.
 *
 * <p>A write that fails with {@link io.trivet.api.OutcomeUnknownException} may have been applied. After any other
 * failure, nothing has changed. Every lock is a {@link LeasedLock}.
 */
public final class TrivetClusterManager implements ClusterManager {
    private static final System.Logger LOG = System.getLogger(TrivetClusterManager.class.getName());

    private final ClusterManager delegate;
    private final TrivetClientOptions clientOptions;
    private final String prefix;
    private final LockOptions lockOptions;
    private final EntryCodec codec;
    private volatile Vertx vertx;
    private volatile TrivetClient client;

    /** Wraps a manager with the default options. */
    public TrivetClusterManager(ClusterManager delegate, TrivetClientOptions clientOptions) {
        this(delegate, clientOptions, new SharedDataOptions());
    }

    /** Wraps a manager. Invalid options fail here, or when Vert.x starts. The start does not wait for Trivet. */
    public TrivetClusterManager(ClusterManager delegate, TrivetClientOptions clientOptions, SharedDataOptions options) {
        this.delegate = Objects.requireNonNull(delegate, "delegate");
        this.clientOptions = new TrivetClientOptions(clientOptions);
        prefix = options.getPrefix();
        if (!prefix.endsWith("/")) {
            throw new IllegalArgumentException("The option 'prefix' must end with a slash.");
        }
        lockOptions = new LockOptions().setPrefix(prefix + "locks/").setLease(options.getLease());
        codec = new EntryCodec(new FilteredSerializer(options.getAllowedClasses()));
    }

    /** Returns the application's own manager. */
    public ClusterManager delegate() {
        return delegate;
    }

    @Override
    public void init(Vertx owner) {
        vertx = owner;
        delegate.init(owner);
    }

    @Override
    public void join(Completable<Void> promise) {
        // Vert.x would otherwise close the client before verticles stop, and before leave() can release the locks.
        ContextFutures.onDetachedContext(vertx)
                .compose(now -> {
                    openClient();
                    return Future.<Void>future(delegate::join);
                })
                .onComplete(promise);
    }

    private void openClient() {
        client = TrivetClient.create(vertx, clientOptions);
        // This call only checks the lock options.
        client.lock("check", lockOptions);
        LOG.log(
                Level.INFO,
                "Shared data is stored in Trivet at " + clientOptions.getAddresses() + " under '" + prefix + "'.");
    }

    @Override
    public void leave(Completable<Void> promise) {
        Future<Void> closed = client == null ? Future.succeededFuture() : client.close();
        closed.transform(over -> Future.<Void>future(delegate::leave))
                .compose(left -> closed)
                .onComplete(promise);
    }

    @Override
    public <K, V> void getAsyncMap(String name, Completable<AsyncMap<K, V>> promise) {
        promise.succeed(new TrivetAsyncMap<>(keys(), prefix + "maps/" + escape(name) + "/", codec));
    }

    @Override
    public void getCounter(String name, Completable<Counter> promise) {
        promise.succeed(new TrivetCounter(keys(), prefix + "counters/" + escape(name)));
    }

    @Override
    public void getLockWithTimeout(String name, long timeout, Completable<Lock> promise) {
        LockOptions options = new LockOptions(lockOptions).setOwner("Vert.x node " + getNodeId());
        keys().start(() -> client.lock(name, options).acquire(Duration.ofMillis(timeout)))
                .<Lock>map(LeasedLock::new)
                .onComplete(promise);
    }

    private CompoundOperations keys() {
        return new CompoundOperations(vertx, client, clientOptions.getTimeout());
    }

    /** Keeps the entries of the map "a/b" out of the map "a". */
    private static String escape(String name) {
        return name.replace("%", "%25").replace("/", "%2F");
    }

    @Override
    public <K, V> Map<K, V> getSyncMap(String name) {
        return delegate.getSyncMap(name);
    }

    @Override
    public String getNodeId() {
        return delegate.getNodeId();
    }

    @Override
    public List<String> getNodes() {
        return delegate.getNodes();
    }

    @Override
    public void nodeListener(NodeListener listener) {
        delegate.nodeListener(listener);
    }

    @Override
    public void setNodeInfo(NodeInfo info, Completable<Void> promise) {
        delegate.setNodeInfo(info, promise);
    }

    @Override
    public NodeInfo getNodeInfo() {
        return delegate.getNodeInfo();
    }

    @Override
    public void getNodeInfo(String nodeId, Completable<NodeInfo> promise) {
        delegate.getNodeInfo(nodeId, promise);
    }

    @Override
    public boolean isActive() {
        return delegate.isActive();
    }

    @Override
    public void registrationListener(RegistrationListener listener) {
        delegate.registrationListener(listener);
    }

    @Override
    public void addRegistration(String address, RegistrationInfo info, Completable<Void> promise) {
        delegate.addRegistration(address, info, promise);
    }

    @Override
    public void removeRegistration(String address, RegistrationInfo info, Completable<Void> promise) {
        delegate.removeRegistration(address, info, promise);
    }

    @Override
    public void getRegistrations(String address, Completable<List<RegistrationInfo>> promise) {
        delegate.getRegistrations(address, promise);
    }

    @Override
    public String clusterHost() {
        return delegate.clusterHost();
    }

    @Override
    public String clusterPublicHost() {
        return delegate.clusterPublicHost();
    }
}
