package io.trivet.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpObjectDecoder;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import io.trivet.memory.MemoryBudget;
import io.vertx.core.http.HttpConnection;
import io.vertx.core.net.impl.ConnectionBase;
import java.lang.reflect.Field;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Limits the memory that one HTTP connection uses for headers and queued pipelined requests.
 *
 * <p>Netty parses both before a request is admitted, and many short header lines can become megabytes of objects. A
 * connection that exceeds the budget is closed. This never happens to a client that sends one ordinary request at a
 * time.
 */
final class ConnectionMemory extends ChannelDuplexHandler {
    /** Each connection may use this much outside the budget. The connection limit bounds the total. */
    private static final int FREE_BYTES = 4 << 10;

    private static final int MAX_BYTES = 1 << 20;
    private static final int BYTES_PER_REQUEST = 512;
    private static final int BYTES_PER_OBJECT = 128;

    /** Netty has no API for the partial headers in its decoder. A test fails if these private fields change. */
    private static final List<Field> DECODER_STATE = Stream.of(HttpObjectDecoder.class, ByteToMessageDecoder.class)
            .flatMap(type -> Stream.of(type.getDeclaredFields()))
            .filter(field -> Set.of("message", "trailer", "value", "parserScratchBuffer", "cumulation")
                            .contains(field.getName())
                    && field.trySetAccessible())
            .toList();

    private static final List<Field> PARTIAL_REQUEST = DECODER_STATE.stream()
            .filter(field -> Set.of("message", "cumulation").contains(field.getName()))
            .toList();

    private final MemoryBudget memory;
    private final HttpObjectDecoder decoder;
    private final LongSupplier earlierBytes;

    /** The sizes of the unanswered requests, oldest first. */
    private final ArrayDeque<Long> unanswered = new ArrayDeque<>(2);

    private long requestBytes;
    private long answeredBytes;
    private long decoderBytes;
    private long reserved;
    private boolean inRequest;
    private boolean hasFailed;

    private ConnectionMemory(MemoryBudget memory, HttpObjectDecoder decoder, LongSupplier earlierBytes) {
        this.memory = memory;
        this.decoder = decoder;
        this.earlierBytes = earlierBytes;
    }

    /** @param earlierBytes the bytes that wait in front of the decoder, such as unfinished TLS records */
    static ConnectionMemory install(HttpConnection connection, MemoryBudget memory, LongSupplier earlierBytes) {
        ChannelHandlerContext vertx = ((ConnectionBase) connection).channelHandlerContext();
        ConnectionMemory handler =
                new ConnectionMemory(memory, vertx.pipeline().get(HttpObjectDecoder.class), earlierBytes);
        if (!vertx.isRemoved()) {
            vertx.pipeline().addBefore(vertx.name(), null, handler);
        }
        return handler;
    }

    /** Whether every byte that the decoder has seen belongs to a valid request that has been answered. */
    boolean isBetweenRequests() {
        if (!unanswered.isEmpty() || inRequest || hasFailed || PARTIAL_REQUEST.size() < 2) {
            return false;
        }
        try {
            return PARTIAL_REQUEST.get(0).get(decoder) == null
                    && PARTIAL_REQUEST.get(1).get(decoder) == null;
        } catch (IllegalAccessException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        inRequest = !(message instanceof LastHttpContent);
        hasFailed |= !(message instanceof HttpObject decoded)
                || decoded.decoderResult().isFailure();
        if (message instanceof HttpRequest) {
            requestBytes -= answeredBytes;
            answeredBytes = 0;
            unanswered.add(0L);
        }
        if (!unanswered.isEmpty()) {
            // The body of the oldest request is read immediately, and its ticket accounts for it.
            long waiting = unanswered.size() > 1 && message instanceof HttpContent part
                    ? BYTES_PER_OBJECT + part.content().readableBytes()
                    : 0;
            long bytes = size(message) + waiting;
            unanswered.add(unanswered.removeLast() + bytes);
            requestBytes += bytes;
            update(context);
        }
        if (context.channel().isOpen()) {
            context.fireChannelRead(message);
        } else {
            ReferenceCountUtil.release(message);
        }
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext context) throws IllegalAccessException {
        decoderBytes = earlierBytes.getAsLong();
        for (Field field : DECODER_STATE) {
            decoderBytes += size(field.get(decoder));
        }
        update(context);
        if (!context.channel().isOpen()) {
            dropUnfinishedHeaders();
        }
        context.fireChannelReadComplete();
    }

    /** Netty keeps a closed connection until it has read from all the others, which may be thousands. */
    private void dropUnfinishedHeaders() throws IllegalAccessException {
        for (Field field : DECODER_STATE) {
            Object held = field.get(decoder);
            if (held instanceof HttpRequest request) {
                request.headers().clear();
            } else if (held instanceof LastHttpContent last) {
                last.trailingHeaders().clear();
            }
        }
    }

    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
        boolean interim =
                message instanceof HttpResponse response && response.status().equals(HttpResponseStatus.CONTINUE);
        boolean endsResponse = message instanceof LastHttpContent && !interim;
        context.write(message, endsResponse ? promise.unvoid().addListener(sent -> onResponseSent(context)) : promise);
    }

    /** The connection refers to an answered request until the next one arrives. */
    private void onResponseSent(ChannelHandlerContext context) {
        if (!unanswered.isEmpty()) {
            requestBytes -= answeredBytes;
            answeredBytes = unanswered.remove();
            update(context);
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        memory.release(reserved);
        reserved = 0;
        context.fireChannelInactive();
    }

    private void update(ChannelHandlerContext context) {
        long needed = context.channel().isOpen() ? Math.max(0, requestBytes + decoderBytes - FREE_BYTES) : reserved;
        long more = needed - reserved;
        if (more > 0 && (needed > MAX_BYTES || memory.used() + more > memory.limit())) {
            context.close();
        } else if (more != 0) {
            memory.reserve(more);
            reserved = needed;
        }
    }

    private static long size(Object held) {
        if (held instanceof HttpRequest request) {
            return BYTES_PER_REQUEST + 2L * request.uri().length() + size(request.headers());
        }
        if (held instanceof LastHttpContent last) {
            return size(last.trailingHeaders());
        }
        return held instanceof ByteBuf buffer ? buffer.capacity() : held instanceof String text ? text.length() : 0;
    }

    private static long size(HttpHeaders headers) {
        long bytes = 0;
        for (Iterator<Map.Entry<CharSequence, CharSequence>> all = headers.iteratorCharSequence(); all.hasNext(); ) {
            Map.Entry<CharSequence, CharSequence> header = all.next();
            bytes += BYTES_PER_OBJECT
                    + header.getKey().length()
                    + header.getValue().length();
        }
        return bytes;
    }
}
