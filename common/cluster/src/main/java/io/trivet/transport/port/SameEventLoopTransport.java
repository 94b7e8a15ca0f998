package io.trivet.transport.port;

import io.netty.bootstrap.Bootstrap;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFactory;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelPromise;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.ServerChannel;
import io.netty.channel.socket.DatagramChannel;
import io.netty.channel.socket.InternetProtocolFamily;
import io.netty.util.concurrent.AbstractEventExecutorGroup;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Future;
import io.trivet.core.limit.LimitRegistry;
import io.vertx.core.Vertx;
import io.vertx.core.datagram.DatagramSocketOptions;
import io.vertx.core.internal.VertxInternal;
import io.vertx.core.net.TcpConfig;
import io.vertx.core.spi.transport.Transport;
import java.net.SocketAddress;
import java.util.Iterator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * Makes the clustered Vert.x run on an event loop of the node's own Vert.x. With a separate loop, two threads would
 * wake each other for every batch, which costs more than handling the batch.
 */
public final class SameEventLoopTransport implements Transport, io.vertx.core.transport.Transport {
    private final Transport delegate;
    private final EventLoop loop;
    private final Optional<TlsPort> tls;
    private final LimitRegistry limits;
    private final Runnable onConnectionLost;

    private SameEventLoopTransport(
            Transport delegate,
            EventLoop loop,
            Optional<TlsPort> tls,
            LimitRegistry limits,
            Runnable onConnectionLost) {
        this.limits = limits;
        this.onConnectionLost = onConnectionLost;
        this.tls = tls;
        this.delegate = delegate;
        this.loop = loop;
    }

    public static SameEventLoopTransport of(
            Vertx delegate, Optional<TlsPort> tls, LimitRegistry limits, Runnable onConnectionLost) {
        VertxInternal internal = (VertxInternal) delegate;
        return new SameEventLoopTransport(
                internal.transport(), internal.nettyEventLoopGroup().next(), tls, limits, onConnectionLost);
    }

    /** Only the I/O loop is shared. The event bus still accepts connections on its own thread. */
    @Override
    public EventLoopGroup eventLoopGroup(int type, int threads, ThreadFactory factory, int ioRatio) {
        return type == IO_EVENT_LOOP_GROUP
                ? new SingleLoopGroup(loop)
                : delegate.eventLoopGroup(type, threads, factory, ioRatio);
    }

    // ---------------------------------------------------------------- required by the Vert.x builder

    @Override
    public String name() {
        return "shared-event-loop";
    }

    @Override
    public boolean available() {
        return true;
    }

    @Override
    public Throwable unavailabilityCause() {
        return delegate.unavailabilityCause();
    }

    @Override
    public Transport implementation() {
        return this;
    }

    // ---------------------------------------------------------------- delegated

    @Override
    public boolean supportsDomainSockets() {
        return delegate.supportsDomainSockets();
    }

    @Override
    public boolean supportFileRegion() {
        return delegate.supportFileRegion();
    }

    @Override
    public SocketAddress convert(io.vertx.core.net.SocketAddress address) {
        return delegate.convert(address);
    }

    @Override
    public io.vertx.core.net.SocketAddress convert(SocketAddress address) {
        return delegate.convert(address);
    }

    @Override
    public IoHandlerFactory ioHandlerFactory() {
        return delegate.ioHandlerFactory();
    }

    @Override
    public ChannelFactory<? extends DatagramChannel> datagramChannelFactory() {
        return delegate.datagramChannelFactory();
    }

    @Override
    @SuppressWarnings("deprecation") // Vert.x still uses this deprecated Netty type.
    public DatagramChannel datagramChannel(InternetProtocolFamily family) {
        return delegate.datagramChannel(family);
    }

    @Override
    public ChannelFactory<? extends Channel> channelFactory(boolean domainSocket) {
        // The event bus is the only client of this Vert.x.
        return () -> {
            Channel channel = delegate.channelFactory(domainSocket).newChannel();
            channel.pipeline().addFirst(new BrokenConnectionCloser(onConnectionLost));
            tls.ifPresent(port -> channel.pipeline().addFirst(new BusTlsHandler(port)));
            return channel;
        };
    }

    @Override
    public ChannelFactory<? extends ServerChannel> serverChannelFactory(boolean domainSocket) {
        return delegate.serverChannelFactory(domainSocket);
    }

    @Override
    public void configure(DatagramChannel channel, DatagramSocketOptions options) {
        delegate.configure(channel, options);
    }

    @Override
    public void configure(TcpConfig options, boolean domainSocket, Bootstrap bootstrap) {
        delegate.configure(options, domainSocket, bootstrap);
    }

    @Override
    public void configure(TcpConfig options, boolean domainSocket, ServerBootstrap bootstrap) {
        // The event bus is the only server of this Vert.x, and Vert.x offers no other access to its connections.
        bootstrap.handler(BusFrameDecoder.installer(tls, limits));
        delegate.configure(options, domainSocket, bootstrap);
    }

    /** Presents one existing event loop as a group. Shutting down the group leaves the loop running. */
    private static final class SingleLoopGroup extends AbstractEventExecutorGroup implements EventLoopGroup {
        private final EventLoop loop;

        SingleLoopGroup(EventLoop loop) {
            this.loop = loop;
        }

        @Override
        public EventLoop next() {
            return loop;
        }

        @Override
        public Iterator<EventExecutor> iterator() {
            return Set.<EventExecutor>of(loop).iterator();
        }

        @Override
        public ChannelFuture register(Channel channel) {
            return loop.register(channel);
        }

        @Override
        public ChannelFuture register(ChannelPromise promise) {
            return loop.register(promise);
        }

        @Override
        @Deprecated
        public ChannelFuture register(Channel channel, ChannelPromise promise) {
            return loop.register(channel, promise);
        }

        @Override
        public Future<?> shutdownGracefully(long quiet, long limit, TimeUnit unit) {
            return loop.newSucceededFuture(null);
        }

        @Override
        @Deprecated
        public void shutdown() {
            shutdownGracefully();
        }

        @Override
        public Future<?> terminationFuture() {
            return loop.terminationFuture();
        }

        @Override
        public boolean isShuttingDown() {
            return loop.isShuttingDown();
        }

        @Override
        public boolean isShutdown() {
            return loop.isShutdown();
        }

        @Override
        public boolean isTerminated() {
            return loop.isTerminated();
        }

        @Override
        public boolean awaitTermination(long limit, TimeUnit unit) throws InterruptedException {
            return loop.awaitTermination(limit, unit);
        }
    }
}
