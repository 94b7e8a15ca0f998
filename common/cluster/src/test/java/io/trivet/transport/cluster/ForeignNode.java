package io.trivet.transport.cluster;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.trivet.core.limit.LimitRegistry;
import io.trivet.settings.HostPort;
import io.trivet.tls.TlsPolicy;
import io.trivet.transport.message.EventBusAddresses;
import io.trivet.transport.port.ClusterAttacker;
import io.trivet.transport.port.HazelcastPortGuard;
import io.trivet.transport.port.NodeTrustManager;
import io.trivet.transport.port.SameEventLoopTransport;
import io.trivet.transport.port.TlsCodec;
import io.trivet.transport.port.TlsPort;
import io.vertx.core.Vertx;
import io.vertx.core.VertxOptions;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509TrustManager;

/** A Hazelcast member and Vert.x cluster node that matches a real node in everything but its certificate. */
public final class ForeignNode {
    private static final NodeTrustManager ANY_AUTHORITY = new NodeTrustManager(
            (X509TrustManager) InsecureTrustManagerFactory.INSTANCE.getTrustManagers()[0],
            ClusterTlsSettings.DEFAULT.certificateName());

    private ForeignNode() {}

    public static boolean joinsAndPublishes(
            Optional<SSLContext> context, String clusterName, int seedPort, String topic, Buffer body)
            throws IOException {
        ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
        Optional<TlsPort> tls = context.map(own -> new TlsPort(
                "an attacker's port",
                isClient -> codec(own, ANY_AUTHORITY, isClient),
                thread,
                TlsPolicy.HANDSHAKE_TIMEOUT,
                LimitRegistry.unread()));
        Optional<HazelcastInstance> hazelcast = start(clusterName, seedPort, tls);
        try {
            hazelcast.ifPresent(member -> publish(member, tls, topic, body));
            return hazelcast
                    .filter(member -> member.getCluster().getMembers().size() > 1)
                    .isPresent();
        } finally {
            hazelcast.ifPresent(HazelcastInstance::shutdown);
            thread.shutdown();
        }
    }

    public static TlsCodec codec(SSLContext context, NodeTrustManager trust, boolean isClient) throws SSLException {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(isClient);
        engine.setNeedClientAuth(true);
        return new TlsCodec(engine, trust);
    }

    private static Optional<HazelcastInstance> start(String clusterName, int seedPort, Optional<TlsPort> tls)
            throws IOException {
        List<HostPort> seeds = List.of(new HostPort(ClusterAttacker.HOST, seedPort));
        ClusterSettings settings = new ClusterSettings(
                clusterName,
                ClusterAttacker.HOST,
                ClusterTestPorts.choose(),
                seeds,
                Optional.of(0),
                Duration.ofSeconds(60),
                ClusterTlsSettings.DEFAULT);
        Config config = HazelcastConfigFactory.create(
                settings,
                AdvertisedAddress.resolve(settings.host()),
                EventBusAddresses.newSession(new SecureRandom()),
                NodeDiscoveryIT.FIRST_ATTEMPT,
                1);
        if (tls.isEmpty()) {
            // Without TLS, Hazelcast does not notice a refusal and would try for a long time.
            config.setProperty("hazelcast.max.join.seconds", "2");
            config.getAdvancedNetworkConfig()
                    .getJoin()
                    .getTcpIpConfig()
                    .setRequiredMember(seeds.get(0).toString());
        }
        try {
            return Optional.of(HazelcastPortGuard.startHazelcast(
                    config, tls, HazelcastPortGuard.newLimits(LimitRegistry.unread())));
        } catch (IllegalStateException notJoined) {
            return Optional.empty();
        }
    }

    private static void publish(HazelcastInstance hazelcast, Optional<TlsPort> tls, String topic, Buffer body) {
        Vertx local = Vertx.vertx(new VertxOptions().setEventLoopPoolSize(1));
        VertxOptions options = new VertxOptions();
        options.getEventBusOptions().setHost(ClusterAttacker.HOST);
        DisposableClusterManager manager = new DisposableClusterManager(hazelcast);
        try {
            Vertx clustered = Vertx.builder()
                    .with(options)
                    .withTransport(SameEventLoopTransport.of(local, tls, LimitRegistry.unread(), () -> {}))
                    .withClusterManager(manager)
                    .buildClustered()
                    .await();
            // The write fails if the topic has no subscribers.
            clustered.eventBus().publisher(topic).write(body).otherwiseEmpty().await();
            clustered.close().await();
        } finally {
            manager.stopThreads();
            local.close().await();
        }
    }
}
