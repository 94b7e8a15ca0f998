package io.trivet.http.endpoint;

import io.trivet.core.watch.WatchEvent;
import io.trivet.core.watch.WatchHub;
import io.trivet.core.watch.WatchListener;
import io.trivet.http.server.ApiResponse;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.util.LinkedList;
import java.util.Optional;

/**
 * One client's stream of events. Events that the client has not read wait in a backlog. If the backlog grows too large,
 * the stream ends with an event that says so.
 */
final class EventStream implements ApiResponse.StreamedBody, WatchListener {
    /** Each connection gets its own copy of what is written, so it gets only this much at a time. */
    private static final int PIECE_BYTES = 16 << 10;

    private final EventEncoder encoder;
    private final EventStreamGroup group;
    private final int maxBacklog;

    /** Linked, because an array would keep its largest size for as long as the client stays. */
    private final LinkedList<Buffer> backlog = new LinkedList<>();

    private Optional<HttpServerResponse> response = Optional.empty();
    private Optional<WatchHub.Subscription> subscription = Optional.empty();
    private Optional<Buffer> unsent = Optional.empty();
    private Runnable abort = () -> {};
    private long backlogBytes;
    private int writtenOfFirst;
    private boolean ending;

    EventStream(EventEncoder encoder, EventStreamGroup group, int maxBacklog) {
        this.encoder = encoder;
        this.group = group;
        this.maxBacklog = maxBacklog;
    }

    void subscribed(WatchHub.Subscription active) {
        subscription = Optional.of(active);
    }

    @Override
    public void start(HttpServerResponse httpResponse, Runnable abortConnection) {
        response = Optional.of(httpResponse);
        abort = abortConnection;
        group.opened(this);
        add(EventEncoder.PREAMBLE);
        write();
    }

    @Override
    public void close() {
        unsubscribe();
        response = Optional.empty();
        dropBacklog(0);
        sent();
        group.closed(this);
    }

    void abort() {
        close();
        abort.run();
    }

    @Override
    public void onEvent(WatchEvent told) {
        Buffer text = encoder.encode(told);
        boolean fits = group.makeRoomFor(text);
        if (response.isEmpty() || ending) {
            return;
        }
        if (told instanceof WatchEvent.End) {
            end(text);
        } else if (!fits || isBlocked() && backlogBytes + text.length() > maxBacklog + firstLength()) {
            // An event that is partly written is finished, so that the client can read the reason.
            dropBacklog(writtenOfFirst > 0 ? 1 : 0);
            end(EventEncoder.TOO_SLOW);
        } else {
            add(text);
            group.writeSoon(this);
        }
    }

    /** The first text does not count against the backlog: one partition may send more than the limit at once. */
    private int firstLength() {
        return backlog.isEmpty() ? 0 : backlog.getFirst().length();
    }

    @Override
    public boolean isWritable() {
        return response.isPresent() && !ending && !isBlocked() && backlogBytes <= maxBacklog / 4;
    }

    /** Whether the connection has not taken the last piece yet. */
    boolean isBlocked() {
        return unsent.isPresent();
    }

    /** Writes as much of the backlog as the connection takes. */
    void write() {
        while (!isBlocked() && !backlog.isEmpty()) {
            Buffer piece = nextPiece();
            Future<Void> written = response.orElseThrow().write(piece);
            if (!written.isComplete() && response.isPresent()) {
                await(piece, written);
            }
        }
        if (ending && !isBlocked()) {
            Optional<HttpServerResponse> open = response;
            close();
            open.ifPresent(HttpServerResponse::end);
        }
    }

    private void await(Buffer piece, Future<Void> written) {
        unsent = Optional.of(piece);
        group.hold(piece);
        written.onComplete(result -> {
            sent();
            write();
        });
        if (group.isOverLimit()) {
            abort();
        }
    }

    private void sent() {
        unsent.ifPresent(group::release);
        unsent = Optional.empty();
    }

    private Buffer nextPiece() {
        Buffer piece = Buffer.buffer((int) Math.min(PIECE_BYTES, backlogBytes - writtenOfFirst));
        while (piece.length() < PIECE_BYTES && !backlog.isEmpty()) {
            int length = Math.min(PIECE_BYTES - piece.length(), firstLength() - writtenOfFirst);
            piece.appendBuffer(backlog.getFirst(), writtenOfFirst, length);
            writtenOfFirst += length;
            if (writtenOfFirst == firstLength()) {
                writtenOfFirst = 0;
                removed(backlog.removeFirst());
            }
        }
        return piece;
    }

    private void add(Buffer text) {
        group.hold(text);
        backlog.add(text);
        backlogBytes += text.length();
    }

    private void dropBacklog(int keep) {
        while (backlog.size() > keep) {
            removed(backlog.removeLast());
        }
    }

    private void removed(Buffer text) {
        group.release(text);
        backlogBytes -= text.length();
    }

    private void end(Buffer last) {
        ending = true;
        unsubscribe();
        add(last);
        write();
    }

    private void unsubscribe() {
        subscription.ifPresent(WatchHub.Subscription::cancel);
        subscription = Optional.empty();
    }
}
