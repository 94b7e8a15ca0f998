package io.trivet.transport.cluster;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceNotActiveException;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import io.trivet.transport.cluster.NodeDiscovery.JoinAttempt;
import io.trivet.transport.port.HazelcastPortGuard;
import io.trivet.transport.port.HazelcastVersionException;
import io.trivet.transport.port.PortLimits;
import io.trivet.transport.port.TlsPort;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs Hazelcast, and passes its member list to the {@link ClusterBus}. Hazelcast heals its own splits, so it is
 * started again only if it has stopped itself.
 */
final class HazelcastMember {
    private static final Logger LOG = LoggerFactory.getLogger(HazelcastMember.class);

    private static final long POLL_MILLIS = 100;
    private static final long RETRY_MILLIS = 500;
    private static final int MAX_STARTUP_FAILURES = 3;

    /** Five nodes that start together on two busy cores begin to answer within this time. */
    private static final int STARTUP_WAIT_MILLIS = 5_000;

    /** Hazelcast's exception message when it could not join in time. */
    private static final String JOIN_TIMEOUT_MESSAGE = "Node failed to start!";

    private final ClusterConnection.Environment environment;
    private final ClusterBus bus;
    private final PortLimits portLimits;
    private final CountDownLatch stopping = new CountDownLatch(1);

    HazelcastMember(ClusterConnection.Environment environment, ClusterBus bus) {
        this.environment = environment;
        this.bus = bus;
        this.portLimits = HazelcastPortGuard.newLimits(environment.limits());
    }

    /** Blocks until {@link #stop}. A node that knows its cluster keeps trying, because it can serve meanwhile. */
    void run(AdvertisedAddress address, Optional<TlsPort> tls) throws JoinFailedException, InterruptedException {
        int attempts = 0;
        do {
            attempts++;
            try {
                follow(start(address, tls, attempts > 1), address);
            } catch (JoinFailedException e) {
                if (e.isPermanent()
                        || attempts >= MAX_STARTUP_FAILURES && !bus.introduced().isComplete()) {
                    throw e;
                }
                LOG.warn("{} (attempt {})", e.getMessage(), attempts);
            }
            if (address.wasReplaced()) {
                throw JoinFailedException.lost(address);
            }
        } while (!stopping.await(RETRY_MILLIS, TimeUnit.MILLISECONDS));
    }

    /** A join in progress is not interrupted. */
    void stop() {
        stopping.countDown();
    }

    private HazelcastInstance start(AdvertisedAddress address, Optional<TlsPort> tls, boolean isRetry)
            throws JoinFailedException {
        ClusterSettings settings = environment.settings();
        // Only the first attempt waits, because a frozen node looks like a starting node.
        JoinAttempt attempt = new JoinAttempt(isRetry, isRetry ? 0 : STARTUP_WAIT_MILLIS);
        long startNanos = System.nanoTime();
        try {
            HazelcastInstance hazelcast = HazelcastPortGuard.startHazelcast(
                    HazelcastConfigFactory.create(
                            settings,
                            address,
                            environment.session(),
                            attempt,
                            bus.address().port()),
                    tls,
                    portLimits);
            // Hazelcast starts alone if no node answers, and also if all nodes refuse this node's certificate.
            String message = hazelcast.getCluster().getMembers().size() > 1
                    ? "Joined the cluster after {} ms"
                    : "Started alone after {} ms, because no other node has accepted this node yet";
            LOG.atInfo()
                    .addKeyValue("session", environment.session())
                    .log(message, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos));
            environment.counters().joins().increment();
            return hazelcast;
        } catch (HazelcastVersionException e) {
            throw JoinFailedException.refused(e);
        } catch (RuntimeException e) {
            throw JOIN_TIMEOUT_MESSAGE.equals(e.getMessage())
                    ? JoinFailedException.unanswered(e)
                    : JoinFailedException.causedBy(e, "CLUSTER_PORT " + settings.port());
        }
    }

    private void follow(HazelcastInstance hazelcast, AdvertisedAddress address) throws InterruptedException {
        DisposableClusterManager manager = new DisposableClusterManager(hazelcast);
        try {
            bus.register(manager);
            hazelcast.getLifecycleService().addLifecycleListener(event -> onState(event.getState()));
            do {
                bus.onMembers(hazelcast.getCluster().getMembers());
            } while (!stopping.await(POLL_MILLIS, TimeUnit.MILLISECONDS)
                    && hazelcast.getLifecycleService().isRunning()
                    && (bus.memberCount() > 1 || !address.wasReplaced()));
        } catch (HazelcastInstanceNotActiveException stopped) {
            LOG.debug("Hazelcast has stopped itself", stopped);
        } finally {
            // A graceful shutdown would wait for frozen nodes.
            hazelcast.getLifecycleService().terminate();
            manager.stopThreads();
            bus.onMembers(Set.of());
        }
    }

    private void onState(LifecycleState state) {
        if (state == LifecycleState.MERGED) {
            environment.counters().joins().increment();
            LOG.info("Joined the cluster again, after Hazelcast had lost contact with it");
        }
    }
}
