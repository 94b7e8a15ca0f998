package io.trivet.http.connection;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpMessage;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequestDecoder;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.util.AsciiString;
import io.trivet.http.backend.HttpApiSettings.Sizes;
import java.util.List;

/** Netty's decoder, which runs only while the {@link RequestGate} is open, and tells the gate what it holds. */
final class RequestDecoder extends HttpRequestDecoder {
    private static final int MAX_CHUNK_BYTES = 64 << 10;

    /** Each line becomes several objects, so thousands of short lines would take far more memory than their text. */
    private static final int MAX_HEADER_LINES = 100;

    private static final int BYTES_PER_LINE = 128;

    private final RequestGate gate;

    /** The headers and trailers of the latest request. */
    private int lines;

    /** The bytes that were read since the last piece of a body, or since the start of the request. */
    private int textBytes;

    private int headBytes;

    /** Netty's buffer for a line never shrinks. */
    private int longestText;

    private boolean decoding;

    RequestDecoder(Sizes sizes, RequestGate gate) {
        super(new HttpDecoderConfig()
                .setMaxInitialLineLength(sizes.line())
                .setMaxHeaderSize(sizes.headers())
                .setMaxChunkSize(MAX_CHUNK_BYTES));
        this.gate = gate;
    }

    /** Only the removal of this decoder frees an unfinished request as soon as the connection closes. */
    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        context.channel().closeFuture().addListener(closed -> {
            if (!decoding && !context.isRemoved()) {
                context.pipeline().remove(this);
            }
        });
    }

    @Override
    protected void callDecode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        decoding = true;
        try {
            super.callDecode(context, in, out);
        } finally {
            decoding = false;
            gate.putBack(in);
        }
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) throws Exception {
        if (!gate.isOpen()) {
            return;
        }
        gate.onReceiving();
        int start = in.readerIndex();
        super.decode(context, in, out);
        textBytes += in.readerIndex() - start;
        out.forEach(decoded -> onDecoded((HttpObject) decoded));
        longestText = Math.max(longestText, textBytes);
        gate.onDecoderResize((long) headBytes + textBytes + longestText + lines * BYTES_PER_LINE);
    }

    private void onDecoded(HttpObject decoded) {
        if (decoded instanceof HttpContent content) {
            textBytes -= content.content().readableBytes();
        }
        longestText = Math.max(longestText, textBytes);
        if (decoded instanceof HttpMessage) {
            headBytes = textBytes;
        }
        textBytes = 0;
        boolean broken = decoded.decoderResult().isFailure();
        if (broken || decoded instanceof LastHttpContent) {
            gate.onReceived(broken);
        }
    }

    @Override
    protected HttpMessage createMessage(String[] initialLine) throws Exception {
        lines = 0;
        return super.createMessage(initialLine);
    }

    /** Netty calls this once for each line. */
    @Override
    protected AsciiString splitHeaderName(byte[] line, int start, int length) {
        if (++lines > MAX_HEADER_LINES) {
            throw new TooLongHttpHeaderException("more than " + MAX_HEADER_LINES + " header lines");
        }
        return super.splitHeaderName(line, start, length);
    }
}
