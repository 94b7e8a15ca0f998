package io.trivet.transport.cluster;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import io.trivet.settings.HostPort;
import io.vertx.core.Completable;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import io.vertx.spi.cluster.hazelcast.HazelcastClusterManager;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes sessions and throws them away, step by step, on a thread that may wait. */
final class SessionFactory {
    private static final Logger LOG = LoggerFactory.getLogger(SessionFactory.class);

    /** After a merge Hazelcast has given us another identity, and the others have dropped our registrations. */
    private static final Set<LifecycleState> TERMINAL_STATES =
            Set.of(LifecycleState.MERGING, LifecycleState.MERGED, LifecycleState.MERGE_FAILED, LifecycleState.SHUTDOWN);

    private static final long CLOSE_TIMEOUT_MILLIS = 5_000;

    /** Milliseconds for whom the last session has met: one of them is enough, and a frozen one would only hinder. */
    private static final int PROBE_TIMEOUT_MILLIS = 300;

    /** Milliseconds. Five nodes that start together on two busy cores begin to answer within this time. */
    private static final int STARTUP_WAIT_MILLIS = 5_000;

    /** What Hazelcast says when it could not join in time; it means itself. */
    private static final String JOIN_TIMEOUT_MESSAGE = "Node failed to start!";

    /** For the cluster manager's questions, which block. */
    private static final int BLOCKING_THREADS = 8;

    private final SessionEnvironment environment;
    private final SharedEventLoopTransport transport;

    /** Whom the last session has met. SEED_NODES may reach none of them: then it was they who found this process. */
    private List<HostPort> knownNodes = List.of();

    /** Only the first attempt waits. A frozen node looks like a starting node, and must not delay every rejoin. */
    private int startupWaitMillis = STARTUP_WAIT_MILLIS;

    SessionFactory(SessionEnvironment environment, Vertx local) {
        this.environment = environment;
        this.transport = SharedEventLoopTransport.of(local);
    }

    /**
     * When it returns, all our addresses are known to the cluster.
     *
     * @param isRetry whether the attempt before has failed
     */
    ClusterSession join(ClusterSession.Lifetime lifetime, boolean isRetry) throws JoinFailedException {
        AdvertisedAddress address = resolveAddress();
        HazelcastInstance hazelcast = startHazelcast(lifetime, address, isRetry);
        try {
            ClusterSession session =
                    new ClusterSession(environment, lifetime, address, hazelcast, startVertx(hazelcast, address));
            try {
                await(environment.timeouts().joinStepMillis(), session.registerAddresses());
                ProcessExitDetector.watch(hazelcast, session.vertx(), environment.onNodeExited());
                return session;
            } catch (JoinFailedException e) {
                leave(session);
                throw e;
            }
        } catch (JoinFailedException | RuntimeException e) {
            hazelcast.getLifecycleService().terminate();
            throw e instanceof JoinFailedException failed ? failed : JoinFailedException.causedBy(e);
        }
    }

    private AdvertisedAddress resolveAddress() throws JoinFailedException {
        try {
            AdvertisedAddress address =
                    AdvertisedAddress.resolve(environment.settings().host());
            if (address.isLoopback()
                    && environment.settings().seedNodes().stream().anyMatch(SessionFactory::isRemote)) {
                LOG.warn(
                        "CLUSTER_HOST is {}, which only this machine can reach, and SEED_NODES names others:"
                                + " set it to the address by which they reach this one",
                        address.text());
            }
            return address;
        } catch (UnknownHostException e) {
            throw JoinFailedException.causedBy(e);
        }
    }

    private static boolean isRemote(HostPort seed) {
        try {
            return !AdvertisedAddress.resolve(seed.host()).isLoopback();
        } catch (UnknownHostException e) {
            return false;
        }
    }

    private HazelcastInstance startHazelcast(
            ClusterSession.Lifetime lifetime, AdvertisedAddress address, boolean isRetry) throws JoinFailedException {
        JoinAttempt attempt =
                new JoinAttempt(isRetry, Greeting.withoutFrozen(knownNodes, PROBE_TIMEOUT_MILLIS), startupWaitMillis);
        startupWaitMillis = 0;
        ClusterSettings settings = environment.settings();
        try {
            return BoundedNodeExtension.startHazelcast(HazelcastConfigFactory.create(
                    settings, address, lifetime.session(), attempt, event -> onLifecycleEvent(event, lifetime)));
        } catch (RuntimeException e) {
            throw JOIN_TIMEOUT_MESSAGE.equals(e.getMessage())
                    ? JoinFailedException.unanswered(e)
                    : JoinFailedException.causedBy(e, "CLUSTER_PORT " + settings.port());
        }
    }

    private static void onLifecycleEvent(LifecycleEvent event, ClusterSession.Lifetime lifetime) {
        if (TERMINAL_STATES.contains(event.getState())) {
            lifetime.end("Hazelcast: " + event.getState());
        }
    }

    private Vertx startVertx(HazelcastInstance hazelcast, AdvertisedAddress address) throws JoinFailedException {
        Future<Vertx> starting = Vertx.builder()
                .with(options(address))
                .withTransport(transport)
                .withClusterManager(new QuietClusterManager(hazelcast))
                .buildClustered();
        Unhandled unhandled = new Unhandled(failure -> LOG.error("Unhandled in a session", failure));
        try {
            return await(environment.timeouts().joinStepMillis(), starting).exceptionHandler(unhandled);
        } catch (JoinFailedException e) {
            // It may still come, and then nobody would know of it.
            starting.onSuccess(Vertx::close);
            throw e;
        }
    }

    /** One that is told to leave a cluster which it has been cut off from already. */
    private static final class QuietClusterManager extends HazelcastClusterManager {
        QuietClusterManager(HazelcastInstance hazelcast) {
            super(hazelcast);
        }

        /** That Hazelcast has ended is no failure here: we have ended it. */
        @Override
        public void leave(Completable<Void> left) {
            super.leave((nothing, failure) -> left.succeed());
        }
    }

    private VertxOptions options(AdvertisedAddress address) {
        VertxOptions options = new VertxOptions()
                .setWorkerPoolSize(BLOCKING_THREADS)
                .setInternalBlockingPoolSize(BLOCKING_THREADS)
                .setUseDaemonThread(true)
                .setFileSystemOptions(new FileSystemOptions()
                        .setClassPathResolvingEnabled(false)
                        .setFileCachingEnabled(false));
        options.getEventBusOptions()
                .setHost(address.text())
                .setPort(environment.settings().busPort())
                .setClusterPublicHost(address.text())
                .setClusterPingInterval(2_000)
                .setClusterPingReplyInterval(2_000)
                .setConnectTimeout(2_000);
        return options;
    }

    /** Hazelcast first, and without a word to the others: a polite farewell waits for whoever is frozen. */
    void leave(ClusterSession session) {
        knownNodes = Acquaintances.knownNodes(session.hazelcast());
        session.hazelcast().getLifecycleService().terminate();
        try {
            await(CLOSE_TIMEOUT_MILLIS, session.vertx().close());
        } catch (JoinFailedException e) {
            LOG.atDebug().setCause(e).log("A session did not close properly; it is cut off all the same");
        }
    }

    private <T> T await(long millis, Future<T> future) throws JoinFailedException {
        try {
            return future.toCompletionStage().toCompletableFuture().get(millis, TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw JoinFailedException.causedBy(
                    e.getCause(), "BUS_PORT " + environment.settings().busPort());
        } catch (TimeoutException e) {
            throw JoinFailedException.causedBy(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw JoinFailedException.causedBy(e);
        }
    }
}
