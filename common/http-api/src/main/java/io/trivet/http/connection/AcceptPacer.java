package io.trivet.http.connection;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.util.concurrent.TimeUnit;

/**
 * Accepts only a few connections for each turn of an event loop, and leaves the others in the kernel's backlog. Netty
 * accepts on a thread of its own. In a flood, it would hand over so many connections that the event loop reads no
 * message of other nodes for a second, and these would take over its partitions.
 */
final class AcceptPacer extends ChannelInboundHandlerAdapter {
    private static final int CONNECTIONS_PER_TURN = 16;

    private long accepted;

    /** Vert.x reveals its listening channel only as the parent of a connection. */
    static synchronized void install(Channel listener) {
        if (listener.pipeline().get(AcceptPacer.class) == null) {
            listener.pipeline().addFirst(new AcceptPacer());
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext listener, Object connection) {
        listener.fireChannelRead(connection);
        if (++accepted % CONNECTIONS_PER_TURN == 0) {
            listener.channel().config().setAutoRead(false);
            // Unlike a task, a timer runs only after the event loop has read from its sockets again.
            ((Channel) connection)
                    .eventLoop()
                    .schedule(() -> listener.channel().config().setAutoRead(true), 1, TimeUnit.MILLISECONDS);
        }
    }
}
