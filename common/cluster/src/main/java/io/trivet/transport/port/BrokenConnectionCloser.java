package io.trivet.transport.port;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.io.IOException;

/** Closes a connection of the event bus that was reset or has fallen silent. The next message opens a new one. */
final class BrokenConnectionCloser extends IdleStateHandler {
    /** A ping or its answer arrives on every connection each 2 s. */
    private static final int SILENT_SECONDS = 3;

    private final Runnable onLost;
    private boolean hasWorked;

    /** @param onLost runs when a connection closes that has worked before */
    BrokenConnectionCloser(Runnable onLost) {
        super(SILENT_SECONDS, 0, 0);
        this.onLost = onLost;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
        hasWorked |= ((ByteBuf) message).isReadable();
        super.channelRead(context, message);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) throws Exception {
        super.channelInactive(context);
        if (hasWorked) {
            onLost.run();
        }
    }

    /** Vert.x closes a silent connection only after its unsent bytes have left, and never closes an incoming one. */
    @Override
    protected void channelIdle(ChannelHandlerContext context, IdleStateEvent event) {
        // The first event may only show that this process was frozen.
        if (!event.isFirst()) {
            context.close();
        }
    }

    /** Vert.x would log an error. But a killed node resets its connections, and the membership already reports it. */
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        if (failure instanceof IOException) {
            context.close();
        } else {
            context.fireExceptionCaught(failure);
        }
    }
}
