package io.trivet.transport.cluster;

import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import java.io.IOException;

/**
 * Closes a broken connection of the event bus before Vert.x can log an error. A killed node resets its incoming and
 * outgoing connections, and the membership already reports that the node is gone.
 */
final class BusResetHandler extends ChannelInboundHandlerAdapter {
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        if (failure instanceof IOException) {
            context.close();
        } else {
            context.fireExceptionCaught(failure);
        }
    }
}
