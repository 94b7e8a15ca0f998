package io.trivet.http.connection;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.WriteBufferWaterMark;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;

/**
 * Holds the unsent output of a connection, and gives it to the socket one piece at a time. Netty would copy all of it
 * into off-heap buffers, where it would stay until the client reads it.
 */
final class ResponseQueue extends ChannelOutboundHandlerAdapter {
    private static final int PIECE_BYTES = 64 << 10;

    /** An estimate for the objects around one write. */
    private static final int BYTES_PER_WRITE = 128;

    /** Vert.x keeps output in a queue of its own while the channel is not writable, where nothing would count it. */
    private static final WriteBufferWaterMark ALWAYS_WRITABLE = new WriteBufferWaterMark(0, Integer.MAX_VALUE);

    private final ConnectionAccount account;
    private final long timeoutMillis;
    private final Runnable onResize;
    private final ArrayDeque<Write> writes = new ArrayDeque<>(2);
    private ChannelHandlerContext context;
    private Optional<ScheduledFuture<?>> timeout = Optional.empty();
    private long queuedBytes;
    private int bytesAtSocket;
    private boolean sending;

    /** @param heldBytes the whole buffer stays in memory until its last piece is sent */
    private record Write(ByteBuf bytes, long heldBytes, ChannelPromise promise) {}

    /**
     * @param timeoutMillis the time that the client has to empty the queue
     * @param onResize runs when {@link #heldBytes} may have changed
     */
    ResponseQueue(ConnectionAccount account, long timeoutMillis, Runnable onResize) {
        this.account = account;
        this.timeoutMillis = timeoutMillis;
        this.onResize = onResize;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
        context.channel().config().setWriteBufferWaterMark(ALWAYS_WRITABLE);
    }

    long heldBytes() {
        return queuedBytes + bytesAtSocket;
    }

    @Override
    public void write(ChannelHandlerContext same, Object message, ChannelPromise promise) {
        ByteBuf bytes = (ByteBuf) message;
        Write write = new Write(bytes, bytes.capacity() + BYTES_PER_WRITE, promise.unvoid());
        writes.add(write);
        queuedBytes += write.heldBytes;
        if (!context.channel().isOpen()) {
            drop();
        }
    }

    @Override
    public void flush(ChannelHandlerContext same) {
        if (!sending) {
            sendPieces();
        }
        onResize.run();
    }

    /** Loops instead of recursing, because most pieces are sent at once, and their listeners may write again. */
    private void sendPieces() {
        sending = true;
        while (!writes.isEmpty()) {
            ChannelFuture sent = sendPiece();
            if (!sent.isSuccess()) {
                awaitClient(sent);
                return;
            }
        }
        bytesAtSocket = 0;
        sending = false;
        cancelTimeout();
    }

    /** A piece may span several writes, such as the head and the body of a response. */
    private ChannelFuture sendPiece() {
        ChannelFuture last;
        bytesAtSocket = 0;
        do {
            Write next = writes.element();
            int length = Math.min(next.bytes.readableBytes(), PIECE_BYTES - bytesAtSocket);
            bytesAtSocket += length;
            if (length < next.bytes.readableBytes()) {
                last = context.write(next.bytes.readRetainedSlice(length));
            } else {
                queuedBytes -= writes.remove().heldBytes;
                last = context.write(next.bytes, next.promise);
            }
        } while (bytesAtSocket < PIECE_BYTES && !writes.isEmpty());
        account.onTransfer(bytesAtSocket);
        context.flush();
        return last;
    }

    private void awaitClient(ChannelFuture sent) {
        if (timeout.isEmpty() && context.channel().isOpen()) {
            account.setHasUnreadOutput(true);
            timeout = Optional.of(context.executor().schedule(account::close, timeoutMillis, TimeUnit.MILLISECONDS));
        }
        boolean isLast = writes.isEmpty();
        sent.addListener(done -> {
            if (!done.isSuccess()) {
                account.close();
                return;
            }
            if (isLast) {
                cancelTimeout();
            }
            // Netty calls this listener while it flushes, and would not start another flush.
            context.executor().execute(() -> {
                sendPieces();
                onResize.run();
            });
        });
    }

    private void cancelTimeout() {
        timeout.ifPresent(timer -> {
            timer.cancel(false);
            account.setHasUnreadOutput(false);
        });
        timeout = Optional.empty();
    }

    void drop() {
        cancelTimeout();
        while (!writes.isEmpty()) {
            Write unsent = writes.remove();
            queuedBytes -= unsent.heldBytes;
            unsent.bytes.release();
            unsent.promise.tryFailure(new ClosedChannelException());
        }
    }
}
