package io.trivet.rest.watch;

import io.trivet.rest.http.Stream;
import io.trivet.watch.hub.Listener;
import io.trivet.watch.hub.Subscription;
import io.trivet.watch.hub.Told;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpServerResponse;
import java.util.LinkedList;
import java.util.Optional;

/**
 * One client's stream of events. Events that the client has not read wait in a backlog. If the backlog grows too large,
 * the stream ends with an event that says so.
 */
final class EventStream implements Stream, Listener {
    /** Each connection gets its own copy of what is written, so it gets only this much at a time. */
    private static final int PIECE = 16 << 10;

    private final EventText texts;
    private final EventStreams streams;
    private final int maxBacklog;

    /** Linked, because an array would keep its largest size for as long as the client stays. */
    private final LinkedList<Buffer> backlog = new LinkedList<>();

    private Optional<HttpServerResponse> response = Optional.empty();
    private Optional<Subscription> subscription = Optional.empty();
    private Optional<Buffer> unsent = Optional.empty();
    private Runnable abort = () -> {};
    private long backlogBytes;
    private int writtenOfFirst;
    private boolean ending;

    EventStream(EventText texts, EventStreams streams, int maxBacklog) {
        this.texts = texts;
        this.streams = streams;
        this.maxBacklog = maxBacklog;
    }

    void subscribed(Subscription present) {
        subscription = Optional.of(present);
    }

    @Override
    public void begin(HttpServerResponse made, Runnable abortConnection) {
        response = Optional.of(made);
        abort = abortConnection;
        streams.opened(this);
        add(EventText.BEGIN);
        write();
    }

    @Override
    public void over() {
        unsubscribe();
        response = Optional.empty();
        dropBacklog(0);
        sent();
        streams.closed(this);
    }

    void abort() {
        over();
        abort.run();
    }

    @Override
    public void told(Told told) {
        Buffer text = texts.of(told);
        boolean fits = streams.makeRoomFor(text);
        if (response.isEmpty() || ending) {
            return;
        }
        if (told instanceof Told.End) {
            end(text);
        } else if (!fits || isBlocked() && backlogBytes + text.length() > maxBacklog + firstLength()) {
            // An event that is partly written is finished, so that the client can read the reason.
            dropBacklog(writtenOfFirst > 0 ? 1 : 0);
            end(EventText.SLOW);
        } else {
            add(text);
            streams.writeSoon(this);
        }
    }

    /** The first text does not count against the backlog: one partition may send more than the limit at once. */
    private int firstLength() {
        return backlog.isEmpty() ? 0 : backlog.getFirst().length();
    }

    @Override
    public boolean hasRoom() {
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
            over();
            open.ifPresent(HttpServerResponse::end);
        }
    }

    private void await(Buffer piece, Future<Void> written) {
        unsent = Optional.of(piece);
        streams.hold(piece);
        written.onComplete(result -> {
            sent();
            write();
        });
        if (streams.isOverLimit()) {
            abort();
        }
    }

    private void sent() {
        unsent.ifPresent(streams::release);
        unsent = Optional.empty();
    }

    private Buffer nextPiece() {
        Buffer piece = Buffer.buffer((int) Math.min(PIECE, backlogBytes - writtenOfFirst));
        while (piece.length() < PIECE && !backlog.isEmpty()) {
            int length = Math.min(PIECE - piece.length(), firstLength() - writtenOfFirst);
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
        streams.hold(text);
        backlog.add(text);
        backlogBytes += text.length();
    }

    private void dropBacklog(int keep) {
        while (backlog.size() > keep) {
            removed(backlog.removeLast());
        }
    }

    private void removed(Buffer text) {
        streams.release(text);
        backlogBytes -= text.length();
    }

    private void end(Buffer last) {
        ending = true;
        unsubscribe();
        add(last);
        write();
    }

    private void unsubscribe() {
        subscription.ifPresent(Subscription::end);
        subscription = Optional.empty();
    }
}
