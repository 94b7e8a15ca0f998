package io.trivet.http.secure;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import java.util.concurrent.Executor;

/**
 * Runs the TLS handshake of one connection within the limits of {@link PendingHandshakes}. It stops reading while a
 * step waits or runs, because the input would pile up.
 */
final class HttpsHandshake extends ChannelOutboundHandlerAdapter implements Executor {
    /** An estimate for the keys, hashes and negotiation state of Java's TLS. */
    private static final int STATE_BYTES = 12 << 10;

    /** An estimate for hostile messages, whose lists of tiny entries become many objects. */
    private static final int BYTES_PER_PARSED_BYTE = 32;

    private static final int MAX_RECEIVED_BYTES = 32 << 10;

    private final Channel channel;
    private final PendingHandshakes all;
    private ChannelHandlerContext context;
    private int receivedBytes;
    private int unfinishedSteps;
    private boolean started;
    private boolean ended;
    private boolean allowsKeyUpdates;

    HttpsHandshake(Channel channel, PendingHandshakes all) {
        this.channel = channel;
        this.all = all;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    @Override
    public void read(ChannelHandlerContext reading) {
        if (unfinishedSteps == 0 || ended) {
            reading.read();
        }
    }

    /** Runs a step of the handshake. A step after its end is a key update in TLS 1.3, and a renegotiation in 1.2. */
    @Override
    public void execute(Runnable step) {
        if (!ended) {
            channel.config().setAutoRead(false);
            unfinishedSteps++;
            all.submit(this, step);
        } else if (allowsKeyUpdates) {
            step.run();
        } else {
            context.close();
        }
    }

    void onStepDone() {
        unfinishedSteps--;
        started = true;
        if (!ended) {
            read(context);
            updateMemory();
        }
    }

    void onReceived(int bytes) {
        receivedBytes += bytes;
        if (receivedBytes > MAX_RECEIVED_BYTES) {
            abort("the handshake is larger than " + MAX_RECEIVED_BYTES + " bytes");
        } else if (!ended) {
            updateMemory();
        }
    }

    private void updateMemory() {
        all.resize(this, started ? STATE_BYTES + (long) BYTES_PER_PARSED_BYTE * receivedBytes : 2L * receivedBytes);
    }

    void onSuccess(String protocol) {
        ended = true;
        allowsKeyUpdates = protocol.equals("TLSv1.3");
        all.remove(this);
        channel.config().setAutoRead(true);
    }

    void onFailure(String reason) {
        // Load balancers check a port by connecting without sending anything.
        if (!ended && receivedBytes > 0) {
            all.recordFailure(String.valueOf(channel.remoteAddress()).replace("/", ""), reason);
        }
        ended = true;
        all.remove(this);
    }

    void abort(String reason) {
        onFailure(reason);
        context.close();
    }

    boolean hasStarted() {
        return started;
    }

    int receivedBytes() {
        return receivedBytes;
    }

    Executor eventLoop() {
        return channel.eventLoop();
    }
}
