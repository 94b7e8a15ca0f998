package io.trivet.transport.port;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.DefaultNodeContext;
import com.hazelcast.instance.impl.DefaultNodeExtension;
import com.hazelcast.instance.impl.HazelcastInstanceFactory;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeExtension;
import com.hazelcast.internal.cluster.impl.JoinMessage;
import com.hazelcast.internal.cluster.impl.VersionMismatchException;
import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.networking.ChannelInitializer;
import com.hazelcast.internal.networking.InboundHandler;
import com.hazelcast.internal.networking.OutboundHandler;
import com.hazelcast.internal.networking.nio.NioChannel;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.internal.server.ServerContext;
import com.hazelcast.internal.server.tcp.PacketEncoder;
import com.hazelcast.internal.server.tcp.TcpServerConnection;
import io.trivet.core.limit.LimitRegistry;
import java.util.Optional;
import java.util.function.Function;
import java.util.logging.Level;

/** Adds TLS, {@link PortLimits} and the {@link HazelcastVersionCheck} to Hazelcast, which has no settings for them. */
public final class HazelcastPortGuard extends DefaultNodeExtension {
    private final PortLimits limits;

    private final Optional<TlsPort> tls;
    private final HazelcastVersionCheck versions;

    private HazelcastPortGuard(Node node, Optional<TlsPort> tls, PortLimits limits, HazelcastVersionCheck versions) {
        super(node);
        this.limits = limits;
        this.tls = tls;
        this.versions = versions;
        node.getLoggingService()
                .addLogListener(
                        Level.SEVERE,
                        event -> versions.onLogged(event, node.getVersion().asVersion()));
    }

    /** A node keeps these limits while it restarts Hazelcast. */
    public static PortLimits newLimits(LimitRegistry registry) {
        return new PortLimits("CLUSTER_PORT", BoundedPacketDecoder.MAX_INCOMPLETE_BYTES, registry);
    }

    public static HazelcastInstance startHazelcast(Config config, Optional<TlsPort> tls, PortLimits limits) {
        HazelcastVersionCheck versions = new HazelcastVersionCheck();
        try {
            return HazelcastInstanceFactory.newHazelcastInstance(
                    config, config.getInstanceName(), new DefaultNodeContext() {
                        @Override
                        public NodeExtension createNodeExtension(Node node) {
                            return new HazelcastPortGuard(node, tls, limits, versions);
                        }
                    });
        } catch (RuntimeException failure) {
            throw versions.refusal().orElse(failure);
        }
    }

    @Override
    public void validateJoinRequest(JoinMessage request) {
        try {
            super.validateJoinRequest(request);
        } catch (VersionMismatchException refused) {
            versions.onRefusedOther(
                    request.getUuid(),
                    request.getAddress().getHost(),
                    request.getMemberVersion().asVersion(),
                    node.getVersion().asVersion());
            throw refused;
        }
    }

    @Override
    public Function<EndpointQualifier, ChannelInitializer> createChannelInitializerFn(ServerContext server) {
        Function<EndpointQualifier, ChannelInitializer> plain = super.createChannelInitializerFn(server);
        if (tls.isEmpty()) {
            return plain;
        }
        return qualifier -> channel ->
                new HazelcastTlsHandlers((NioChannel) channel, server, tls.get()).install(plain.apply(qualifier));
    }

    @Override
    public InboundHandler<?, ?>[] createInboundHandlers(
            EndpointQualifier qualifier, ServerConnection connection, ServerContext context) {
        BoundedPacketDecoder decoder =
                new BoundedPacketDecoder(connection, node.getNodeEngine().getPacketDispatcher(), limits);
        Channel channel = ((TcpServerConnection) connection).getChannel();
        channel.addCloseListener(closed -> decoder.closed());
        // A node whose port is full can still connect to other nodes.
        if (!channel.isClientMode() && !limits.admit(decoder)) {
            decoder.abort();
            throw new IllegalStateException("CLUSTER_PORT has too many connections");
        }
        return new InboundHandler<?, ?>[] {decoder};
    }

    @Override
    public OutboundHandler<?, ?>[] createOutboundHandlers(
            EndpointQualifier qualifier, ServerConnection connection, ServerContext context) {
        PacketEncoder encoder = new PacketEncoder() {
            @Override
            public void handlerAdded() {
                initDstBuffer(BoundedPacketDecoder.BUFFER_BYTES);
            }
        };
        return new OutboundHandler<?, ?>[] {encoder};
    }
}
