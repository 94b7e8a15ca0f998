package io.trivet.transport.cluster;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import io.trivet.settings.HostPort;
import io.trivet.settings.InvalidSettingsException;
import io.trivet.tls.TlsPolicy;
import io.trivet.transport.cluster.NodeDiscovery.JoinAttempt;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.file.FileSystemOptions;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts and stops the Hazelcast instance and the clustered Vert.x of each session. Its methods block. */
final class SessionFactory {
    private static final Logger LOG = LoggerFactory.getLogger(SessionFactory.class);

    /** A split-brain merge gives this node a new identity, and the other nodes drop its registrations. */
    private static final Set<LifecycleState> TERMINAL_STATES =
            Set.of(LifecycleState.MERGING, LifecycleState.MERGED, LifecycleState.MERGE_FAILED, LifecycleState.SHUTDOWN);

    private static final long CLOSE_TIMEOUT_MILLIS = 5_000;

    /** For the previous session's nodes. It can be short: one node is enough, and a frozen one would delay the join. */
    private static final int PROBE_TIMEOUT_MILLIS = 300;

    /** Five nodes that start together on two busy cores begin to answer within this time. */
    private static final int STARTUP_WAIT_MILLIS = 5_000;

    /** Hazelcast's exception message when it could not join in time. */
    private static final String JOIN_TIMEOUT_MESSAGE = "Node failed to start!";

    /** For the blocking lookups of the cluster manager. */
    private static final int BLOCKING_THREADS = 8;

    private final ClusterSession.Environment environment;
    private final Context local;
    private final Optional<TlsPort> hazelcastTls;
    private final SameEventLoopTransport transport;

    private List<HostPort> knownNodes = List.of();

    /** Only the first attempt waits. A frozen node looks like a starting node, and must not delay every rejoin. */
    private int startupWaitMillis = STARTUP_WAIT_MILLIS;

    SessionFactory(ClusterSession.Environment environment, Context local, Optional<ClusterTls> tls) {
        this.environment = environment;
        this.local = local;
        this.hazelcastTls = tls.map(on -> on.newPort("CLUSTER_PORT", TlsPolicy.HANDSHAKE_TIMEOUT));
        this.transport = SameEventLoopTransport.of(
                local.owner(), tls.map(on -> on.newPort("BUS_PORT", TlsPolicy.HANDSHAKE_TIMEOUT)));
    }

    /**
     * Starts a session, and returns once the cluster knows all its addresses.
     *
     * @param isRetry whether the previous attempt failed
     */
    ClusterSession join(ClusterSession.Lifetime lifetime, boolean isRetry) throws JoinFailedException {
        AdvertisedAddress address = resolveAddress();
        HazelcastInstance hazelcast = startHazelcast(lifetime, address, isRetry);
        try {
            ClusterSession session =
                    new ClusterSession(environment, lifetime, address, hazelcast, startVertx(hazelcast, address));
            try {
                await(environment.timeouts().joinStepMillis(), session.registerAddresses());
                ProcessExitDetector.watch(hazelcast, local, environment.onNodeExited());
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
            environment.settings().tls().checkProtects(address);
            if (address.isLoopback()
                    && environment.settings().seedNodes().stream().anyMatch(SessionFactory::isRemote)) {
                LOG.warn(
                        "CLUSTER_HOST is the loopback address {}, but SEED_NODES lists other machines."
                                + " Set CLUSTER_HOST to an address that they can reach.",
                        address.text());
            }
            return address;
        } catch (UnknownHostException | InvalidSettingsException e) {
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
        JoinAttempt attempt = new JoinAttempt(
                isRetry,
                NodeDiscovery.withoutFrozen(knownNodes, hazelcastTls.isPresent(), PROBE_TIMEOUT_MILLIS),
                startupWaitMillis);
        startupWaitMillis = 0;
        ClusterSettings settings = environment.settings();
        try {
            return HazelcastPortGuard.startHazelcast(
                    HazelcastConfigFactory.create(
                            settings, address, lifetime.session(), attempt, event -> onLifecycleEvent(event, lifetime)),
                    hazelcastTls);
        } catch (HazelcastVersionException e) {
            throw JoinFailedException.refused(e);
        } catch (RuntimeException e) {
            throw JOIN_TIMEOUT_MESSAGE.equals(e.getMessage())
                    ? JoinFailedException.unanswered(e)
                    : JoinFailedException.causedBy(e, "CLUSTER_PORT " + settings.port());
        }
    }

    private static void onLifecycleEvent(LifecycleEvent event, ClusterSession.Lifetime lifetime) {
        if (TERMINAL_STATES.contains(event.getState())) {
            lifetime.end("Hazelcast changed its state to " + event.getState());
        }
    }

    private Vertx startVertx(HazelcastInstance hazelcast, AdvertisedAddress address) throws JoinFailedException {
        Future<Vertx> starting = Vertx.builder()
                .with(options(address))
                .withTransport(transport)
                .withClusterManager(new SessionClusterManager(hazelcast))
                .buildClustered();
        Handler<Throwable> unhandled =
                ignoringFailedWrites(failure -> LOG.error("Unhandled exception in the cluster session", failure));
        try {
            return await(environment.timeouts().joinStepMillis(), starting).exceptionHandler(unhandled);
        } catch (JoinFailedException e) {
            // Vert.x may still start after the timeout, and would then leak.
            starting.onSuccess(Vertx::close);
            throw e;
        }
    }

    /**
     * Filters out a false alarm. When a write to a node fails, Vert.x fails an internal promise whose {@code tryFail}
     * always returns false. That throws "Promise already completed", although only a message was lost.
     */
    static Handler<Throwable> ignoringFailedWrites(Consumer<Throwable> onError) {
        return failure -> {
            if (!isFailedWrite(failure)) {
                onError.accept(failure);
            }
        };
    }

    /** The same exception from Trivet's own code is a real bug. */
    private static boolean isFailedWrite(Throwable failure) {
        StackTraceElement[] trace = failure.getStackTrace();
        return failure instanceof IllegalStateException
                && trace.length > 0
                && trace[0].getClassName().equals(Promise.class.getName())
                && trace[0].getMethodName().equals("fail")
                && (hasFrame(trace, "io.vertx.core.eventbus.impl.clustered.OutboundConnection")
                        || !hasFrame(trace, "io.trivet."));
    }

    private static boolean hasFrame(StackTraceElement[] trace, String classPrefix) {
        return Stream.of(trace).anyMatch(frame -> frame.getClassName().startsWith(classPrefix));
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

    /** Terminates Hazelcast without notifying the other nodes, because a graceful shutdown waits for frozen nodes. */
    void leave(ClusterSession session) {
        knownNodes = NodeDiscovery.knownNodes(session.hazelcast());
        session.hazelcast().getLifecycleService().terminate();
        try {
            await(CLOSE_TIMEOUT_MILLIS, session.vertx().close());
        } catch (JoinFailedException e) {
            LOG.atDebug().setCause(e).log("The session is disconnected, but its Vert.x did not close cleanly");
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
