package io.trivet.rest.http;

import io.trivet.rest.http.Admission.Ticket;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerRequest;
import java.util.Arrays;

/** Reads the content of one request: all of it or, when it breaks off, is too long or too slow, nothing. */
final class ContentReader {
    private static final int FIRST_BYTES = 8 << 10;
    /** Of what is only announced. Were it all counted, a few who then send nothing could keep everybody out. */
    private static final int ANNOUNCED_BYTES = 8 << 10;

    private final HttpServerRequest request;
    private final int limit;
    private final int most;
    private final boolean chunked;
    private final Ticket ticket;
    private final Promise<byte[]> end = Promise.promise();
    private byte[] bytes;
    private int size;

    private ContentReader(HttpServerRequest request, Framing framing, int limit, Ticket ticket) {
        this.request = request;
        this.limit = limit;
        this.ticket = ticket;
        this.chunked = framing.length() == Framing.CHUNKED;
        this.most = chunked ? limit : (int) framing.length();
        this.bytes = new byte[chunked ? 0 : Math.min(most, ANNOUNCED_BYTES)];
    }

    /** The framing has been checked. Fails with a {@link Refusal}. */
    static Future<byte[]> read(
            HttpServerRequest request, Framing framing, int limit, Ticket ticket, Vertx vertx, long millis) {
        ticket.checkRoom(Math.max(0, framing.length()));
        ContentReader reader = new ContentReader(request, framing, limit, ticket);
        ticket.reserve(reader.bytes.length);
        return reader.begin(framing, vertx, millis);
    }

    private Future<byte[]> begin(Framing framing, Vertx vertx, long millis) {
        request.handler(this::add);
        request.endHandler(ended -> finish());
        request.exceptionHandler(broken -> end.tryFail(new Refusal(
                ProblemType.MALFORMED_CONTENT, "The content broke off before its end; nothing was done with it.")));
        if (framing.expects()) {
            request.response().writeContinue();
        }
        // What came together with the header is here when this turn is over, and most requests need no timer.
        vertx.runOnContext(turn -> {
            if (!end.future().isComplete()) {
                long timer = vertx.setTimer(millis, late -> end.tryFail(tooSlow(millis)));
                end.future().onComplete(done -> vertx.cancelTimer(timer));
            }
        });
        return end.future().andThen(done -> detach());
    }

    /** An idle connection may still refer to its last request, which must not keep the content in memory. */
    private void detach() {
        request.handler(null).endHandler(null).exceptionHandler(null);
    }

    private void add(Buffer more) {
        if (end.future().isComplete()) {
            return; // It was refused meanwhile, and the rest is thrown away.
        }
        try {
            makeRoom(more.length());
            more.getBytes(bytes, size);
            size += more.length();
        } catch (Refusal refusal) {
            bytes = new byte[0];
            end.tryFail(refusal);
        }
    }

    private void makeRoom(int more) {
        if (more > limit - size) {
            throw Framing.tooLarge(limit);
        }
        if (size + more > bytes.length) {
            // An announced length is reserved in one step. Otherwise many uploads would each get half and all fail.
            int room = chunked ? Math.min(most, Math.max(Math.max(FIRST_BYTES, size + more), 2 * size)) : most;
            ticket.reserve(room - bytes.length);
            bytes = Arrays.copyOf(bytes, room);
        }
    }

    private void finish() {
        end.tryComplete(size == bytes.length ? bytes : Arrays.copyOf(bytes, size));
    }

    private static Refusal tooSlow(long millis) {
        return new Refusal(
                ProblemType.CONTENT_TOO_SLOW,
                "The content did not arrive within " + millis + " ms; nothing was done with it. Send it again.");
    }
}
