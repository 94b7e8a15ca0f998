package io.trivet.http.server;

import io.trivet.http.server.RequestLimiter.Ticket;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.Arrays;

/** Reads the whole body of a request, within size, memory and time limits. */
final class RequestBodyReader {
    private static final int MIN_BUFFER_BYTES = 8 << 10;
    /**
     * Limits the memory reserved before data arrives. Otherwise a few clients could exhaust it by announcing large
     * bodies and sending nothing.
     */
    private static final int MAX_UPFRONT_BYTES = 8 << 10;

    private final HttpServerRequest request;
    private final int limit;
    private final int maxLength;
    private final boolean chunked;
    private final Ticket ticket;
    private final Promise<byte[]> result = Promise.promise();
    private byte[] bytes;
    private int size;

    private RequestBodyReader(HttpServerRequest request, BodyFraming framing, int limit, Ticket ticket) {
        this.request = request;
        this.limit = limit;
        this.ticket = ticket;
        this.chunked = framing.length() == BodyFraming.CHUNKED;
        this.maxLength = chunked ? limit : (int) framing.length();
        this.bytes = new byte[chunked ? 0 : Math.min(maxLength, MAX_UPFRONT_BYTES)];
    }

    /** Call {@link BodyFraming#check} first. Throws or fails with a {@link ProblemException}. */
    static Future<byte[]> read(
            HttpServerRequest request, BodyFraming framing, int limit, Ticket ticket, Vertx vertx, long timeoutMillis) {
        ticket.checkRoom(Math.max(0, framing.length()));
        RequestBodyReader reader = new RequestBodyReader(request, framing, limit, ticket);
        ticket.reserve(reader.bytes.length);
        return reader.start(framing, vertx, timeoutMillis);
    }

    private Future<byte[]> start(BodyFraming framing, Vertx vertx, long timeoutMillis) {
        request.handler(this::add);
        request.endHandler(ended -> finish());
        request.exceptionHandler(broken -> result.tryFail(new ProblemException(
                ProblemType.MALFORMED_CONTENT, "The request body is incomplete. Nothing was changed.")));
        if (framing.expectsContinue()) {
            request.response().writeContinue();
        }
        // Most bodies arrive with the headers, within this turn of the event loop. They need no timer.
        vertx.runOnContext(turn -> {
            if (!result.future().isComplete()) {
                long timer = vertx.setTimer(timeoutMillis, late -> result.tryFail(tooSlow(timeoutMillis)));
                result.future().onComplete(done -> vertx.cancelTimer(timer));
            }
        });
        return result.future().andThen(done -> detach());
    }

    /** An idle connection may still refer to its last request, which must not keep the body in memory. */
    private void detach() {
        request.handler(null).endHandler(null).exceptionHandler(null);
    }

    private void add(Buffer more) {
        if (result.future().isComplete()) {
            return; // The request has been rejected, so discard the rest.
        }
        try {
            makeRoom(more.length());
            more.getBytes(bytes, size);
            size += more.length();
        } catch (ProblemException problem) {
            bytes = new byte[0];
            result.tryFail(problem);
        }
    }

    private void makeRoom(int more) {
        if (more > limit - size) {
            throw BodyFraming.tooLarge(limit);
        }
        if (size + more > bytes.length) {
            // An announced length is reserved in one step. Otherwise many uploads would each get half and all fail.
            int room = chunked
                    ? Math.min(maxLength, Math.max(Math.max(MIN_BUFFER_BYTES, size + more), 2 * size))
                    : maxLength;
            ticket.reserve(room - bytes.length);
            bytes = Arrays.copyOf(bytes, room);
        }
    }

    private void finish() {
        result.tryComplete(size == bytes.length ? bytes : Arrays.copyOf(bytes, size));
    }

    private static ProblemException tooSlow(long timeoutMillis) {
        return new ProblemException(
                ProblemType.CONTENT_TOO_SLOW,
                "The request body did not arrive within " + timeoutMillis
                        + " ms. Nothing was changed. Retry the request.");
    }
}
