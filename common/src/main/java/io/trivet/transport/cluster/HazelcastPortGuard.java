package io.trivet.transport.cluster;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.instance.EndpointQualifier;
import com.hazelcast.instance.impl.DefaultNodeContext;
import com.hazelcast.instance.impl.DefaultNodeExtension;
import com.hazelcast.instance.impl.HazelcastInstanceFactory;
import com.hazelcast.instance.impl.Node;
import com.hazelcast.instance.impl.NodeExtension;
import com.hazelcast.internal.networking.Channel;
import com.hazelcast.internal.networking.InboundHandler;
import com.hazelcast.internal.networking.OutboundHandler;
import com.hazelcast.internal.server.ServerConnection;
import com.hazelcast.internal.server.ServerContext;
import com.hazelcast.internal.server.tcp.PacketEncoder;
import com.hazelcast.internal.server.tcp.TcpServerConnection;

/** Applies {@link PortLimits} to Hazelcast's connections. Hazelcast has no settings for such limits. */
final class HazelcastPortGuard extends DefaultNodeExtension {
    private final PortLimits limits = new PortLimits("CLUSTER_PORT", BoundedPacketDecoder.MAX_INCOMPLETE_BYTES);

    private HazelcastPortGuard(Node node) {
        super(node);
    }

    static HazelcastInstance startHazelcast(Config config) {
        return HazelcastInstanceFactory.newHazelcastInstance(
                config, config.getInstanceName(), new DefaultNodeContext() {
                    @Override
                    public NodeExtension createNodeExtension(Node node) {
                        return new HazelcastPortGuard(node);
                    }
                });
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
